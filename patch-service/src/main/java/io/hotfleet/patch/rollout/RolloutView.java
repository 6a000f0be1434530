package io.hotfleet.patch.rollout;

import io.hotfleet.domain.time.Minutes;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Objects;

/// A rollout as it is told.
///
/// @param kb of an out-of-band release; null for a month
/// @param waitingFor null unless it is running or held
/// @param reason why it is held, stopped, or finished without some machines; null else
/// @param started the fleet's time, as `changed`
record RolloutView(
        RolloutId id,
        String product,
        YearMonth month,
        String kb,
        RolloutState.Name state,
        String reason,
        Waiting waitingFor,
        Instant appeared,
        Instant started,
        Instant changed,
        int machines,
        int done,
        int failed,
        int unhealthy,
        int repaired,
        int heldUnits,
        List<RolloutProgress.Ring> rings) {
    static RolloutView of(Rollout rollout, RolloutProgress progress) {
        RolloutProgress.Ring total = progress.total();
        boolean active = !rollout.state().ended() && !rollout.state().halted();
        return new RolloutView(
                rollout.key().id(),
                rollout.key().product(),
                rollout.key().month(),
                rollout.key().kb(),
                rollout.state().name(),
                rollout.state().reason(),
                active ? Objects.requireNonNullElse(rollout.waiting(), Waiting.NEXT_ROUND) : null,
                Minutes.instant(rollout.appeared()),
                Minutes.instant(rollout.started()),
                Minutes.instant(rollout.changed()),
                total.machines(),
                total.done(),
                total.failed(),
                total.unhealthy(),
                total.repaired(),
                total.heldUnits(),
                progress.rings());
    }
}
