package io.hotfleet.console.ready;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.FleetOverview;
import io.hotfleet.api.FleetView;
import io.hotfleet.console.fleet.Inventory;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.rehearsal.AppliedFiles;
import io.hotfleet.console.rehearsal.PracticeFleets;
import io.hotfleet.console.rehearsal.PracticeForm;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.PatchNight;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.PatchTuesday;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.buffer.Buffer;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.YearMonth;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;
import org.jspecify.annotations.Nullable;

/// What a fleet still lacks, and what it will do next month. Nothing is ticked off by hand: every item is read from
/// the fleet, so it disappears when it is done, and returns with a new server.
@Path("/fleets/{fleet}/setup")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class ReadinessResource {
    private final Prerequisites prerequisites;
    private final Inventory inventory;
    private final Rollouts rollouts;
    private final AppliedFiles patch;
    private final PracticeFleets practice;
    private final FirstUpdate firstUpdate;

    ReadinessResource(
            @RestClient Prerequisites prerequisites,
            @RestClient Inventory inventory,
            @RestClient Rollouts rollouts,
            @RestClient AppliedFiles patch,
            PracticeFleets practice,
            FirstUpdate firstUpdate) {
        this.firstUpdate = firstUpdate;
        this.practice = practice;
        this.prerequisites = prerequisites;
        this.inventory = inventory;
        this.rollouts = rollouts;
        this.patch = patch;
    }

    /// @param unanswered the servers of the [HotpatchQuestion]
    /// @param firstServer whether Hotfleet is to patch real servers, and has yet to patch one
    /// @param othersHeld whether the hold for the first update is still in place
    /// @param withoutWitness the clusters with an even number of nodes and no witness
    public record Missing(
            List<ColumnQuestion> questions,
            int unanswered,
            boolean firstServer,
            boolean othersHeld,
            long agents,
            List<String> withoutWitness,
            boolean recipient,
            boolean imports,
            boolean paused) {
        public boolean any() {
            return !questions.isEmpty()
                    || unanswered > 0
                    || firstServer
                    || othersHeld
                    || agents > 0
                    || !withoutWitness.isEmpty()
                    || recipient
                    || imports
                    || paused;
        }
    }

    /// @param unplanned the servers without an update of that month
    record Readiness(
            String fleet,
            Missing missing,
            UpdatePlan plan,
            List<PatchNight> nights,
            long unplanned,
            YearMonth following)
            implements TemplateInstance {}

    record NextStep(String fleet, Missing missing) implements TemplateInstance {}

    @GET
    public TemplateInstance show(@PathParam("fleet") String fleet) {
        FleetView view = rollouts.fleet(fleet);
        YearMonth month = PatchTuesday.nextMonth(view.at());
        UpdatePlan plan = prerequisites.plan(fleet, month.toString()).received();
        long planned = plan.timed().stream()
                .filter(entry -> plan.month().equals(entry.month()))
                .map(UpdatePlan.Entry::name)
                .distinct()
                .count();
        return new Readiness(
                fleet,
                missing(view),
                plan,
                PatchNight.of(plan),
                plan.totals().machines() - planned,
                month.plusMonths(1));
    }

    /// The first item of the list, as a part of other pages.
    @GET
    @Path("next")
    public TemplateInstance next(@PathParam("fleet") String fleet) {
        return new NextStep(fleet, missing(rollouts.fleet(fleet)));
    }

    private Missing missing(FleetView view) {
        String fleet = view.fleet();
        FleetOverview counts = inventory.counts(fleet);
        Policy policy = prerequisites.policy(fleet);
        boolean patchesRealServers = !view.simulated() && policy.installer() != Policy.Installer.EXTERNAL;
        return new Missing(
                TableFindings.of(policy.tables()).forLiveFleet().questions(),
                HotpatchQuestion.of(inventory, fleet).servers().size(),
                patchesRealServers && Boolean.FALSE.equals(counts.anyPatched()),
                firstUpdate.exception(fleet).isPresent(),
                counts.contact().never(),
                prerequisites.clusters(fleet).items().stream()
                        .filter(cluster -> Set.of("none", "unknown").contains(cluster.witness())
                                && cluster.nodes().size() % 2 == 0)
                        .map(ClusterView::cluster)
                        .toList(),
                prerequisites.messageTargets(fleet).items().isEmpty(),
                !view.simulated() && Boolean.FALSE.equals(counts.importsScheduled()),
                view.paused() != null);
    }

    @POST
    public Response answer(@PathParam("fleet") String fleet, @RestForm @Nullable String hotpatching) {
        HotpatchAnswer answer = HotpatchAnswer.parse(Address.required("/hotpatching", hotpatching));
        HotpatchQuestion question = HotpatchQuestion.of(inventory, fleet);
        if (!question.servers().isEmpty()) {
            // The table has no windows, and each server keeps its own.
            patch.apply(
                    /* withoutPlans= */ true,
                    ClientMultipartForm.create()
                            .attribute("fleet", fleet, null)
                            .attribute("anyTime", "true", null)
                            .binaryFileUpload(
                                    "files",
                                    "hotpatching.csv",
                                    Buffer.buffer(question.table(answer)),
                                    MediaType.APPLICATION_OCTET_STREAM));
        }
        return Address.seeOther("/fleets/{fleet}/setup", fleet);
    }

    @POST
    @Path("try")
    public Response trial(@PathParam("fleet") String fleet, @BeanParam PracticeForm choices) {
        byte[] file = prerequisites.export(fleet, true);
        return Address.seeOther("/fleets/{fleet}", practice.create(fleet, choices, () -> Prerequisites.asFiles(file)));
    }
}
