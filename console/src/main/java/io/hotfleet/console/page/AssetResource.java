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
import java.util.Arrays;
import java.util.Map;

/// Style sheet, script and icon. Files that Quarkus serves by itself are out of reach where a mapper has a page for
/// every address that is none.
@Path("/assets")
@RegisterResources(globs = "assets/*")
class AssetResource {
    private static final String SHARED_WITH_REPORTS = "timeline.css";
    private static final Map<String, String> TYPES = Map.ofEntries(
            Map.entry("console.css", "text/css"),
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

    @GET
    @Path("{name}")
    public Response get(@PathParam("name") String name, @Context Request request) throws IOException {
        if (!TYPES.containsKey(name)) {
            throw new NotFoundException();
        }
        try (InputStream asset = name.equals(SHARED_WITH_REPORTS)
                ? AssetResource.class.getResourceAsStream("/report/timeline.css")
                : AssetResource.class.getResourceAsStream("/assets/" + name)) {
            byte[] content = asset.readAllBytes();
            EntityTag tag = new EntityTag(Integer.toHexString(Arrays.hashCode(content)));
            Response.ResponseBuilder unchanged = request.evaluatePreconditions(tag);
            return (unchanged == null ? Response.ok(content, TYPES.get(name)) : unchanged)
                    .tag(tag)
                    .build();
        }
    }
}
