package io.hotfleet.planner.memory;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.intake.AppliedReport;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.OtherOffer;
import io.hotfleet.planner.machine.Uninstalls;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// The loop of every simulation in memory. It moves from one minute in which something happens to the next: one on its
/// agenda, or one that the engine names ([NextChange]). In each, it
///
/// 1. carries out the agenda, in the order of [Turn],
/// 2. runs rounds if the engine is due, has received a report or was woken, and
/// 3. hands the new commands to the agents.
///
/// Visiting further minutes changes no command.
public final class VirtualTime {
    private static final int TURNS = Turn.values().length;

    private final InMemoryLiveFleet fleet;
    private final NavigableMap<Long, Deque<Runnable>> agenda = new TreeMap<>();
    private Consumer<AppliedReport> history = applied -> {};
    private Observer observer = new Observer() {};
    private long minute;
    private long due;
    private boolean isAwake;

    /// The order within a minute. From CHECK on, it is also the order in which a node of node-simulator acts.
    public enum Turn {
        /// An outage of a rehearsal ends.
        RETURN,
        /// An agent's last check, which cannot see what happens later in that minute.
        CHECK,
        /// An installation or a restart ends.
        FINISH,
        /// An outage of a rehearsal begins.
        OUTAGE,
        RESTART,
        /// A faulty update strikes.
        HARM,
        EVENT_END,
        EVENT,
        /// Guests follow their hosts.
        GUESTS,
        REPORTS
    }

    /// Follows the minutes that have rounds.
    public interface Observer {
        /// The fleet is still as its last rounds have left it.
        default void approaching(long minute) {}

        default void beforeRounds() {}

        /// The rollouts may have changed.
        default void afterRounds() {}
    }

    public VirtualTime(InMemoryLiveFleet fleet) {
        this.fleet = fleet;
        this.minute = fleet.minute();
        this.due = minute;
        fleet.stopSweep();
    }

    /// Passes on every report that the fleet has taken.
    void keepHistory(Consumer<AppliedReport> next) {
        history = next;
    }

    public void observe(Observer next) {
        observer = next;
    }

    public InMemoryLiveFleet fleet() {
        return fleet;
    }

    public long minute() {
        return minute;
    }

    /// A step whose minute has passed is taken in the present one.
    @SuppressWarnings("EnumOrdinal") // The constants are declared in the order of their turns, and are not stored.
    public void at(long when, Turn turn, Runnable step) {
        agenda.computeIfAbsent(Math.max(when, minute) * TURNS + turn.ordinal(), absent -> new ArrayDeque<>())
                .add(step);
    }

    /// For a step that reads or changes the fleet. A round follows it.
    public void changeAt(long when, Runnable step) {
        at(when, Turn.EVENT, () -> {
            wake();
            step.run();
        });
    }

    /// The fleet in the present minute, for a change that a round then follows.
    public InMemoryLiveFleet current() {
        wake();
        return fleet;
    }

    /// Replaces the other updates that the machine is offered.
    public void offer(int machine, List<OtherOffer> offers) {
        current().offer(machine, offers);
    }

    public void report(NodeReport report) {
        Node node = current().node(report.machine());
        fleet.take(report, node.seq() == 0 ? Uninstalls.ANY_UPDATE : node.uninstalls())
                .ifPresent(history);
    }

    /// The next minute in which something happens; or NEVER.
    public long next() {
        return agenda.isEmpty() ? due : Math.min(due, agenda.firstKey() / TURNS);
    }

    /// Runs the minutes before `end`, and then stands at the beginning of that one.
    public void runUntil(long end, Consumer<Command> agents) {
        runUntil(end, agents, () -> false);
    }

    /// @param isOver ends the run before the next minute, at which it then stands
    public void runUntil(long end, Consumer<Command> agents, BooleanSupplier isOver) {
        for (minute = Math.min(next(), end); minute < end && !isOver.getAsBoolean(); minute = Math.min(next(), end)) {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("The simulation was interrupted");
            }
            isAwake = false;
            runAgenda();
            if (due <= minute) {
                settle().forEach(agents);
                runAgenda();
                due = Math.max(due, minute + 1);
            }
        }
        fleet.renewWaits();
        isAwake = false;
    }

    /// Takes the steps of the present minute, without a round.
    public void runAgenda() {
        while (!agenda.isEmpty() && agenda.firstKey() / TURNS <= minute) {
            Deque<Runnable> steps = agenda.firstEntry().getValue();
            Runnable step = steps.remove();
            if (steps.isEmpty()) {
                agenda.pollFirstEntry();
            }
            step.run();
        }
    }

    private void wake() {
        due = Math.min(due, minute);
        if (!isAwake) {
            isAwake = true;
            observer.approaching(minute);
            fleet.setTime(Minutes.instant(minute));
        }
    }

    private List<Command> settle() {
        wake();
        observer.beforeRounds();
        List<Command> commands = fleet.decide();
        observer.afterRounds();
        due = fleet.nextDue();
        return commands;
    }
}
