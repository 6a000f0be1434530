package io.hotfleet.console.decision;

import io.hotfleet.api.FleetMap;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Rejection;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.apply.ProtectionOutcome;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.rest.client.ServiceUnavailable;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

/// Forecasts the options of a fleet's decision, previews the chosen one, and carries it out.
@Path("/fleets/{fleet}/decision")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class DecisionResource {
    private static final String OPTION = "{rollout}/{choice:undo|cumulative|resume|release}";

    private final DecisionCalls calls;
    private final Confirmations confirmations;

    DecisionResource(@RestClient DecisionCalls calls, Confirmations confirmations) {
        this.calls = calls;
        this.confirmations = confirmations;
    }

    /// @param outcome null if it is unknown, or the option is refused
    record Forecast(String slot, @Nullable ProtectionOutcome outcome, boolean refused) {}

    /// Fills the slots of the block on the fleet's first page.
    record Figures(List<Forecast> forecasts) implements TemplateInstance {}

    /// @param effect null if the option is refused
    /// @param outdated whether the situation has changed since the viewer's last preview
    record OptionPage(
            String fleet,
            Decision decision,
            Option option,
            String digest,
            @Nullable ChangePreview effect,
            Rejection refusal,
            boolean outdated)
            implements TemplateInstance {}

    /// @param error empty if the decision was no longer awaited, so that nothing was tried
    record Unfinished(String fleet, Rejection error) implements TemplateInstance {}

    private record Chosen(Decision decision, Option option) {}

    /// The plan without any change, which every preview computes, is the forecast for waiting.
    @GET
    public TemplateInstance figures(@PathParam("fleet") String fleet) {
        List<Forecast> forecasts = new ArrayList<>();
        FleetMap map = calls.map(fleet);
        Decision.awaited(map).ifPresent(decision -> {
            ProtectionOutcome unchanged = null;
            for (Option option : decision.options()) {
                if (!option.steps().isEmpty()) {
                    ChangePreview effect = forecast(fleet, new Chosen(decision, option), forecasts.isEmpty());
                    forecasts.add(new Forecast(
                            slot(map, decision, option), effect == null ? null : effect.outcome(), effect == null));
                    unchanged = unchanged == null && effect != null ? effect.outcomeBefore() : unchanged;
                }
            }
            if (decision.options().contains(Option.WAIT)) {
                forecasts.add(new Forecast(slot(map, decision, Option.WAIT), unchanged, false));
            }
        });
        return new Figures(forecasts);
    }

    /// patch-service computes one plan at a time, and the page asks for the month's nights at the same moment.
    private @Nullable ChangePreview forecast(String fleet, Chosen chosen, boolean isFirst) {
        ChangePreview effect = preview(fleet, chosen, false).effect();
        return isFirst && effect != null && !effect.planned()
                ? preview(fleet, chosen, false).effect()
                : effect;
    }

    private static String slot(FleetMap map, Decision decision, Option option) {
        return decision.key() + "/" + option.segment() + "/" + DecisionTemplates.situationRevision(map);
    }

    /// @param alone whether to leave the other products held
    @GET
    @Path(OPTION)
    public TemplateInstance confirm(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @PathParam("choice") String choice,
            @RestQuery boolean alone) {
        return find(calls.map(fleet), rollout, choice, alone)
                .<TemplateInstance>map(chosen -> preview(fleet, chosen, false))
                .orElseGet(() -> new Unfinished(fleet, Rejection.NONE));
    }

    @POST
    @Path(OPTION)
    public Response decide(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @PathParam("choice") String choice,
            @RestQuery boolean alone,
            @RestForm @Nullable String digest,
            @RestForm @Nullable String fingerprint,
            @RestForm @Nullable String reason) {
        Chosen chosen = find(calls.map(fleet), rollout, choice, alone).orElse(null);
        if (chosen == null) {
            return conflict(new Unfinished(fleet, Rejection.NONE));
        }
        if (!chosen.decision().digest(chosen.option()).equals(digest)) {
            return conflict(preview(fleet, chosen, true));
        }
        StepRunner runner = new StepRunner(calls, fleet, Address.orNull(fingerprint), Address.orNull(reason));
        List<Step> steps = chosen.option().steps();
        try {
            runner.run(steps.getFirst());
        } catch (CallRefused refused) {
            if (Rejection.of(refused).problem().equals("preview-outdated")) {
                return conflict(preview(fleet, chosen, true));
            }
            // Nothing has been done, and the usual error page says why.
            throw refused;
        }
        try {
            steps.stream().skip(1).forEach(runner::run);
        } catch (CallRefused refused) {
            return conflict(new Unfinished(fleet, Rejection.of(refused)));
        } catch (ServiceUnavailable away) {
            return conflict(new Unfinished(fleet, Rejection.of(away)));
        }
        return Address.seeOther("/fleets/{fleet}", fleet);
    }

    private static Optional<Chosen> find(FleetMap map, String rollout, String choice, boolean alone) {
        return Decision.all(map).stream()
                .filter(decision -> decision.rollout().id().equals(rollout))
                .flatMap(decision -> decision.options().stream()
                        .filter(option -> option.segment().equals(choice))
                        .map(option -> new Chosen(decision, alone ? option.alone() : option)))
                .findFirst();
    }

    private OptionPage preview(String fleet, Chosen chosen, boolean outdated) {
        ChangePreview effect = null;
        Rejection refusal = Rejection.NONE;
        try {
            effect = confirmations
                    .effect(fleet, chosen.option().preview())
                    .map(whole -> withoutRepetitions(whole, chosen))
                    .orElseGet(Confirmations::unavailable);
        } catch (CallRefused refused) {
            if (refused.status() == 401 || refused.status() == 403) {
                throw refused;
            }
            refusal = Rejection.of(refused);
        }
        String digest = chosen.decision().digest(chosen.option());
        return new OptionPage(fleet, chosen.decision(), chosen.option(), digest, effect, refusal, outdated);
    }

    /// The page says in its own words which products are released from the decision's evidence, and how many servers
    /// restart.
    private static ChangePreview withoutRepetitions(ChangePreview effect, Chosen chosen) {
        boolean namesReleased = chosen.decision().situation() != Decision.Situation.SUSPECTED
                && chosen.option().choice() != Option.Choice.RESUME;
        return effect.withRisks(effect.risks().stream()
                .filter(risk -> effect.outcome() == null || !risk.words().is(ExposureText.CUMULATIVE_RESTARTS))
                .filter(risk -> !namesReleased || !endsSuspicion(risk.words()))
                .toList());
    }

    private static boolean endsSuspicion(Message risk) {
        return risk.arguments().stream()
                .anyMatch(one -> one instanceof Message accepted
                        && (accepted.is(RolloutReason.ALSO_RELEASED) || accepted.is(RolloutReason.SUSPECTED_UPDATE)));
    }

    private static Response conflict(TemplateInstance page) {
        return Response.status(Response.Status.CONFLICT)
                .type(MediaType.TEXT_HTML_TYPE.withCharset("UTF-8"))
                .entity(page.render())
                .build();
    }
}
