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
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.planner.month.AwaitedDecision;
import io.hotfleet.planner.month.DecisionOption;
import io.hotfleet.rest.client.CallRefused;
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
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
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
    ///
    /// @param undecided what happens if nobody decides; empty if waiting is one of the options
    record Figures(List<Forecast> forecasts, List<Forecast> undecided) implements TemplateInstance {}

    /// @param effect null if the option is refused
    /// @param outdated whether the situation has changed since the viewer's last preview
    record OptionPage(
            String fleet,
            Decision decision,
            Option option,
            @Nullable ChangePreview effect,
            Rejection refusal,
            boolean outdated)
            implements TemplateInstance {}

    record Decided(String fleet) implements TemplateInstance {}

    private record Chosen(Decision decision, Option option) {}

    /// The plan without any change, which only the first preview computes, is the forecast for waiting.
    @GET
    public TemplateInstance figures(@PathParam("fleet") String fleet) {
        List<Forecast> forecasts = new ArrayList<>();
        List<Forecast> undecided = new ArrayList<>();
        FleetMap map = calls.map(fleet);
        Decision.all(map).stream().findFirst().ifPresent(decision -> {
            ProtectionOutcome unchanged = null;
            for (Option option : decision.options()) {
                if (option.needsAction()) {
                    Chosen chosen = new Chosen(decision, option);
                    ChangePreview effect = unchanged == null
                            ? forecast(fleet, chosen, forecasts.isEmpty())
                            : preview(fleet, chosen, false, confirmations::outcome)
                                    .effect();
                    forecasts.add(new Forecast(
                            slot(map, decision, option.segment()),
                            effect == null ? null : effect.outcome(),
                            effect == null));
                    unchanged = unchanged == null && effect != null ? effect.outcomeBefore() : unchanged;
                }
            }
            for (Option option : decision.options()) {
                if (!option.needsAction()) {
                    forecasts.add(new Forecast(slot(map, decision, option.segment()), unchanged, false));
                }
            }
            if (!decision.offersWaiting()) {
                undecided.add(new Forecast(slot(map, decision, "undecided"), unchanged, false));
            }
        });
        return new Figures(forecasts, undecided);
    }

    /// patch-service computes one plan at a time, and the page asks for the month's nights at the same moment.
    private @Nullable ChangePreview forecast(String fleet, Chosen chosen, boolean isFirst) {
        ChangePreview effect = preview(fleet, chosen, false).effect();
        return isFirst && effect != null && !effect.planned()
                ? preview(fleet, chosen, false).effect()
                : effect;
    }

    private static String slot(FleetMap map, Decision decision, String segment) {
        return decision.key() + "/" + segment + "/" + DecisionTemplates.situationRevision(map);
    }

    /// @param alone whether to leave the other products held
    @GET
    @Path(OPTION)
    public TemplateInstance confirm(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @PathParam("choice") String choice,
            @RestQuery boolean alone) {
        return page(fleet, rollout, choice, alone, false);
    }

    @POST
    @Path(OPTION)
    public Response decide(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @PathParam("choice") String choice,
            @RestQuery boolean alone,
            @RestForm @Nullable String digest,
            @RestForm @Nullable String reason) {
        try {
            calls.decide(
                    fleet,
                    rollout,
                    DecisionOption.Choice.valueOf(choice.toUpperCase(Locale.ROOT)),
                    alone,
                    Objects.requireNonNullElse(Address.orNull(digest), "none"),
                    Address.line("/reason", reason));
        } catch (CallRefused refused) {
            if (Rejection.of(refused).problem().equals("preview-outdated")) {
                return conflict(page(fleet, rollout, choice, alone, true));
            }
            // Nothing has been done, and the usual error page says why.
            throw refused;
        }
        return Address.seeOther("/fleets/{fleet}", fleet);
    }

    private TemplateInstance page(String fleet, String rollout, String choice, boolean alone, boolean outdated) {
        List<AwaitedDecision> awaited = calls.awaited(fleet, alone).items();
        FleetMap map = calls.map(fleet);
        return awaited.stream()
                .filter(decision -> decision.rollout().equals(rollout))
                .flatMap(decision -> Decision.of(decision, map).stream())
                .flatMap(decision -> decision.options().stream()
                        .filter(option -> option.segment().equals(choice))
                        .map(option -> new Chosen(decision, option)))
                .findFirst()
                .<TemplateInstance>map(chosen -> preview(fleet, chosen, outdated))
                .orElseGet(() -> new Decided(fleet));
    }

    private OptionPage preview(String fleet, Chosen chosen, boolean outdated) {
        return preview(fleet, chosen, outdated, confirmations::effect);
    }

    private OptionPage preview(
            String fleet,
            Chosen chosen,
            boolean outdated,
            BiFunction<String, PreviewRequest, Optional<ChangePreview>> request) {
        ChangePreview effect = null;
        Rejection refusal = Rejection.NONE;
        try {
            effect = request.apply(fleet, chosen.option().offered().preview())
                    .map(whole -> withoutRepetitions(whole, chosen))
                    .orElseGet(Confirmations::unavailable);
        } catch (CallRefused refused) {
            if (refused.status() == 401 || refused.status() == 403) {
                throw refused;
            }
            refusal = Rejection.of(refused);
        }

        return new OptionPage(fleet, chosen.decision(), chosen.option(), effect, refusal, outdated);
    }

    /// The page says in its own words which products are released from the decision's evidence, and how many servers
    /// restart.
    private static ChangePreview withoutRepetitions(ChangePreview effect, Chosen chosen) {
        boolean namesReleased = chosen.decision().situation() != AwaitedDecision.Situation.SUSPECTED
                && chosen.option().choice() != DecisionOption.Choice.RESUME;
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
