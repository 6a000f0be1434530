package io.hotfleet.patch.catalog;

import io.hotfleet.api.UnknownRelease;
import io.hotfleet.api.UnknownRelease.OfferedKind;
import io.hotfleet.api.UnknownRelease.PrefilledEntry;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.LocalDate;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
@Path("/api/v1/unknown-releases/{kb}")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Releases")
@RunOnVirtualThread
class UnknownReleaseResource {
    private final UnknownReleases unknown;
    private final OnlineImport imports;
    private final CurrentCaller caller;

    UnknownReleaseResource(UnknownReleases unknown, OnlineImport imports, CurrentCaller caller) {
        this.unknown = unknown;
        this.imports = imports;
        this.caller = caller;
    }

    @GET
    @Operation(summary = "Show an offered update that the catalogue lacks, with a prefilled entry for each kind")
    public UnknownRelease one(@PathParam("kb") String kb, @RestQuery @Nullable LocalDate date) {
        return unknown.describe(kb, date);
    }

    @POST
    @Audited("release")
    @Operation(
            summary = "Add an offered update to the catalogue",
            description =
                    "All live fleets act on it under their policies. It is stored as `uncertain`, so a later import corrects it.")
    public PrefilledEntry confirm(
            @PathParam("kb") String kb, @RestQuery @NotNull OfferedKind kind, @RestQuery @Nullable LocalDate date) {
        List<Release> entries = unknown.entries(kb, kind, date);
        imports.add(entries, caller.get().subject());
        return new PrefilledEntry(kind, entries, null, null);
    }
}
