package io.hotfleet.console.map;

import io.hotfleet.api.FleetOutlook;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

/// The part of the overview that is too slow to be polled.
@Path("/outlook")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class OutlookResource {

    private final Maps maps;

    OutlookResource(@RestClient Maps maps) {
        this.maps = maps;
    }

    /// @param first the fleet with the next night; a paused one only if no other has any
    record Outlook(
            Map<String, FleetOutlook> fleets, @Nullable String first, long saved, boolean allPlanned)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(@RestQuery List<String> fleet) {
        Map<String, FleetOutlook> fleets = new TreeMap<>();
        fleet.forEach(name -> fleets.computeIfAbsent(name, maps::outlook));
        Comparator<FleetOutlook> soonest = Comparator.comparing(FleetOutlook::paused)
                .thenComparing(one -> Objects.requireNonNull(one.nextNight()).date());
        String first = fleets.entrySet().stream()
                .filter(one -> one.getValue().nextNight() != null)
                .min(Map.Entry.comparingByValue(soonest))
                .map(Map.Entry::getKey)
                .orElse(null);
        return new Outlook(
                fleets,
                first,
                fleets.values().stream().mapToLong(FleetOutlook::restartsSaved).sum(),
                fleets.values().stream().allMatch(FleetOutlook::planned));
    }
}
