package io.hotfleet.planner.round;

import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.Liveness;
import io.hotfleet.planner.state.Liveness.Change;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Decision;
import io.hotfleet.planner.wait.WaitCode;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Keeps one round of a live fleet from deciding on liveness data that is incomplete.
///
/// A round processes a bounded number of reports and silent machines, so what a unit knows of its machines may be out
/// of date. The units that are about to be decided are therefore compared with the sources themselves:
///
/// - A unit with a report that it has not learned of is postponed: it stays due. So is every unit while no instance
///   is listening.
/// - A unit gets no command while a machine that counts as online has no fresh heartbeat. It is held until that
///   machine is seen, or is found to be down.
@NullMarked
final class LivenessCheck {

    private final LiveContext in;
    private final Set<Integer> pending = new HashSet<>();
    private final Set<Integer> unseen = new HashSet<>();
    private final Set<Integer> neverSeen = new HashSet<>();
    private final Set<Integer> awaited = new HashSet<>();
    private Liveness.Found found = Liveness.Found.NOTHING;

    LivenessCheck(LiveContext in) {
        this.in = in;
    }

    /// The names of the machines that report OFFLINE while they hold a slot.
    Set<String> leavingWithSlot(List<NodeReport> reports, Topology topology) {
        List<String> leaving = reports.stream()
                .filter(report -> report.outcome() == NodeReport.Outcome.OFFLINE)
                .filter(report -> topology.machine(report.machine()) != null)
                .map(report -> topology.machine(report.machine()).name())
                .toList();
        return leaving.isEmpty() ? Set.of() : in.state().slots().holding(leaving);
    }

    /// Machines that went down or came up. Units that were held for the heartbeat of one of them become due.
    List<Change> changes(long minute) {
        found = in.state().liveness().changed(in.real(), minute);
        return found.changes();
    }

    /// To be called after the units were loaded, so that every report in their nodes' rows is either learned or found.
    void check(Collection<Integer> units) {
        List<Integer> machines = in.topology().machinesOf(units);
        if (!machines.isEmpty()) {
            Supplier<List<Integer>> reported = in.state().withPendingReports(machines);
            unseen.addAll(in.state().liveness().unconfirmed(machines, found.changes(), in.real()));
            pending.addAll(reported.get());
            neverSeen.addAll(
                    in.state().liveness().neverSeen(List.copyOf(unseen)).get());
        }
    }

    Set<Integer> neverSeen() {
        return neverSeen;
    }

    /// Whether no instance is listening. Another round at once would then decide nothing either.
    boolean postponesAll() {
        return !found.listening();
    }

    boolean postpones(Unit unit) {
        return postponesAll()
                || (!pending.isEmpty()
                        && unit.members().stream().map(Member::number).anyMatch(pending::contains));
    }

    /// A restart also needs the heartbeats of related machines, whose units must have been checked.
    Decision vet(UnitSnapshot unit, Decision decision, RestartRules rules, long minute) {
        if (!(decision instanceof Decision.Act act) || unseen.isEmpty()) {
            return decision;
        }
        Stream<Member> own = unit.unit().members().stream()
                .filter(member -> unit.node(member.number()).online());
        Stream<Member> related = act.command().restart()
                ? rules.reliedOn(unit, unit.unit().member(act.command().machine()), minute).stream()
                        .map(in.topology()::machine)
                : Stream.empty();
        List<Member> missing = Stream.concat(own, related)
                .filter(member -> unseen.contains(member.number()) && !neverSeen.contains(member.number()))
                .distinct()
                .toList();
        if (missing.isEmpty()) {
            return decision;
        }
        missing.forEach(member -> awaited.add(member.number()));
        List<String> names = missing.stream().map(Member::name).sorted().toList();
        return new Decision.Hold(
                Minutes.NEVER, WaitCode.HEARTBEAT, WaitText.HEARTBEAT_AWAITED.of(String.join(", ", names)));
    }

    /// @param applied the changes that their units have learned of
    void settle(List<Change> applied) {
        // The first heartbeat of a machine may change any decision that was taken without it.
        awaited.addAll(neverSeen);
        in.state().liveness().settle(applied, awaited, in.real());
    }

    /// Whether the next round has liveness data to process that this one left.
    boolean more() {
        return found.more() || !pending.isEmpty();
    }
}
