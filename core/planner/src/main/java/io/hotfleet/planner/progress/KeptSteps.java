package io.hotfleet.planner.progress;

import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveView;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Finds the steps that are not undone yet, although their time is up, because their machine may need its snapshot.
@NullMarked
public record KeptSteps(LiveView in) {

    /// Those whose command may have changed a machine that is now harmed. A failing check counts at once, although it
    /// becomes evidence only after an hour.
    ///
    /// After a restore, a machine may be harmed until it has reported.
    /// One that is down may have been harmed by a lost attempt.
    public List<StepRun> among(List<StepRun> owed) {
        List<StepRun> changed = owed.stream().filter(StepRun::changed).toList();
        if (changed.isEmpty()) {
            return List.of();
        }
        List<Rollout> rollouts = in.state().rollouts().all().get();
        UnitReader reader = new UnitReader(in, in.gates(rollouts));
        MachineStates states = new MachineStates(reader, rollouts);
        Set<Integer> harmed = new HashSet<>();
        Set<Integer> down = new HashSet<>();
        IntStream units = changed.stream()
                .mapToInt(run -> in.topology().unitNumberOf(run.offer().machine()))
                .distinct();
        for (UnitReader.Facts unit : reader.read(units)) {
            boolean isUnknown = unit.restraints().isRestored(unit.snapshot().unit(), in.policy());
            for (Member member : unit.snapshot().unit().members()) {
                Node node = unit.snapshot().node(member.number());
                if (isUnknown || states.isHarmed(unit, member) || node.marks().failedCheck() != null) {
                    harmed.add(member.number());
                }
                if (!node.online()) {
                    down.add(member.number());
                }
            }
        }
        return changed.stream()
                .filter(run -> harmed.contains(run.offer().machine())
                        || (run.isLost() && down.contains(run.offer().machine())))
                .toList();
    }
}
