package io.hotfleet.console.preview;

import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.message.Message;
import io.hotfleet.rest.client.CallRefused;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Map;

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
    record EffectPage(String fleet, ChangePreview effect, boolean withRisks) implements TemplateInstance {}

    @GET
    public TemplateInstance show(
            @PathParam("fleet") String fleet, @PathParam("action") String action, @Context UriInfo address) {
        ActionForm form = new ActionForm(address.getQueryParameters());
        Map<String, Object> change =
                switch (action) {
                    case "resume-fleet" -> Map.of("action", "RESUME_FLEET");
                    case "resume-month" -> Map.of("action", "RESUME_MONTH", "month", form.required("month"));
                    case "remove-machines" ->
                        Map.of("action", "REMOVE_MACHINES", "machines", List.of(form.required("machine")));
                    case "expedite-fix" -> form.urgency().proposalForFix(form.required("fix"));
                    default -> form.action(action).proposal(form.required("rollout"));
                };
        return new EffectPage(fleet, effect(fleet, change), !action.equals("resume-month") && !action.equals("undo"));
    }

    private ChangePreview effect(String fleet, Map<String, Object> change) {
        try {
            return confirmations.effect(fleet, change).orElseGet(Confirmations::unavailable);
        } catch (CallRefused refused) {
            if (refused.status() == 401 || refused.status() == 403) {
                throw refused;
            }
            return ChangePreview.unknown(List.of(), Message.english(refused.detail()));
        }
    }
}
