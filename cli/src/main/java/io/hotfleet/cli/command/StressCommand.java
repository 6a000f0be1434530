package io.hotfleet.cli.command;

import io.hotfleet.assessment.Assessments;
import io.hotfleet.cli.connection.ConnectionOptions;
import io.hotfleet.cli.live.LiveStress;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.output.ReportOutputs;
import io.hotfleet.cli.vendor.LocalVendorData;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.rehearsal.stress.FleetStress;
import io.hotfleet.rehearsal.stress.FleetStress.Detail;
import io.hotfleet.rehearsal.stress.StressedFleet;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressSections;
import io.hotfleet.report.wording.Language;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.client.InputFile;
import io.hotfleet.stack.terminal.Messages;
import io.hotfleet.stack.terminal.ProgressLine;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@NullMarked
@Command(
        name = "stress",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Find the single failure that would stop a cluster or group on patch night.",
        footer = {
            "",
            "It tries each failure, one at a time, at every distinct moment of the night. Files need no services, and nothing is changed.",
            "",
            "Example: hotfleet stress examples/stress/two-sites.yaml --html two-sites.html"
        })
final class StressCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "FLEET",
            arity = "0..*",
            description = "files or folders that describe the fleet; later ones take precedence; - for standard input")
    private List<String> files = List.of();

    @Option(
            names = "--fleet",
            paramLabel = "NAME",
            description =
                    "a live fleet in place of files, with its present votes, placements and machines that are down")
    private @Nullable String fleet;

    @Option(
            names = "--month",
            paramLabel = "YYYY-MM",
            description = "the month to test, with its freezes (default: the latest baseline month, without freezes)")
    private @Nullable YearMonth month;

    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "write each worst case as the scenario NAME.yaml, and with its remedy as NAME-fixed.yaml")
    private @Nullable Path out;

    @Option(
            names = "--fail",
            description =
                    "exit with 1 if a subject fails or was not tested; pairs, proposed groups, assumptions and faulty updates do not count")
    private boolean fail;

    @Mixin
    private SimulationOptions options = new SimulationOptions();

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        if (files.isEmpty() == (fleet == null)) {
            throw Failure.badInput("name either the files of a fleet, or a live fleet with --fleet");
        }
        if (fleet == null && connection.namesDeployment()) {
            throw Failure.badInput("--server and --kubectl require --fleet; files are tested on this machine");
        }
        List<InputFile> inputs = files.isEmpty() ? List.of() : options.columns.files(files);
        Optional<EvidenceFolder> folder = Optional.ofNullable(out).map(EvidenceFolder::create);
        Map<String, OutputFile> outputs = options.outputs(inputs);
        Language chosen = options.language.language();
        boolean isOnlyText = folder.isEmpty() && outputs.keySet().equals(Set.of("text/plain"));
        Detail detail = isOnlyText ? Detail.TEXT : Detail.EVIDENCE;
        StressReport report = fleet == null ? ofFiles(inputs, detail) : ofLiveFleet(fleet, detail);
        Messages.clear();
        int written = folder.map(evidence -> evidence.write(report, inputs)).orElse(0);
        ReportOutputs.write(outputs, new StressSections(report).document(chosen));
        if (written > 0 && !options.quiet.on()) {
            Messages.print(
                    "wrote the scenarios to %s; replay one with 'hotfleet simulate FILE --in-memory'".formatted(out));
        }
        return fail && !report.passes() ? 1 : 0;
    }

    private StressReport ofFiles(List<InputFile> inputs, Detail detail) {
        VendorData vendor = LocalVendorData.current();
        return run(StressedFleet.of(new Assessments(vendor).fleet(LocalFiles.sources(inputs), false)), vendor, detail);
    }

    private StressReport ofLiveFleet(String name, Detail detail) {
        LiveStress live = LiveStress.fetch(connection, name);
        return run(live.fleet(), live.vendor(), detail);
    }

    private StressReport run(StressedFleet stressed, VendorData vendor, Detail detail) {
        ProgressLine progress = new ProgressLine(options.quiet.on());
        return FleetStress.run(
                stressed,
                Optional.ofNullable(month),
                vendor,
                detail,
                (percent, subject) -> progress.show(percent, subject, ""));
    }
}
