package io.hotfleet.console.fleet;

import io.hotfleet.console.page.Address;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Redirects bookmarks of the pages that have become part of others.
@NullMarked
@Path("/fleets/{fleet}/{page:clusters|groups|work}")
class FormerPagesResource {
    /// Their parameters are declared because an unknown one would be refused.
    @GET
    public Response redirect(
            @PathParam("fleet") String fleet,
            @PathParam("page") String page,
            @RestQuery @Nullable String after,
            @RestQuery @Nullable String edit,
            @RestQuery boolean saved) {
        return Address.seeOther("/fleets/{fleet}/{page}", fleet, page.equals("work") ? "summary" : "services");
    }
}
