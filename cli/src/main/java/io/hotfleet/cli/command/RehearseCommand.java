package io.hotfleet.cli.command;

import io.hotfleet.cli.output.DetailsOption;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.output.ReportOutputs;
import io.hotfleet.domain.time.ComingYear;
import io.hotfleet.rehearsal.RehearsalParameters;
import io.hotfleet.report.Document;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.wording.Language;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.client.InputFile;
import io.hotfleet.stack.client.RehearsalRequest;
import io.hotfleet.stack.client.Simulator;
import io.hotfleet.stack.terminal.Messages;
import io.hotfleet.stack.terminal.ProgressLine;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The main job.
@Command(
        name = "rehearse",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Simulate a fleet's patching with and without hotpatches, and report restarts, downtime and cost.",
        footer = {
            "",
            "The same fleet, period, seed and catalogue give the same report, byte for byte.",
            "Example: hotfleet rehearse examples/contoso.yaml --html report.html"
        })
final class RehearseCommand implements Callable<Integer> {
    private static final int RUNS_MAX = RehearsalParameters.RUNS_MAX;

    @Parameters(
            paramLabel = "FLEET",
            arity = "1..*",
            description = "files or folders that describe the fleet; later ones take precedence; - for standard input")
    private List<String> fleet;

    @Option(
            names = "--from",
            paramLabel = "MONTH",
            converter = MonthConverter.class,
            description = "the first month (default: the next month, or 2025-01 if only --to is given)")
    private YearMonth from;

    @Option(
            names = "--to",
            paramLabel = "MONTH",
            converter = MonthConverter.class,
            description = "the last month (default: 2025-12, or a period of twelve months if --from is after 2025)")
    private YearMonth to;

    @Option(names = "--next", description = "rehearse the twelve months after the current one, which is the default")
    private boolean next;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "the seed for random sampling (default: ${DEFAULT-VALUE})")
    private long seed;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "100",
            description = "the number of samples for forecast months (default: ${DEFAULT-VALUE})")
    private int runs;

    @Option(
            names = "--releases",
            paramLabel = "FILE",
            description = "additional releases for this rehearsal only, in the catalogue's JSON format")
    private String releases;

    @Option(
            names = "--price-plan",
            paramLabel = "NAME",
            description = "dated (the default), it-administrator-2025-03, azure-update-manager, or an imported plan")
    private String pricePlan;

    @Option(
            names = "--faulty",
            paramLabel = "KB",
            description =
                    "show instead how far this update would get if it crashed every machine. KB:FAULT@ROLE+DELAY, such as KB5131077:leak@sql-server+6h, chooses another fault: boot-loop, cluster-service, crash (of a process), service, port, volume, event, cpu, leak or traffic")
    private String faulty;

    @Mixin
    private ColumnOption columns;

    @Mixin
    private ReportOutputs outputs;

    @Mixin
    private DetailsOption details = new DetailsOption();

    @Option(
            names = "--lang",
            paramLabel = "LANGUAGE",
            description = "language of the text and HTML report: en (the default) or de")
    private String language;

    @Option(names = "--detail", description = "add each machine, with the updates that it installs, to the report")
    private boolean detail;

    @Option(names = "--strict", description = "fail on the first unreadable file or row instead of skipping it")
    private boolean strict;

    @Mixin
    private ServerOption server;

    @Mixin
    private QuietOption quiet;

    @Override
    public Integer call() {
        server.check();
        Map<String, OutputFile> wanted = detail ? outputs.checked() : details.applyTo(outputs.checked());
        RehearsalRequest request = request();
        ReportOutputs.requireApart(wanted, request.files());
        if (request.releases() != null) {
            ReportOutputs.requireApart(wanted, List.of(request.releases()));
        }
        if (faulty != null) {
            if (!server.isLocal()
                    || next
                    || from != null
                    || to != null
                    || "de".equals(language)
                    || wanted.containsKey("text/csv")
                    || wanted.containsKey("text/html")) {
                throw Failure.badInput("--faulty rehearses the month of its update on this computer, as English text or"
                        + " --json; omit --server, --next, --from, --to, --lang, --csv and --html");
            }
            LocalRun.rehearseFault(request, faulty, wanted);
        } else if (server.isLocal()) {
            Report report = LocalRun.rehearse(request, new ProgressLine(quiet.on()));
            Document document = Document.of(report, "de".equals(language) ? Language.DE : Language.EN);
            ReportOutputs.write(wanted, document);
            LocalRun.publish(document, request.files());
        } else {
            server.use(session -> run(session, request, wanted));
        }
        return 0;
    }

    private void run(ServerOption.Session session, RehearsalRequest request, Map<String, OutputFile> wanted) {
        Simulator simulator = session.simulator();
        String rehearsal = simulator.start(request);
        session.ifInterrupted().accept(() -> simulator.cancel(rehearsal));
        simulator.follow(rehearsal, new ProgressLine(quiet.on())::show);
        session.ifInterrupted().accept(() -> {});
        Messages.clear();
        ReportOutputs.write(
                wanted,
                mediaType -> language == null
                        ? simulator.report(rehearsal, mediaType)
                        : simulator.report(rehearsal, mediaType, language));
    }

    private RehearsalRequest.Period period() {
        if (next && (from != null || to != null)) {
            throw Failure.badInput("--next cannot be combined with --from or --to");
        }
        YearMonth first = from == null && to == null
                ? ComingYear.from(Instant.now())
                : Objects.requireNonNullElse(from, RehearsalParameters.FROM_DEFAULT);
        YearMonth last = to == null ? RehearsalParameters.defaultEnd(first) : to;
        if (first.isAfter(last)) {
            throw Failure.badInput("--from %s is after --to %s".formatted(first, last));
        }
        return new RehearsalRequest.Period(first, last);
    }

    private RehearsalRequest request() {
        RehearsalRequest.Period period = period();
        if (language != null && !List.of("en", "de").contains(language)) {
            throw Failure.badInput("--lang must be en or de, not '%s'".formatted(language));
        }
        if (runs < 1 || runs > RUNS_MAX) {
            throw Failure.badInput("--runs %d is not between 1 and %d".formatted(runs, RUNS_MAX));
        }
        return new RehearsalRequest(
                columns.files(fleet),
                releases == null ? null : InputFile.of(releases),
                period,
                new RehearsalRequest.Options(seed, runs, pricePlan, detail, strict));
    }
}
