package io.hotfleet.stack.supervisor;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Installation;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.Setting;
import io.hotfleet.stack.SourceBuild;
import io.hotfleet.stack.postgres.Folders;
import io.hotfleet.stack.process.Child;
import io.hotfleet.stack.process.ServiceJvm;
import io.hotfleet.stack.process.Sessions;
import io.hotfleet.stack.server.FreeSpace;
import io.hotfleet.stack.supervisor.StackStatus.Training;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Creates the services' start caches in the background and at the lowest priority.
///
/// A cache fits only the files and the Java runtime that it was made with, so packages cannot include one. It is made
/// by `hotfleet learn` on a temporary stack, which has none of this stack's data or settings.
@NullMarked
final class StartCaches {
    /// Of both memory and disk.
    private static final long NEEDED_MIB = 2_560;

    private final Home home;
    private final Home temporary;
    private final Path records;
    private boolean attempted;
    private @Nullable Child learner;

    /// Read without the lock, so that `status` never waits for the training's clean-up.
    private volatile @Nullable Training training;

    StartCaches(Home home, Path records) {
        this.home = home;
        this.temporary = new Home(home.cache().resolve("learning"), home.checkout());
        this.records = records;
    }

    synchronized void createOnce() {
        if (attempted || !areMissing() || isTrainedByHand()) {
            return;
        }
        attempted = true;
        try {
            Folders.delete(ServiceJvm.caches(home));
            if (availableMemoryMiB() < NEEDED_MIB || FreeSpace.of(home).mebibytes() < NEEDED_MIB) {
                Problems.log("start caches were not created: that needs 2.5 GiB of free memory and disk");
                return;
            }
            deleteTemporaryHome();
        } catch (IOException e) {
            throw Failure.of("cannot create the start caches", e);
        }
        learner = Child.start(new Child.Launch(
                "learn",
                records.resolve("1-learn"),
                Sessions.yielding(List.of(launcher().toString(), "learn")),
                environment(),
                "TERM",
                home.log("learn")));
        training = new Training(
                Training.RUNNING, learner.mark().pid(), home.log("learn").toString());
        learner.onExit(this::finish);
    }

    /// Null unless the training is running or has failed.
    @Nullable
    Training status() {
        return training;
    }

    private Map<String, String> environment() {
        return Map.ofEntries(
                Map.entry("PATH", System.getenv().getOrDefault("PATH", "/usr/bin:/bin")),
                Map.entry("JAVA_HOME", System.getProperty("java.home")),
                Map.entry(SourceBuild.NO_BUILD, "1"),
                Map.entry(Setting.HOTFLEET_HOME.name(), temporary.folder().toString()),
                // On a busy machine, a process that yields looks idle.
                Map.entry(Setting.HOTFLEET_IDLE_SECONDS.name(), Setting.HOTFLEET_WAIT_SECONDS.fallback()),
                Map.entry(Setting.HOTFLEET_LEARN.name(), "1"));
    }

    private Path launcher() {
        return home.checkout().resolve(Installation.isAt(home.checkout()) ? Installation.LAUNCHER : "hotfleet");
    }

    synchronized void cancel() {
        attempted = true;
        if (learner != null) {
            Sessions.end(learner.mark());
            Problems.log("cancelled the training of the start caches");
            finish();
        }
    }

    private synchronized void finish() {
        if (learner == null) {
            return;
        }
        Training outcome = new Training(Training.FAILED, 0, home.log("learn").toString());
        try {
            learner.forget();
            if (areComplete(temporary)) {
                Files.move(ServiceJvm.caches(temporary), ServiceJvm.caches(home));
                outcome = null;
                Problems.log("created the services' start caches");
            }
            deleteTemporaryHome();
        } catch (IOException | Failure e) {
            Problems.log("cannot create the start caches: " + e);
        } finally {
            learner = null;
            training = outcome;
        }
    }

    private boolean areMissing() {
        return (Installation.isAt(home.checkout()) || !SourceBuild.isDisabled())
                && Setting.HOTFLEET_LEARN.value().isEmpty()
                && Files.exists(launcher())
                && Stream.of(Service.values()).allMatch(service -> Files.exists(service.jar(home.checkout())))
                && !areComplete(home);
    }

    /// Whether `./hotfleet learn` or `./hotfleet build` is training in this checkout, in the launcher's home for that.
    private boolean isTrainedByHand() {
        return SupervisorClient.find(new Home(home.checkout().resolve("target/learning"), home.checkout()))
                .isPresent();
    }

    private static boolean areComplete(Home of) {
        return Stream.of(Service.values())
                .allMatch(service ->
                        Files.exists(new ServiceJvm(service.module(), service.jar(of.checkout())).cache(of)));
    }

    private void deleteTemporaryHome() throws IOException {
        OrphanReaper.reap(temporary);
        Folders.delete(temporary.folder());
    }

    private static long availableMemoryMiB() throws IOException {
        return Files.readAllLines(Path.of("/proc/meminfo")).stream()
                .filter(line -> line.startsWith("MemAvailable:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10)
                .sum();
    }
}
