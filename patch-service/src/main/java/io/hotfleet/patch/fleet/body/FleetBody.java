package io.hotfleet.patch.fleet.body;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.inventory.table.ColumnChoices;
import io.hotfleet.patch.catalog.ReleaseOverlay;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.FleetDefinition.Pace;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.steps.Scheduler;
import io.hotfleet.rest.Faults;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// What a fleet is told. Without `from` and `to` it is a live one.
///
/// @param releases rows in the form of the release data, for this fleet alone
public record FleetBody(
        Strategy strategy,
        YearMonth from,
        YearMonth to,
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
    private static final int MONTHS_MAX = 120;
    private static final int SILENCE_SECONDS_MAX = 86_400;

    public FleetDefinition checked() {
        Faults faults = new Faults();
        boolean complete = strategy != null && from != null && to != null;
        boolean live = from == null && to == null;
        if (!complete && !live) {
            faults.add(
                    "/strategy", "a rehearsal needs strategy, from and to; a live fleet must have neither from nor to");
        }
        if (complete && (to.isBefore(from) || from.until(to, ChronoUnit.MONTHS) >= MONTHS_MAX)) {
            faults.add("/to", "must be within %d months from %s".formatted(MONTHS_MAX, from));
        }
        checkLive(faults, live);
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
                from,
                to,
                seed,
                policy,
                assumptions == null ? null : assumptions.ofLiveFleet(),
                rows,
                clock,
                heartbeatSeconds,
                rebootTimeoutSeconds);
    }

    private void checkLive(Faults faults, boolean live) {
        if (!live && (clock != null || heartbeatSeconds != null || rebootTimeoutSeconds != null)) {
            faults.add("/clock", "clock, heartbeatSeconds and rebootTimeoutSeconds apply only to live fleets");
        }
        if (!live && policy != null && (policy.installer() != null || policy.needsApproval())) {
            faults.add("/policy", "installer and approvalRequired apply only to live fleets");
        }
        if (!live && policy != null && !Scheduler.supports(policy)) {
            faults.add("/policy", Scheduler.UNSUPPORTED);
        }
        silence(faults, "/heartbeatSeconds", heartbeatSeconds);
        silence(faults, "/rebootTimeoutSeconds", rebootTimeoutSeconds);
        if (rebootTimeoutSeconds != null && heartbeatSeconds == null) {
            faults.add("/rebootTimeoutSeconds", "requires heartbeatSeconds");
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
            ColumnChoices.fault(policy.tables().columns())
                    .ifPresent(detail -> faults.add(at + "/tables/columns", detail));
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
