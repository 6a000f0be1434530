package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.apply.ApplyRequest;
import io.hotfleet.apply.FleetFiles;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.grid.GridFile;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.rehearsal.setup.FleetSetup;
import io.hotfleet.rehearsal.setup.GroupOrder;
import io.hotfleet.rehearsal.setup.ServiceAnswers;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.StrictForm;
import io.hotfleet.rest.Turns;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.quarkus.runtime.annotations.RegisterResources;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.multipart.FileUpload;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
@Path("/api/v1/setup")
@Tag(name = "Fleets")
@RegisterForReflection(targets = SetupProposal.class, registerFullHierarchy = true)
@RegisterResources(globs = "demo-fleet.yaml") // part of the library that plans the proposal
class SetupResource {
    private static final Duration WAIT_MAX = Duration.ofMinutes(2);

    /// A set-up keeps its fleet in memory while others are read. [SetupPlans] plans only two, so a turn is soon free.
    private final Turns inMemory = new Turns(4, "Other set-ups are still being read.");

    private final RecentProposals recent = new RecentProposals();
    private final Fleets fleets;
    private final DeclarationService declarations;
    private final CurrentCaller caller;
    private final Clock clock;
    private final DeclarationPlanner plans;

    SetupResource(
            Fleets fleets,
            DeclarationService declarations,
            CurrentCaller caller,
            Clock clock,
            DeclarationPlanner plans) {
        this.plans = plans;
        this.fleets = fleets;
        this.declarations = declarations;
        this.caller = caller;
        this.clock = clock;
    }

    /// The options of `hotfleet init --from`.
    public static final class SetupForm {
        @RestForm
        public @Nullable List<FileUpload> files;

        @RestForm
        public List<String> columns = List.of();

        @RestForm
        public @Nullable String fleet;

        @RestForm
        public @Nullable String zone;

        @RestForm
        public List<String> test = List.of();

        @RestForm
        public List<String> rings = List.of();

        @RestForm
        public @Nullable String window;

        @RestForm
        public @Nullable String testWindow;

        @RestForm
        public @Nullable String approval;

        @RestForm
        public @Nullable String pace;

        @RestForm
        public @Nullable String hotpatching;

        @RestForm
        public List<String> groupOrder = List.of();

        @RestForm
        public List<String> witness = List.of();

        @RestForm
        public List<String> keepApart = List.of();

        @RestForm
        public @Nullable String acceptProposals;
    }

    @POST
    @StrictForm
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.APPLICATION_JSON)
    @RunOnVirtualThread
    @Operation(
            summary = "Propose a fleet file to apply beside tables",
            description =
                    "The fields are the options of `hotfleet init --from`. Without `zone`, the response only describes the tables, as the live fleet `fleet` would read them if it exists. Nothing is changed.")
    public SetupProposal propose(@BeanParam SetupForm form) {
        boolean accepts = ApplyRequest.flag("acceptProposals", form.acceptProposals);
        FleetSetup setup = new FleetSetup(
                Objects.toString(ApplyRequest.given(form.fleet), "my-fleet"),
                ApplyRequest.given(form.zone),
                form.test,
                GroupOrder.of(form.rings, form.groupOrder),
                ApplyRequest.given(form.window),
                ApplyRequest.given(form.testWindow),
                ApplyRequest.flag("approval", form.approval),
                Optional.ofNullable(ApplyRequest.given(form.hotpatching))
                        .map(HotpatchAnswer::parse)
                        .orElse(null),
                Optional.ofNullable(ApplyRequest.given(form.pace))
                        .map(Pace::parse)
                        .orElse(null),
                new ServiceAnswers(form.witness, form.keepApart));
        VendorData shipped = VendorFiles.shipped();
        VendorData data = new VendorData(fleets.catalogue(), shipped.pricePlans(), shipped.images());
        List<Source> files = FleetFiles.sources(form.files, form.columns, caller.hasLeft());
        FleetSetup.Context context = new FleetSetup.Context(
                data,
                clock.instant(),
                named -> setup.zone() == null ? livePolicy(form, named, files) : Optional.empty(),
                new SetupPlans(() -> plans.deadline(caller.hasLeft())));
        Supplier<SetupProposal> work = () -> inMemory.take(
                WAIT_MAX, () -> FleetFiles.reading(() -> setup.propose(files, context, question -> accepts)));
        // Without a zone nothing is planned, and the result depends on the live fleet.
        return setup.zone() == null
                ? work.get()
                : recent.orCompute(RecentProposals.Input.of(setup, accepts, files, context), context.now(), work);
    }

    /// Only a fleet file or the request names a fleet; the default name must not find one.
    private Optional<Policy> livePolicy(SetupForm form, String named, List<Source> files) {
        return Optional.ofNullable(ApplyRequest.given(form.fleet))
                .or(() -> Optional.of(named).filter(_ -> files.stream().anyMatch(GridFile::isFleetFile)))
                .filter(caller.get()::sees)
                .flatMap(name -> declarations.find(new FleetId(name)))
                .map(found -> found.definition().policy());
    }
}
