package io.hotfleet.cli.command;

import io.hotfleet.access.Role;
import io.hotfleet.cli.vendor.LocalVendorData;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Installation;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.access.SignInLink;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.server.FreeSpace;
import io.hotfleet.stack.server.ServerCertificate;
import io.hotfleet.stack.server.ServerSetting;
import io.hotfleet.stack.server.ServerSettings;
import io.hotfleet.stack.supervisor.RunningStack;
import io.hotfleet.stack.supervisor.StackLease;
import io.hotfleet.stack.supervisor.StackStatus;
import io.hotfleet.stack.supervisor.SupervisorClient;
import io.hotfleet.stack.supervisor.SystemdUnit;
import io.hotfleet.stack.terminal.Messages;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Starts the stack in the background, or what is missing of it.
@Command(
        name = "up",
        mixinStandardHelpOptions = true,
        description =
                "Start PostgreSQL, the three services and the console in the background, and print their addresses.",
        footer = {
            "",
            "The console's link signs one browser in, once. Run the command again for a new link.",
            "By default each service uses its usual port (8081, 8082, 8083; the console 8080) or, if that is taken, any free one.",
            "A part that crashes is restarted. Ports can be chosen only while the stack is down.",
            "A changed settings.properties is checked first. If it is rejected, the services keep their settings, and the exit code is 1.",
            "The options for the address, TLS, backups and imports are saved, and also change a running stack. The value off removes one. See docs/server.md."
        })
final class UpCommand implements Callable<Integer> {
    @Option(names = "--licensing-port", paramLabel = "PORT", description = "port of licensing-service")
    private Integer licensingPort;

    @Option(names = "--patch-port", paramLabel = "PORT", description = "port of patch-service")
    private Integer patchPort;

    @Option(names = "--simulator-port", paramLabel = "PORT", description = "port of node-simulator")
    private Integer simulatorPort;

    @Option(names = "--console-port", paramLabel = "PORT", description = "port of the console")
    private Integer consolePort;

    @Option(names = "--database-port", paramLabel = "PORT", description = "port of the embedded PostgreSQL")
    private Integer databasePort;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            defaultValue = "viewer",
            description = "the role that the console's sign-in link grants: viewer, operator or admin (default:"
                    + " ${DEFAULT-VALUE})")
    private Role role;

    @Option(
            names = "--foreground",
            description = "keep running until interrupted or until a part fails, and print no sign-in link; for a"
                    + " service manager")
    private boolean foreground;

    @Option(names = "--systemd", hidden = true, description = "start the stack as the unit of the Debian package")
    private boolean systemd;

    @Mixin
    private SavedOptions saved;

    @Mixin
    private QuietOption quiet;

    @Override
    public Integer call() {
        if (systemd) {
            SystemdUnit.of(Home.current()).run(this::startAsUnit);
            return 0;
        }
        SystemdUnit unit = SystemdUnit.of(Home.current());
        unit.otherUserHint().ifPresent(Messages::print);
        if (unit.ownsStack()
                && Stream.of(licensingPort, patchPort, simulatorPort, consolePort, databasePort)
                        .anyMatch(Objects::nonNull)) {
            throw Failure.badInput("the systemd unit starts this stack; add the ports to its ExecStart with:"
                    + " sudo systemctl edit --full hotfleet");
        }
        Optional<StackStatus> before = SupervisorClient.find(Home.current()).flatMap(SupervisorClient::status);
        if (before.isPresent()) {
            Messages.print(
                    before.get().healthy()
                            ? "the stack is already running"
                            : "the stack is running; restarting the parts that have stopped");
        }
        Supplier<PortPlan> ports = () -> before.isPresent() || unit.ownsStack() ? PortPlan.anyFree() : ports();
        Home home = Home.current();
        Installation.requireStack(home.checkout());
        ServerSettings previous = ServerSettings.read(home);
        ServerSettings settings = saved.save(home, previous);
        if (!settings.equals(ServerSettings.NONE) && !quiet.on()) {
            Messages.print("saved settings: " + settings);
        }
        StackStatus status;
        try {
            if (foreground) {
                return RunningStack.useWithConsole(ports, quiet.on(), UpCommand::serve);
            }
            status = start(ports);
        } catch (Failure e) {
            FreeSpace.of(home).warning().ifPresent(Messages::print);
            if (!settings.equals(previous)) {
                revert(home, previous, before.isPresent());
            }
            throw e;
        }
        requireAppliedSettings(status);
        LocalVendorData.warnIfOutOfDate();
        status.problems().forEach(problem -> Messages.print("warning: " + problem));
        print(Service.CONSOLE.module(), new SignInLink(home).make(status.publicUrl(Service.CONSOLE), role));
        print(status.members().getFirst().name(), status.members().getFirst().address());
        Service.keepingData().forEach(service -> print(service.module(), status.publicUrl(service)));
        if (settings.url().isPresent() && settings.path(ServerSetting.TLS_CERT).isEmpty()) {
            print("authority", new ServerCertificate(home).issuer().toString());
        }
        return 0;
    }

    private StackStatus start(Supplier<PortPlan> ports) {
        return RunningStack.useWithConsole(ports, quiet.on(), lease -> {
            lease.pin();
            return lease.status();
        });
    }

    /// The output goes to the journal, so it has no sign-in link. Rejected settings do not keep the server down.
    private long startAsUnit() {
        saved.save(Home.current(), ServerSettings.read(Home.current()));
        StackStatus status = start(this::ports);
        status.problems().forEach(problem -> Messages.print("warning: " + problem));
        return status.supervisorPid();
    }

    private static void requireAppliedSettings(StackStatus status) {
        if (status.rejectedSettings() != null) {
            throw Failure.of(status.rejectedSettings());
        }
    }

    /// Settings that do not work must not prevent the next start, or leave a running stack without its address.
    private static void revert(Home home, ServerSettings previous, boolean running) {
        previous.save(home);
        Messages.print("the new settings were discarded");
        if (running) {
            RunningStack.useWithConsole(PortPlan::anyFree, true, StackLease::status);
        }
    }

    private static int serve(StackLease lease) {
        requireAppliedSettings(lease.status());
        lease.status().members().forEach(member -> print(member.name(), member.address()));
        String cause = lease.died().join();
        Messages.print(cause);
        return cause.equals(StackLease.STOPPED) ? 0 : 1;
    }

    private static void print(String name, String address) {
        System.out.printf("%-18s %s%n", name, address);
    }

    private PortPlan ports() {
        Map<Service, Integer> asked = new EnumMap<>(Service.class);
        put(asked, Service.LICENSING, licensingPort);
        put(asked, Service.PATCH, patchPort);
        put(asked, Service.SIMULATOR, simulatorPort);
        put(asked, Service.CONSOLE, consolePort);
        return PortPlan.of(databasePort == null ? OptionalInt.empty() : OptionalInt.of(databasePort), asked);
    }

    private static void put(Map<Service, Integer> asked, Service service, Integer port) {
        if (port != null) {
            asked.put(service, port);
        }
    }
}
