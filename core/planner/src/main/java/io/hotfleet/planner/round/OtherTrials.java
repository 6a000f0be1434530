package io.hotfleet.planner.round;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.decision.Health;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.OtherGate;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.round.OtherTrial.Counted;
import io.hotfleet.planner.round.OtherTrial.Kind;
import io.hotfleet.planner.round.OtherTrial.Share;
import io.hotfleet.planner.round.OtherTrial.Stage;
import io.hotfleet.planner.selection.OtherRules;
import io.hotfleet.planner.state.LiveView;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Evidence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// The leader's [OtherTrial]s of one fleet. They follow from the nodes and the open commands, so a new leader rebuilds
/// them, and nothing is stored. Each remembers the units that have asked it, and wakes those when it changes.
@NullMarked
final class OtherTrials {

    private final Map<Key, OtherTrial> trials = new HashMap<>();
    private final Map<OtherTrial, BitSet> askers = new HashMap<>();
    private final List<List<Counted>> byUnit = new ArrayList<>();
    private final BitSet changed = new BitSet();
    private final BitSet moved = new BitSet();
    private final BitSet trying = new BitSet();
    private final BitSet woken = new BitSet();
    private int generation = -1;

    /// Whether a woken unit has already got a command in this round, because the sweep had it in hand.
    private boolean wokenAndCommanded;

    /// By unit, its [#stamp] when it was counted.
    private long[] stamps = {};

    private record Key(String product, String kb) {}

    /// Notes the units whose shares may depend on what the round has decided. [#issued] has counted new commands.
    void decided(LiveView in, WorkingSet units) {
        for (UnitSnapshot unit : units.snapshots()) {
            if (unit.hasHealthMarks()
                    || in.policy().otherUpdates() == Policy.OtherUpdates.INSTALL
                    || trying.get(unit.unit().number())) {
                changed.set(unit.unit().number());
            }
        }
    }

    /// Brings the trials up to date, and adds the units that this wakes to the round. Returns whether there were any.
    ///
    /// @param now see [RolloutCounts#generation]
    /// @param hasBacklog whether due units did not fit into the round
    boolean update(UnitReader reader, int now, WorkingSet units, boolean hasBacklog) {
        wokenAndCommanded = false;
        boolean anew = now != generation;
        if (anew) {
            generation = now;
            trials.clear();
            askers.clear();
            byUnit.clear();
            stamps = new long[reader.in().topology().lastUnit() + 1];
            IntStream.rangeClosed(0, reader.in().topology().lastUnit()).forEach(unit -> byUnit.add(new ArrayList<>()));
            changed.set(1, reader.in().topology().lastUnit() + 1);
        }
        for (UnitSnapshot unit : units.snapshots()) {
            long stamp = stamp(reader, unit);
            if (stamp == 0 || stamp != stamps[unit.unit().number()]) {
                changed.set(unit.unit().number());
            }
        }
        Set<OtherTrial> touched = new HashSet<>();
        int known = trials.size();
        countChanged(reader, anew, touched);
        if (hasBacklog && !anew && trials.size() > known) {
            // The pilots that were offered the same new update may be among the units that did not fit.
            changed.set(1, reader.in().topology().lastUnit() + 1);
            countChanged(reader, false, touched);
        }
        moved.clear();
        touched.forEach(this::summarize);
        if (woken.isEmpty()) {
            return false;
        }
        units.numbers().forEach(woken::clear);
        List<Integer> next =
                woken.stream().limit(Math.max(1, units.room())).boxed().toList();
        next.forEach(woken::clear);
        units.prefetch(next.stream().filter(reader.in().topology()::hasUnit).toList());
        return !next.isEmpty();
    }

    /// @param wakes whether to wake those that lack an update
    private void countChanged(UnitReader reader, boolean wakes, Set<OtherTrial> touched) {
        int[] numbers = changed.stream().toArray();
        changed.clear();
        for (int from = 0; from < numbers.length; from += WorkingSet.UNITS_MAX) {
            for (UnitReader.Facts unit :
                    reader.read(Arrays.stream(numbers, from, Math.min(numbers.length, from + WorkingSet.UNITS_MAX)))) {
                count(reader, unit, touched);
                if (wakes
                        && unit.snapshot().nodes().stream()
                                .anyMatch(
                                        node -> !node.marks().others().missing().isEmpty())) {
                    woken.set(unit.snapshot().unit().number());
                }
            }
        }
    }

    private static boolean isTrying(UnitSnapshot unit) {
        return unit.state().open() != null && !unit.state().open().otherKbs().isEmpty();
    }

    /// The shares of an untroubled unit that is trying nothing are its installed updates. Any other has the stamp 0.
    private static long stamp(UnitReader reader, UnitSnapshot unit) {
        long stamp = 1;
        for (int i = 0; i < unit.nodes().size(); i++) {
            Node node = unit.nodes().get(i);
            if (node.marks().mayConcernHealth() || reader.mayCountOthers(node) || isTrying(unit)) {
                return 0;
            }
            OtherLedger ledger = node.marks().others();
            stamp += ((long) node.restarts() << Integer.SIZE)
                    + ledger.entries().size()
                    - ledger.missing().size();
        }
        return stamp;
    }

    /// Notes units that have another ring or batch.
    void moved(BitSet units) {
        changed.or(units);
        moved.or(units);
    }

    /// Whether units have yet to learn of a change, or have learned of it only since the round began.
    boolean hasWoken() {
        return wokenAndCommanded || !woken.isEmpty();
    }

    boolean hasUncounted() {
        return !changed.isEmpty();
    }

    OtherGate gate(LiveView in) {
        return (unit, member, update, skipsRings, expedite, minute) -> {
            OtherTrial trial = trial(in, member, update.kb());
            askers.computeIfAbsent(trial, absent -> new BitSet()).set(unit.number());
            return trial.check(stage(in, unit), member.name(), update.hasFailed(), skipsRings, expedite, minute);
        };
    }

    /// The next decision of the same round must already know of a first machine.
    void issued(LiveView in, Unit unit, Command command) {
        wokenAndCommanded |= woken.get(unit.number());
        Member member = unit.member(command.machine());
        for (String kb : command.otherKbs()) {
            OtherTrial trial = trial(in, member, kb);
            stamps[unit.number()] = 0;
            byUnit.get(unit.number()).add(trial.add(trying(in, unit, command)));
            if (!trial.isProven()) {
                summarize(trial);
            }
        }
        // Waking it would cut short its pause after a deferral.
        for (BitSet units : askers.values()) {
            units.clear(unit.number());
        }
        woken.clear(unit.number());
    }

    private void summarize(OtherTrial trial) {
        BitSet units = trial.summarize() ? askers.remove(trial) : null;
        if (units != null) {
            woken.or(units);
        }
    }

    /// Compares the unit's shares with the counted ones by position. Most are earlier months' updates, and stay.
    private void count(UnitReader reader, UnitReader.Facts facts, Set<OtherTrial> touched) {
        LiveView in = reader.in();
        Unit unit = facts.snapshot().unit();
        List<Counted> counted = byUnit.get(unit.number());
        stamps[unit.number()] = stamp(reader, facts.snapshot());
        int kept = 0;
        for (Member member : unit.members()) {
            Marks marks = facts.snapshot().node(member.number()).marks();
            for (OtherLedger.Entry update : marks.others().entries()) {
                if (!marks.mayConcernHealth()
                        && !moved.get(unit.number())
                        && kept < counted.size()
                        && staysHealthy(counted.get(kept), member, update)) {
                    kept++;
                    continue;
                }
                Share share = share(reader, facts, member, update).orElse(null);
                if (share != null) {
                    OtherTrial trial = trial(in, member, update.kb());
                    put(counted, kept++, trial, share, touched);
                    if (share.kind() == Kind.HARMED && !trial.isProven()) {
                        // Weak evidence can end with its rollout, without any change to the unit.
                        changed.set(unit.number());
                    }
                }
            }
        }
        Command open = facts.snapshot().state().open();
        trying.set(unit.number(), isTrying(facts.snapshot()));
        if (open != null) {
            for (String kb : open.otherKbs()) {
                put(counted, kept++, trial(in, unit.member(open.machine()), kb), trying(in, unit, open), touched);
            }
        }
        while (counted.size() > kept) {
            touched.add(counted.getLast().trial);
            counted.removeLast().remove();
        }
    }

    private static boolean staysHealthy(Counted counted, Member member, OtherLedger.Entry update) {
        return update instanceof OtherLedger.Installed installed
                && counted.share.minute() == installed.at()
                && counted.share.kind() == Kind.HEALTHY
                && counted.isOf(member, installed.kb());
    }

    /// Inserts the share unless it is already at this position. Outdated ones thus move to the end.
    private static void put(
            List<Counted> counted, int position, OtherTrial trial, Share share, Set<OtherTrial> touched) {
        if (position == counted.size()
                || !counted.get(position).trial.equals(trial)
                || !counted.get(position).share.equals(share)) {
            counted.add(position, trial.add(share));
            touched.add(trial);
        }
    }

    /// Empty if the machine neither shows anything about the update nor is waited for.
    private static Optional<Share> share(
            UnitReader reader, UnitReader.Facts facts, Member member, OtherLedger.Entry update) {
        Node node = facts.snapshot().node(member.number());
        Stage stage = stage(reader.in(), facts.snapshot().unit());
        if (update instanceof OtherLedger.Installed installed) {
            return Optional.of(harmedIn(reader, facts, member, installed)
                    .map(rollout -> new Share(Kind.HARMED, stage, 0, member.name(), rollout))
                    .orElse(new Share(Kind.HEALTHY, stage, installed.at(), "", "")));
        }
        if (update instanceof OtherLedger.Tried failed) {
            String rollout = reader.others()
                    .carrier(node, member)
                    .filter(carrier -> carrier.skippedAs().equals(failed.rollout()))
                    .map(Offer::rollout)
                    .orElse(failed.rollout());
            return node.marks().has(Mark.Ruling.ACCEPTED, rollout)
                            || node.marks().has(Mark.Ruling.SKIPPED, failed.rollout())
                    ? Optional.empty()
                    : Optional.of(new Share(Kind.FAILED, stage, 0, member.name(), rollout));
        }
        OtherRules rules = reader.others();
        if (!rules.owed(node, member).contains(update)
                || node.marks()
                        .has(
                                Mark.Ruling.EXCUSED,
                                rules.carrier(node, member).orElseThrow().rollout())) {
            return Optional.empty();
        }
        boolean stuck = facts.held() != null && facts.held().code().letsBatchesPass();
        return Optional.of(new Share(stuck ? Kind.STUCK : Kind.OWED, stage, 0, "", ""));
    }

    /// The rollout in which the machine is unhealthy: that of the update, or the one that it has moved on to.
    private static Optional<String> harmedIn(
            UnitReader reader, UnitReader.Facts facts, Member member, OtherLedger.Installed update) {
        Node node = facts.snapshot().node(member.number());
        if (!node.marks().mayConcernHealth()) {
            return Optional.empty();
        }
        Health health = new Health(reader.plan(), reader.gates(), facts.restraints());
        return reader.plan().offers(member.product()).stream()
                .filter(offer -> offer.has(node.kb()) || offer.rollout().equals(update.rollout()))
                .flatMap(offer -> reader.gates().of(reader.gates().part(offer, node.kb())).stream())
                .filter(rollout -> !health.evidence(rollout, facts.snapshot(), member, false).stream()
                        .allMatch(Evidence::accepted))
                .map(RolloutGates.Entry::id)
                .findFirst();
    }

    private static Share trying(LiveView in, Unit unit, Command command) {
        return new Share(
                Kind.TRYING,
                stage(in, unit),
                in.patience().deadline(command),
                unit.member(command.machine()).name(),
                "");
    }

    private static Stage stage(LiveView in, Unit unit) {
        return new Stage(unit.ring(), in.topology().batch(unit.number()));
    }

    private OtherTrial trial(LiveView in, Member member, String kb) {
        return trials.computeIfAbsent(
                new Key(member.product(), kb),
                key -> new OtherTrial(
                        key.product, key.kb, in.policy(), in.policy().lastPilotRing()));
    }
}
