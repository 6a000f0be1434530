package io.hotfleet.simulator.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.Assumptions.Span;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.time.Durations;
import io.hotfleet.node.view.FleetView;
import io.hotfleet.node.view.FleetView.AssumptionsForm;
import io.hotfleet.node.view.FleetView.ClockForm;
import io.hotfleet.node.view.FleetView.EventForm;
import io.hotfleet.node.view.FleetView.GroupForm;
import io.hotfleet.node.view.FleetView.PolicyForm;
import io.hotfleet.node.view.FleetView.SpanForm;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.simulator.upload.Uploads;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// A live fleet as a caller describes it; with all defaults filled in, as it is stored and shown.
///
/// @param from when its nodes first boot; the time of the request where it is not told
/// @param patchFleet the live fleet of patch-service whose commands its nodes take; none where it is not told
/// @param events what happens to the nodes, when
/// @param releases further releases, which replace the catalogue's of the same product and KB
/// @param faultyReleases each as `KB[:FAULT][@ROLE][+DELAY]`; a KB alone crashes each node once, after 15 minutes
@JsonInclude(JsonInclude.Include.NON_NULL)
@RegisterForReflection(registerFullHierarchy = true)
public record FleetForm(
        Long seed,
        Instant from,
        ClockForm clock,
        PolicyForm policies,
        AssumptionsForm assumptions,
        FleetId patchFleet,

        @Schema(required = true, minItems = 1, maxItems = SimulatedFleet.GROUPS_MAX)
        List<GroupForm> nodes,

        List<EventForm> events,
        @Schema(maxItems = Uploads.RELEASES_MAX) List<Release> releases,
        @Schema(maxItems = Uploads.RELEASES_MAX) List<String> faultyReleases) {
    private static final int SECONDS_MAX = 24 * 3_600;

    FleetView view(FleetService.Present present) {
        return new FleetView(
                present.fleet().id().value(),
                seed,
                from,
                Instant.ofEpochSecond(present.nowSeconds()),
                clock,
                policies,
                assumptions,
                patchFleet == null ? null : patchFleet.value(),
                present.fleet().size(),
                nodes,
                events,
                releases.size());
    }

    Assumptions allAssumptions() {
        Map<String, Object> stated = new HashMap<>();
        put(stated, "hotpatchInstall", assumptions.hotpatchInstall());
        put(stated, "cumulativeInstall", assumptions.cumulativeInstall());
        put(stated, "restart", assumptions.restart());
        put(stated, "drainPerRole", assumptions.drainPerRole());
        return Assumptions.DEFAULTS.with(stated);
    }

    private static void put(Map<String, Object> stated, String name, SpanForm told) {
        if (told != null) {
            stated.put(name, span(told.told(), "assumptions/" + name, name.equals("drainPerRole") ? 0 : 1));
        }
    }

    private static Span span(Object told, String field, int secondsMin) {
        boolean fixed = told instanceof Map<?, ?> members && members.keySet().equals(Set.of("fixed"));
        Object text = fixed ? ((Map<?, ?>) told).get("fixed") : told;
        if (text instanceof String spelled
                && Durations.SPELLING.matcher(spelled).matches()) {
            long seconds = Durations.seconds(spelled);
            if (seconds >= secondsMin && seconds <= SECONDS_MAX) {
                return new Span((int) seconds, fixed);
            }
        }
        throw ProblemException.invalid(
                "/" + field,
                "must be a duration of up to 24h, such as 90s or 8m, or an object such as {\"fixed\": \"8m\"}");
    }

    FleetForm with(List<GroupForm> groups, List<EventForm> happenings) {
        return new FleetForm(
                seed, from, clock, policies, assumptions, patchFleet, groups, happenings, releases, faultyReleases);
    }
}
