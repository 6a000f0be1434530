package io.hotfleet.patch.fleet.declaration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.apply.ApplyRequest;
import io.hotfleet.apply.ApplyResponses;
import io.hotfleet.apply.Declaration;
import io.hotfleet.apply.FilesForm;
import io.hotfleet.apply.FleetApplier;
import io.hotfleet.apply.FleetFiles;
import io.hotfleet.apply.Registry;
import io.hotfleet.apply.Registry.Registered;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.domain.vendor.ImageList;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.StrictForm;
import io.hotfleet.rest.StrictJson;
import io.hotfleet.rest.Turns;
import io.hotfleet.rest.client.CallRefused;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;

@NullMarked
@Path("/api/v1/apply")
@Tag(name = "Fleets")
class ApplyResource {
    private static final Duration WAIT_MAX = Duration.ofMinutes(2);

    /// This heap also serves the machines. Only one fleet is planned at a time, so the other turn is soon free.
    private final Turns inMemory = new Turns(2, "Other fleet files are still being applied.");

    private final DeclarationPlanner plans;
    private final DeclarationResource declarations;
    private final DeclarationService service;
    private final LicensingDeclarations licensing;
    private final Fleets fleets;
    private final CurrentCaller caller;
    private final ObjectMapper json;
    private final Clock clock;

    ApplyResource(
            DeclarationResource declarations,
            DeclarationService service,
            @RestClient LicensingDeclarations licensing,
            Fleets fleets,
            CurrentCaller caller,
            ObjectMapper json,
            Clock clock,
            DeclarationPlanner plans) {
        this.plans = plans;
        this.declarations = declarations;
        this.service = service;
        this.licensing = licensing;
        this.fleets = fleets;
        this.caller = caller;
        this.json = json;
        this.clock = clock;
    }

    @POST
    @Audited("fleet")
    @StrictForm
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces({MediaType.APPLICATION_JSON, MediaType.TEXT_PLAIN})
    @RunOnVirtualThread
    @Operation(
            summary = "Create or update a live fleet from its files",
            description =
                    "For real machines; node-simulator has the same operation for simulated nodes, stored rehearsals"
                            + " and files of more than 16 MiB. A new fleet starts paused. The call is idempotent."
                            + " `dryRun`, `prune` and `anyTime` are true or false.")
    @APIResponse(
            responseCode = "200",
            description = "What changed, and what happens next",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(implementation = ApplyResult.class)),
                @Content(mediaType = MediaType.TEXT_PLAIN)
            })
    @APIResponse(
            responseCode = "409",
            description = "A fixed setting differs, a pruned machine is being updated, or another apply is running")
    @APIResponse(
            responseCode = "428",
            description = "A machine, a protection or an edit would be lost, and that is not confirmed")
    @APIResponse(responseCode = "422", description = "A machine has no maintenance window, or cannot be registered")
    public Response apply(
            @BeanParam FilesForm form,
            @RestQuery("withoutPlans") boolean withoutPlans,
            @Context HttpHeaders headers,
            @Context Request http) {
        ApplyRequest request = ApplyRequest.of(form, FleetFiles.sources(form.files, form.columns), null, null);
        VendorData data = vendorData(headers);
        ApplyResult result = inMemory.take(
                WAIT_MAX, () -> FleetFiles.reading(() -> apply(request, data, new Local(headers, withoutPlans))));
        return ApplyResponses.of(result, http, headers);
    }

    /// Other uploads are read meanwhile, unless the fleet is too large for a plan. It then needs the heap for itself.
    private ApplyResult apply(ApplyRequest request, VendorData data, Registry registry) {
        FleetApplier applier = FleetApplier.of(request, caller.get(), data, clock.instant(), registry);
        Supplier<ApplyResult> work = () -> applier.apply(registry, FleetApplier.Nodes.NONE);
        return applier.files().machines().size() > plans.machinesMax() ? work.get() : FleetFiles.whileOthersRead(work);
    }

    /// Prices play no part in reading files.
    private VendorData vendorData(HttpHeaders headers) {
        try {
            ImageList images = new ImageList(licensing
                    .images(headers.getHeaderString(HttpHeaders.AUTHORIZATION))
                    .items());
            return new VendorData(fleets.catalogue(), VendorFiles.shipped().pricePlans(), images);
        } catch (CallRefused refused) {
            throw ApplyResponses.problem(refused);
        }
    }

    /// Takes the same path as a declaration that is sent over REST, with its limits, checks and audit entry.
    private final class Local implements Registry {
        private final HttpHeaders headers;
        private final boolean withoutPlans;

        Local(HttpHeaders headers, boolean withoutPlans) {
            this.withoutPlans = withoutPlans;
            this.headers = headers;
        }

        @Override
        public Optional<Registered> find(FleetId fleet) {
            return service.find(fleet);
        }

        @Override
        public List<String> machines(FleetId fleet) {
            return service.machines(fleet);
        }

        @Override
        public DeclarationResult preview(FleetId fleet, Declaration declaration, boolean prune) {
            return declarations.preview(fleet, prune, withoutPlans, checked(declaration), headers);
        }

        @Override
        public DeclarationResult apply(FleetId fleet, Declaration declaration, boolean prune) {
            return declarations.put(fleet, prune, /* anyTime= */ true, withoutPlans, checked(declaration), headers);
        }

        private DeclarationBody checked(Declaration declaration) {
            try {
                DeclarationBody body = StrictJson.read(
                        new ByteArrayInputStream(json.writeValueAsBytes(declaration)), DeclarationBody.class);
                Faults faults = new Faults();
                body.check(faults);
                faults.throwIfAny();
                return body;
            } catch (JsonProcessingException e) {
                throw new IllegalStateException("A declaration cannot be written", e);
            } catch (ProblemException e) {
                throw e.type() == ProblemType.TOO_LARGE ? ApplyResponses.tooLarge(e) : e;
            }
        }
    }
}
