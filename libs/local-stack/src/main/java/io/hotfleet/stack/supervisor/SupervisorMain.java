package io.hotfleet.stack.supervisor;

import io.hotfleet.domain.message.ProgramLocale;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.terminal.Messages;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// The entry point of the background process that [SupervisorLaunch] starts. Its argument is the port plan.
@NullMarked
final class SupervisorMain {
    private SupervisorMain() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        ProgramLocale.apply();
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        int exitCode = 0;
        try {
            new Supervisor(Home.current().prepare(), args[0]).run();
        } catch (Failure e) {
            Messages.print(String.valueOf(e.getMessage()));
            exitCode = e.exitCode();
        }
        System.exit(exitCode);
    }
}
