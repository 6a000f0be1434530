package io.hotfleet.patch.map;

import io.hotfleet.api.FleetOutlook;
import io.hotfleet.assessment.monthly.PatchMonth;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.PatchNight;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.plan.LivePlans;
import io.hotfleet.patch.planner.store.PauseTables;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.rest.FleetId;
import jakarta.inject.Singleton;
import java.time.Month;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Plans a fleet's next patch night, and counts the restarts that hotpatches have saved.
@Singleton
record Outlooks(LiveFleets fleets, LivePlans plans) {

    /// Outcome 0 is INSTALLED and 1 is RESTARTED. The array has the first minute of each month.
    private static final String SAVED = """
            select machine, count(*) from (
                select machine from history where fleet = $1 and at >= ($2::int[])[1] and outcome in (0, 1)
                group by machine, width_bucket(at, $2::int[])
                having bool_and(outcome = 0 and removed is null) and bool_or(kb = any($3))) months
            group by machine order by 2 desc, 1""";

    private record Saving(int machine, int restarts) {}

    FleetOutlook of(FleetId fleet) {
        YearMonth month = fleets.read(fleet, in -> PatchTuesday.nextMonth(Minutes.instant(in.minute())));
        Optional<UpdatePlan> plan = fleets.read(fleet, in -> in.row().machines()) > MapService.PLANNED_MACHINES_MAX
                ? Optional.empty()
                : plans.complete(fleet, new PlanScope.Through(month));
        // The coming release would give them a night.
        Optional<Integer> held = plan.flatMap(_ -> plans.complete(fleet, new PlanScope.Through(month.minusMonths(1))))
                .map(released -> released.totals().held());
        return fleets.scan(fleet, in -> {
            FleetPlan settings = in.fleets().plan(in.sql(), in.row());
            TableFindings tables =
                    TableFindings.of(settings.definition().policy().tables());
            Optional<UpdatePlan> grouped = plan.map(found -> found.withPatchGroups(tables));
            Optional<PatchNight> restart =
                    grouped.flatMap(found -> PatchNight.firstByWindowDate(found, UpdatePlan.Entry::restart));
            List<Saving> savings = savings(in, settings);
            boolean paused = new PauseTables(in.sql(), in.fleet()).find().isPresent();
            return new FleetOutlook(
                    held.isPresent(),
                    paused,
                    grouped.flatMap(found -> PatchNight.firstByWindowDate(found, _ -> true))
                            .orElse(null),
                    restart.orElse(null),
                    restart.flatMap(night -> plan.map(night::restartsAfterMidnight))
                            .orElse(0),
                    held.orElse(0),
                    month,
                    savings.stream().mapToLong(Saving::restarts).sum(),
                    byName(savings, in.known().topology()),
                    grouped.flatMap(found -> PatchNight.of(found).stream().findFirst())
                            .orElse(null),
                    grouped.flatMap(found ->
                                    PatchNight.ofRestarts(found).stream().findFirst())
                            .orElse(null));
        });
    }

    private static Map<String, Integer> byName(List<Saving> savings, Topology topology) {
        Map<String, Integer> byName = new LinkedHashMap<>();
        savings.stream()
                .filter(one -> topology.unitNumberOf(one.machine()) != 0)
                .limit(MapService.PLANNED_MACHINES_MAX)
                .forEach(one -> byName.put(topology.machine(one.machine()).name(), one.restarts()));
        return byName;
    }

    private static List<Saving> savings(LiveTransaction in, FleetPlan plan) {
        int year = Minutes.instant(in.minute()).atZone(ZoneOffset.UTC).getYear();
        Integer[] months = Stream.of(Month.values())
                .map(month -> (int) Minutes.of(new PatchMonth(YearMonth.of(year, month)).start()))
                .toArray(Integer[]::new);
        String[] hotpatches = plan.catalogue().rows().stream()
                .filter(Release::patchesInMemory)
                .map(Release::kb)
                .toArray(String[]::new);
        List<Saving> savings = new ArrayList<>();
        in.sql()
                .read(
                        SAVED,
                        row -> savings.add(new Saving(row.getInteger(0), row.getInteger(1))),
                        in.fleet(),
                        months,
                        hotpatches);
        return savings;
    }
}
