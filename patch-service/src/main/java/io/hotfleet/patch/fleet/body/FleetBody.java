package io.hotfleet.patch.fleet.body;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.inventory.propose.ColumnChoices;
import io.hotfleet.patch.catalog.ReleaseOverlay;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.FleetDefinition.Pace;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.rest.Faults;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// What a fleet is told.
///
/// @param releases rows in the form of the release data, for this fleet alone
public record FleetBody(
        Strategy strategy,
        Long seed,
        Policy policy,
        Assumptions assumptions,

        @Schema(type = SchemaType.ARRAY, implementation = Release.class)
        JsonNode releases,

        Pace clock,

        @Schema(minimum = "1", maximum = "" + SILENCE_SECONDS_MAX)
        Integer heartbeatSeconds,

        @Schema(minimum = "1", maximum = "" + SILENCE_SECONDS_MAX)
        Integer rebootTimeoutSeconds) {
    private static final int SILENCE_SECONDS_MAX = 86_400;

    public FleetDefinition checked() {
        Faults faults = new Faults();
        checkTimes(faults);
        if (policy != null) {
            check(faults, policy, "/policy");
        }
        if (assumptions != null) {
            check(faults, assumptions);
        }
        faults.throwIfAny();
        List<Release> rows = ReleaseOverlay.read(releases, "/releases");
        return new FleetDefinition(
                        strategy,
                        null,
                        null,
                        seed,
                        policy,
                        assumptions == null ? null : assumptions.ofLiveFleet(),
                        rows,
                        clock,
                        heartbeatSeconds,
                        rebootTimeoutSeconds)
                .guarded();
    }

    private void checkTimes(Faults faults) {
        silence(faults, "/heartbeatSeconds", heartbeatSeconds);
        silence(faults, "/rebootTimeoutSeconds", rebootTimeoutSeconds);
        if (rebootTimeoutSeconds != null && heartbeatSeconds == null && clock != null) {
            faults.add("/rebootTimeoutSeconds", "requires heartbeatSeconds in a fleet with a clock");
        }
        if (clock != null && clock.factor() != null && !FleetClock.bears(clock.factor())) {
            faults.add("/clock/factor", "%s is not between 0 and %,d".formatted(clock.factor(), (long)
                            FleetClock.FACTOR_MAX));
        }
    }

    private static void silence(Faults faults, String pointer, Integer value) {
        if (value != null && (value < 1 || value > SILENCE_SECONDS_MAX)) {
            faults.add(pointer, "%d is not between 1 and %,d".formatted(value, SILENCE_SECONDS_MAX));
        }
    }

    /// @param at where the policy is in the body
    public static void check(Faults faults, Policy policy, String at) {
        PolicySetting.checkAll(policy, faults.under(at)::add);
        if (policy.tables() != null && policy.tables().fault().isEmpty()) {
            ColumnChoices.fault(policy.tables()).ifPresent(detail -> faults.add(at + "/tables/columns", detail));
        }
    }

    public static void check(Faults faults, Assumptions assumed) {
        upTo(faults, "/assumptions/hotpatchInstall", assumed.hotpatchInstall().seconds(), Assumptions.SECONDS_MAX);
        upTo(
                faults,
                "/assumptions/cumulativeInstall",
                assumed.cumulativeInstall().seconds(),
                Assumptions.SECONDS_MAX);
        upTo(faults, "/assumptions/restart", assumed.restart().seconds(), Assumptions.SECONDS_MAX);
        upTo(faults, "/assumptions/drainPerRole", assumed.drainPerRole().seconds(), Assumptions.SECONDS_MAX);
        assumed.roleInterruptionSeconds()
                .forEach((type, value) ->
                        upTo(faults, "/assumptions/roleInterruptionSeconds/" + type, value, Assumptions.SECONDS_MAX));
    }

    private static void upTo(Faults faults, String pointer, int value, int valueMax) {
        if (value < 0 || value > valueMax) {
            faults.add(pointer, "%d is not between 0 and %,d".formatted(value, valueMax));
        }
    }
}
