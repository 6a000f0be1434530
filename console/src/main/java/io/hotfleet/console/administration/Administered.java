package io.hotfleet.console.administration;

import io.hotfleet.domain.audit.AuditHead;
import io.hotfleet.rest.AuditEntry;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.SettingsInForce;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;

/// What all three services offer alike.
interface Administered {
    @GET
    @Path("audit")
    Page<AuditEntry> audit(
            @QueryParam("after") long after,
            @QueryParam("limit") int limit,
            @QueryParam("fleet") String fleet,
            @QueryParam("caller") String caller);

    @GET
    @Path("audit/head")
    AuditHead head();

    @GET
    @Path("settings")
    SettingsInForce settings();

    @DELETE
    @Path("fleets/{fleet}")
    void remove(@PathParam("fleet") String fleet);
}
