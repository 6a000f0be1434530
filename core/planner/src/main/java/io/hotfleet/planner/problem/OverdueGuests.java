package io.hotfleet.planner.problem;

import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.HostedMachines.Carried;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.progress.RolloutActions;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Finds the guests whose command is overdue while a host waits for it. A slow guest that delays nobody is no problem.
@NullMarked
record OverdueGuests(UnitReader reader, List<Rollout> rollouts) {

    /// @param lacking the rollouts that have yet to update the guest
    Optional<Problem> of(UnitReader.Facts unit, Member guest, List<Rollout> lacking) {
        long since = reader.overrunSince(unit, guest);
        List<String> hosts = since == Minutes.NEVER ? List.of() : waitingHosts(guest);
        if (hosts.isEmpty()) {
            return Optional.empty();
        }
        Problem problem = Problem.of(
                        ProblemKind.GUEST_OVERDUE, "", HostText.CAUSE_GUEST_OVERDUE.of(), HostText.DO_AWAIT_GUEST.of())
                .on(
                        1,
                        List.of(new Problem.Affected(
                                guest.name(), HostText.HOSTS_WAIT.of(String.join(", ", hosts), hosts.size()), 0)))
                .from(since);
        // An undo or a requested restart has no rollout that lacks the guest, and any of its product can accept it.
        return Optional.of((lacking.isEmpty() ? rollouts : lacking)
                .stream()
                        .filter(rollout -> rollout.key().product().equals(guest.product()))
                        .max(Comparator.comparingLong(Rollout::started))
                        .map(rollout -> problem.in(rollout.key().id())
                                .offering(RolloutActions.of(reader.in(), rollout, rollouts)
                                        .action(ActionKind.RELEASE_HOSTS)))
                        .orElse(problem));
    }

    private List<String> waitingHosts(Member guest) {
        List<String> names = new ArrayList<>();
        for (Carried carried : reader.in().topology().dependencies().hosts().hostsOf(guest.number())) {
            UnitReader.Facts host =
                    reader.read(IntStream.of(carried.host().unit())).getFirst();
            if (host.held() != null && host.held().code() == WaitCode.RELATED_MACHINE) {
                names.add(
                        host.snapshot().unit().member(carried.host().machine()).name());
            }
        }
        return names;
    }
}
