package io.hotfleet.console.map;

import io.hotfleet.api.DemoStory;
import io.hotfleet.api.FleetMap;
import io.hotfleet.api.ServicePage;
import io.hotfleet.console.fleet.FleetServices;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.fleet.ShownFleet;
import io.hotfleet.console.page.Trouble;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/// A fleet's first page.
@Path("/fleets/{fleet}")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class MapResource {
    private static final int ENDANGERED_NAMED_MAX = 2;

    private final Maps maps;
    private final ShownFleet shown;
    private final Rollouts rollouts;
    private final FleetServices services;

    MapResource(
            @RestClient Maps maps,
            @RestClient Rollouts rollouts,
            @RestClient FleetServices services,
            ShownFleet shown) {
        this.services = services;
        this.shown = shown;
        this.maps = maps;
        this.rollouts = rollouts;
    }

    /// @param story null for any fleet but the demo's
    /// @param advice the services that one failure would stop; null if patch-service is too old to list them
    record MapPage(
            String fleet,
            FleetMap map,
            List<Need> needs,
            Map<String, String> patchGroups,
            @Nullable DemoStory story,
            @Nullable ServicePage advice)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(@PathParam("fleet") String fleet) {
        FleetMap map = maps.map(fleet, false);
        DemoStory story = DemoStory.isAbout(map)
                ? DemoStory.of(rollouts.rollouts(fleet).items(), map).orElse(null)
                : null;
        Stream<String> tiled = Optional.ofNullable(map.census()).stream()
                .flatMap(census -> census.rings().stream())
                .flatMap(ring -> ring.tiles().stream())
                .map(FleetMap.Tile::machine);
        ServicePage advice = Trouble.unlessMissing(() -> services.endangered(fleet, ENDANGERED_NAMED_MAX))
                .orElse(null);
        return new MapPage(
                fleet, map, Need.asNeeds(map.problems(), fleet), shown.tables().groupByMachine(tiled), story, advice);
    }
}
