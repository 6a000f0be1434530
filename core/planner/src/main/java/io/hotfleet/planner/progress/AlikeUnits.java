package io.hotfleet.planner.progress;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.selection.Situation;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Remembers the tallies of untroubled units, which are equal for equal rings and [Situation]s. A wait for a
/// related machine is no trouble, but such units have tallies of their own.
@NullMarked
final class AlikeUnits {
    private static final int KINDS_MAX = 10_000;

    private Kind root = new Kind();
    private int kinds;
    private final BitSet unchanged = new BitSet();

    /// By machine, the branch of its ring and situation when it was last counted.
    private @Nullable Kind[] seen = {};

    private List<Object> basis = List.of();

    /// A tree whose levels are the ring and then each machine's situation. Neighbours mostly take the same branch.
    private static final class Kind {
        final Map<Object, Kind> branches = new HashMap<>();
        RolloutProgress.@Nullable Ring[] tallies = {};
        Object lastKey = "";
        Kind last = this;

        Kind then(Object key) {
            if (!key.equals(lastKey)) {
                lastKey = key;
                last = branches.computeIfAbsent(key, absent -> new Kind());
            }
            return last;
        }
    }

    /// Forgets the tallies if other rollouts are counted, one of them has changed, or a release has appeared.
    void prepare(UnitReader reader, List<Rollout> rollouts) {
        List<Object> now = new ArrayList<>(List.of(reader.gates()));
        for (Rollout rollout : rollouts) {
            now.add(rollout.key().id().value());
            now.add(reader.plan().nextOffer(rollout.key().product(), reader.minute()));
        }
        if (!now.equals(basis) || kinds > KINDS_MAX) {
            basis = now;
            root = new Kind();
            kinds = 0;
        }
        if (seen.length <= reader.in().topology().lastMachine()) {
            seen = new Kind[reader.in().topology().lastMachine() + 1];
        }
    }

    /// The unit's tallies in the order of the rollouts, for the caller to fill in; null if the unit is troubled.
    RolloutProgress.@Nullable Ring @Nullable [] of(UnitReader reader, UnitReader.Facts facts, int rollouts) {
        // A block holds a unit only while it has no command.
        if ((facts.held() != null && !facts.awaitsTurn())
                || (facts.snapshot().state().open() != null
                        && !reader.plan().blocks().isEmpty())) {
            return null;
        }
        UnitSnapshot unit = facts.snapshot();
        Kind ring = root.then(unit.unit().ring());
        Kind kind = ring;
        // With another installer, no ring waits for a held host or a machine without reports, which have no obstacle.
        HostedMachines hosts = reader.in().topology().dependencies().hosts();
        for (int i = 0; i < unit.nodes().size(); i++) {
            Node node = unit.nodes().get(i);
            Situation own = Situation.of(
                    node, unit.unit().members().get(i), reader.in().model().entitlements(), reader.minute());
            if (own == null
                    || reader.mayCountOthers(node)
                    || hosts.isHeld(node.machine())
                    || (node.seq() == 0 && reader.in().policy().installer() == Policy.Installer.EXTERNAL)
                    || (!facts.incidents().isEmpty() && facts.incidents().containsKey(node.machine()))) {
                return null;
            }
            Kind alone = ring.then(own);
            unchanged.set(node.machine(), alone.equals(seen[node.machine()]));
            seen[node.machine()] = alone;
            kind = i == 0 ? alone : kind.then(alone);
        }
        if (facts.awaitsTurn()) {
            kind = kind.then(WaitCode.RELATED_MACHINE);
        }
        if (kind.tallies.length == 0) {
            kind.tallies = new RolloutProgress.Ring[rollouts];
            kinds++;
        }
        return kind.tallies;
    }

    /// Whether a machine of an untroubled unit was in the same situation, under the same gates,
    /// at the last two calls of [#of].
    boolean isUnchanged(int machine) {
        return unchanged.get(machine);
    }
}
