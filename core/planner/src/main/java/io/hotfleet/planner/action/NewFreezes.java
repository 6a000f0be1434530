package io.hotfleet.planner.action;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.FreezeCalendar.Period;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.LiveContext;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/// Keeps expedites, undos and requests from passing a freeze that was added after their exception, because whoever
/// granted that has not seen the freeze.
@NullMarked
public final class NewFreezes {
    private NewFreezes() {}

    /// Call it before the policy is stored.
    public static void limitExceptions(FleetTransaction in, Policy before, Policy after) {
        List<Period> known = FreezeCalendar.of(before).periods();
        long minute = in.minute();
        LongStream starts = FreezeCalendar.of(after).periods().stream()
                .filter(freeze -> freeze.end() > minute && freeze.start() < minute + Expedite.FREEZE_MINUTES)
                .filter(freeze -> known.stream().noneMatch(earlier -> continues(freeze, earlier, minute)))
                .mapToLong(Period::start);
        starts.min().ifPresent(start -> limit(in.context(), start));
    }

    /// A freeze that only gets another end or reason is the same one.
    private static boolean continues(Period freeze, Period earlier, long minute) {
        return earlier.end() > minute
                && earlier.start() == freeze.start()
                && Names.same(earlier.freeze().name(), freeze.freeze().name())
                && Objects.equals(earlier.freeze().ring(), freeze.freeze().ring());
    }

    private static void limit(LiveContext in, long start) {
        for (Rollout rollout : in.state().rollouts().all().get()) {
            Expedite expedite = rollout.rings().expedites();
            if (expedite != null && expedite.freezesBefore() > start) {
                in.state()
                        .rollouts()
                        .write(rollout.with(
                                        rollout.rings().with(expedite.withEach(grant -> grant.passingBefore(start))))
                                .touched());
            }
        }
        in.plan().blocks().byKb().forEach((kb, block) -> {
            if (block.freezesBefore() > start) {
                in.state().rollouts().block(null, kb, new Blocks.Block(block.by(), block.reason(), start), in.real());
            }
        });
        new MachineRequests(in).endExceptions(start);
    }
}
