package io.hotfleet.planner.action;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.planner.machine.ComponentPatches;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.policy.Blocks.Block;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.RolloutCount;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.HarmLimits;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.wait.Evidence;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Starts the undo of a rollout, for an operator or for the policy.
///
/// An undo consists of a block and the rollout's state, written in one transaction. The planner derives every removal
/// from those two and from what the machines have, so there is no progress to lose when patch-service stops.
@NullMarked
public record RolloutUndo(LiveContext in) {
    /// Blocks the update, writes the rollout's new state and returns it.
    Rollout begin(Rollout rollout, String kb, Remark remark) {
        return begin(rollout, kb, Objects.requireNonNull(remark.by()), why(remark));
    }

    static Block block(Remark remark) {
        return new Block(Objects.requireNonNull(remark.by()), why(remark).toString());
    }

    private static Message why(Remark remark) {
        return remark.note() == null ? HoldText.NO_REASON_GIVEN.of() : Message.verbatim(remark.note());
    }

    private Rollout begin(Rollout rollout, String kb, String by, Message why) {
        Block block = new Block(by, why.toString());
        in.state().rollouts().block(rollout.key().id(), kb, block, in.real());
        Message reason = withSuccessors(
                RolloutReason.UNDONE_BY.of(kb, by, why), rollout.key().product(), kb);
        Rollout now = rollout.undoing(reason, in.minute());
        in.state().rollouts().write(now);
        in.state().rollouts().remark(now, new Remark(block.by(), block.reason()));
        return now;
    }

    /// Applies `policy.onFailure`; empty unless it starts an undo. A rollout that had finished is never undone by the
    /// policy, because one late machine must not restart a fleet that runs well with the update.
    public Optional<Rollout> byPolicy(UnitReader reader, Rollout rollout, RolloutCount count) {
        if (in.policy().onFailure() != Policy.OnFailure.UNDO || rollout.hasFinishedBefore()) {

            return Optional.empty();
        }
        return rollout.hotpatch(in.plan()).flatMap(kb -> count.progress().rings().stream()
                .flatMap(ring -> grounds(reader, rollout, count, ring, kb).stream())
                .findFirst()
                .map(reason -> begin(rollout, kb, Blocks.BY_POLICY, reason)));
    }

    /// Failed installations are no grounds, because the machines that have the update run well with it.
    /// If only the month's cumulative update has done harm, removing the hotpatch would restart machines for
    /// nothing.
    private Optional<Message> grounds(
            UnitReader reader, Rollout rollout, RolloutCount count, RolloutProgress.Ring ring, String kb) {
        HarmLimits limits = new HarmLimits(in.policy(), rollout, in.minute());
        if (limits.effect(ring) != HarmLimits.Effect.STOP) {
            return Optional.empty();
        }
        boolean justified = Harmed.among(reader.progress(count.units(tally -> tally.unhealthy() > 0), rollout), kb)
                        .strong()
                > 1;
        if (!justified && limits.byLimit(ring) == HarmLimits.Effect.STOP && !limits.isLast(ring)) {
            Harmed inRing = Harmed.among(
                    reader.progress(
                            count.units(tally -> tally.ring() == ring.ring() && tally.unhealthy() > 0), rollout),
                    kb);
            boolean soaked = rollout.rings().fullSoakEnds(in.policy()) <= in.minute();
            justified = (inRing.strong() > 0 || (inRing.weak() > 0 && soaked))
                    && inRing.affected()
                            > in.policy().failureLimit().orElseThrow().bears(ring.machines());
        }
        return justified ? Optional.of(count.harm(reader, rollout, ring)) : Optional.empty();
    }

    /// How many machines have strong or only weak evidence against one update, and how many their own update affects.
    private record Harmed(int strong, int weak, int affected) {

        static Harmed among(List<UnitProgress> units, String kb) {
            int strong = 0;
            int weak = 0;
            int affected = 0;
            for (UnitProgress unit : units) {
                for (Member member : unit.members()) {
                    List<Evidence> against = unit.ownEvidence(member).stream()
                            .filter(evidence ->
                                    !evidence.accepted() && evidence.kb().equals(kb))
                            .toList();
                    if (against.stream().anyMatch(Evidence::justifiesUndo)) {
                        strong++;
                    } else if (!against.isEmpty()) {
                        weak++;
                    }
                    affected += unit.isAffectedByItsUpdate(member) ? 1 : 0;
                }
            }
            return new Harmed(strong, weak, affected);
        }
    }

    /// Names the later updates that contain the undone one, because the machines that have them remove nothing.
    private Message withSuccessors(Message reason, String product, String kb) {
        List<String> later = in.plan().offers(product).stream()
                .flatMap(offer -> offer.rows().stream())
                .filter(row -> row.appears() <= in.minute() && contains(in.plan(), product, row, kb))
                .map(row -> row.release().kb())
                .filter(other -> !in.plan().removes(product, other))
                .toList();
        return later.isEmpty()
                ? reason
                : RolloutReason.PART_OF_LATER.of(reason, Message.joined(CommonText.AND.of(), later));
    }

    static boolean contains(FleetPlan plan, String product, Offer.Dated later, String undone) {
        return plan.isCumulative(product, undone)
                ? plan.buildsOn(product, later.release().kb(), undone)
                : later.release().patchesInMemory() && ComponentPatches.replaces(later, plan.row(product, undone));
    }
}
