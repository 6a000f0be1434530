package io.hotfleet.planner.action;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.MarkEnd;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.RolloutCount;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.Waiting;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveState;
import io.hotfleet.planner.wait.Evidence;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Records an operator's decisions about machines of one rollout in their [Marks]. Each decision returns whether it
/// has changed a machine.
@NullMarked
public record MachineDecisions(LiveContext in, UnitReader reader, Rollout rollout, RolloutCount count) {
    static MachineDecisions of(LiveContext in, Rollout rollout) {
        UnitReader reader =
                new UnitReader(in, in.gates(in.state().rollouts().all().get()));
        RolloutCounts counts = new RolloutCounts();
        counts.count(reader, List.of(rollout));
        return new MachineDecisions(in, reader, rollout, counts.of(rollout));
    }

    /// Records the rollout's number of accepted failures with the failed machines, those with an acceptance first.
    public Rollout attributeFailures() {
        for (int ring = 0; ring < rollout.accepted().length; ring++) {
            int number = ring;
            Stream<Integer> failed = Stream.of(true, false)
                    .flatMap(marked -> find(
                            count.units(tally -> tally.ring() == number && tally.failed() > 0),
                            (unit, member) -> isFailure(unit.stage(member))
                                    && unit.isMarked(member, Mark.Ruling.ACCEPTED) == marked)
                            .stream());
            mark(failed.limit(rollout.accepted()[ring]).toList(), Mark.Ruling.TOLERATED);
        }
        return rollout.accepting(new int[0]);
    }

    boolean acceptUnhealthy() {
        return mark(
                find(count.units(tally -> tally.unhealthy() > 0), MachineDecisions::isUnhealthy), Mark.Ruling.ACCEPTED);
    }

    /// The evidence of unhealthy machines still counts.
    void acceptFailed() {
        mark(
                find(
                        count.units(tally -> tally.failed() > 0),
                        (unit, member) -> hasFailed(unit, member) && !isUnhealthy(unit, member)),
                Mark.Ruling.ACCEPTED);
        mark(find(count.units(tally -> tally.failed() > 0), MachineDecisions::hasFailed), Mark.Ruling.TOLERATED);
    }

    /// Excuses the machines that keep a further ring or batch closed because they or their peers cannot be reached.
    boolean excuseUnreachable() {
        boolean batchFollows = count.batches().closed(rollout.rings()).openUnits() > 0;
        int rings = Math.min(rollout.rings().open(), in.policy().rings().size() - (batchFollows ? 0 : 1));
        return mark(
                find(
                        count.units(tally -> tally.ring() < rings && tally.openUnits() > 0),
                        (unit, member) -> isAwaited(unit, member)
                                && unit.held()
                                        .filter(held -> held.code().has(WaitCode.Trait.UNREACHABLE))
                                        .isPresent()),
                Mark.Ruling.EXCUSED);
    }

    /// Accepts the pilots and stand-ins that have failed or lost their window, if the rollout shows that it lacks one.
    /// It may be missing in another rollout: a role's pilot counts for all products, and a late machine
    /// takes a later month's update. Evidence against that rollout's update is not accepted here.
    boolean acceptMissingPilots() {
        Waiting waiting = rollout.waiting();
        if (waiting == null || waiting.code() != WaitCode.PILOT_MISSING) {
            return false;
        }
        boolean accepted = accept(missingPilots((unit, pilot) -> true));
        String trait = Clearance.traitWithoutPilot(waiting.message()).orElse(null);
        for (Rollout other : in.state().rollouts().all().get()) {
            if (trait != null && mayLendPilot(other)) {
                boolean isItsUpdate =
                        other.releases(in.plan()).stream().map(Release::kb).anyMatch(trait::equals);
                MachineDecisions theirs = of(in, other);
                accepted |= theirs.accept(theirs.missingPilots(
                        (unit, pilot) -> (isItsUpdate || pilot.roles().contains(trait))
                                && unit.evidence(pilot).isEmpty()));
            }
        }
        return accepted;
    }

    private boolean mayLendPilot(Rollout other) {
        return !other.key().equals(rollout.key())
                && !other.key().month().isBefore(rollout.key().month());
    }

    private List<Member> missingPilots(BiPredicate<UnitProgress, Member> wanted) {
        IntStream units = count.units(tally -> tally.absent() + tally.failed() + tally.superseded() > 0);
        return find(units, wanted.and(UnitProgress::isMissingPilot)).stream()
                .map(in.topology()::machine)
                .toList();
    }

    boolean accept(List<Member> members) {
        boolean excused = mark(among(members, MachineDecisions::isAwaited), Mark.Ruling.EXCUSED);
        boolean accepted = mark(
                among(
                        members,
                        (unit, member) -> isUnhealthy(unit, member)
                                || hasFailed(unit, member)
                                || unit.hasUnacceptedCrash(member)),
                Mark.Ruling.ACCEPTED);
        boolean tolerated = mark(among(members, MachineDecisions::hasFailed), Mark.Ruling.TOLERATED);
        return acceptOverruns(members) || tolerated || accepted || excused;
    }

    /// Lets the hosts of those guests go ahead whose command is overdue.
    private boolean acceptOverruns(List<Member> members) {
        Mark accepted = new Mark.Event(Mark.Kind.OVERRUN_ACCEPTED, null, reader.minute(), false);
        return change(
                among(members, (unit, member) -> reader.overrunSince(unit.facts(), member) != Minutes.NEVER),
                node -> node.with(node.marks().with(accepted)));
    }

    boolean skip(List<Member> members) {
        return mark(
                among(
                        members,
                        (unit, member) -> (unit.stage(member) != UnitProgress.Stage.DONE
                                        || !unit.evidence(member).isEmpty()
                                        || !unit.owedOthers(member).isEmpty())
                                && !unit.isMarked(member, Mark.Ruling.SKIPPED)),
                Mark.Ruling.SKIPPED);
    }

    /// Gives up on the commands of those of these machines that are dead.
    boolean abandon(List<Member> members) {
        return new LostCommands(in, rollout.key().id())
                .abandon(members.stream().map(Member::number).toList());
    }

    /// The same for all machines that are down and have been accepted.
    boolean abandonAccepted() {
        return new LostCommands(in, rollout.key().id())
                .abandon(find(
                        count.units(tally -> tally.heldUnits() + tally.unhealthy() > 0),
                        (unit, member) ->
                                !unit.facts().snapshot().node(member.number()).online()
                                        && !isUnhealthy(unit, member)
                                        && (unit.isMarked(member, Mark.Ruling.ACCEPTED)
                                                || unit.isMarked(member, Mark.Ruling.EXCUSED))));
    }

    boolean offer(List<Member> members) {
        // A cumulative update with a rollout of its own keeps its evidence until that rollout offers it.
        List<String> kbs = rollout.offer(reader.plan()).stream()
                .flatMap(offer -> offer.rows().stream()
                        .map(row -> row.release().kb())
                        .filter(kb -> reader.gates().covers(offer, kb)))
                .toList();
        Set<Integer> spared = Set.copyOf(among(members, UnitProgress::isSparedAfterUndo));
        Set<Integer> failed = Set.copyOf(among(members, (unit, member) -> isFailure(unit.stage(member))));
        return change(members.stream().map(Member::number).toList(), node -> {
            Marks marks = node.marks()
                    .without(ruled(Mark.Ruling.SKIPPED)::replaces)
                    .without(ruled(Mark.Ruling.EXCUSED)::replaces);
            marks = spared.contains(node.machine()) ? marks.without(Mark.Kind.UNDONE) : marks;
            for (String kb : kbs) {
                marks = marks.ended(MarkEnd.OFFER, kb);
            }
            // A machine that takes the month's other rollout has no stage in this one.
            boolean forgets = failed.contains(node.machine())
                    || (node.failure() != null && kbs.contains(node.failure().update()));
            return (forgets ? node.failed(null) : node)
                    .with(marks.with(marks.others().offeredAgain()));
        });
    }

    private static boolean isUnhealthy(UnitProgress unit, Member member) {
        return unit.evidence(member).stream().anyMatch(Evidence::blocksPeers);
    }

    private static boolean hasFailed(UnitProgress unit, Member member) {
        return isFailure(unit.stage(member)) && !unit.isMarked(member, Mark.Ruling.TOLERATED);
    }

    private static boolean isFailure(UnitProgress.Stage stage) {
        return stage == UnitProgress.Stage.FAILED || stage == UnitProgress.Stage.GIVEN_UP;
    }

    private static boolean isAwaited(UnitProgress unit, Member member) {
        return (unit.stage(member) == UnitProgress.Stage.PENDING
                        || (unit.stage(member) == UnitProgress.Stage.SUPERSEDED && unit.isMissingPilot(member))
                        || !unit.owedOthers(member).isEmpty())
                && !unit.isMarked(member, Mark.Ruling.EXCUSED);
    }

    private List<Integer> among(List<Member> members, BiPredicate<UnitProgress, Member> test) {
        return find(
                members.stream()
                        .mapToInt(member -> in.topology().unitNumberOf(member.number()))
                        .distinct(),
                test.and((unit, member) -> members.contains(member)));
    }

    private List<Integer> find(IntStream units, BiPredicate<UnitProgress, Member> test) {
        return reader.progress(units, rollout).stream()
                .flatMap(unit -> unit.members().stream().filter(member -> test.test(unit, member)))
                .map(Member::number)
                .toList();
    }

    private boolean mark(List<Integer> machines, Mark.Ruling ruling) {
        return change(machines, node -> node.with(node.marks().with(ruled(ruling))));
    }

    private boolean change(List<Integer> machines, UnaryOperator<Node> change) {
        if (machines.isEmpty()) {
            return false;
        }
        LiveState state = in.state();
        List<LiveState.NodeChange> changes = state.lockNodes(machines).values().stream()
                .map(node -> new LiveState.NodeChange(node, change.apply(node)))
                .filter(one -> !one.before().equals(one.after()))
                .toList();
        state.saveNodes(changes);
        return !changes.isEmpty();
    }

    private Mark ruled(Mark.Ruling ruling) {
        String own = rollout.key().id().value();
        String id = ruling == Mark.Ruling.SKIPPED
                ? rollout.offer(reader.plan()).map(Offer::skippedAs).orElse(own)
                : own;
        return new Mark.Ruled(ruling, id, reader.minute());
    }
}
