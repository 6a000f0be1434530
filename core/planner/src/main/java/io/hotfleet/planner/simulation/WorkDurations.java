package io.hotfleet.planner.simulation;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.Assumptions.Span;
import io.hotfleet.domain.simulation.Randoms;
import io.hotfleet.domain.simulation.UpdateCycle;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;

/// How long simulated work takes. A draw depends only on the seed, the machine and the update.
///
/// @param seed empty for the usual durations
/// @param restartingSoftly the nodes whose cluster skips the firmware when it updates them
public record WorkDurations(Assumptions assumed, OptionalLong seed, Set<String> restartingSoftly) {
    private static final int DRAIN = 1;
    private static final int INSTALL = 2;
    private static final int RESTART = 3;

    public static WorkDurations usual(Assumptions assumed) {
        return new WorkDurations(assumed, OptionalLong.empty(), Set.of());
    }

    public UpdateCycle of(String machine, UpdateWork work) {
        long own = Randoms.key(machine);
        long kb = Randoms.key(Objects.requireNonNullElse(work.kb(), "FIX"));
        Span installation = work.isHotpatch() ? assumed.hotpatchInstall() : assumed.cumulativeInstall();
        int install = work.kb() == null ? 0 : seconds(installation, own, kb, INSTALL);
        // A restart for fixes may be one for the firmware.
        boolean isSoft = work.isOrdered() && work.kb() != null && restartingSoftly.contains(machine);
        Span restart = isSoft ? assumed.softRestart() : assumed.restart();
        return new UpdateCycle(
                work.drainRoles() * seconds(assumed.drainPerRole(), own, kb, DRAIN),
                install + (work.withOthers() ? assumed.furtherInstall().seconds() : 0),
                work.restarts() ? seconds(restart, own, kb, RESTART) : 0);
    }

    private int seconds(Span span, long machine, long kb, int step) {
        return span.fixed() || seed.isEmpty()
                ? span.seconds()
                : Randoms.seconds(span.seconds(), seed.getAsLong(), machine, kb, step);
    }
}
