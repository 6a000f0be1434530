package io.hotfleet.cli.command;

import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Installation;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.Setting;
import io.hotfleet.stack.client.InputFile;
import io.hotfleet.stack.client.RehearsalRequest;
import io.hotfleet.stack.client.Simulator;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.process.ServiceJvm;
import io.hotfleet.stack.supervisor.RunningStack;
import io.hotfleet.stack.supervisor.StackLease;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// Makes the caches that let the services start in a third of the time. The script calls it with a home of its own,
/// and tells the supervisor by the environment that the services are to write down what they learn.
@Command(
        name = "learn",
        mixinStandardHelpOptions = true,
        description =
                "Create the services' start caches from one rehearsal. Runs in the background after the first 'up'.")
final class LearnCommand implements Callable<Integer> {
    private static final RehearsalRequest.Period PERIOD =
            new RehearsalRequest.Period(YearMonth.of(2025, 1), YearMonth.of(2025, 12));
    private static final RehearsalRequest.Options OPTIONS = new RehearsalRequest.Options(1, 1, null, false, false);

    private static final List<String> SEEN = List.of("/", "/calendar", "/assets/console.css");

    @Override
    public Integer call() throws IOException {
        Home home = Home.current();
        if (Installation.isAt(home.checkout()) && Setting.HOTFLEET_LEARN.value().isEmpty()) {
            throw Failure.badInput(
                    "learn works only in a source checkout; hotfleet up creates an installation's start caches");
        }
        Files.createDirectories(ServiceJvm.caches(home.prepare()));
        Instant began = Instant.now();
        RunningStack.useWithConsole(PortPlan::anyFree, false, lease -> {
            rehearse(
                    lease,
                    InputFile.of(
                            home.checkout().resolve("examples/contoso.yaml").toString()));
            SEEN.forEach(lease.client(Service.CONSOLE)::answers);
            return 0;
        });
        Arrays.stream(Service.values()).parallel().forEach(service -> new ServiceJvm(
                        service.module(), service.jar(home.checkout()))
                .makeCache(home, began));
        return 0;
    }

    private static void rehearse(StackLease lease, InputFile fleet) {
        Simulator simulator = new Simulator(lease.client(Service.SIMULATOR));
        String rehearsal = simulator.start(new RehearsalRequest(List.of(fleet), null, PERIOD, OPTIONS));
        simulator.follow(rehearsal, unused -> {});
        OutputFile.of("-").write(simulator.report(rehearsal, "text/plain"));
        OutputFile.of("-").write(simulator.check(List.of(fleet), null, false, null, "text/plain"));
    }
}
