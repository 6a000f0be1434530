package io.hotfleet.console.map;

import io.hotfleet.api.DemoStory;
import io.hotfleet.api.FleetMap;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.fleet.ShownFleet;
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
    private final Maps maps;
    private final ShownFleet shown;
    private final Rollouts rollouts;

    MapResource(@RestClient Maps maps, @RestClient Rollouts rollouts, ShownFleet shown) {
        this.shown = shown;
        this.maps = maps;
        this.rollouts = rollouts;
    }

    /// @param story null for any fleet but the demo's
    record MapPage(
            String fleet,
            FleetMap map,
            List<Need> needs,
            Map<String, String> patchGroups,
            @Nullable DemoStory story) implements TemplateInstance {}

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
        return new MapPage(
                fleet, map, Need.asNeeds(map.problems(), fleet), shown.tables().groupByMachine(tiled), story);
    }
}
