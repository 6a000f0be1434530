package io.hotfleet.planner.progress;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.selection.Selection;
import io.hotfleet.planner.unit.SelectedUpdate;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Where a machine stands in a rollout that is expedited for some machines only.
///
/// @param has when its installed release appeared; 0 if that is unknown
/// @param traits its product, its roles and its update, each of which needs a pilot
/// @param restarts whether it still needs a restart for the update
/// @param installedAt NEVER unless it is UPDATED
@NullMarked
public record ScopedMachine(
        int number,
        int ring,
        int batch,
        long has,
        List<String> traits,
        boolean restarts,
        Trial trial,
        long installedAt) {

    public static final Comparator<ScopedMachine> BY_TURN =
            Comparator.comparingInt(ScopedMachine::ring).thenComparingInt(ScopedMachine::batch);

    /// How far it has come with the update. The better pilot comes first.
    public enum Trial {
        UPDATED,
        EXPECTED,
        /// It is down, held or unhealthy, has failed, or waits in an order.
        STUCK,
        /// It does not get the update, or an operator has decided that nobody waits for it.
        WAIVED
    }

    public static ScopedMachine of(UnitProgress unit, Member member) {
        UnitReader reader = unit.reader();
        Node node = unit.facts().snapshot().node(member.number());
        Offer.Dated has = reader.plan().row(member.product(), node.certainUpdate(reader.plan(), member.product()));
        Optional<SelectedUpdate> next = Optional.ofNullable(unit.offer())
                .flatMap(offer -> reader.towards(offer, node, member))
                .map(Selection::update);
        List<String> traits = new ArrayList<>(List.of(member.product()));
        next.map(SelectedUpdate::kb).or(() -> Optional.ofNullable(node.kb())).ifPresent(traits::add);
        member.roles().stream().sorted().forEach(traits::add);
        Trial trial = trial(unit, member, node);
        return new ScopedMachine(
                member.number(),
                unit.facts().snapshot().unit().ring(),
                reader.in().topology().batchOf(member.number()),
                has == null ? 0 : has.appears(),
                traits,
                next.filter(SelectedUpdate::restart).isPresent(),
                trial,
                trial == Trial.UPDATED ? node.marks().installedAt() : Minutes.NEVER);
    }

    private static Trial trial(UnitProgress unit, Member member, Node node) {
        if (unit.isDone(member, node)) {
            return UnitProgress.strongest(unit.evidence(member)).isEmpty() ? Trial.UPDATED : Trial.STUCK;
        }
        Blame blame = new Blame(unit, member);
        UnitProgress.Stage stage = unit.stage(member);
        if (stage == UnitProgress.Stage.FAILED || stage == UnitProgress.Stage.GIVEN_UP) {
            return blame.isTolerated() ? Trial.WAIVED : Trial.STUCK;
        }
        if (stage != UnitProgress.Stage.PENDING || blame.isExcused()) {
            return Trial.WAIVED;
        }
        WaitCode held = unit.held().map(Obstacle::code).orElse(null);
        return blame.isTroubled() || held == WaitCode.HOLD || held == WaitCode.ORDER ? Trial.STUCK : Trial.EXPECTED;
    }

    /// Its traits for which a later machine waits. A hotpatch waits for a restart only if nothing else tries the month.
    public List<String> traitsTriedFor(boolean restart) {
        if (trial == Trial.WAIVED) {
            return List.of();
        }
        return restart || !restarts ? traits : traits.subList(0, 1);
    }
}
