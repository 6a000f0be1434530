package io.hotfleet.simulator.assessment;

import io.hotfleet.apply.ApplyResponses;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.rehearsal.stress.FleetStress.Detail;
import io.hotfleet.rehearsal.stress.LiveStressInput;
import io.hotfleet.rehearsal.stress.StressedFleet;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressSections;
import io.hotfleet.report.wording.Language;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.StressInputs;
import io.hotfleet.simulator.upload.Documents;
import io.hotfleet.simulator.vendor.ServedVendorData;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import java.time.YearMonth;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
@Path("/api/v1/fleets/{fleet}/stress-tests")
@Tag(name = "scenarios")
@RunOnVirtualThread
class LiveStressResource {
    private final StressInputs inputs;
    private final ServedVendorData vendor;
    private final StressRunner runner;

    LiveStressResource(@RestClient StressInputs inputs, ServedVendorData vendor, StressRunner runner) {
        this.inputs = inputs;
        this.vendor = vendor;
        this.runner = runner;
    }

    @POST
    @Produces({MediaType.APPLICATION_JSON, MediaType.TEXT_PLAIN, MediaType.TEXT_HTML})
    @Operation(
            summary = "Run a stress test of a live fleet",
            description =
                    "It begins with the fleet's present votes, placements and machines that are down. Nothing is changed or stored. One test runs at a time. After 100 seconds it returns what it has, and `omitted` says what is missing.")
    @APIResponse(
            responseCode = "200",
            description = "Which failure stops which cluster or group, and the remedy",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(implementation = StressReport.class)),
                @Content(mediaType = MediaType.TEXT_PLAIN),
                @Content(mediaType = MediaType.TEXT_HTML)
            })
    public Response runLive(
            @PathParam("fleet") FleetId fleet,
            @RestQuery
                    @Parameter(
                            description = "The month to test, with its freezes; by default the latest baseline month.",
                            example = "2026-10")
                    @Nullable
                    String month,
            @RestQuery @Parameter(description = "The language of text and HTML: en or de.") @Nullable String lang,
            @Context Request request,
            @Context RoutingContext call) {
        Language language = Documents.language(lang);
        Optional<YearMonth> chosen = StressRunner.month(month);
        LiveStressInput input = input(fleet);
        VendorData data = vendor.current();
        StressReport report =
                runner.run(() -> StressedFleet.of(input, data), chosen, data, Detail.EVIDENCE, call.response()::closed);
        return Documents.response(new StressSections(report).document(language), request);
    }

    private LiveStressInput input(FleetId fleet) {
        try {
            return inputs.of(fleet);
        } catch (CallRefused refused) {
            if (ProblemType.FLEET_NOT_FOUND.urn().equals(refused.type())) {
                throw new ProblemException(ProblemType.FLEET_NOT_FOUND, refused.detail());
            }
            throw ApplyResponses.problem(refused);
        }
    }
}
