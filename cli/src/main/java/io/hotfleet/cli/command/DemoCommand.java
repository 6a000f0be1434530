package io.hotfleet.cli.command;

import io.hotfleet.access.Role;
import io.hotfleet.cli.connection.Connection;
import io.hotfleet.cli.live.Demo;
import io.hotfleet.rehearsal.DemoFleet;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.access.SignInLink;
import io.hotfleet.stack.supervisor.Purpose;
import io.hotfleet.stack.supervisor.RunningStack;
import io.hotfleet.stack.supervisor.StackStatus;
import io.hotfleet.stack.terminal.Messages;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@NullMarked
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description = "Start the local stack with a simulated fleet, and watch three months of updates.",
        footer = {
            "",
            "The fleet has two clusters and 14 servers. October's baseline restarts them all. November's hotpatch crashes"
                    + " the test server, so it is stopped and undone, and its fix follows. December's hotpatch needs no"
                    + " restart.",
            "",
            "The stack keeps running afterwards, also after Ctrl-C; 'hotfleet down' stops it. Each run starts the"
                    + " simulated fleet 'demo' again."
        })
final class DemoCommand implements Callable<Integer> {

    @Option(names = "--no-browser", description = "only print the console's sign-in link")
    private boolean noBrowser;

    @Option(names = "--detach", description = "return once the fleet is running")
    private boolean detach;

    @Mixin
    private QuietOption quiet = new QuietOption();

    @Override
    public Integer call() {
        Home home = Home.current();
        StackStatus status = RunningStack.pin(Purpose.CONSOLE, quiet.on(), running -> running);
        try (Connection connection = Connection.local(home)) {
            Demo demo = new Demo(connection);
            demo.start();
            SignInLink links = new SignInLink(home);
            String console = status.publicUrl(Service.CONSOLE);
            Supplier<String> link = () -> links.make(console, Role.OPERATOR) + "?fleet=" + DemoFleet.NAME;
            if (!noBrowser) {
                // A link works once, so the browser gets one of its own.
                openBrowser(link);
            }
            System.out.println("The simulated fleet 'demo' is running. Sign in to the console: " + link.get());
            if (!detach) {
                demo.watch();
                System.out.printf("%nThe demo has ended. Explore it with 'hotfleet fleet show demo' or in the console;"
                        + " 'hotfleet down' stops the stack.%n");
            }
        }
        return 0;
    }

    /// Does nothing without a desktop, where `xdg-open` would start a text browser in this terminal.
    private static void openBrowser(Supplier<String> link) {
        boolean mac = System.getProperty("os.name", "").startsWith("Mac");
        if (!mac && System.getenv("DISPLAY") == null && System.getenv("WAYLAND_DISPLAY") == null) {
            return;
        }
        try {
            new ProcessBuilder(mac ? "open" : "xdg-open", link.get())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            Messages.print("no browser could be opened; use the link below");
        }
    }
}
