package io.hotfleet.cli.command;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.assessment.Assessments;
import io.hotfleet.cli.live.LiveCves;
import io.hotfleet.cli.output.DetailsOption;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.output.ReportOutputs;
import io.hotfleet.report.CveDocument;
import io.hotfleet.report.Document;
import io.hotfleet.report.check.ComplianceReport;
import io.hotfleet.report.check.ComplianceReport.State;
import io.hotfleet.report.check.CveReport;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.client.InputFile;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Whether machines have the newest month's security updates, by hotpatch or by cumulative update.
@Command(
        name = "compliance",
        mixinStandardHelpOptions = true,
        description = "Show each machine's KB and build, and whether it has the month's security update, as a"
                + " hotpatch or a cumulative update. Scanners often recognise only one of the two.",
        footer = "With --fail, the exit code is 1 if a machine lacks the update or its state is unknown.")
final class ComplianceCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "FLEET",
            arity = "0..*",
            description = "files or folders that describe the fleet; later ones take precedence; - for standard input")
    private List<String> fleet = List.of();

    @Option(
            names = "--cve",
            paramLabel = "ID",
            description = "check for the fix of this CVE, in place of the month's update")
    private String cve;

    @Option(names = "--fleet", paramLabel = "NAME", description = "with --cve: a live fleet, in place of files")
    private String liveFleet;

    @Option(names = "--local", description = "with --fleet: use the local stack although a login is saved")
    private boolean local;

    @Mixin
    private ColumnOption columns;

    @Mixin
    private CheckOptions check;

    @Option(names = "--fail", description = "exit with 1 unless every machine is compliant")
    private boolean fail;

    @Mixin
    private DetailsOption details = new DetailsOption();

    @Mixin
    private ServerOption server;

    @Mixin
    private QuietOption quiet;

    private int exitCode;

    @Override
    public Integer call() {
        if (fleet.isEmpty() == (liveFleet == null)) {
            throw Failure.badInput("name either the files of a fleet, or a live fleet with --fleet and --cve");
        }
        if (liveFleet != null && cve == null) {
            throw Failure.badInput(
                    "--fleet needs --cve; for the month's update, run 'hotfleet machine list %s' or 'hotfleet report %1$s'"
                            .formatted(liveFleet));
        }
        if (liveFleet != null && check.at() != null) {
            throw Failure.badInput("--fleet takes no --at");
        }
        server.check();
        Map<String, OutputFile> wanted = details.applyTo(check.outputs());
        if (liveFleet != null) {
            return write(wanted, LiveCves.ofFleet(server.connection(local), liveFleet, cve));
        }
        List<InputFile> files = columns.files(fleet);
        ReportOutputs.requireApart(wanted, files);
        if (cve != null) {
            Assessments assessments = server.isLocal()
                    ? LocalFiles.assessments()
                    : new Assessments(LiveCves.vendorData(server.connection(local)));
            return write(
                    wanted,
                    assessments.cve(cve, LocalFiles.sources(files), check.strict(), LocalFiles.instant(check.at())));
        }
        if (server.isLocal()) {
            ComplianceReport report = LocalFiles.assessments()
                    .compliance(LocalFiles.sources(files), check.strict(), LocalFiles.instant(check.at()));
            ReportOutputs.write(wanted, Document.of(report, check.language().language()));
            boolean compliant = report.machines().stream().allMatch(line -> line.state() == State.SUFFICES);
            return fail && !compliant ? 1 : 0;
        }
        server.use(session -> {
            ReportOutputs.write(wanted, mediaType -> session.simulator()
                    .compliance(
                            files, check.at(), check.strict(), check.language().forServer(), mediaType));
            exitCode = fail
                            && !allSuffice(session.simulator()
                                    .compliance(files, check.at(), check.strict(), null, "application/json"))
                    ? 1
                    : 0;
        });
        return exitCode;
    }

    private int write(Map<String, OutputFile> wanted, CveReport report) {
        ReportOutputs.write(wanted, CveDocument.of(report, check.language().language()));
        return fail && !report.machines().stream().allMatch(CveReport.Line::passes) ? 1 : 0;
    }

    private static boolean allSuffice(InputStream report) {
        try (report) {
            return new JsonMapper()
                    .readTree(report)
                    .path("machines")
                    .valueStream()
                    .allMatch(machine -> machine.path("state").asText().equals("SUFFICES"));
        } catch (IOException e) {
            throw Failure.of("the response is not JSON", e);
        }
    }
}
