package io.hotfleet.stack.supervisor;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.process.Activity;
import io.hotfleet.stack.process.LogFiles;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.process.ProcessActivity;
import io.hotfleet.stack.process.Program;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.process.ServiceJvm;
import io.hotfleet.stack.process.Sessions;
import io.hotfleet.stack.process.WaitLimits;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// Starts a supervisor in the background, in a session of its own.
final class SupervisorLaunch {
    private SupervisorLaunch() {}

    /// The new supervisor, or the one that another command started at the same moment.
    ///
    /// @param tell takes a line now and then while it starts
    static SupervisorClient start(Home home, PortPlan ports, Consumer<String> tell) {
        Process process = launch(home, ports);
        Path log = home.log("supervisor");
        Activity activity = new ProcessActivity(process.toHandle(), log);
        try {
            new ProgressWait("the supervisor to start", activity, WaitLimits.current(), tell).until(() -> {
                boolean answers = SupervisorClient.find(home).isPresent();
                if (!answers && !process.isAlive()) {
                    throw Failure.of("the supervisor exited with code %d: %s; see %s"
                            .formatted(process.exitValue(), Program.lastLine(log), log));
                }
                return answers;
            });
        } catch (Failure e) {
            process.destroy();
            throw e;
        }
        SupervisorClient supervisor =
                SupervisorClient.find(home).orElseThrow(() -> Failure.of("the supervisor has exited; see " + log));
        if (supervisor.pid() != process.pid()) {
            // ours would wait for the lock and start a stack that nobody asked for
            process.destroy();
        }
        return supervisor;
    }

    private static Process launch(Home home, PortPlan ports) {
        // memory: unpacking PostgreSQL needs more than running does
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                ServiceJvm.QUICK_COMPILER,
                ServiceJvm.NO_BASE64_INTRINSICS,
                "-Dhotfleet.checkout=" + home.checkout(),
                "-cp",
                System.getProperty("java.class.path"),
                SupervisorMain.class.getName(),
                ports.text());
        try {
            LogFiles.resume(home.log("supervisor"));
            ProcessBuilder builder = new ProcessBuilder(Sessions.separate(command))
                    .directory(home.folder().toFile())
                    .redirectInput(Redirect.from(Path.of("/dev/null").toFile()))
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.appendTo(home.log("supervisor").toFile()));
            builder.environment().put("HOTFLEET_HOME", home.folder().toString());
            return builder.start();
        } catch (IOException e) {
            throw Failure.of("cannot start the supervisor (util-linux must be installed)", e);
        }
    }
}
