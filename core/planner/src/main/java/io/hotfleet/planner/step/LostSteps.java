package io.hotfleet.planner.step;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdateStep;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.UnitStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// A restored database lacks the steps that scripts have fetched since its backup, and cannot know their machines. So
/// every step of every machine is owed one "afterwards" that stands for all its earlier attempts ([StepRun#lost]).
///
/// It is owed when the fleet is resumed, because the operator has repeated the lost changes of the policy and the
/// members by then. It is due when the `keep` of every earlier attempt has ended.
public record LostSteps(FleetTransaction in) {
    private record Key(int machine, String step) {}

    /// Does nothing unless the fleet has been restored since the last call.
    public void owe() {
        Policy policy = in.plan().definition().policy();
        if (!in.steps().takeLoss() || policy.allSteps().isEmpty()) {
            return;
        }
        LiveContext context = in.context();
        List<Member> members = context.topology().machines().toList();
        Map<Key, Long> knownUntil = knownUntil(members);
        UnitStore.Position position = context.state().position();
        long id = position.cursor();
        List<StepRun.Offer> offers = new ArrayList<>();
        for (Member member : members) {
            id++;
            for (UpdateStep step : policy.stepsFor(member.roles())) {
                long known = knownUntil.getOrDefault(new Key(member.number(), step.name()), 0L);
                int keep = (int) Math.max(step.keepMinutes(), known - in.minute());
                offers.add(new StepRun.Offer(
                        id,
                        step.name(),
                        member.number(),
                        Command.Action.FIX,
                        null,
                        false,
                        in.minute(),
                        in.minute(),
                        keep));
            }
        }
        context.state().savePosition(new UnitStore.Position(position.clock(), id));
        in.steps()
                .save(new StepSubjects(in)
                        .describe(offers.stream().map(StepRun::lost).toList()));
    }

    /// The backup's own attempts may have had a longer `keep`.
    private Map<Key, Long> knownUntil(List<Member> members) {
        Map<Key, Long> until = new HashMap<>();
        for (StepRun run : in.steps().owed(members.stream().map(Member::number).toList())) {
            Key key = new Key(run.offer().machine(), run.offer().step());
            until.merge(key, Objects.requireNonNull(run.cleanUp()).due(), Math::max);
        }
        return until;
    }
}
