package io.hotfleet.stack.process;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Setting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// What a packaged service is started from: its native executable where there is one, else the JVM with its jar.
///
/// @param kind as a person reads it
/// @param note what a person should know of the choice; empty for nothing
public record ServiceProgram(String kind, List<String> command, String note) {
    static final String NATIVE = "native";

    /// Of the options that a JVM understands an executable knows the sizes of its heap and system properties.
    private static final List<String> UNDERSTOOD = List.of("-Xmx", "-Xms", "-Xmn", "-D");

    /// Which of the two is wanted.
    enum Choice {
        /// The executable, unless there is none or it is older than the jar.
        AUTO,
        JVM,
        NATIVE
    }

    /// As the setting `HOTFLEET_PACKAGE` says.
    ///
    /// @param name of the service
    /// @throws Failure if what is wanted is not packaged
    public static ServiceProgram of(String name, Path jar) {
        String options = Setting.HOTFLEET_JAVA_OPTIONS.value().orElse("");
        return of(name, jar, choice(Setting.HOTFLEET_PACKAGE.value().orElseThrow()), options);
    }

    static ServiceProgram of(String name, Path jar, Choice choice, String options) {
        if (choice == Choice.NATIVE) {
            return executable(name, NativeExecutable.fresh(name, jar), options);
        }
        Optional<NativeExecutable> found = choice == Choice.JVM ? Optional.empty() : NativeExecutable.of(jar);
        if (found.isEmpty()) {
            return jvm(name, jar, "");
        }
        return found.get().stale()
                ? jvm(name, jar, found.get().age(name) + ", so the jar is started on the JVM")
                : executable(name, found.get().file(), options);
    }

    public boolean isNative() {
        return kind.equals(NATIVE);
    }

    static Choice choice(String text) {
        try {
            return Choice.valueOf(text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw Failure.badInput(
                    "%s must be auto, jvm or native, not '%s'".formatted(Setting.HOTFLEET_PACKAGE.name(), text));
        }
    }

    private static ServiceProgram jvm(String name, Path jar, String note) {
        if (!Files.exists(jar)) {
            throw Failure.of("%s is not built: %s is missing".formatted(name, jar));
        }
        ServiceJvm jvm = new ServiceJvm(name, jar);
        return new ServiceProgram(jvm.hasCache() ? "JVM, cache" : "JVM", jvm.command(), note);
    }

    private static ServiceProgram executable(String name, Path file, String options) {
        List<String> command =
                new ArrayList<>(List.of(file.toString(), ServiceJvm.heap(name), "-XX:+ExitOnOutOfMemoryError"));
        command.addAll(NativeExecutable.own(name));
        for (String option : options.split("\\s+")) {
            if (UNDERSTOOD.stream().anyMatch(option::startsWith)) {
                command.add(option);
            }
        }
        return new ServiceProgram(NATIVE, command, "starting %s as a native executable".formatted(name));
    }
}
