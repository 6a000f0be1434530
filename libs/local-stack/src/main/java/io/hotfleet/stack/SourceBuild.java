package io.hotfleet.stack;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// The parts of a source checkout that are built only when a command is about to start them.
///
/// The launcher script builds nothing but the command, and names itself in the system property `hotfleet.launcher`.
/// Without that property (`HOTFLEET_NO_BUILD=1`, tests, the supervisor) the existing packages are used as they are.
@NullMarked
public enum SourceBuild {
    /// The whole stack with its start caches.
    SERVICES,
    /// The whole stack. Its supervisor trains the start caches in the background.
    STACK,
    /// The three services and PostgreSQL.
    BACKEND,
    POSTGRES;

    /// The launcher's variable that turns every build off.
    public static final String NO_BUILD = "HOTFLEET_NO_BUILD";

    private static final String LAUNCHER = "hotfleet.launcher";

    /// Builds this part if it is out of date. The launcher reports its progress and errors on standard error.
    ///
    /// @throws Failure if the build fails
    public void update() {
        String launcher = System.getProperty(LAUNCHER);
        if (launcher != null) {
            update(launcher);
        }
    }

    /// Whether the user wants a checkout to stay as it is.
    public static boolean isDisabled() {
        return "1".equals(System.getenv(NO_BUILD));
    }

    void update(String launcher) {
        String part = name().toLowerCase(Locale.ROOT);
        try {
            Process build = new ProcessBuilder(launcher, "build", part)
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.INHERIT)
                    .start();
            build.getOutputStream().close();
            int exitCode = await(build);
            if (exitCode != 0) {
                throw Failure.of("./hotfleet build %s failed with exit code %d".formatted(part, exitCode));
            }
        } catch (IOException e) {
            throw Failure.of("cannot run " + launcher, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.of("interrupted");
        }
    }

    /// The build does not outlive the command. A signal that is sent to this process alone would not reach it.
    private static int await(Process build) throws InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> terminate(build)));
        try {
            return build.waitFor();
        } catch (InterruptedException e) {
            terminate(build);
            throw e;
        }
    }

    private static void terminate(Process build) {
        if (build.isAlive()) {
            List<ProcessHandle> descendants = build.descendants().toList();
            build.destroy();
            descendants.forEach(ProcessHandle::destroy);
        }
    }
}
