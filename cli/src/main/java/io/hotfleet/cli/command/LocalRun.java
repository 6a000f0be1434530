package io.hotfleet.cli.command;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.hotfleet.assessment.Assessments;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.output.ReportOutputs;
import io.hotfleet.cli.vendor.LocalVendorData;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.rehearsal.FaultReport;
import io.hotfleet.rehearsal.FaultyUpdate;
import io.hotfleet.rehearsal.LocalRehearsal;
import io.hotfleet.rehearsal.RehearsalParameters;
import io.hotfleet.rehearsal.RehearsalPlan;
import io.hotfleet.rehearsal.RehearsalPlanner;
import io.hotfleet.report.Document;
import io.hotfleet.report.Format;
import io.hotfleet.report.rehearsal.Progress;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.section.WarningDigest;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.access.StackKey;
import io.hotfleet.stack.client.InputFile;
import io.hotfleet.stack.client.RehearsalRequest;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.stack.client.Simulator;
import io.hotfleet.stack.imports.ImportFolder;
import io.hotfleet.stack.supervisor.StackStatus;
import io.hotfleet.stack.supervisor.SupervisorClient;
import io.hotfleet.stack.terminal.Messages;
import io.hotfleet.stack.terminal.ProgressLine;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// `rehearse` in the command's own process.
@NullMarked
final class LocalRun {
    private static final long PROGRESS_EVERY_MS = 100;

    /// Larger files are not uploaded with the report, so that rehearsal cannot be applied.
    private static final long KEPT_BYTES_MAX = 64L << 20;

    private LocalRun() {}

    /// Reads the files and simulates the period. Ctrl-C simply ends the process: nothing is stored meanwhile.
    static Report rehearse(RehearsalRequest request, ProgressLine line) {
        LocalRehearsal rehearsal = new LocalRehearsal(plan(request));
        if (new ImportFolder(Home.current()).hasImportedPackages()) {
            Messages.print("warning: hotpatch packages were imported into the local stack, but this rehearsal assumes"
                    + " that every package is valid; to verify them, run hotfleet up and rehearse with --server");
        }
        Thread progress = Thread.ofPlatform().daemon().name("progress").start(() -> show(rehearsal, line));
        Thread clearLine = new Thread(Messages::mute);
        Runtime.getRuntime().addShutdownHook(clearLine);
        try {
            try {
                return rehearsal.run();
            } finally {
                progress.interrupt();
                progress.join();
                Messages.clear();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.of("interrupted");
        }
    }

    /// Validates in the same order as node-simulator, so that both report the same first error.
    private static RehearsalPlan plan(RehearsalRequest request) {
        RehearsalRequest.Options options = request.options();
        List<Release> overlay = request.releases() == null ? List.of() : LocalFiles.releases(request.releases());
        RehearsalParameters parameters = RehearsalParameters.parse(
                request.period().from().toString(),
                request.period().to().toString(),
                Long.toString(options.seed()),
                options.pricePlan(),
                Integer.toString(options.runs()),
                Boolean.toString(options.detail()));
        VendorData vendor = LocalVendorData.current();
        Fleet fleet = new Assessments(vendor).fleet(LocalFiles.sources(request.files()), options.strict());
        return RehearsalPlanner.prepare(fleet, parameters, vendor, overlay);
    }

    /// Writes the result of `rehearse --faulty` as text or JSON.
    static void rehearseFault(RehearsalRequest request, String fault, Map<String, OutputFile> outputs) {
        VendorData vendor = LocalVendorData.current();
        Fleet fleet = new Assessments(vendor)
                .fleet(LocalFiles.sources(request.files()), request.options().strict());
        WarningDigest.ranked(fleet.diagnostics()).forEach(warning -> Messages.print("warning: " + warning.message()));
        FaultReport report = FaultyUpdate.rehearse(
                fleet,
                fault,
                request.options().seed(),
                vendor,
                request.releases() == null ? List.of() : LocalFiles.releases(request.releases()));
        ReportOutputs.write(
                outputs,
                mediaType -> new ByteArrayInputStream((mediaType.equals("text/plain") ? report.text() : json(report))
                        .getBytes(StandardCharsets.UTF_8)));
    }

    private static String json(FaultReport report) {
        return JsonMapper.builder()
                        .addModule(new SimpleModule().addSerializer(Instant.class, ToStringSerializer.instance))
                        .build()
                        .valueToTree(report)
                        .toPrettyString()
                + "\n";
    }

    private static void show(LocalRehearsal rehearsal, ProgressLine line) {
        try {
            while (true) {
                Thread.sleep(PROGRESS_EVERY_MS);
                Progress progress = rehearsal.progress();
                line.show(progress.percent(), progress.month(), progress.strategy());
            }
        } catch (InterruptedException ended) {
            // the rehearsal is over
        }
    }

    /// If a stack is up, stores the report there, so that its console lists the rehearsal. The user has the report
    /// already, so a failure is only a warning.
    static void publish(Document report, List<InputFile> files) {
        Home home = Home.current();
        try {
            Optional<StackStatus> stack = SupervisorClient.find(home).flatMap(SupervisorClient::status);
            if (stack.isEmpty()) {
                return;
            }
            StackStatus.Member simulator = stack.get().member(Service.SIMULATOR);
            if (!simulator.state().equals(StackStatus.READY)) {
                throw Failure.of("node-simulator is " + simulator.state());
            }
            long bytes = files.stream()
                    .mapToLong(file -> file.path().toFile().length())
                    .sum();
            ServiceClient client = ServiceClient.deployed(
                    simulator.name(),
                    () -> URI.create(simulator.address() + "/"),
                    () -> Optional.of(new StackKey(home).token()),
                    Duration.ZERO);
            new Simulator(client).store(report.render(Format.JSON), bytes <= KEPT_BYTES_MAX ? files : List.of());
        } catch (Failure failure) {
            Messages.print(
                    "warning: the console of the running stack will not list this rehearsal: " + failure.getMessage());
        }
    }
}
