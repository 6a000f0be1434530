package io.hotfleet.simulator.scenario;

import io.hotfleet.apply.FleetFiles;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.report.scenario.ScenarioDocument;
import io.hotfleet.report.scenario.ScenarioVerdict;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.StrictForm;
import io.hotfleet.simulator.scenario.ScenarioStore.ScenarioEntry;
import io.hotfleet.simulator.upload.Documents;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.RestQuery;
import org.jboss.resteasy.reactive.multipart.FileUpload;
import org.jspecify.annotations.Nullable;

@Path("/api/v1/scenarios")
@Tag(name = "scenarios", description = "Run a fleet file's scenario on simulated nodes, and read its verdict")
@RunOnVirtualThread
@RegisterForReflection(
        targets = {ScenarioVerdict.class, ScenarioEntry.class},
        registerFullHierarchy = true)
class ScenarioResource {
    private final ScenarioStarter starter;
    private final ScenarioVerdicts verdicts;
    private final ScenarioStore store;
    private final CurrentCaller caller;

    ScenarioResource(ScenarioStarter starter, ScenarioVerdicts verdicts, ScenarioStore store, CurrentCaller caller) {
        this.starter = starter;
        this.verdicts = verdicts;
        this.store = store;
        this.caller = caller;
    }

    public static final class ScenarioForm {
        @RestForm
        @Schema(description = "The scenario, and any further files that describe its fleet.")
        public @Nullable List<FileUpload> files;

        @RestForm
        @Schema(description = "The headings of columns in tables, each such as `name=Server ID`.")
        public @Nullable List<String> columns;
    }

    @POST
    @Audited("fleet")
    @StrictForm
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Start a scenario",
            description = "Creates the simulated fleet that the files name, and runs it to the scenario's end. An"
                    + " earlier run of that name is deleted from all three services first. Files with an error change"
                    + " nothing.")
    @APIResponse(
            responseCode = "200",
            description = "The scenario has started",
            content = @Content(schema = @Schema(implementation = ScenarioVerdict.class)))
    @APIResponse(responseCode = "409", description = "A fleet of that name exists, and is not a scenario")
    public ScenarioVerdict start(@BeanParam ScenarioForm form, @Context HttpHeaders headers) {
        return verdicts.of(starter.start(
                FleetFiles.sources(form.files, form.columns),
                caller.get(),
                headers.getHeaderString(HttpHeaders.AUTHORIZATION)));
    }

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(summary = "List running and finished scenarios by name")
    public Page<ScenarioEntry> list(@BeanParam PageRequest page) {
        List<ScenarioEntry> visible = store.all().stream()
                .filter(entry -> caller.onlyFleets()
                        .map(fleets -> fleets.contains(entry.fleet()))
                        .orElse(true))
                .toList();
        Page<ScenarioEntry> found = Page.within(visible, page, ScenarioEntry::fleet);
        return new Page<>(found.items().stream().map(verdicts::withResult).toList(), found.next());
    }

    @DELETE
    @Audited("fleet")
    @Path("{fleet}")
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(summary = "Cancel or delete a scenario, with its verdict and its fleet in all three services")
    @APIResponse(responseCode = "204", description = "The scenario was deleted, or did not exist")
    @APIResponse(responseCode = "409", description = "The fleet is not a scenario, or is being applied")
    public void delete(@PathParam("fleet") FleetId fleet, @Context HttpHeaders headers) {
        starter.delete(fleet, headers.getHeaderString(HttpHeaders.AUTHORIZATION));
    }

    @GET
    @Path("{fleet}")
    @Produces({MediaType.APPLICATION_JSON, MediaType.TEXT_PLAIN, MediaType.TEXT_HTML})
    @Operation(
            summary = "Get a scenario's progress or verdict",
            description = "Repeat the request until `finished` is true; `passed` and `figures` are set from then on.")
    @APIResponse(
            responseCode = "200",
            description = "The verdict, or the time that the scenario has reached",
            content = {
                @Content(
                        mediaType = MediaType.APPLICATION_JSON,
                        schema = @Schema(implementation = ScenarioVerdict.class)),
                @Content(mediaType = MediaType.TEXT_PLAIN),
                @Content(mediaType = MediaType.TEXT_HTML)
            })
    @APIResponse(responseCode = "409", description = "Another run has replaced the one that `run` names")
    public Response verdict(
            @PathParam("fleet") FleetId fleet,
            @Parameter(description = "The run whose verdict is wanted; by default the latest") @RestQuery @Nullable
                    Long run,
            @Parameter(description = "The language of text and HTML: en or de") @RestQuery @Nullable String lang,
            @Context Request http) {
        ScenarioVerdict verdict = verdicts.of(fleet);
        if (run != null && run != verdict.run()) {
            throw new ProblemException(
                    ProblemType.FLEET_DIFFERS, "Another run of scenario '%s' has replaced this one.".formatted(fleet));
        }
        return Documents.response(ScenarioDocument.of(verdict, Documents.language(lang)), http);
    }
}
