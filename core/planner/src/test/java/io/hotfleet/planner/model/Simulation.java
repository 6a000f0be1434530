package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.intake.NotOffered;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.restart.RestartSlot;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Moves a [World] through time: it runs the rounds, lets agents work, and has the [Oracle] check each result.
final class Simulation {
    /// No pause after a deferral is longer.
    private static final int DEFERRAL_MINUTES_MAX = 62;

    /// An agent that leaves its command for longer may count as out of order.
    private static final int IDLE_AGENT_MINUTES = 30;

    final World world = new World();
    final Operator operator = new Operator(world);
    final RandomFleet registrar = new RandomFleet(world);
    private final Oracle oracle = new Oracle(world);
    final Agents agents = new Agents(world, oracle);

    /// Whether updates are published when a Patch Tuesday passes.
    boolean publishing = true;

    private final Set<String> attempts = new HashSet<>();
    private int idleSteps;

    /// Returns the open commands.
    List<Command> round() {
        world.schedules.follow(world.policy);
        int revision = world.fleet.with(in -> in.topology().revision());
        int missed = world.fleet.round();
        if (revision != world.fleet.with(in -> in.topology().revision())) {
            // A round that moves machines to other rings decides nothing, and the leader runs the next one at once.
            missed += world.fleet.round();
        }
        if (world.machines.stream().anyMatch(world.malfunctions::beginsToCount)) {
            // So does one in which time alone turns a failed check into evidence.
            missed += world.fleet.round();
        }
        Predicate<Machine> isMissing = machine -> world.isMissing(machine) || machine.outsideCluster;
        for (Machine machine : world.machines) {
            machine.lastDeferral = Math.min(machine.lastDeferral, world.now);
            machine.waitedInLastRound =
                    isMissing.test(machine) || world.needs(machine).anyMatch(isMissing);
            machine.seqInLastRound = machine.seq;
        }
        List<Command> feed = world.fleet.feed();
        world.site.afterRound(feed);
        oracle.afterRound(feed);
        world.schedules.afterRound(feed);
        world.expedites.afterRound();
        world.machines.forEach(machine -> machine.commandedInLastRound = false);
        feed.forEach(command -> world.machine(command.machine()).commandedInLastRound = true);
        Violation.check(missed == 0, "the sweep finds no unit asleep with work to do");
        return feed;
    }

    /// Runs a round, lets all agents begin their commands, and moves on. The less happens, the further it moves.
    void step() {
        beginCommands();
        if (world.machines.stream().anyMatch(machine -> machine.lastDeferral > world.now)) {
            // A real leader learns of a deferral at once, and gives other machines their turn.
            beginCommands();
        }
        if (world.policy.installer() == Policy.Installer.EXTERNAL) {
            world.machines.stream()
                    .filter(machine -> machine.isIdle() && machine.canInstall(world.vendor.newestFor(machine)))
                    .forEach(agents::useOtherTool);
        }
        idleSteps = nextResult() < Minutes.NEVER ? 0 : idleSteps + 1;
        long until = world.now
                + switch (idleSteps) {
                    case 1 -> 2;
                    case 0, 2 -> 65;
                    case 3, 4 -> World.DAY + 5;
                    default -> 4 * World.DAY;
                };
        for (Machine machine : world.machines) {
            MaintenanceWindow window = idleSteps > 0 ? world.schedules.windowOf(machine) : null;
            if (window != null) {
                // Steps of whole days would otherwise always end in the last minutes of a daily window.
                MaintenanceWindow.Span span = window.at(world.now);
                until = Math.min(until, (span.start() > world.now ? span : window.at(span.end())).start());
            }
        }
        until = Math.min(until, world.fleet.nextStepDeadline());
        passUntil(Math.min(until, nextResult()));
    }

    void beginCommands() {
        boolean decided = true;
        for (Command command : round()) {
            if (world.machine(command.machine()).isIdle()) {
                agents.begin(command, decided);
                decided = false;
                if (attempts.add(command.machine() + " " + command.kb()) || isSuperseded(command)) {
                    hurry();
                }
            }
        }
    }

    /// The successor's command follows within minutes, and must not be skipped with the window.
    private boolean isSuperseded(Command command) {
        NodeReport answer = world.machine(command.machine()).lastReport;
        boolean notOffered = answer != null && answer.command() == command.id() && NotOffered.isReported(answer);
        if (!notOffered || command.action() != Command.Action.INSTALL || command.isForOthers()) {
            return false;
        }
        Update wanted = world.vendor.find(command.kb());
        List<Update> offered = world.vendor.offeredTo(world.machine(command.machine()));
        return !offered.isEmpty()
                && !offered.contains(wanted)
                && offered.stream().allMatch(later -> later.imported)
                && offered.getLast().appears > wanted.appears;
    }

    void hurry() {
        idleSteps = 0;
    }

    /// Work that has begun ends on the way, but nothing new begins.
    void passUntil(long minute) {
        while (world.now < minute) {
            move(Math.min(minute, nextResult()) - world.now);
            for (Machine machine : world.machines) {
                if (machine.aboutToCrash && machine.isIdle()) {
                    agents.restart(machine, RestartCause.STOP_ERROR);
                } else if (!machine.off && machine.work != null && machine.work.ends() <= world.now) {
                    agents.finish(machine);
                }
            }
            agents.heartbeats();
            world.backups.awaited().forEach(agents::statePresent);
        }
    }

    private long nextResult() {
        long next = Minutes.NEVER;
        for (Machine machine : world.machines) {
            if (!machine.off && (machine.work != null || machine.aboutToCrash)) {
                next = Math.min(next, machine.work == null ? 0 : machine.work.ends());
            }
        }
        return Math.max(next, world.now + 1);
    }

    private void move(long minutes) {
        if (minutes > IDLE_AGENT_MINUTES) {
            world.fleet
                    .feed()
                    .forEach(command -> world.machine(command.machine()).ignoredCommand |=
                            world.machine(command.machine()).work == null);
        }
        world.now += minutes;
        world.fleet.move(Duration.ofMinutes(minutes));
        while (publishing && world.vendor.nextPatchTuesday() <= world.now) {
            world.vendor.publishMonth();
            world.log("the vendor publishes", world.vendor.newest());
        }
    }

    /// The new leader's first round comes before any heartbeat or report.
    void outage(int minutes) {
        world.log("the service is down for", minutes, "minutes");
        move(minutes);
        world.restartService();
        round();
        passUntil(world.now + 1);
    }

    /// An outage that outlasts every lease, after which heartbeats arrive before the agents' reports.
    void outageUntilFirstHeartbeats() {
        world.log("the service is down until the slots have expired, and then gets heartbeats");
        move(RestartSlot.EXTENSION.toMinutes() + 60);
        world.restartService();
        agents.heartbeats();
        round();
    }

    /// Once the fleet has come to rest, a new leader that wakes every unit must find nothing more to do.
    void checkNothingSleeps() {
        passUntil(world.now + 1);
        round();
        round();
        List<Command> before = round();
        world.rollouts().forEach(new HarmOracle(world)::checkShown);
        world.requests.checkShown();
        world.log("a new leader wakes all units");
        world.restartService();
        world.fleet.with(in -> {
            in.state().restraints().wakeAll(in.minute());
            return null;
        });
        List<Command> after = round();
        for (Command command : after) {
            Machine machine = world.machine(command.machine());
            // A wake ends the pause after a deferral, and others may have waited for that pilot.
            boolean pauses = world.machines.stream()
                    .filter(other -> world.isPilot(other) || world.unit(machine).contains(other))
                    .anyMatch(other -> other.lastDeferral + DEFERRAL_MINUTES_MAX > world.now);
            Violation.check(
                    before.contains(command) || pauses || (world.hasSteps() && hasJustMissedItsWindow(machine)),
                    "nothing sleeps with work to do",
                    machine);
        }
    }

    /// That is noticed at the machine's next review, which a wake brings forward.
    private boolean hasJustMissedItsWindow(Machine machine) {
        Mark.Event missed = world.fleet.with(in -> {
            int unit = in.topology().unitNumberOf(machine.number);
            return in.load(List.of(unit)).get(unit).node(machine.number).marks().first(Mark.Kind.MISSED_WINDOW);
        });
        return missed != null && missed.at() == world.now;
    }
}
