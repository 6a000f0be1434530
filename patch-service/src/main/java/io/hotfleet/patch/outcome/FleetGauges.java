package io.hotfleet.patch.outcome;

import static java.util.Map.entry;

import io.hotfleet.api.Concern;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.renewal.RenewalStatus;
import io.hotfleet.patch.health.OpenFindings;
import io.hotfleet.patch.planner.store.AlertHeartbeatTables;
import io.hotfleet.patch.rollout.Concerns;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.progress.MachineConcern.ConcernKind;
import io.hotfleet.postgres.Sql;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.vertx.sqlclient.Row;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/// A live fleet as Prometheus reads it: made from the database for each scrape, so every instance tells the same.
final class FleetGauges {

    /// Those entered later count with the stand-alone machines, under an empty label.
    private static final int CLUSTERS_MAX = 2_000;

    private static final double MINUTES_A_DAY = 1_440;

    private static final String MACHINES = """
            select m.product, u.ring, coalesce(c.name, ''), n.kb, count(*),
              count(*) filter (where not n.on_track), count(*) filter (where n.on_track is null),
              count(*) filter (where not n.online), count(n.failed_kb), count(h.unit), sum(n.restarts), sum(n.hotpatches)
            from machine m
              join node n using (fleet, machine)
              join unit u using (fleet, unit)
              left join unit_hold h using (fleet, unit)
              left join (select unit, name from cluster where fleet = $1 order by unit limit $2) c on c.unit = m.unit
            where m.fleet = $1 group by 1, 2, 3, 4""";
    private static final int FIRST_SUM = 4;
    private static final List<String> SUMS = List.of(
            "machines",
            "machines_off_track",
            "machines_unknown_track",
            "machines_down",
            "machines_failed",
            "machines_held",
            "restarts",
            "hotpatches");

    private static final String FLEET = """
            select (select count(*) from hold where fleet = $1) as holds,
              (select count(*) from hold where fleet = $1 and name = $3 and until is null) as alert_heartbeat_missing,
              (select count(*) from slot where fleet = $1) as slots,
              (select count(*) from slot where fleet = $1 and until < $2) as slots_overdue,
                (select coalesce($4::bigint - min(minute), 0) from signal_backlog where fleet = $1) as health_backlog_minutes,
              (select count(*) from rollout where fleet = $1 and state = 'STOPPED') as rollouts_stopped,
              (select count(*) from rollout where fleet = $1 and state = 'UNDOING') as rollouts_undoing,
              (select count(*) from maintenance_run where fleet = $1 and state in ('REFUSED', 'MISSED')
                and heard > $2 - interval '1 day') as runs_not_stopped,
                (select count(error) from message_target where fleet = $1) as message_targets_failing,
              (select count(*) from delivery where fleet = $1 and state = 'DEAD') as deliveries_dead""";

    private static final String MEMORY =
            "select vbs, count(*), sum(hooks), sum(patch_kib) from node where fleet = $1 group by vbs";

    /// A report may contain any text, which must not become a label.
    private static final List<String> VBS_STATES = List.of("running", "configured", "off", "unknown");

    private static final double BYTES_A_KIB = 1_024;

    /// The description of each gauge, by its labels in alphabetical order and its name after `hotfleet_`.
    static final Map<List<String>, Map<String, String>> HELP = Map.of(
            List.of("cluster", "fleet", "product", "ring"),
            Map.ofEntries(
                    entry("machines", "Registered machines"),
                    entry("machines_off_track", "Machines that need a baseline before their next hotpatch"),
                    entry("machines_unknown_track", "Machines whose track is unknown"),
                    entry("machines_down", "Machines that reported going offline or missed their heartbeats"),
                    entry("machines_failed", "Machines whose last installation failed"),
                    entry("machines_held", "Machines whose update is held, not just waiting for its scheduled time"),
                    entry(
                            "machines_unknown_exposure",
                            "Machines whose installed update is unknown, which hotfleet_exposure_days omits"),
                    entry(
                            "machines_two_releases_behind",
                            "Machines that lack the updates of two or more Patch Tuesdays"),
                    entry("restarts", "Restarts of the current machines since their registration"),
                    entry("hotpatches", "Hotpatches installed on the current machines since their registration"),
                    entry("exposure_days", "Days since the oldest Patch Tuesday whose update a machine lacks")),
            List.of("fleet", "kind"),
            Map.of(
                    "problems",
                    "Entries of this kind in the list of problems",
                    "problem_age_days",
                    "Days since the oldest problem of this kind began; 0 without one"),
            List.of("fleet", "product"),
            Map.of(
                    "catalogue_age_days",
                    "Days since the catalogue's newest Patch Tuesday; above 35, exposure is understated"),
            List.of("fleet", "state"),
            Map.of(
                    "machines_vbs",
                    "Machines by the state of VBS that they last reported: running, configured, off or unknown"),
            List.of("fleet"),
            Map.ofEntries(
                    entry(
                            "hooks",
                            "Functions that hotpatches divert, as simulated nodes last reported; absent for real machines"),
                    entry(
                            "patch_memory_bytes",
                            "Memory that hotpatches take without their old code, as simulated nodes last reported; absent for real machines"),
                    entry(
                            "machines_without_entitlement",
                            "Machines whose entitlement is missing, has expired or depends on unknown facts; 0 with the strategy CUMULATIVE"),
                    entry("entitlement_renewal_failing", "1 if the latest renewal of the fleet's entitlements failed"),
                    entry(
                            "machines_unhealthy",
                            "Machines that are unhealthy in a rollout of the last five weeks, unless accepted"),
                    entry(
                            "machines_skipped",
                            "Machines that an operator has skipped in a rollout of the last five weeks"),
                    entry(
                            "machines_superseded",
                            "Machines that are offered only a later release than that of their rollout"),
                    entry("unknown_offers", "Updates that machines are offered and that the catalogue lacks, up to 20"),
                    entry("health_findings", "Open health findings in the rollouts of the last five weeks"),
                    entry(
                            "health_backlog_minutes",
                            "Age of the oldest signals that no health verdict has covered, on the fleet's clock"),
                    entry("holds", "Active holds"),
                    entry(
                            "alert_heartbeat_missing",
                            "1 while the fleet is held because Alertmanager's heartbeat has stopped"),
                    entry("slots", "Restart slots in use"),
                    entry("slots_overdue", "Restart slots that were not released before their lease expired"),
                    entry("rollouts_stopped", "Rollouts that the failure gate or a health finding has stopped"),
                    entry("rollouts_undoing", "Rollouts whose update is being removed"),
                    entry(
                            "runs_not_stopped",
                            "Update Manager runs of the last day that were neither permitted nor cancelled (REFUSED or MISSED)"),
                    entry(
                            "message_targets_failing",
                            "E-mail and Teams targets whose latest message did not reach every recipient"),
                    entry("deliveries_dead", "Webhook deliveries that failed and are no longer retried")));

    private final LiveTransaction in;
    private final FleetPlan plan;
    private final Tags fleet;
    private final Map<Series, Double> values = new HashMap<>();

    private record Series(String name, Tags tags) {
        String help() {
            return HELP.get(tags.stream().map(Tag::getKey).toList()).get(name);
        }
    }

    FleetGauges(LiveTransaction in) {
        this.in = in;
        this.plan = in.fleets().plan(in.sql(), in.row());
        this.fleet = Tags.of("fleet", in.row().id().value());
    }

    /// @return the registry
    MeterRegistry register(Concerns concerns, List<Problem> problems, MeterRegistry registry) {
        for (ProblemKind kind : ProblemKind.values()) {
            LongSummaryStatistics starts = problems.stream()
                    .filter(one -> one.kind() == kind)
                    .mapToLong(Problem::since)
                    .summaryStatistics();
            Tags tags = fleet.and("kind", kind.name());
            values.put(new Series("problems", tags), (double) starts.getCount());
            values.put(new Series("problem_age_days", tags), daysSince(starts.getMin()));
        }
        in.sql().rows(MACHINES, in.fleet(), CLUSTERS_MAX).forEach(this::add);
        Row whole = in.sql()
                .rows(FLEET, in.fleet(), Sql.time(in.real()), AlertHeartbeatTables.HOLD, in.minute())
                .iterator()
                .next();
        for (int i = 0; i < whole.size(); i++) {
            values.put(new Series(whole.getColumnName(i), fleet), whole.getDouble(i));
        }
        add(concerns);
        addMemory();
        values.put(new Series("health_findings", fleet), (double) OpenFindings.count(in));
        RenewalStatus renewal = RenewalStatus.of(in);
        values.put(new Series("machines_without_entitlement", fleet), (double) renewal.machinesWithoutEntitlement());
        values.put(
                new Series("entitlement_renewal_failing", fleet),
                renewal.state().isFailure() ? 1.0 : 0.0);
        values.forEach((series, value) -> Gauge.builder("hotfleet_" + series.name(), () -> value)
                .description(series.help())
                .tags(series.tags())
                .register(registry));
        return registry;
    }

    private void add(Concerns concerns) {
        Map<String, Predicate<Concern>> gauges = Map.of(
                "machines_unhealthy",
                Concern::unhealthy,
                "machines_skipped",
                one -> one.kind().equals(ConcernKind.SKIPPED.name()),
                "machines_superseded",
                one -> one.kind().equals(ConcernKind.SUPERSEDED.name()));
        gauges.forEach((name, counts) -> values.put(new Series(name, fleet), (double)
                concerns.all().filter(counts).map(Concern::machine).distinct().count()));
        values.put(new Series("unknown_offers", fleet), (double)
                concerns.unknownOffers().size());
    }

    private void addMemory() {
        VBS_STATES.forEach(state -> values.put(new Series("machines_vbs", fleet.and("state", state)), 0.0));
        double hooks = 0;
        double patchKib = 0;
        for (Row row : in.sql().rows(MEMORY, in.fleet())) {
            String reported = row.getString(0);
            String state = reported != null && VBS_STATES.contains(reported) ? reported : "unknown";
            values.merge(new Series("machines_vbs", fleet.and("state", state)), row.getDouble(1), Double::sum);
            hooks += row.getDouble(2);
            patchKib += row.getDouble(3);
        }
        // The Windows agent cannot measure either, so a real fleet's zero would be false.
        if (patchKib > 0 || LiveFleetTables.isSimulated(in.sql(), in.fleet())) {
            values.put(new Series("hooks", fleet), hooks);
            values.put(new Series("patch_memory_bytes", fleet), patchKib * BYTES_A_KIB);
        }
    }

    private void add(Row row) {
        String product = row.getString(0);
        Tags tags = fleet.and(
                "product",
                product,
                "ring",
                plan.definition().policy().ringName(row.getInteger(1)),
                "cluster",
                row.getString(2));
        for (int i = 0; i < SUMS.size(); i++) {
            values.merge(new Series(SUMS.get(i), tags), row.getDouble(FIRST_SUM + i), Double::sum);
        }
        Offer.Dated has = plan.row(product, row.getString(3));
        values.merge(
                new Series("machines_unknown_exposure", tags), has == null ? row.getDouble(FIRST_SUM) : 0, Double::sum);
        if (has != null) {
            long missed = months(product)
                    .filter(appears -> appears > has.appears() && appears <= in.minute())
                    .count();
            values.merge(
                    new Series("machines_two_releases_behind", tags),
                    missed >= 2 ? row.getDouble(FIRST_SUM) : 0,
                    Double::sum);

            long lacksSince = months(product)
                    .filter(appears -> appears > has.appears())
                    .min()
                    .orElse(Minutes.NEVER);
            values.merge(new Series("exposure_days", tags), daysSince(lacksSince), Math::max);
        }
        values.put(
                new Series("catalogue_age_days", fleet.and("product", product)),
                daysSince(months(product).max().orElse(0)));
    }

    /// When each regular release appeared.
    private LongStream months(String product) {
        return plan.offers(product).stream()
                .filter(Offer.Regular.class::isInstance)
                .mapToLong(Offer::appears);
    }

    private double daysSince(long minute) {
        return Math.max(0, in.minute() - minute) / MINUTES_A_DAY;
    }
}
