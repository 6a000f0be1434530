package io.hotfleet.patch.map;

import io.hotfleet.api.FleetOutlook;
import io.hotfleet.domain.fleet.PatchNight;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.plan.LivePlans;
import io.hotfleet.patch.planner.store.PauseTables;
import io.hotfleet.patch.planner.store.SavedRestarts;
import io.hotfleet.patch.planner.store.SavedRestarts.Saving;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.rest.FleetId;
import jakarta.inject.Singleton;
import java.time.Month;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Plans a fleet's next patch night, and adds the restarts that hotpatches have saved.
@Singleton
record Outlooks(LiveFleets fleets, LivePlans plans) {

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
            int year = Minutes.instant(in.minute()).atZone(ZoneOffset.UTC).getYear();
            List<Saving> savings = new SavedRestarts(in.sql(), in.fleet())
                    .of(settings.catalogue(), YearMonth.of(year, Month.JANUARY), YearMonth.of(year, Month.DECEMBER));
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
}
