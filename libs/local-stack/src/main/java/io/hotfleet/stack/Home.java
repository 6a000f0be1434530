package io.hotfleet.stack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The folder for everything that outlives a command: `HOTFLEET_HOME`, or else `.hotfleet` in a checkout and the
/// user's data folder for an [Installation].
///
/// @param checkout the root of the checkout or installation, where the packaged services are
public record Home(Path folder, Path checkout) {
    public Home {
        folder = folder.toAbsolutePath().normalize();
        checkout = checkout.toAbsolutePath().normalize();
    }

    /// Home of this process: the script names both folders.
    public static Home current() {
        Path checkout = Path.of(System.getProperty("hotfleet.checkout", "."));
        Path folder = Setting.HOTFLEET_HOME
                .value()
                .map(Path::of)
                .orElseGet(() -> Installation.isAt(checkout)
                        ? OperatingSystem.current().dataFolder(System.getenv())
                        : checkout.resolve(".hotfleet"));
        return new Home(folder, checkout);
    }

    /// Makes the folders, readable by their owner alone.
    ///
    /// @throws Failure if this user may not write here
    public Home prepare() {
        try {
            for (Path each : new Path[] {folder, logs(), records()}) {
                OperatingSystem.current().createPrivateFolder(each);
                if (!Files.isWritable(each)) {
                    throw Failure.of("%s belongs to %s; run as that user, or set HOTFLEET_HOME to a folder of your own"
                            .formatted(each, Files.getOwner(each).getName()));
                }
            }
            return this;
        } catch (IOException e) {
            throw Failure.of("cannot write to " + folder + " (set HOTFLEET_HOME to a folder of your own)", e);
        }
    }

    public Path logs() {
        return folder.resolve("log");
    }

    public Path log(String member) {
        return logs().resolve(member + ".log");
    }

    /// One file a running process, so that the next command can end what a killed one left.
    public Path records() {
        return folder.resolve("run");
    }

    /// Fleet files while a service reads them.
    public Path uploads() {
        return folder.resolve("uploads");
    }

    public Path lock() {
        return folder.resolve("lock");
    }

    /// Tells other commands where the supervisor listens.
    public Path state() {
        return folder.resolve("state.json");
    }

    /// The administrator's settings for the services and the console. It may not exist.
    public Path settings() {
        return folder.resolve("settings.properties");
    }

    /// What the supervisor writes for the running services. It is not backed up.
    public Path active() {
        return folder.resolve("active");
    }

    /// The version of [#settings] that the services read.
    public Path activeSettings() {
        return active().resolve("settings.properties");
    }

    /// The supervisor's problems, which patch-service adds to each fleet's list.
    public Path problems() {
        return active().resolve("problems.properties");
    }

    /// Files that can be created again, and are not backed up.
    public Path cache() {
        return folder.resolve("cache");
    }

    public Path secrets() {
        return folder.resolve("secrets.json");
    }

    public Path database() {
        return folder.resolve("database");
    }

    public Path postgres() {
        return folder.resolve("postgresql");
    }
}
