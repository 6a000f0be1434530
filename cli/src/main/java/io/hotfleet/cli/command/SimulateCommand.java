package io.hotfleet.cli.command;

import io.hotfleet.cli.connection.Connection;
import io.hotfleet.cli.connection.ConnectionOptions;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.output.ReportOutputs;
import io.hotfleet.cli.vendor.LocalVendorData;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.rehearsal.scenario.InMemoryScenario;
import io.hotfleet.report.scenario.ScenarioDocument;
import io.hotfleet.report.scenario.ScenarioVerdict;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.InputFile;
import io.hotfleet.stack.client.Simulator;
import io.hotfleet.stack.supervisor.Purpose;
import io.hotfleet.stack.supervisor.RunningStack;
import io.hotfleet.stack.supervisor.StackStatus;
import io.hotfleet.stack.terminal.Messages;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@NullMarked
@Command(
        name = "simulate",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Run a scenario on simulated nodes, and check its expectations.",
        footer = {
            "",
            "A scenario is a fleet file with a 'scenario' section. The exit code is 1 if an expectation fails or an"
                    + " event never happens. A new run replaces the scenario's earlier one, but never another fleet.",
            "",
            "Without --server or --in-memory, the three local services are started if needed. They keep running until 'hotfleet down'.",
            "",
            "Example: hotfleet simulate examples/scenarios/two-months.yaml"
        })
final class SimulateCommand implements Callable<Integer> {
    /// The machines of a small scenario, multiplied by its months.
    private static final long SMALL_MACHINE_MONTHS_MAX = 100;

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "the scenario, and any further files that describe its fleet; - for standard input")
    private List<String> files = List.of();

    @Option(
            names = "--in-memory",
            description =
                    "run without services or a database; the verdict is the same, but no fleet is left to inspect")
    private boolean inMemory;

    @Mixin
    private SimulationOptions options = new SimulationOptions();

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        List<InputFile> inputs = options.columns.files(files);
        Map<String, OutputFile> outputs = options.outputs(inputs);
        String lang = options.language.forServer();
        if (inMemory) {
            return runInMemory(inputs, outputs);
        }
        if (!connection.isLocal()) {
            return runOnServices(inputs, outputs, lang, null);
        }
        // The files are read first, so that a mistake in them does not wait for the stack.
        Purpose purpose = purpose(read(inputs, LocalVendorData.current()));
        return RunningStack.pin(purpose, options.quiet.on(), local -> runOnServices(inputs, outputs, lang, local));
    }

    private static Purpose purpose(Fleet fleet) {
        Scenario scenario = Scenario.of(fleet);
        long months = ChronoUnit.MONTHS.between(scenario.from(), scenario.to()) + 1;
        return fleet.machines().size() * months <= SMALL_MACHINE_MONTHS_MAX ? Purpose.SMALL_SCENARIO : Purpose.SERVICES;
    }

    private int runOnServices(
            List<InputFile> inputs,
            Map<String, OutputFile> outputs,
            @Nullable String lang,
            @Nullable StackStatus local) {
        try (Connection services = connection.open()) {
            services.awaitStart(EnumSet.copyOf(Service.keepingData()));
            if (!options.quiet.on()) {
                Messages.print("running the scenario");
            }
            JsonApi api = services.api(Service.SIMULATOR);
            ScenarioWatch watch =
                    new ScenarioWatch(api, new Simulator(api.client()).startScenario(inputs), options.quiet.on());
            boolean passed = watch.awaitVerdict();
            ReportOutputs.write(outputs, mediaType -> watch.verdict(mediaType, lang));
            if (local != null && !options.quiet.on()) {
                printConsoleLink(local, watch.fleet());
            }
            return passed ? 0 : 1;
        }
    }

    private int runInMemory(List<InputFile> inputs, Map<String, OutputFile> outputs) {
        if (connection.namesDeployment()) {
            throw Failure.badInput(
                    "--in-memory runs on this computer, and cannot be combined with --server or --kubectl");
        }
        VendorData vendor = LocalVendorData.current();
        ScenarioVerdict verdict = InMemoryScenario.verdict(read(inputs, vendor), vendor.catalogue());
        ReportOutputs.write(outputs, ScenarioDocument.of(verdict, options.language.language()));
        return verdict.failures().isEmpty() ? 0 : 1;
    }

    private static Fleet read(List<InputFile> inputs, VendorData vendor) {
        return FleetReader.forLiveFleet(LocalFiles.sources(inputs), vendor, fleet -> Policy.DEFAULT);
    }

    private static void printConsoleLink(StackStatus stack, String fleet) {
        if (stack.members().stream().noneMatch(member -> member.name().equals(Service.CONSOLE.module()))) {
            Messages.print(
                    "'hotfleet up' adds the console, which shows the timeline in the fleet %s; 'hotfleet down' stops the services"
                            .formatted(fleet));
            return;
        }
        Messages.print(
                "the console shows the timeline at %s/fleets/%s/scenario; 'hotfleet up' prints a sign-in link, and 'hotfleet down' stops the stack"
                        .formatted(stack.publicUrl(Service.CONSOLE), JsonApi.encode(fleet)));
    }
}
