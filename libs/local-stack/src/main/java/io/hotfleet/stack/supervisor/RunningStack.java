package io.hotfleet.stack.supervisor;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Installation;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.server.ServerSettings;
import io.hotfleet.stack.terminal.Messages;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/// Runs a piece of work on a stack that is up, and leaves nothing behind however the work ends: an error, Ctrl-C,
/// SIGTERM.
public final class RunningStack {
    private static final int STARTS_MAX = 3;

    private RunningStack() {}

    /// Uses what runs, else starts it for this piece of work alone, which needs no console.
    public static <T> T use(boolean quiet, Function<StackLease, T> work) {
        return use(PortPlan::anyFree, Purpose.SERVICES, quiet, work);
    }

    /// The same for somebody who wants to look.
    ///
    /// @param ports asked again when somebody took one of them before the stack could
    public static <T> T useWithConsole(Supplier<PortPlan> ports, boolean quiet, Function<StackLease, T> work) {
        return use(ports, Purpose.CONSOLE, quiet, work);
    }

    /// Restarts the services of a running stack if they were started for a small scenario. A command that takes no
    /// lease calls this before it begins lasting work.
    public static void endQuickStart() {
        if (SupervisorClient.find(Home.current())
                .flatMap(SupervisorClient::status)
                .filter(StackStatus::quickStart)
                .isPresent()) {
            use(false, StackLease::status);
        }
    }

    /// Starts the stack if needed, on its usual ports, and leaves it running after the work.
    ///
    /// @param purpose the console also starts if this home folder is a server's: that needs its address and its
    ///     backups whenever it runs
    public static <T> T pin(Purpose purpose, boolean quiet, Function<StackStatus, T> work) {
        Home home = Home.current();
        boolean running =
                SupervisorClient.find(home).flatMap(SupervisorClient::status).isPresent();
        boolean server =
                SystemdUnit.of(home).ownsStack() || !ServerSettings.read(home).equals(ServerSettings.NONE);
        Supplier<PortPlan> ports = () -> running ? PortPlan.anyFree() : PortPlan.of(OptionalInt.empty(), Map.of());
        return use(ports, server ? Purpose.CONSOLE : purpose, quiet, lease -> {
            lease.pin();
            StackStatus status = lease.status();
            if (!status.quickStart()) {
                // On a pinned stack, a lease only delays the restart that ends a quick start.
                lease.close();
            }
            return work.apply(status);
        });
    }

    private static <T> T use(Supplier<PortPlan> ports, Purpose purpose, boolean quiet, Function<StackLease, T> work) {
        Installation.requireStack(Home.current().checkout());
        return tried(
                ports,
                (plan, ready) -> use(plan, purpose, quiet, lease -> {
                    ready.set(true);
                    return work.apply(lease);
                }));
    }

    /// @param attempt sets the flag once the stack is ready: what fails then has another cause
    static <T> T tried(Supplier<PortPlan> ports, BiFunction<PortPlan, AtomicBoolean, T> attempt) {
        for (int starts = 1; ; starts++) {
            PortPlan plan = ports.get();
            AtomicBoolean ready = new AtomicBoolean();
            try {
                return attempt.apply(plan, ready);
            } catch (Failure e) {
                if (starts == STARTS_MAX || ready.get() || plan.isFree()) {
                    throw e;
                }
                Messages.print("another program took a chosen port; retrying with a different one: " + e.getMessage());
            }
        }
    }

    private static <T> T use(PortPlan ports, Purpose purpose, boolean quiet, Function<StackLease, T> work) {
        StackLease lease = StackLease.take(Home.current().prepare(), ports, purpose, text -> {
            if (!quiet) {
                Messages.print(text);
            }
        });
        Thread whenEnded = new Thread(() -> {
            Messages.mute();
            lease.close();
        });
        Runtime.getRuntime().addShutdownHook(whenEnded);
        try (lease) {
            return work.apply(lease.awaitReady());
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(whenEnded);
            } catch (IllegalStateException e) {
                // the process is ending: the hook closes the lease, and nothing more is to be said
                Messages.mute();
            }
        }
    }
}
