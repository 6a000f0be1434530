package io.hotfleet.console.map;

import io.hotfleet.api.FleetMap;
import io.hotfleet.api.ProtectionTotals;
import io.hotfleet.console.preview.UnaskedPlans;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.PatchNight;
import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.PatchTuesday;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// The part of a fleet's first page that needs a plan, and is therefore not polled: the month's remaining nights, and
/// the night of each tile.
@Path("/fleets/{fleet}/nights")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class NightsResource {
    private static final int NIGHTS_SHOWN_MAX = 4;

    private final Maps maps;

    NightsResource(@RestClient Maps maps) {
        this.maps = maps;
    }

    /// @param isNextMonth whether nothing is left to do, so that these are the nights of the coming release
    /// @param further the number of nights that are not shown
    /// @param outOfBand the first night of each out-of-band update, which would otherwise be unexplained
    /// @param installations each server's first one of the month's Windows update
    record MonthNights(
            String fleet,
            UpdatePlan plan,
            boolean isNextMonth,
            List<PatchNight> nights,
            int further,
            Map<String, LocalDate> outOfBand,
            Collection<UpdatePlan.Entry> installations)
            implements TemplateInstance {}

    /// Empty if the fleet is too large. A page loads the part again only when its address changes, which a server's
    /// ordinary progress from planned to protected does not cause.
    static Optional<String> address(FleetMap map) {
        ProtectionTotals totals = map.totals();
        int revision = Arrays.asList(
                        map.at().truncatedTo(ChronoUnit.HOURS),
                        map.machines(),
                        totals.count(ServerState.WAITING),
                        totals.count(ServerState.FAILED),
                        totals.count(ServerState.PLANNED) > 0,
                        map.paused(),
                        map.freezes(),
                        map.unapproved(),
                        map.rollouts().stream()
                                .map(one -> Arrays.asList(one.state(), one.expedited()))
                                .toList())
                .hashCode();
        return UnaskedPlans.isPlannedUnasked(map)
                ? Optional.of("/fleets/%s/nights#%d".formatted(map.fleet(), revision))
                : Optional.empty();
    }

    /// A plan that reaches into next month may still begin with removals, or with an out-of-band release.
    private static boolean beginsWithNextRelease(UpdatePlan plan) {
        Instant release = PatchTuesday.releaseInstant(PatchTuesday.of(plan.month()));
        return release.isAfter(plan.from())
                && plan.timed().stream()
                        .map(UpdatePlan.Entry::start)
                        .noneMatch(start -> start != null && start.isBefore(release));
    }

    @GET
    public TemplateInstance show(@PathParam("fleet") String fleet) {
        UpdatePlan plan = maps.plan(fleet).received();
        List<PatchNight> nights = PatchNight.of(plan);
        List<PatchNight> shown = nights.stream().limit(NIGHTS_SHOWN_MAX).toList();

        Map<String, UpdatePlan.Entry> installations = new HashMap<>();
        if (plan.totals().machines() <= Band.TILES_MAX) {
            plan.timed().stream()
                    .filter(entry -> entry.action() == UpdatePlan.Action.INSTALL && !entry.onlyOthers())
                    .filter(entry -> plan.month().equals(entry.month()))
                    .forEach(entry -> installations.putIfAbsent(entry.name(), entry));
        }
        return new MonthNights(
                fleet,
                plan,
                beginsWithNextRelease(plan),
                shown,
                nights.size() - shown.size(),
                plan.timed().stream()
                        .filter(entry ->
                                entry.action() == UpdatePlan.Action.INSTALL && entry.kind() == Release.Kind.OUT_OF_BAND)
                        .collect(Collectors.toMap(
                                UpdatePlan.Entry::kb, UpdatePlan.Entry::evening, (first, _) -> first, TreeMap::new)),
                installations.values());
    }
}
