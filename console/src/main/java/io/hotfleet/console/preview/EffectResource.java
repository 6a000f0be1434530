package io.hotfleet.console.preview;

import io.hotfleet.console.page.Address;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.rest.client.CallRefused;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedHashMap;
import java.util.List;
import org.jboss.resteasy.reactive.RestQuery;

/// The effect of an action on a fleet, a rollout or a machine. `effect.js` puts it on the action's page.
@Path(
        "/fleets/{fleet}/effect/{action:resume-fleet|resume-month|resume|restart|expedite-fix|expedite|cancel-expedite|undo|remove-machines}")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class EffectResource {
    private final Confirmations confirmations;

    EffectResource(Confirmations confirmations) {
        this.confirmations = confirmations;
    }

    /// @param withRisks false if the action's page lists them itself
    /// @param refused whether the action is impossible, so that no later preview would have a plan
    record EffectPage(String fleet, ChangePreview effect, boolean withRisks, boolean refused)
            implements TemplateInstance {}

    /// @param option a field of the action's form, such as `soak=1h`
    @GET
    public TemplateInstance show(
            @PathParam("fleet") String fleet,
            @PathParam("action") String action,
            @RestQuery String rollout,
            @RestQuery String month,
            @RestQuery String kb,
            @RestQuery String fix,
            @RestQuery String machine,
            @RestQuery List<String> option) {
        ActionForm form = new ActionForm(new MultivaluedHashMap<>());
        form.fields().add("kb", kb);
        option.stream().map(field -> List.of(field.split("=", 2))).forEach(field -> form.fields()
                .add(field.getFirst(), field.getLast()));
        PreviewRequest change =
                switch (action) {
                    case "resume-fleet" -> PreviewRequest.resumeFleet(null);
                    case "resume-month" -> PreviewRequest.resumeMonth(Address.required("/month", month));
                    case "remove-machines" ->
                        PreviewRequest.removeMachines(List.of(Address.required("/machine", machine)));
                    case "expedite-fix" -> PreviewRequest.expediteFix(Address.required("/fix", fix), form.urgency());
                    default -> PreviewRequest.of(form.action(action), Address.required("/rollout", rollout));
                };
        boolean withRisks = !action.equals("resume-month") && !action.equals("undo");
        try {
            ChangePreview effect = confirmations.effect(fleet, change).orElseGet(Confirmations::unavailable);
            return new EffectPage(fleet, effect, withRisks, false);
        } catch (CallRefused refused) {
            if (refused.status() == 401 || refused.status() == 403) {
                throw refused;
            }
            ChangePreview reason = ChangePreview.unknown(List.of(), Message.english(refused.detail()));
            return new EffectPage(fleet, reason, withRisks, true);
        }
    }
}
