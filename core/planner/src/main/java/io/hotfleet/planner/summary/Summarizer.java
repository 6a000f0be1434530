package io.hotfleet.planner.summary;

import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.summary.FleetSummary.Cluster;
import io.hotfleet.planner.summary.FleetSummary.Month;
import io.hotfleet.planner.summary.FleetSummary.Quantiles;
import io.hotfleet.planner.summary.InstallationFigures.Count;
import io.hotfleet.planner.topology.FleetModel;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Computes the summary of a fleet from the rows of a [SummarySource].
@NullMarked
public final class Summarizer {
    private static final int PERCENT = 100;
    private static final int MOST_PERCENT = 95;

    private final long clock;
    private final FleetModel known;
    private final FleetPlan plan;
    private final OfferLines lines;
    private final InstallationFigures installations;
    private final MachineFigures machines;
    private final OffTrackFigures offTracks;
    private final ClusterFigures clusters;
    private final List<FleetSummary.Group> groups;

    private final Map<String, Integer> machinesByProduct = new HashMap<>();

    private Summarizer(FleetModel known, long clock, SummarySource source) {
        this.clock = clock;
        this.known = known;
        this.plan = known.plan();
        DepartedFigures gone = new DepartedFigures(source.departed());
        this.lines = OfferLines.of(plan, gone.products(known.topology().products()));
        this.installations = InstallationFigures.read(source, lines);
        this.machines = MachineFigures.read(source, known, clock, lines.all(), gone);
        this.offTracks = OffTrackFigures.read(source, known);
        this.clusters = ClusterFigures.read(source, known, clock, gone);
        this.groups = GroupFigures.read(source, known, clock);
    }

    /// @param clock the minute before which everything in the fleet is decided
    public static FleetSummary summarize(String name, FleetModel fleet, long clock, SummarySource source) {
        return new Summarizer(fleet, clock, source).summary(name);
    }

    private FleetSummary summary(String name) {
        List<Cluster> all = clusters.all();
        return new FleetSummary(
                name,
                plan.definition().strategy(),
                plan.catalogue().sha256(known.topology().products()),
                machines.restarts(),
                machines.fixes(),
                machines.restartsPerServer(),
                Rounding.minutes(machines.downSeconds()),
                Rounding.minutes(machines.standAloneDownSeconds() + clusters.serviceDownSeconds()),
                clusters.roleMoves(),
                Rounding.tenthsOfMinutes(clusters.roleInterruptionSeconds()),
                clusters.quorumLosses(),
                clusters.maxNodesDown(),
                quantiles(installations.total()),
                months(),
                all,
                machines.unknownTracks(),
                offTracks.missedBaselines(),
                Warnings.of(plan, known.topology(), all, machines.unknownKbs()),
                groups);
    }

    private List<Month> months() {
        Map<Integer, Integer> most = mostHaveIt();
        Map<OfferLine, Month> shown = new HashMap<>();
        for (int line = 0; line < lines.all().size(); line++) {
            OfferLine one = lines.all().get(line);
            if (one.regular() || offered(line) > 0) {
                shown.put(one, month(line, most.get(line)));
            }
        }
        return shown.keySet().stream()
                .sorted(OfferLine.IN_ORDER)
                .map(shown::get)
                .toList();
    }

    /// Minutes until 95 % of the machines that were offered a line had it.
    private Map<Integer, Integer> mostHaveIt() {
        Map<Integer, Integer> places = new HashMap<>();
        for (int line = 0; line < lines.all().size(); line++) {
            if (offered(line) > 0) {
                places.put(line, Math.ceilDiv(offered(line) * MOST_PERCENT, PERCENT));
            }
        }
        return installations.minutesTo(places);
    }

    private int offered(int line) {
        return installations.of(line).machines() + machines.failed(line) + pending(line);
    }

    /// Under the policy `hold`, every machine that never got a month's release has waited for it, even if it took a
    /// later one.
    private int pending(int line) {
        OfferLine one = lines.all().get(line);
        boolean holds = plan.definition().policy().holds(one.product())
                && plan.definition().strategy().hotpatches();
        if (!holds || !one.regular() || one.appears() > clock) {
            return machines.pending(line);
        }
        int ofProduct = machinesByProduct.computeIfAbsent(one.product(), this::countMachines);
        // A machine that has removed the release is pending again.
        return Math.max(ofProduct - installations.of(line).here() - machines.failed(line), machines.pending(line));
    }

    private int countMachines(String product) {
        return (int) known.topology()
                .machinesLike(member -> member.product().equals(product))
                .count();
    }

    private Month month(int line, @Nullable Integer minutesToMost) {
        OfferLine one = lines.all().get(line);
        Count count = installations.of(line);
        FleetDefinition definition = plan.definition();
        return new Month(
                one.month(),
                one.product(),
                releases(one, count),
                one.leading(definition).kind(),
                one.leading(definition).planned(),
                count.hotpatched(),
                count.restarted(),
                machines.failed(line),
                pending(line),
                offTracks.of(one.product(), one.month()),
                Rounding.minutes(count.downSeconds()),
                minutesToMost == null ? null : Rounding.hours(minutesToMost),
                quantiles(count));
    }

    /// The releases that were installed, or the one that leads the line if none was.
    private List<String> releases(OfferLine line, Count count) {
        List<String> installed = new ArrayList<>();
        line.rows().stream()
                .map(row -> row.release().kb())
                .filter(count.kbs()::contains)
                .forEach(installed::add);
        count.kbs().stream().filter(kb -> !installed.contains(kb)).sorted().forEach(installed::add);
        return installed.isEmpty() ? List.of(line.leading(plan.definition()).kb()) : installed;
    }

    private static @Nullable Quantiles quantiles(Count count) {
        return count.equals(Count.NONE)
                ? null
                : new Quantiles(days(count.median()), days(count.p90()), days(count.max()));
    }

    private static BigDecimal days(int minutes) {
        return Rounding.days(minutes);
    }
}
