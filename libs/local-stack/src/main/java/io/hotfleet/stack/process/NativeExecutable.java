package io.hotfleet.stack.process;

import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;

/// What a build with `-Dnative` leaves of a module beside its jar.
///
/// @param stale whether the jar was built after it, of sources that it may not know
public record NativeExecutable(Path file, boolean stale) {
    private static final String CURE = "set GRAALVM_HOME and build it with ./hotfleet test -Dquick -Dnative";

    /// A service's own options, in a stack and in images. A small young generation saves licensing-service about a
    /// third of its memory at no cost in time. It would slow the other services by a fifth or more.
    public static List<String> own(String module) {
        return module.equals("licensing-service") ? List.of("-Xmn16m") : List.of();
    }

    /// @param jar which is there or not
    public static Optional<NativeExecutable> of(Path jar) {
        Path target = jar.resolve("../..").normalize();
        if (!Files.isDirectory(target)) {
            return Optional.empty();
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(target, "*-runner")) {
            for (Path file : files) {
                if (Files.isRegularFile(file) && Files.isExecutable(file)) {
                    return Optional.of(new NativeExecutable(file, isOlder(file, jar)));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw Failure.of("cannot read " + target, e);
        }
    }

    /// One that is wanted by name.
    ///
    /// @throws Failure if there is none, or an old one
    public static Path fresh(String name, Path jar) {
        NativeExecutable found = of(jar).orElseThrow(
                        () -> Failure.of("no native executable of %s is packaged; %s".formatted(name, CURE)));
        if (found.stale()) {
            throw Failure.of("%s; %s".formatted(found.age(name), CURE));
        }
        return found.file();
    }

    /// Of a stale one, for messages.
    String age(String name) {
        return "the native executable of %s is older than its jar".formatted(name);
    }

    private static boolean isOlder(Path file, Path jar) throws IOException {
        if (!Files.exists(jar)) {
            return false;
        }
        FileTime built = Files.getLastModifiedTime(file);
        return built.compareTo(Files.getLastModifiedTime(jar)) < 0;
    }
}
