package io.hotfleet.cli.command;

import io.hotfleet.assessment.Assessments;
import io.hotfleet.cli.connection.ConnectionOptions;
import io.hotfleet.cli.live.LivePlan;
import io.hotfleet.cli.output.DetailsOption;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.output.ReportOutputs;
import io.hotfleet.cli.vendor.LocalVendorData;
import io.hotfleet.domain.application.ApplicationStructure;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.ApplicationPlan;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.planner.outage.ApplicationStructures;
import io.hotfleet.rehearsal.MonthPlan;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import io.hotfleet.report.plan.PlanReport;
import io.hotfleet.report.wording.Language;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.client.InputFile;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@NullMarked
@Command(
        name = "plan",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Show which machine gets which update on which night.",
        footer = {
            "",
            "The plan follows rings, windows, holds, order and quorum. It assumes that every rollout is approved and that nothing fails. Files are planned from the month's Patch Tuesday, and a live fleet from now. Nothing is changed.",
            "",
            "Example: hotfleet plan examples/fabrikam.yaml --month 2026-12 --html plan.html"
        })
final class PlanCommand implements Runnable {

    @Parameters(
            paramLabel = "FILES",
            arity = "0..*",
            description = "files or folders that describe the fleet; later ones take precedence; - for standard input")
    private List<String> files = List.of();

    @Option(names = "--fleet", paramLabel = "NAME", description = "a live fleet, in place of files")
    private @Nullable String fleet;

    @Option(
            names = "--month",
            paramLabel = "MONTH",
            converter = MonthConverter.class,
            description =
                    "the month to plan (default: that of the next Patch Tuesday); for a live fleet, the last month to include (default: the current one, or the next if that is done)")
    private @Nullable YearMonth month;

    @Option(
            names = "--application",
            paramLabel = "NAME",
            description = "show only this application's machines and outages, and the machines that interrupt it")
    private @Nullable String application;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "with files: the seed that assigns the rings, as in apply (1)")
    private @Nullable Long seed;

    @Option(
            names = "--releases",
            paramLabel = "FILE",
            description = "with files: additional releases, in the catalogue's JSON format")
    private @Nullable String releases;

    @Mixin
    private PlanSelection selection = new PlanSelection();

    @Mixin
    private ReportOutputs outputs = new ReportOutputs();

    @Mixin
    private DetailsOption details = new DetailsOption();

    @Mixin
    private LanguageOption language = new LanguageOption();

    @Mixin
    private ColumnOption columns = new ColumnOption();

    @Mixin
    private GroupOptions groups = new GroupOptions();

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Override
    public void run() {
        if (files.isEmpty() == (fleet == null)) {
            throw Failure.badInput("name either the files of a fleet, or a live fleet with --fleet");
        }
        Language words = language.language();
        Map<String, OutputFile> wanted = details.applyTo(outputs.checked());
        UpdatePlan whole = fleet == null ? ofFiles(wanted) : ofLiveFleet(fleet);
        ReportOutputs.write(wanted, PlanReport.of(selection.from(whole), words));
    }

    private UpdatePlan ofLiveFleet(String name) {
        if (seed != null || releases != null) {
            throw Failure.badInput("--seed and --releases apply only to files");
        }
        return LivePlan.fetch(connection, name, month, application);
    }

    private UpdatePlan ofFiles(Map<String, OutputFile> wanted) {
        if (connection.namesDeployment()) {
            throw Failure.badInput("--server and --kubectl require --fleet; files are planned on this machine");
        }
        List<InputFile> inputs = columns.files(files, null, groups.choices());
        List<InputFile> overlay = releases == null ? List.of() : List.of(InputFile.of(releases));
        ReportOutputs.requireApart(wanted, inputs);
        ReportOutputs.requireApart(wanted, overlay);
        VendorData vendor = LocalVendorData.current();
        // Strict like apply, because a row that was skipped would change the rings of other machines.
        Fleet read = new Assessments(vendor).fleet(LocalFiles.sources(inputs), true);
        boolean past = month != null && month.isBefore(comingMonth());
        Optional<ApplicationStructure> selected =
                Optional.ofNullable(application).map(name -> structure(read, name));
        UpdatePlan plan = MonthPlan.of(
                        read,
                        month == null ? comingMonth() : month,
                        Objects.requireNonNullElse(seed, 1L),
                        vendor,
                        overlay.isEmpty() ? List.of() : LocalFiles.releases(overlay.getFirst()))
                .with(past ? List.of(Diagnostic.of(DiagnosticCode.PLAN_IN_THE_PAST)) : catchUp(read, vendor));
        return selected.map(one -> ApplicationPlan.of(plan, one)).orElse(plan);
    }

    private static ApplicationStructure structure(Fleet read, String application) {
        return new ApplicationStructures(PlannerInput.topology(read)).require(application, "--application");
    }

    /// Judges the day before, because on a Patch Tuesday the new updates are part of the plan.
    private static List<Diagnostic> catchUp(Fleet read, VendorData vendor) {
        Instant yesterday = LocalFiles.instant(null).minus(Duration.ofDays(1));
        List<String> behind = new Assessments(vendor).behind(read, yesterday);
        return behind.isEmpty()
                ? List.of()
                : List.of(Diagnostic.of(DiagnosticCode.PLAN_OMITS_CATCH_UP).about(behind));
    }

    private static YearMonth comingMonth() {
        LocalDate today = LocalDate.ofInstant(LocalFiles.instant(null), ZoneOffset.UTC);
        YearMonth current = YearMonth.from(today);
        return today.isAfter(PatchTuesday.of(current)) ? current.plusMonths(1) : current;
    }
}
