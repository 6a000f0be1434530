package io.hotfleet.planner.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.rollout.Rollout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A random live fleet does exactly what its plan says, from the start and from the middle of a rollout. Unlike the
/// plan's copy, this fleet has heartbeats, a sweep, slots, and agents that read the feed.
@Tag("thorough")
class PlanModelTest {
    private static final int TURN_MINUTES = 360;

    @Test
    void twoHundredFleetsDoWhatWasPlanned() {
        int compared =
                IntStream.range(0, 200).map(seed -> new Trial(seed).run()).sum();

        assertThat(compared).isGreaterThan(600);
    }

    record Work(String machine, String kb, boolean restart, long start, long end) {}

    static final class Trial {
        final World world = new World();
        private final Map<Command, Work> running = new LinkedHashMap<>();
        final List<Work> done = new ArrayList<>();
        private final NavigableSet<Long> stops = new TreeSet<>();
        private final int seed;
        final Dice dice;

        Trial(int seed) {
            this.seed = seed;
            this.dice = new Dice(seed);
        }

        void create() {
            new RandomFleet(world).create(MemoryFleetUnderTest::new, dice);
            world.fleet.setPolicy(world.policy.with(PolicySetting.INSTALLER, Policy.Installer.HOTFLEET));
            heartbeats();
            // A first report shows what each agent can do.
            world.machines.stream()
                    .filter(machine -> !machine.off)
                    .forEach(machine -> world.fleet.report(
                            new NodeReport(
                                    machine.number,
                                    ++machine.seq,
                                    world.now,
                                    0,
                                    null,
                                    Outcome.ONLINE,
                                    null,
                                    0,
                                    0,
                                    0,
                                    null),
                            true));
        }

        /// Returns the number of commands that were compared.
        int run() {
            create();
            List<Work> first = plan();
            new Operator(world).approveAll();
            long middle = first.isEmpty() ? world.now + 1 : dice.pick(first).end() - dice.below(2);
            liveUntil(middle);
            assertThat(done)
                    .as("seed %d, before the middle", seed)
                    .containsExactlyInAnyOrderElementsOf(
                            first.stream().filter(work -> work.start() < middle).toList());

            boolean disturbed = dice.oneIn(2);
            if (disturbed) {
                disturb();
            }
            List<Work> second = plan();
            liveUntil(second.stream().mapToLong(Work::end).max().orElse(world.now) + 8 * World.DAY);
            assertThat(done.stream().filter(work -> work.end() > middle))
                    .as("seed %d, from the middle", seed)
                    .containsExactlyInAnyOrderElementsOf(second);
            if (!disturbed) {
                assertThat(done).as("seed %d, from the start", seed).containsExactlyInAnyOrderElementsOf(first);
            }
            return done.size();
        }

        void disturb() {
            Machine machine = dice.pick(world.machines);
            if (dice.oneIn(4)) {
                world.expedites.expedite(world.vendor.newest().rollout, dice);
            } else if (dice.oneIn(3)) {
                world.fleet.steer(
                        world.vendor.newest().rollout,
                        dice.pick(List.of(FleetUnderTest.Action.values())),
                        List.of(machine.name));
            } else if (dice.oneIn(2) && !machine.off) {
                world.fleet.report(
                        new NodeReport(
                                machine.number,
                                ++machine.seq,
                                world.now,
                                0,
                                null,
                                Outcome.RESTARTED,
                                null,
                                0,
                                0,
                                0,
                                null,
                                RestartCause.STOP_ERROR,
                                null),
                        true);
            } else {
                long end = world.now + 1 + dice.below(5 * World.DAY);
                stops.add(end);
                world.fleet.hold(new FleetHold(
                        "freeze",
                        null,
                        dice.oneIn(2) ? null : machine.name,
                        null,
                        "test",
                        Minutes.instant(world.now),
                        dice.oneIn(3) ? null : Minutes.instant(end)));
            }
        }

        List<Work> plan() {
            UpdatePlan plan = RunAhead.plan(world.fleet.with(StateCopy::of), new PlanScope.Next(false), () -> false);
            assertThat(plan.machines())
                    .as("seed %d", seed)
                    .extracting(Entry::name)
                    .containsAll(
                            world.machines.stream().map(machine -> machine.name).toList());
            assertThat(plan.machines())
                    .as("seed %d: every held machine has a cause", seed)
                    .noneMatch(entry -> "LATER".equals(entry.held()));
            List<Work> planned = plan.timed().stream()
                    .map(entry -> new Work(
                            entry.name(),
                            entry.kb(),
                            entry.restart(),
                            Minutes.of(entry.start()),
                            Minutes.of(entry.end())))
                    .toList();
            // The fleet gets the chance to begin each command too early.
            planned.forEach(work -> stops.addAll(List.of(work.start() - 1, work.start())));
            return planned;
        }

        /// The reports of the last minute are left pending.
        void liveUntil(long end) {
            stops.addAll(world.schedules.freezeEnds());
            stops.add(end);
            while (world.now < end) {
                for (int round = 0; round < 3; round++) {
                    world.fleet.round();
                }
                world.fleet.feed().forEach(command -> running.computeIfAbsent(command, this::begin));
                world.fleet.with(in -> in.topology().units().toList()).stream()
                        .filter(unit -> unit.window() != null)
                        .map(unit -> unit.window().at(world.now))
                        .forEach(open ->
                                stops.addAll(List.of(open.start(), (open.start() + open.end()) / 2, open.end())));
                world.added.nextChange().forEach(stops::add);
                world.rollouts().stream()
                        .map(Rollout::waiting)
                        .filter(waiting -> waiting != null && waiting.until() != null)
                        .forEach(waiting -> stops.add(Minutes.of(waiting.until())));
                if (world.machines.stream().anyMatch(machine -> machine.off)) {
                    // A machine without a window misses its turn at one of these times.
                    stops.add((world.now / TURN_MINUTES + 1) * TURN_MINUTES);
                }
                world.rollouts()
                        .forEach(rollout -> stops.add(rollout.clearance().review()));
                // A service has a round in every minute, including those in which a machine misses its turn.
                stops.add(world.fleet.with(in -> in.state().firstDue()));
                long next = stops.higher(world.now);
                world.fleet.move(Duration.ofMinutes(next - world.now));
                world.now = next;
                heartbeats();
                List.copyOf(running.keySet()).stream()
                        .filter(command -> running.get(command).end() == next)
                        .forEach(this::finish);
            }
        }

        /// By default a hotpatch takes 2 minutes, another update 25, a restart 8, and draining a role 20 seconds.
        private Work begin(Command command) {
            if (isWithdrawn(command)) {
                stops.add(world.now + 1);
                return new Work(world.machine(command.machine()).name, command.kb(), false, world.now, world.now + 1);
            }
            int minutes = (command.contents() == Command.Contents.HOTPATCH ? 2 : 25)
                    + (command.restart() ? 8 : 0)
                    + Math.ceilDiv(command.drainRoles(), 3);
            Work work = new Work(
                    world.machine(command.machine()).name,
                    command.kb(),
                    command.restart(),
                    world.now,
                    world.now + minutes);
            // Only a slot shows that an agent began exactly one minute after its command.
            if (command.at() < world.now || dice.oneIn(2)) {
                assertThat(world.fleet.requestSlot(command.machine(), "agent"))
                        .as("seed %d", seed)
                        .isEmpty();
            } else {
                report(command, Outcome.PROGRESS);
            }
            done.add(work);
            stops.add(work.end());
            return work;
        }

        private void finish(Command command) {
            running.remove(command);
            if (isWithdrawn(command)) {
                Machine machine = world.machine(command.machine());
                List<String> offered = world.vendor
                        .current()
                        .filter(machine::runs)
                        .map(update -> update.kb)
                        .toList();
                world.fleet.report(
                        new NodeReport(
                                command.machine(),
                                ++machine.seq,
                                world.now,
                                command.id(),
                                command.kb(),
                                Outcome.DEFERRED,
                                "not offered by the update source",
                                0,
                                0,
                                0,
                                null,
                                null,
                                offered),
                        true);
                return;
            }
            report(command, command.restart() ? Outcome.RESTARTED : Outcome.INSTALLED);
            world.fleet.releaseSlot(command.machine());
        }

        /// These machines are all eligible for hotpatches, so they use Windows Update.
        private boolean isWithdrawn(Command command) {
            return command.action() == Command.Action.INSTALL
                    && !command.isForOthers()
                    && world.vendor.isSuperseded(world.vendor.find(command.kb()));
        }

        private void report(Command command, Outcome outcome) {
            world.fleet.report(
                    new NodeReport(
                            command.machine(),
                            ++world.machine(command.machine()).seq,
                            world.now,
                            command.id(),
                            command.kb(),
                            outcome,
                            null,
                            0,
                            0,
                            0,
                            null),
                    true);
        }

        private void heartbeats() {
            world.fleet.heartbeats(world.machines.stream()
                    .filter(machine -> !machine.off)
                    .map(machine -> new FleetUnderTest.Heartbeat(machine.number, machine.seq))
                    .toList());
        }
    }
}
