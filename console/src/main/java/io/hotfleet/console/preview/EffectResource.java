package io.hotfleet.console.preview;

import io.hotfleet.console.page.Address;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.rest.client.CallRefused;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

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
            @PathParam("fleet") String fleet,
            @PathParam("action") String action,
            @RestQuery @Nullable String rollout,
            @RestQuery @Nullable String month,
            @RestQuery @Nullable String kb,
            @RestQuery @DefaultValue("1h") String soak,
            @RestQuery boolean restarts,
            @RestQuery boolean passFreeze,
            @RestQuery @Nullable String fix,
            @RestQuery @Nullable String machine) {
        Map<String, Object> change = new HashMap<>();
        change.put(
                "action", action.replace("restart", "resume").replace('-', '_').toUpperCase(Locale.ROOT));
        change.compute("rollout", (_, _) -> rollout);
        change.compute("month", (_, _) -> month);
        change.compute("kb", (_, _) -> kb);
        change.compute("fix", (_, _) -> fix);
        change.compute("machines", (_, _) -> machine == null ? null : List.of(machine));
        change.compute("passFreeze", (_, _) -> passFreeze ? true : null);
        change.put("soakMinutes", Address.minutes("/soak", soak));
        change.put("restartMinutes", restarts ? Expedite.RESTART_MINUTES : 0);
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
