package io.hotfleet.patch.rollout;

import io.hotfleet.api.RolloutUpdate;
import io.hotfleet.api.RolloutView;
import io.hotfleet.api.RolloutView.UndoView;
import io.hotfleet.domain.fleet.Audience;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.progress.RolloutActions;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.FreezeStatus;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutDeadline;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.Waiting;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// Describes rollouts for the API.
@NullMarked
public final class RolloutViews {

    private RolloutViews() {}

    /// With the counts that the leader stored last, so no machine is read.
    public static List<RolloutActions> kept(
            LiveTransaction in, FleetPlan plan, List<Rollout> all, List<Rollout> listed) {
        RolloutTables tables = new RolloutTables(in.sql(), in.fleet());
        return listed.stream()
                .flatMap(rollout ->
                        tables
                                .kept(rollout.key().id())
                                .map(kept -> new RolloutActions(rollout, kept, plan, all))
                                .stream())
                .toList();
    }

    public static List<RolloutView> of(LiveTransaction in, Audience audience, List<RolloutActions> counted) {
        return counted.stream()
                .map(one -> {
                    Remark remark = DecisionTables.latest(
                            in.sql(), in.fleet(), one.rollout().key().id());
                    return of(audience, one, remark, in.minute(), List.of(), List.of());
                })
                .toList();
    }

    static RolloutView of(
            Audience audience,
            RolloutActions counted,
            Remark remark,
            long minute,
            List<String> released,
            List<String> finishing) {
        Rollout rollout = counted.rollout();
        RolloutProgress progress = counted.progress();
        FleetPlan plan = counted.plan();
        Expedite expedite = rollout.rings().expedites();
        RolloutProgress.Ring total = progress.total();
        boolean active = !rollout.state().ended()
                && (!rollout.state().halted() || rollout.state().undoes());
        Waiting waiting = Objects.requireNonNullElse(rollout.waiting(), Waiting.NEXT_ROUND);
        return new RolloutView(
                audience.fleet(),
                rollout.key().id().value(),
                rollout.key().product(),
                rollout.key().month(),
                rollout.key().kb(),
                updates(rollout, plan),
                rollout.state().name().name(),
                rollout.state().reason(),
                rollout.state().message(),
                remark.by(),
                remark.note(),
                active
                        ? new RolloutView.Waiting(
                                waiting.code().name(), waiting.reason(), waiting.until(), waiting.message())
                        : null,
                Minutes.instant(rollout.appeared()),
                Minutes.instant(rollout.started()),
                Minutes.instant(rollout.changed()),
                total.machines(),
                total.done(),
                total.failed(),
                total.unhealthy(),
                total.repaired(),
                total.heldUnits(),
                rollout.state().undoes()
                        ? new UndoView(rollout.undoneKb(plan).orElse(null), total.remaining(), total.removed())
                        : null,
                progress.rings(),
                total.accepted(),
                total.skipped(),
                total.superseded(),
                rollout.findings().open().size(),
                rollout.findings().hold(plan.definition().policy()) != null,
                RolloutDeadline.of(rollout, total, plan, minute).orElse(null),
                expedite == null || rollout.state().ended() || rollout.state().undoes()
                        ? null
                        : new RolloutView.Expedited(
                                expedite.soakMinutes(),
                                expedite.restartsUntil() > minute ? Minutes.instant(expedite.restartsUntil()) : null,
                                expedite.fixes().size() == expedite.grants().size() ? expedite.fixes() : null),
                FreezeStatus.of(rollout, plan, minute).orElse(null),
                counted.suspects(),
                audience.offered(counted.available()),
                released,
                active && rollout.clearance().suspicion() != null,
                RolloutView.Finishing.of(finishing));
    }

    /// Empty if its releases are no longer offered.
    private static List<RolloutUpdate> updates(Rollout rollout, FleetPlan plan) {
        return rollout.releases(plan).stream()
                .map(release -> new RolloutUpdate(
                        release.kb(),
                        release.kind().name(),
                        release.patchesInMemory(),
                        release.restart().name(),
                        plan.catalogue()
                                .knownIssues(release.product(), release.kb())
                                .toList()))
                .toList();
    }
}
