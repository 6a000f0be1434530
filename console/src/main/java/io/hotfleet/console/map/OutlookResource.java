package io.hotfleet.console.map;

import io.hotfleet.api.FleetOutlook;
import io.hotfleet.domain.fleet.PatchNight;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

/// The part of the overview that is too slow to be polled, and the servers behind its saved restarts.
@Path("/outlook")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class OutlookResource {

    private final Maps maps;

    OutlookResource(@RestClient Maps maps) {
        this.maps = maps;
    }

    record FleetNight(String fleet, FleetOutlook outlook, PatchNight night) {
        public String page() {
            return "/fleets/%s/plan?month=%s&night=%s#servers".formatted(fleet, outlook.month(), night.date());
        }
    }

    record Outlook(
            Map<String, FleetOutlook> fleets,
            @Nullable FleetNight next,
            @Nullable FleetNight restart,
            long saved,
            int held,
            boolean allPlanned)
            implements TemplateInstance {}

    record Savings(String fleet, FleetOutlook outlook) implements TemplateInstance {}

    @GET
    public TemplateInstance show(@RestQuery List<String> fleet) {
        Map<String, FleetOutlook> fleets = new TreeMap<>();
        fleet.forEach(name -> fleets.computeIfAbsent(name, maps::outlook));
        return new Outlook(
                fleets,
                soonest(fleets, FleetOutlook::nextEvening),
                soonest(fleets, FleetOutlook::nextRestartEvening),
                fleets.values().stream().mapToLong(FleetOutlook::restartsSaved).sum(),
                fleets.values().stream().mapToInt(FleetOutlook::held).sum(),
                fleets.values().stream().allMatch(FleetOutlook::planned));
    }

    @GET
    @Path("{fleet}/saved-restarts")
    public TemplateInstance savings(@PathParam("fleet") String fleet) {
        return new Savings(fleet, maps.outlook(fleet));
    }

    /// That of a paused fleet only if no other has any.
    private static @Nullable FleetNight soonest(
            Map<String, FleetOutlook> fleets, Function<FleetOutlook, @Nullable PatchNight> which) {
        return fleets.entrySet().stream()
                .flatMap(one -> Optional.ofNullable(which.apply(one.getValue()))
                        .map(night -> new FleetNight(one.getKey(), one.getValue(), night))
                        .stream())
                .min(Comparator.comparing((FleetNight one) -> one.outlook().paused())
                        .thenComparing(one -> one.night().date()))
                .orElse(null);
    }
}
