package io.hotfleet.rehearsal;

import io.hotfleet.assessment.Assessment;
import io.hotfleet.assessment.EligibilityGroup;
import io.hotfleet.assessment.TrackGate;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.cluster.ClusterLoss;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Finding;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.pricing.Meter;
import io.hotfleet.domain.pricing.PricePlan;
import io.hotfleet.inventory.AssumptionsUsed;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.node.kernel.History;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.summary.FleetSummary;
import io.hotfleet.planner.summary.FleetSummary.Cluster;
import io.hotfleet.planner.summary.FleetSummary.Group;
import io.hotfleet.planner.summary.MissedBaselines;
import io.hotfleet.rehearsal.forecast.Draws;
import io.hotfleet.rehearsal.simulation.DotNetCalendar;
import io.hotfleet.rehearsal.simulation.RunResult;
import io.hotfleet.report.rehearsal.DotNetReport;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.rehearsal.Report.ClusterLine;
import io.hotfleet.report.rehearsal.Report.Forecast;
import io.hotfleet.report.rehearsal.Report.MachineLine;
import io.hotfleet.report.rehearsal.Report.Month;
import io.hotfleet.report.rehearsal.Report.OtherRestarts;
import io.hotfleet.report.rehearsal.Report.Saved;
import io.hotfleet.report.rehearsal.Report.WorkItem;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/// Puts the report together from what the services counted. Nothing in it depends on the rehearsal's id or on
/// time.
final class ReportComposer {
    /// A plan runs the whole engine, which is slower than the rehearsal of a simple fleet.
    private static final int PLANNED_MACHINES_MAX = 2_000;

    private final RehearsalPlan plan;
    private final Fleet fleet;
    private final FleetRings rings;
    private final Map<String, RunResult> results;

    /// @param results by the run's name
    ReportComposer(RehearsalPlan plan, Map<String, RunResult> results) {
        this.plan = plan;
        this.fleet = plan.input().fleet();
        this.results = results;
        this.rings = plan.input().assessment().rings(plan.input().seed());
    }

    Report compose() {
        Assessment assessment = plan.input().assessment();
        RehearsalParameters terms = plan.terms();
        Map<String, Report.Strategy> strategies = new LinkedHashMap<>();
        for (Strategy strategy : Strategy.values()) {
            strategies.put(strategy.name(), strategy(strategy));
        }
        List<Diagnostic> diagnostics = diagnostics(assessment);
        return new Report(
                fleet.name(),
                terms.period().from().toString(),
                terms.period().to().toString(),
                terms.seed(),
                results.get(Strategy.HOTPATCH.name()).summary().catalogue(),
                assessment.catalogueEnds(),
                terms.pricePlan(),
                priceChange(assessment, strategies).orElse(null),
                fleet.machines().size(),
                fleet.clusters().size(),
                assessment.eligibility(),
                workList(assessment),
                strategies,
                saved(strategies.get(Strategy.HOTPATCH.name()), strategies.get(Strategy.CUMULATIVE.name())),
                otherRestarts(),
                dotNet(),
                clusters(),
                groups(),
                terms.detail() ? machines(assessment) : null,
                results.get(Strategy.HOTPATCH.name()).late(),
                pace().orElse(null),
                warnings(diagnostics),
                diagnostics,
                fleet.inputs(),
                fleet.inputMessages(),
                AssumptionsUsed.of(fleet.assumptions()),
                AssumptionsUsed.of(fleet.policy()),
                History.combine(results.entrySet().stream()
                        .map(run -> run.getValue().digests().get(run.getKey()))
                        .toList()));
    }

    private Optional<Message> pace() {
        if (fleet.machines().size() > PLANNED_MACHINES_MAX) {
            return Optional.empty();
        }
        PlanScope first = new PlanScope.Through(plan.terms().period().from());
        return RunAhead.plan(MonthPlan.fleet(plan), first, () -> false).days().stream()
                .flatMap(days -> Stream.ofNullable(days.pace()))
                .map(FleetProblem.Text::message)
                .findFirst();
    }

    /// What is to be done at the start, and what would have spared machines restarts on the way.
    private List<WorkItem> workList(Assessment assessment) {
        List<WorkItem> items = new ArrayList<>(assessment.workList());
        for (MissedBaselines.Line missed :
                results.get(Strategy.HOTPATCH.name()).summary().missedBaselines()) {
            if (!TrackGate.spares(missed.restarts())) {
                continue;
            }
            Finding gate = TrackGate.byHand(missed.kb(), missed.month(), missed.restarts(), missed.next());
            items.add(new WorkItem(
                    gate.remedy().name(),
                    gate.restart(),
                    missed.machines(),
                    missed.names(),
                    gate.command(),
                    gate.steps(),
                    Map.of()));
        }
        return items;
    }

    /// The catalogue's last month stands in for today. A change to "free" is omitted for a fleet that paid nothing.
    private Optional<Report.PriceChange> priceChange(Assessment assessment, Map<String, Report.Strategy> strategies) {
        PricePlan prices = plan.vendor().pricePlans().require(plan.terms().pricePlan());
        boolean paid =
                strategies.values().stream().anyMatch(one -> one.cost().total().signum() > 0);
        return assessment.catalogueEnds().values().stream()
                .map(YearMonth::parse)
                .max(Comparator.naturalOrder())
                .map(month -> prices.on(month.atEndOfMonth()))
                .filter(price ->
                        price.from().isAfter(plan.terms().period().from().atDay(1)))
                .filter(price -> paid || price.meter() != Meter.NONE)
                .map(price -> new Report.PriceChange(price.from().toString(), price.meter(), price.amount()));
    }

    private Report.Strategy strategy(Strategy strategy) {
        RunResult result = results.get(strategy.name());
        FleetSummary summary = result.summary();
        return new Report.Strategy(
                summary.restarts(),
                summary.fixRestarts(),
                spread(summary.restartsPerServer()),
                summary.nodeDowntimeMinutes(),
                summary.serviceDowntimeMinutes(),
                summary.roleMoves(),
                summary.roleInterruptionMinutes(),
                summary.quorumLosses(),
                summary.maxNodesDownPerCluster(),
                quantiles(summary.exposureDays()),
                result.costs(),
                summary.months().stream().map(this::month).toList(),
                forecast(strategy, result),
                new Draws(plan.outlook(), plan.terms().seed(), plan.terms().runs())
                        .weekends(
                                result.weekends(),
                                results.getOrDefault(strategy.name() + RunSet.ALL_BASELINES, result)
                                        .weekends()));
    }

    private Month month(FleetSummary.Month row) {
        return new Month(
                row.month().toString(),
                row.product(),
                row.releases(),
                row.kind().name(),
                row.planned(),
                plan.outlook().isForecast(row.month().toString(), row.product()),
                row.hotpatched(),
                row.restarted(),
                row.failed(),
                row.pending(),
                row.offTrack(),
                row.nodeDowntimeMinutes(),
                row.hoursTo95Percent(),
                quantiles(row.exposureDays()));
    }

    private Forecast forecast(Strategy strategy, RunResult planned) {
        if (!plan.outlook().isNeeded()) {
            return null;
        }
        RunResult all = results.getOrDefault(strategy.name() + RunSet.ALL_BASELINES, planned);
        RehearsalParameters terms = plan.terms();
        return new Draws(plan.outlook(), terms.seed(), terms.runs())
                .combine(planned.summary(), all.summary(), planned.costs().total());
    }

    private static Report.Spread spread(FleetSummary.Spread spread) {
        return new Report.Spread(spread.min(), spread.median(), spread.max());
    }

    private static Report.Quantiles quantiles(FleetSummary.Quantiles days) {
        return days == null ? null : new Report.Quantiles(days.median(), days.p90(), days.max());
    }

    private static Saved saved(Report.Strategy hotpatch, Report.Strategy cumulative) {
        return new Saved(
                cumulative.restarts() - hotpatch.restarts(),
                cumulative.nodeDowntimeMinutes() - hotpatch.nodeDowntimeMinutes(),
                cumulative.roleMoves() - hotpatch.roleMoves(),
                cumulative.cost().total().subtract(hotpatch.cost().total()));
    }

    private OtherRestarts otherRestarts() {
        int perYear = fleet.assumptions().otherRestartsPerYear();
        BigDecimal total = BigDecimal.valueOf((long) fleet.machines().size() * perYear)
                .multiply(BigDecimal.valueOf(plan.terms().period().months()))
                .divide(BigDecimal.valueOf(12), 0, RoundingMode.HALF_UP);
        return new OtherRestarts(perYear, total.intValueExact());
    }

    private DotNetReport dotNet() {
        DotNetCalendar calendar = plan.input().dotNet();
        Map<String, DotNetReport.DotNetFigures> figures = new LinkedHashMap<>();
        Map<String, Integer> omitted = new LinkedHashMap<>();
        for (Strategy strategy : Strategy.values()) {
            RunResult result = results.get(strategy.name());
            if (fleet.policy().installsOtherUpdates()) {
                figures.put(strategy.name(), result.dotNet());
            } else {
                omitted.put(strategy.name(), calendar.hotpatchedIn(result.summary()));
            }
        }
        return new DotNetReport(calendar.months(false), calendar.months(true), figures, omitted);
    }

    private List<ClusterLine> clusters() {
        Map<String, Map<String, Cluster>> byName = new TreeMap<>();
        for (Strategy strategy : Strategy.values()) {
            for (Cluster cluster : results.get(strategy.name()).summary().clusters()) {
                byName.computeIfAbsent(cluster.name(), unused -> new LinkedHashMap<>())
                        .put(strategy.name(), cluster);
            }
        }
        return byName.entrySet().stream()
                .map(entry -> line(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static ClusterLine line(String name, Map<String, Cluster> of) {
        Map<String, ClusterLoss> firstLosses = each(of, Cluster::firstLoss);
        firstLosses.values().removeIf(Objects::isNull);
        return new ClusterLine(
                name,
                of.values().iterator().next().nodes(),
                each(of, Cluster::restarts),
                each(of, Cluster::roleMoves),
                each(of, Cluster::windowOverruns),
                each(of, Cluster::quorumLosses),
                each(of, Cluster::serviceDowntimeMinutes),
                of.values().iterator().next().poolQuorumLosses() == null ? null : each(of, Cluster::poolQuorumLosses),
                firstLosses);
    }

    private List<Report.GroupLine> groups() {
        Map<String, Map<String, Group>> byName = new TreeMap<>();
        for (Strategy strategy : Strategy.values()) {
            for (Group group : results.get(strategy.name()).summary().groups()) {
                byName.computeIfAbsent(group.name(), unused -> new LinkedHashMap<>())
                        .put(strategy.name(), group);
            }
        }
        return byName.values().stream()
                .map(of -> {
                    Group any = of.values().iterator().next();
                    return new Report.GroupLine(
                            any.name(),
                            any.kind(),
                            any.machines(),
                            each(of, Group::outages),
                            each(of, Group::downtimeMinutes));
                })
                .toList();
    }

    private List<MachineLine> machines(Assessment assessment) {
        Map<String, String> patchGroups = fleet.patchGroups();
        List<MachineLine> lines = new ArrayList<>();
        for (int i = 0; i < fleet.machines().size(); i++) {
            Machine machine = fleet.machines().get(i);
            EligibilityGroup standing = assessment.of(i);
            Map<String, Integer> restarts = new LinkedHashMap<>();
            for (Strategy strategy : Strategy.values()) {
                restarts.put(strategy.name(), results.get(strategy.name()).restarts()[i]);
            }
            lines.add(new MachineLine(
                    machine.name(),
                    machine.cluster(),
                    machine.facts().product(),
                    standing.status().name(),
                    standing.gateNames(),
                    restarts,
                    machine.facts().build(),
                    results.get(Strategy.HOTPATCH.name())
                            .installs()
                            .of(machine.name())
                            .orElse(null),
                    standing.remedyNames(),
                    standing.fixable() && !standing.gates().isEmpty(),
                    rings.of(i),
                    patchGroups.get(machine.name())));
        }
        return lines;
    }

    private List<String> warnings(List<Diagnostic> diagnostics) {
        TreeSet<String> warnings = new TreeSet<>(Diagnostic.messages(diagnostics));
        for (Strategy strategy : Strategy.values()) {
            results.get(strategy.name()).summary().warnings().forEach(warning -> warnings.add(warning.text()));
        }
        return List.copyOf(warnings);
    }

    private List<Diagnostic> diagnostics(Assessment assessment) {
        Set<Diagnostic> all = new LinkedHashSet<>(assessment.diagnostics());
        assessment.unknownTracks().ifPresent(all::add);
        all.addAll(plan.warnings());
        all.addAll(rings.warnings());
        for (Strategy strategy : Strategy.values()) {
            RunResult result = results.get(strategy.name());
            all.addAll(result.refusals());
            result.summary().warnings().stream()
                    .map(FleetSummary.Warning::diagnostic)
                    .filter(Objects::nonNull)
                    .forEach(all::add);
        }
        List<String> unpriced = fleet.machines().stream()
                .filter(machine -> isBilled(machine) && machine.facts().cores() == null)
                .map(Machine::name)
                .toList();
        if (!unpriced.isEmpty()) {
            all.add(Diagnostic.of(DiagnosticCode.CORES_UNKNOWN).about(unpriced));
        }
        return Assessment.sorted(List.copyOf(all));
    }

    private static boolean isBilled(Machine machine) {
        return Product.SERVER_2025.is(machine.facts().product())
                && ("standard".equals(machine.facts().edition())
                        || "datacenter".equals(machine.facts().edition()));
    }

    private static <T, R> Map<String, R> each(Map<String, T> of, Function<T, R> figure) {
        Map<String, R> figures = new LinkedHashMap<>();
        of.forEach((strategy, cluster) -> figures.put(strategy, figure.apply(cluster)));
        return figures;
    }
}
