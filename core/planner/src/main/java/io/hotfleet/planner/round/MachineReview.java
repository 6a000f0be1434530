package io.hotfleet.planner.round;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.MarkEnd;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.selection.CumulativeChoice;
import io.hotfleet.planner.selection.LiveSelector;
import io.hotfleet.planner.selection.Selection;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveView;
import io.hotfleet.planner.state.Withdrawals;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.topology.MachineClaim;
import io.hotfleet.planner.unit.SelectedUpdate;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Records what the passing of time shows about the machines in hand. As [Marks], it then also applies to slots, to
/// plans and to the next leader.
///
/// - A machine that stays away from its installation is overdue. If it returns without the update, its command ends.
/// - Under the automatic gate, a lone power loss or unexplained restart lapses after a day, and a machine whose own
///   trouble lasts to the middle or the end of a window has missed that window. If an expedite frees it from its
///   window, an hour takes the window's place.
/// - A [CumulativeChoice] ends with its cause, and the marks of a command end with it even if no answer comes.
@NullMarked
record MachineReview(LiveContext in, RolloutGates gates, WorkingSet units) {
    private static final long LAPSE_MINUTES = Duration.ofDays(1).toMinutes();

    /// Takes the place of the window for a machine that has none.
    private static final long TURN_MINUTES = Duration.ofHours(6).toMinutes();

    private static final long EXPEDITED_TURN_MINUTES = Duration.ofHours(1).toMinutes();

    void run() {
        Map<Integer, Obstacle> held = !units.numbers().isEmpty()
                ? in.state().restraints().held(units.numbers()).get()
                : Map.of();
        MarkChanges changed = new MarkChanges(in, units);
        for (UnitSnapshot unit : units.snapshots()) {
            Obstacle obstacle = held.isEmpty() ? null : held.get(unit.unit().number());
            if (obstacle == null && !unit.hasMarks()) {
                continue;
            }
            for (Node node : unit.nodes()) {
                Marks now = withoutEndedCommand(unit, node, overdue(unit, node));
                if (!unit.unit().cluster()
                        && in.topology()
                                        .claims()
                                        .getOrDefault(node.machine(), MachineClaim.NONE)
                                        .cluster()
                                == null) {
                    // A stopped Cluster service means nothing on a machine that has no cluster.
                    now = now.ended(MarkEnd.NO_CLUSTER);
                }
                now = missed(unit, node, obstacle, lapsed(node, now));
                changed.put(
                        node,
                        CumulativeChoice.withoutLapsed(
                                in.plan(), gates, node.with(now), in.topology().product(node.machine())));
            }
            endIfReturned(unit);
        }
        changed.save();
    }

    /// For the units whose commands the round has withdrawn after [#run], or that it has loaded only then.
    void endCommandMarks() {
        MarkChanges changed = new MarkChanges(in, units);
        for (UnitSnapshot unit : units.snapshots()) {
            if (unit.hasMarks()) {
                unit.nodes().forEach(node -> changed.put(node, withoutEndedCommand(unit, node, node.marks())));
            }
        }
        changed.save();
    }

    private static Marks withoutEndedCommand(UnitSnapshot unit, Node node, Marks marks) {
        Command open = unit.state().open();
        boolean hasCommand = open != null && open.machine() == node.machine();
        return node.online() && !hasCommand ? marks.ended(MarkEnd.COMMAND) : marks;
    }

    private Marks overdue(UnitSnapshot unit, Node node) {
        Command open = unit.state().open();
        Marks marks = node.marks();
        boolean overdue = !node.online()
                && open != null
                && !open.isForOthers()
                && node.needs(open)
                && !marks.has(Mark.Kind.OVERDUE)
                && !marks.isExcusedByHost()
                && !marks.has(Mark.Kind.OUTAGE)
                && (marks.has(Mark.Kind.SILENT) || in.patience().deadline(open) <= in.minute())
                && isInstalling(in, unit, node);
        return overdue ? marks.with(Mark.Kind.OVERDUE, unit.state().open().kb(), in.minute()) : marks;
    }

    static boolean isInstalling(LiveContext in, UnitSnapshot unit, Node node) {
        Command open = unit.state().open();
        return open != null
                && open.machine() == node.machine()
                && open.action() == Command.Action.INSTALL
                && (node.marks().has(Mark.Kind.STARTED, open.kb())
                        || in.state()
                                .slots()
                                .find(unit.unit().member(node.machine()).name())
                                .isPresent());
    }

    /// An agent that was restored from a backup never answers the command.
    private void endIfReturned(UnitSnapshot unit) {
        Command open = unit.state().open();
        if (open != null
                && open.action() == Command.Action.INSTALL
                && unit.node(open.machine()).marks().has(Mark.Kind.RETURNED_WITHOUT, open.kb())
                && !in.state()
                        .withdrawals()
                        .abandon(List.of(new Withdrawals.Request(unit.unit().number(), open.id(), null)))
                        .withdrawn()
                        .isEmpty()) {
            in.state().slots().remove(unit.unit().member(open.machine()).name(), null, in.minute());
            units.put(unit.withdrawn(in.minute()).soakingFrom(in.minute()));
        }
    }

    private Marks lapsed(Node node, Marks marks) {
        Marks now = marks;
        for (Mark mark : marks.entries()) {
            if (node.online() && lapses(mark, marks) <= in.minute()) {
                now = now.excusing((Mark.Event) mark, node.kb());
            }
        }
        return now;
    }

    private static long lapses(Mark mark, Marks marks) {
        return mark instanceof Mark.Event event
                        && event.kind().isCrash()
                        && event.kind() != Mark.Kind.STOP_ERROR
                        && !marks.has(Mark.Kind.REPEATED_RESTART, event.kb())
                ? event.at() + LAPSE_MINUTES
                : Minutes.NEVER;
    }

    private Marks missed(UnitSnapshot unit, Node node, @Nullable Obstacle held, Marks marks) {
        Member member = unit.unit().member(node.machine());
        long since = marks.troubledSince();
        if (since == Minutes.NEVER && isStuck(held)) {
            since = unit.state().at();
        }
        if (since == Minutes.NEVER || marks.has(Mark.Kind.OUTAGE)) {
            return marks;
        }
        int ring = unit.unit().ring();
        SelectedUpdate urgent = urgent(node, member, ring);
        Offer due = urgent != null ? urgent.offer() : openOffer(in, gates, unit, node);
        if (due == null || hasMissed(marks, due)) {
            return marks;
        }
        long from = Math.max(since, gates.opens(due, ring, member));
        if (from >= in.minute()) {
            return marks;
        }
        MaintenanceWindow window = unit.unit().window();
        long patience = window == null
                ? TURN_MINUTES
                : Duration.ofSeconds(window.seconds() / 4).toMinutes();
        long ends = urgent == null ? turnEnds(in, unit, from, patience) : from + EXPEDITED_TURN_MINUTES;
        // If it has not returned from its installation, the update may be the cause.
        return ends <= in.minute() && !isInstalling(in, unit, node)
                ? marks.with(new Mark.Event(Mark.Kind.MISSED_WINDOW, null, in.minute(), false))
                : marks;
    }

    static @Nullable Offer openOffer(LiveView in, RolloutGates gates, UnitSnapshot unit, Node node) {
        return new LiveSelector(in.selector(gates))
                .select(node, unit.unit().member(node.machine()), unit.unit().ring(), in.minute())
                .map(next -> next.update().offer())
                .orElse(null);
    }

    private static boolean hasMissed(Marks marks, Offer offer) {
        Mark.Event known = marks.first(Mark.Kind.MISSED_WINDOW);
        return known != null && known.at() >= offer.appears();
    }

    /// A machine may wait for weeks. Once it has missed a window for its update, further windows change nothing until
    /// a later update opens to it, which wakes its unit.
    private static boolean mayMissWindow(LiveView in, RolloutGates gates, UnitSnapshot unit, Node node) {
        if (!gates.expedited().isEmpty()) {
            return true;
        }
        Offer due = openOffer(in, gates, unit, node);
        return due != null && !hasMissed(node.marks(), due);
    }

    /// The update that an expedite lets the machine begin now, whatever its window; or null.
    private @Nullable SelectedUpdate urgent(Node node, Member member, int ring) {
        if (gates.expedited().isEmpty() || in.policy().installer() == Policy.Installer.EXTERNAL) {
            return null;
        }
        long minute = in.minute();
        return new LiveSelector(
                        in.selector(gates).among(offer -> gates.expedite(offer.rollout(), member.number()) != null))
                .select(node, member, ring, minute)
                .map(Selection::update)
                .filter(update -> {
                    Expedite expedite = gates.expedite(update.offer().rollout(), member.number());
                    return expedite != null
                            && (!update.restart() || minute < expedite.restartsUntil())
                            && in.plan()
                                    .freezes()
                                    .passing(expedite.freezesPassed(update.restart(), minute))
                                    .during(ring, minute, minute + 1)
                                    .isEmpty();
                })
                .orElse(null);
    }

    /// When a unit that has just been decided needs its next review; or NEVER.
    static long next(LiveView in, RolloutGates gates, UnitSnapshot unit, @Nullable Obstacle held) {
        if (held == null && !unit.hasMarks()) {
            return Minutes.NEVER;
        }
        long next = Minutes.NEVER;
        for (Node node : unit.nodes()) {
            boolean isTroubled = isStuck(held) || node.marks().troubledSince() < Minutes.NEVER;
            if (isTroubled && mayMissWindow(in, gates, unit, node)) {
                next = Math.min(next, turnEnds(in, unit, in.minute(), 0));
                if (!gates.expedited().isEmpty() && !node.marks().has(Mark.Kind.MISSED_WINDOW)) {
                    // On the hour, so that deciding the unit again does not postpone its review.
                    next = Math.min(next, (in.minute() / EXPEDITED_TURN_MINUTES + 1) * EXPEDITED_TURN_MINUTES);
                }
            }
            for (Mark mark : node.marks().entries()) {
                long lapses = lapses(mark, node.marks());
                next = lapses > in.minute() ? Math.min(next, lapses) : next;
            }
        }
        return next;
    }

    /// Moves the units that have just got stuck on to this minute, from which their trouble counts. Otherwise they
    /// would at once have missed a window in which nothing was wrong with them.
    ///
    /// @param found the obstacles of this round, before they are stored
    void noteNewTrouble(Map<Integer, @Nullable Obstacle> found) {
        List<Integer> stuck = found.keySet().stream()
                .filter(unit -> isStuck(found.get(unit)) && !goesAhead(unit))
                .sorted()
                .toList();
        Map<Integer, Obstacle> before =
                stuck.isEmpty() ? Map.of() : in.state().restraints().held(stuck).get();
        for (int number : stuck) {
            if (!isStuck(before.get(number))) {
                UnitSnapshot unit = units.unit(number);
                units.put(unit.with(unit.state().moved(in.minute()))
                        .due(unit.state().due()));
            }
        }
    }

    /// The trouble of a stand-in shows only when it is appointed, but is usually older, and another can take its place.
    private boolean goesAhead(int unit) {
        List<Member> members = in.topology().unit(unit).members();
        return gates.rollouts().stream().anyMatch(rollout -> members.stream()
                .anyMatch(member -> rollout.clearance().ahead().contains(member.number())));
    }

    private static boolean isStuck(@Nullable Obstacle held) {
        return held != null
                && (held.code().isOwnTrouble() || held.code() == WaitCode.NODE_REPORT)
                && !Clearance.lacksPilotOfUpdate(held);
    }

    /// A window has two turns, so that a stand-in can still use the second. A machine misses no turn during a freeze.
    ///
    /// @param patience how long after the minute the turn ends at the earliest, unless the window closes before
    private static long turnEnds(LiveView in, UnitSnapshot unit, long minute, long patience) {
        MaintenanceWindow window = unit.unit().window();
        FreezeCalendar freezes = in.plan().freezes();
        if (window == null) {
            return (freezes.open(null, unit.unit().ring(), minute + patience).start() / TURN_MINUTES + 1)
                    * TURN_MINUTES;
        }
        MaintenanceWindow.Span open = freezes.open(window, unit.unit().ring(), minute);
        MaintenanceWindow.Span whole = window.at(open.start());
        long middle = (whole.start() + whole.end()) / 2;
        return open.start() + patience < middle ? Math.min(middle, open.end()) : open.end();
    }
}
