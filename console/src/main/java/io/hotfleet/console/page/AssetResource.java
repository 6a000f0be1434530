package io.hotfleet.console.page;

import io.quarkus.runtime.annotations.RegisterResources;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Style sheets, scripts and the icon. The build adds Tabler's style sheet.
/// Files that Quarkus serves by itself are out of reach where a mapper has a page for
/// every address that is none.
@Path("/assets")
@RegisterResources(globs = "assets/*")
class AssetResource {
    private static final String SHARED_WITH_REPORTS = "timeline.css";
    private static final Map<String, String> TYPES = Map.ofEntries(
            Map.entry("tabler.min.css", "text/css"),
            Map.entry("theme.css", "text/css"),
            Map.entry("shell.css", "text/css"),
            Map.entry("console.css", "text/css"),
            Map.entry("calendar.css", "text/css"),
            Map.entry("machine.css", "text/css"),
            Map.entry("schedules.css", "text/css"),
            Map.entry("checklist.css", "text/css"),
            Map.entry("decision.css", "text/css"),
            Map.entry("map.css", "text/css"),
            Map.entry("node.css", "text/css"),
            Map.entry("scenario.css", "text/css"),
            Map.entry("services.css", "text/css"),
            Map.entry(SHARED_WITH_REPORTS, "text/css"),
            Map.entry("favicon.svg", "image/svg+xml"),
            Map.entry("page.js", "text/javascript"),
            Map.entry("forms.js", "text/javascript"),
            Map.entry("mistakes.js", "text/javascript"),
            Map.entry("live.js", "text/javascript"),
            Map.entry("chores.css", "text/css"),
            Map.entry("effect.js", "text/javascript"),
            Map.entry("chores.js", "text/javascript"),
            Map.entry("setup.js", "text/javascript"),
            Map.entry("table.js", "text/javascript"),
            Map.entry("table.css", "text/css"),
            Map.entry("upload.js", "text/javascript"),
            Map.entry("answers.js", "text/javascript"),
            Map.entry("answers.css", "text/css"),
            Map.entry("practice.js", "text/javascript"),
            Map.entry("upload.css", "text/css"),
            Map.entry("rehearse.js", "text/javascript"),
            Map.entry("timeline.js", "text/javascript"));

    private record Asset(byte[] content, EntityTag tag) {}

    /// Every page asks whether its assets have changed, and Tabler has half a megabyte.
    private final Map<String, Asset> assets = new ConcurrentHashMap<>();

    @GET
    @Path("{name}")
    public Response get(@PathParam("name") String name, @Context Request request) {
        if (!TYPES.containsKey(name)) {
            throw new NotFoundException();
        }
        Asset asset = assets.computeIfAbsent(name, AssetResource::read);
        Response.ResponseBuilder unchanged = request.evaluatePreconditions(asset.tag());
        return (unchanged == null ? Response.ok(asset.content(), TYPES.get(name)) : unchanged)
                .tag(asset.tag())
                .build();
    }

    private static Asset read(String name) {
        try (InputStream asset = name.equals(SHARED_WITH_REPORTS)
                ? AssetResource.class.getResourceAsStream("/report/timeline.css")
                : AssetResource.class.getResourceAsStream("/assets/" + name)) {
            byte[] content = asset.readAllBytes();
            return new Asset(content, new EntityTag(Integer.toHexString(Arrays.hashCode(content))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
