package io.hotfleet.console.fleet;

import io.hotfleet.api.BlockView;
import io.hotfleet.api.Concern;
import io.hotfleet.api.DecisionLog;
import io.hotfleet.api.RingSchedule;
import io.hotfleet.api.RolloutFailure;
import io.hotfleet.api.RolloutView;
import io.hotfleet.api.UndoPreview;
import io.hotfleet.api.UnitView;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Rejection;
import io.hotfleet.console.preview.ActionForm;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.planner.action.CumulativeSteering;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.CallRefused;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// How far the updates of a fleet are, the newest first, and what holds each of them.
@Path("/fleets/{fleet}/rollouts")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class RolloutResource {
    private static final String ACTION =
            "{rollout}/{action:pause|resume|abort|undo|approve|restart|accept|skip|offer|expedite|cancel-expedite}";

    /// Finding the concerns reads every machine, and this page is polled. A larger rollout links to them.
    private static final int CONCERNS_MACHINES_MAX = 5_000;

    private final Rollouts rollouts;
    private final Restraints restraints;
    private final Confirmations confirmations;

    RolloutResource(@RestClient Rollouts rollouts, @RestClient Restraints restraints, Confirmations confirmations) {
        this.confirmations = confirmations;
        this.restraints = restraints;
        this.rollouts = rollouts;
    }

    /// @param unitsOmitted those of this page that take no part in the rollout
    record RolloutPage(
            String fleet,
            RolloutView rollout,
            Page<UnitView> units,
            int unitsOmitted,
            Page<RolloutFailure> failures,
            Page<Concern> concerns,
            Set<String> blocked,
            List<DecisionLog.RolloutDecision> decisions,
            RingSchedule schedule,
            WindowAxis axis,
            Rollouts.Approved approval,
            boolean justApproved)
            implements TemplateInstance {}

    record UndoPage(String fleet, RolloutView rollout, UndoPreview preview, boolean back) implements TemplateInstance {}

    /// @param machine the names to which the operator has narrowed it
    /// @param outdated whether the operator has confirmed another preview
    record CumulativePage(
            String fleet,
            CumulativeSteering.CumulativePreview preview,
            String machine,
            ChangePreview effect,
            boolean outdated)
            implements TemplateInstance {}

    /// Says what will happen, before it does.
    record Confirmation(String fleet, RolloutView rollout, String action, String machine, boolean back)
            implements TemplateInstance {}

    @GET
    @Path("{rollout}")
    public TemplateInstance show(
            @PathParam("fleet") String fleet, @PathParam("rollout") String rollout, @RestQuery String after) {
        RolloutView now = rollouts.rollout(fleet, rollout);
        RingSchedule schedule = restraints.rings(fleet, rollout);
        Set<String> blocked =
                restraints.blocks(fleet).items().stream().map(BlockView::kb).collect(Collectors.toSet());
        Page<RolloutFailure> failures = rollouts.failures(fleet, rollout);
        Page<Concern> concerns = now.hasConcerns() && now.machines() <= CONCERNS_MACHINES_MAX
                ? rollouts.concerns(fleet, rollout)
                : new Page<>(List.of(), null);

        Rollouts.Approved approval = rollouts.approvals(fleet).items().stream()
                .filter(one -> one.rollout().equals(now.id()))
                .findAny()
                .orElse(null);
        Page<UnitView> units = rollouts.units(fleet, rollout, after);
        List<UnitView> listed =
                units.items().stream().filter(RolloutResource::takesPart).toList();
        return new RolloutPage(
                fleet,
                now,
                new Page<>(listed, units.next()),
                units.items().size() - listed.size(),
                failures,
                concerns,
                blocked,
                rollouts.decisions(fleet, rollout).decisions(),
                schedule,
                new WindowAxis(schedule.at()),
                approval,
                // The rollout notices an approval only in its next round.
                approval != null && now.waitsForOwnApproval());
    }

    /// The service lists every unit of the product, also for an update that only a few machines need.
    static boolean takesPart(UnitView unit) {
        return unit.machines() > 0
                || unit.installing() != null
                || unit.heldCode() != null
                || !unit.incidents().isEmpty();
    }

    @GET
    @Path(ACTION)
    public TemplateInstance confirm(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @PathParam("action") String action,
            @RestQuery String machine,
            @RestQuery boolean back) {
        RolloutView now = rollouts.rollout(fleet, rollout);
        if (action.equals("undo")) {
            return confirmUndo(fleet, rollout, now.hotpatch().orElseThrow(NotFoundException::new), back);
        }
        return new Confirmation(fleet, now, action, Objects.toString(machine, ""), back);
    }

    @GET
    @Path("{rollout}/updates/{kb}/undo")
    public TemplateInstance confirmUndo(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @PathParam("kb") String kb,
            @RestQuery boolean back) {
        return new UndoPage(fleet, rollouts.rollout(fleet, rollout), rollouts.previewUndo(fleet, rollout, kb), back);
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    @Path("{rollout}/updates/{kb}/undo")
    public Response undo(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @PathParam("kb") String kb,
            @RestQuery boolean back,
            MultivaluedMap<String, String> submitted) {
        ActionForm form = new ActionForm(submitted);
        RolloutView removing = rollouts.undo(fleet, rollout, kb, form.query(form.action("undo")));
        return onwards(fleet, removing.id(), back);
    }

    /// @param back whether the action was chosen on the rollout's page, and not on the fleet's
    private static Response onwards(String fleet, String rollout, boolean back) {
        return back
                ? Address.seeOther("/fleets/{fleet}/rollouts/{rollout}", fleet, rollout)
                : Address.seeOther("/fleets/{fleet}", fleet);
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    @Path(ACTION)
    public Response steer(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @PathParam("action") String action,
            @RestQuery boolean back,
            MultivaluedMap<String, String> submitted) {
        ActionForm form = new ActionForm(submitted);
        if (action.equals("approve")) {
            rollouts.approve(fleet, rollout, new Rollouts.Approval(form.required("reason")));
        } else if (action.equals("cancel-expedite")) {
            rollouts.cancelExpedite(fleet, rollout, form.text("reason"));
        } else {
            RolloutAction chosen = form.action(action);
            rollouts.steer(fleet, rollout, chosen.kind().verb(), form.query(chosen));
        }
        return onwards(fleet, rollout, back);
    }

    @GET
    @Path("{rollout}/cumulative")
    public TemplateInstance confirmCumulative(
            @PathParam("fleet") String fleet, @PathParam("rollout") String rollout, @RestQuery String machine) {
        return cumulativePage(fleet, rollout, Address.names(machine), false);
    }

    private CumulativePage cumulativePage(String fleet, String rollout, List<String> names, boolean outdated) {
        return new CumulativePage(
                fleet,
                rollouts.previewCumulative(fleet, rollout, names),
                String.join(", ", names),
                confirmations
                        .effect(fleet, PreviewRequest.of(new RolloutAction.Cumulative(names, null), rollout))
                        .orElse(null),
                outdated);
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    @Path("{rollout}/cumulative")
    public Response installCumulative(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            MultivaluedMap<String, String> submitted) {
        ActionForm form = new ActionForm(submitted);
        List<String> names = Address.names(form.text("machine"));
        if (submitted.containsKey("preview")) {
            return Response.ok(cumulativePage(fleet, rollout, names, false).render())
                    .build();
        }
        RolloutAction chosen = new RolloutAction.Cumulative(names, form.required("confirmed"));
        try {
            rollouts.steer(fleet, rollout, chosen.kind().verb(), form.query(chosen));
        } catch (CallRefused refused) {
            if (!Rejection.of(refused).problem().equals("preview-outdated")) {
                throw refused;
            }
            // A list that was edited after the preview gets a preview of its own.
            return Response.status(Response.Status.CONFLICT)
                    .entity(cumulativePage(fleet, rollout, names, true).render())
                    .build();
        }
        return Address.seeOther("/fleets/{fleet}", fleet);
    }
}
