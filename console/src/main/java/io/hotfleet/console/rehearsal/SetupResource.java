package io.hotfleet.console.rehearsal;

import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Rejection;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.console.policy.NewFleets;
import io.hotfleet.console.session.Viewer;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.client.CallRefused;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Objects;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The steps from uploaded files to a live fleet: columns, questions, preview. Only tables for a new fleet need the
/// questions. A viewer takes the same steps, but cannot create the fleet.
///
/// Nothing is stored in between: the browser sends the files and all answers with each step.
@NullMarked
@Path("/setup")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class SetupResource {
    private static final String COLUMNS = "columns";
    private static final String QUESTIONS = "questions";
    private static final String PREVIEW = "preview";
    private static final String APPLY = "apply";

    /// For a viewer, who creates no fleet and is not asked for a name.
    private static final String UNNAMED = "my-fleet";

    private final Viewer viewer;
    private final AppliedFiles patch;
    private final Rollouts rollouts;
    private final NewFleets newFleets;
    private final PracticeFleets practice;

    SetupResource(
            @RestClient AppliedFiles patch,
            @RestClient Rollouts rollouts,
            NewFleets newFleets,
            PracticeFleets practice,
            Viewer viewer) {
        this.viewer = viewer;
        this.practice = practice;
        this.patch = patch;
        this.rollouts = rollouts;
        this.newFleets = newFleets;
    }

    /// @param proposal what the files contain, before any answer
    /// @param answered the same with the answers
    /// @param asks whether the questions are among the steps
    /// @param refused why the files cannot be applied under this name
    /// @param unconfirmed whether the user wanted to apply, but had not confirmed every risk of this preview
    record Step(
            String step,
            String fleet,
            SetupForm form,
            SetupProposal proposal,
            SetupProposal answered,
            boolean asks,
            @Nullable ApplyPreview shown,
            Rejection refused,
            boolean unconfirmed)
            implements TemplateInstance {}

    @POST
    @Path("{step:columns|questions|preview|apply}")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    public Response step(@PathParam("step") String step, @BeanParam SetupForm form) {
        SetupProposal found = patch.propose(form.survey());
        String fleet = Objects.toString(
                Address.orNull(form.fleet), Objects.toString(found.namedFleet(), viewer.operates() ? "" : UNNAMED));
        boolean asks = found.namedFleet() == null
                && (fleet.isEmpty()
                        || !viewer.operates()
                        || Trouble.unlessMissing(() -> rollouts.fleet(fleet)).isEmpty());
        boolean hasChoices = !found.columns().isEmpty()
                || !found.omissions().isEmpty()
                || !found.questions().isEmpty();
        if (fleet.isEmpty()
                || !found.questions().stream().allMatch(form::hasSeen)
                || (step.equals(COLUMNS) && hasChoices)
                || found.problem() != null) {
            return page(new Step(COLUMNS, fleet, form, found, found, asks, null, Rejection.NONE, false));
        }
        if (asks && (step.equals(COLUMNS) || step.equals(QUESTIONS) || Address.orNull(form.zone) == null)) {
            return page(new Step(QUESTIONS, fleet, form, found, found, true, null, Rejection.NONE, false));
        }
        SetupProposal proposal = asks ? patch.propose(form.answers(fleet, found, "")) : found;
        if (asks && proposal.problem() != null) {
            throw new ProblemException(ProblemType.FLEET_INVALID, proposal.problem());
        }
        if (!viewer.operates() && !step.equals(APPLY)) {
            return page(new Step(PREVIEW, fleet, form, found, proposal, asks, null, Rejection.NONE, false));
        }
        ApplyPreview shown;
        try {
            shown = new ApplyPreview(patch.apply(form.apply(fleet, proposal, true)));
        } catch (CallRefused e) {
            if (step.equals(APPLY)) {
                throw e;
            }
            // The answers need no fleet, and the step has the field for another name.
            return page(new Step(PREVIEW, fleet, form, found, proposal, asks, null, Rejection.of(e), false));
        }
        if (!step.equals(APPLY) || !shown.isConfirmedBy(form.accepted)) {
            return page(
                    new Step(PREVIEW, fleet, form, found, proposal, asks, shown, Rejection.NONE, step.equals(APPLY)));
        }
        ApplyResult applied = newFleets.withGate(patch.apply(form.apply(fleet, proposal, false)));
        // New servers need agents, and an answer about hotpatching.
        boolean grown = applied.created()
                || (found.namedFleet() == null
                        && applied.changes().stream()
                                .anyMatch(change -> change.subject() == Change.Subject.MACHINE
                                        && change.action() == Change.Action.ADD
                                        && change.field() == null));
        return Address.seeOther(grown ? "/fleets/{fleet}/setup" : "/fleets/{fleet}", applied.fleet());
    }

    record Trial(String copy) implements TemplateInstance {}

    /// The preview stays on the page, so that the real fleet can be created afterwards.
    @POST
    @Path("try")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    public TemplateInstance trial(@BeanParam SetupForm form) {
        String fleet = Address.required("/fleet", form.fleet);
        SetupProposal found = patch.propose(form.survey());
        // Without an answer about hotpatching, the simulated servers would only be held.
        SetupProposal proposal = found.namedFleet() == null ? patch.propose(form.answers(fleet, found, "yes")) : found;
        return new Trial(practice.create(fleet, form.faulty, () -> form.proposed(proposal)));
    }

    private static Response page(Step step) {
        return Response.ok(step.render()).build();
    }
}
