package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.action.AgentModes;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.model.ApplicationEstate.Server;
import io.hotfleet.planner.model.ApplicationEstate.Shape;
import io.hotfleet.planner.model.Coverage.Rule;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One month of an [ApplicationEstate], determined by a seed. No application with a script reconnects by itself.
///
/// In the first hours, the operator places holds, freezes a ring and pauses the fleet, servers are cut off or defer,
/// and the service restarts. Then that ends, every server has to get its update, and every application has to work.
/// The rules are those of docs/applications.md, and are judged against the estate and not the engine's topology.
public final class ApplicationHistory {

    private static final int STEP_MINUTES = 3;
    private static final int EVENTFUL_STEPS = 60;
    private static final int STEPS_MAX = 1_500;

    private final long seed;
    private final Dice dice;
    private final ApplicationEstate estate;
    private final Vendor vendor = new Vendor();
    private final Coverage coverage = new Coverage();
    private final List<String> log = new ArrayList<>();
    private final Map<Server, Job> jobs = new LinkedHashMap<>();
    private final Set<Long> fetched = new HashSet<>();
    private final boolean isEventful;
    private final MaintenanceWindow window;

    private FleetUnderTest fleet;
    private Policy policy;
    private String frozenRing;
    private boolean isPaused;
    private boolean isTroubled;
    private long now;

    private static final class Job {
        final Command command;
        int stepsLeft;

        Job(Command command, int steps) {
            this.command = command;
            this.stepsLeft = steps;
        }
    }

    public ApplicationHistory(long seed) {
        this.seed = seed;
        dice = new Dice(seed);
        estate = new ApplicationEstate(dice);
        isEventful = !dice.oneIn(3);
        window = dice.oneIn(3) ? MaintenanceWindow.parse("tuesday 20:00 12 UTC") : null;
        vendor.publishMonth();
        vendor.publishMonth();
        now = vendor.newest().appears + 60;
    }

    /// Every event, command and restart, with its time.
    ///
    /// @throws AssertionError if a rule is broken
    public List<String> trace(FleetUnderTest.Factory store) {
        try {
            create(store);
            int idleSteps = 0;
            for (int step = 0; step < STEPS_MAX && (step <= EVENTFUL_STEPS || idleSteps < 15); step++) {
                step(step);
                boolean isUpdated = estate.servers.stream().allMatch(server -> server.has.equals(server.due));
                idleSteps = jobs.isEmpty() && isUpdated ? idleSteps + 1 : 0;
            }
            checkEnd();
            return log;
        } catch (RuntimeException e) {
            throw new AssertionError("-Dseed=%d: %s%n%s".formatted(seed, e.getMessage(), String.join("\n", log)), e);
        }
    }

    Coverage coverage() {
        return coverage;
    }

    private void create(FleetUnderTest.Factory store) {
        Policy.Ring broad = new Policy.Ring("broad", 100, 0);
        policy = new Policy(
                        null, null, 0, dice.oneIn(2) ? List.of(broad) : List.of(new Policy.Ring("pilot", 40, 6), broad))
                .with(PolicySetting.ZONE, "UTC")
                .with(PolicySetting.PLACEMENTS, estate.placements().isEmpty() ? null : estate.placements())
                .with(PolicySetting.APPLICATIONS, estate.applications());
        log(estate.applications(), estate.placements(), window, policy.rings().size(), "rings");
        fleet = store.create(
                RandomFleet.definition(policy, true, seed),
                vendor.updates.stream().map(Update::release).toList(),
                Minutes.instant(now));
        for (ApplicationEstate.Tier tier : estate.tiers) {
            List<String> names = ApplicationEstate.names(tier.servers());
            if (tier.shape() == Shape.CLUSTER) {
                fleet.register(
                        new ClusterSpec(tier.name(), true, null, window, names, List.of(), null, Quorum.Mode.DEFAULT));
            } else if (tier.shape() == Shape.GROUP) {
                fleet.register(new MachineGroup(tier.name(), MachineGroup.Kind.GENERAL, names));
            }
        }
        estate.servers.forEach(this::register);
    }

    private void register(Server server) {
        boolean isEligible = dice.oneIn(2);
        server.has = vendor.updates.getFirst();
        server.due = isEligible
                ? vendor.newest()
                : vendor.newest(Update::isCumulative).orElseThrow();
        boolean isNode = server.tier != null && server.tier.shape() == Shape.CLUSTER;
        fleet.register(new MachineSpec(
                server.name,
                new Standing.Told(Update.PRODUCT, server.has.kb, null, null),
                List.of(),
                isNode ? server.tier.name() : null,
                isNode ? null : window,
                null));
        fleet.entitle(
                List.of(server.number),
                new Entitlement(
                        now,
                        now + RandomFleet.ENTITLED_MINUTES,
                        isEligible,
                        isEligible ? List.of() : List.of(new Gate("ARC"))));
        fleet.with(in -> {
            new AgentModes(in).recordReconnectScript(server.number, server.hasScript);
            return server;
        });
        log(server, isEligible ? "hotpatches" : "restarts", server.hasScript ? "with a script" : "");
    }

    private void step(int step) {
        fleet.move(Duration.ofMinutes(STEP_MINUTES));
        now += STEP_MINUTES;
        if (step >= EVENTFUL_STEPS) {
            endTrouble();
        } else if (isEventful && step > 0) {
            happen(dice.pick(estate.servers));
        }
        fleet.heartbeats(estate.servers.stream()
                .filter(Server::isReachable)
                .map(server -> new FleetUnderTest.Heartbeat(server.number, server.seq))
                .toList());
        check(fleet.round() == 0, "the sweep finds no unit asleep with work to do");
        if (!isEventful && step % 5 == 0) {
            checkProblems();
        }
        List.copyOf(jobs.keySet()).forEach(this::work);
        for (Command command : fleet.feed()) {
            Server server = estate.servers.get(command.machine() - 1);
            if (server.isReachable() && !jobs.containsKey(server) && fetched.add(command.id())) {
                begin(server, command, isEventful && step < EVENTFUL_STEPS && dice.oneIn(10));
            }
        }
    }

    private void happen(Server server) {
        switch (dice.below(40)) {
            case 0, 1, 2, 3 -> setHeld(server, !server.isHeld);
            case 4 -> setPaused(true);
            case 5, 6, 7, 8 -> setPaused(false);
            case 9 -> {
                log("the service restarts");
                fleet.restartService();
            }
            case 10 -> setFrozen(frozenRing == null ? dice.pick(policy.rings()).name() : null);
            case 11, 12 -> {
                boolean isIdle = server.tier != null
                        && server.host == null
                        && fleet.feed().stream().noneMatch(command -> command.machine() == server.number)
                        && !jobs.containsKey(server);
                if (isIdle) {
                    setCutOff(server, !server.isCutOff);
                }
            }
            default -> {}
        }
    }

    private void endTrouble() {
        setPaused(false);
        setFrozen(null);
        for (Server server : estate.servers) {
            setHeld(server, false);
            setCutOff(server, false);
        }
        if (isTroubled && now % 60 < STEP_MINUTES) {
            // A server that was cut off after its update has stopped the rollout.
            fleet.steer(vendor.newest().rollout, FleetUnderTest.Action.RESUME, List.of());
        }
    }

    private void setHeld(Server server, boolean isHeld) {
        if (server.isHeld != isHeld) {
            server.isHeld = isHeld;
            log(isHeld ? "hold" : "release", server);
            if (isHeld) {
                fleet.hold(
                        new FleetHold(server.name, null, null, null, "test", Minutes.instant(now), null, server.name));
            } else {
                fleet.lift(server.name);
            }
        }
    }

    private void setPaused(boolean paused) {
        if (isPaused != paused) {
            isPaused = paused;
            log(paused ? "pause" : "resume");
            fleet.setPaused(paused);
        }
    }

    private void setFrozen(String ring) {
        if (!Objects.equals(frozenRing, ring)) {
            frozenRing = ring;
            log("freeze", ring);
            LocalDate today = LocalDate.ofInstant(Minutes.instant(now), ZoneOffset.UTC);
            fleet.setPolicy(policy.with(
                    PolicySetting.FREEZES,
                    ring == null ? List.of() : List.of(new Freeze("close", today, today.plusDays(1), ring, null))));
        }
    }

    private void setCutOff(Server server, boolean isCutOff) {
        if (server.isCutOff != isCutOff) {
            server.isCutOff = isCutOff;
            isTroubled = true;
            log(server, isCutOff ? "is cut off" : "is reachable");
            report(server, null, isCutOff ? Outcome.OFFLINE : Outcome.ONLINE);
        }
    }

    private void begin(Server server, Command command, boolean defers) {
        if (command.reconnects()) {
            checkReconnection(server, command);
            log(server, "reconnects");
            jobs.put(server, new Job(command, 1 + dice.below(2)));
        } else if (defers || fleet.requestSlot(server.number, "agent").isPresent()) {
            log(server, "defers");
            report(server, command, Outcome.DEFERRED);
        } else {
            log(server, "installs", command.kb());
            report(server, command, Outcome.PROGRESS);
            jobs.put(server, new Job(command, 1 + dice.below(5)));
        }
    }

    private void work(Server server) {
        Job job = jobs.get(server);
        if (--job.stepsLeft > 0) {
            return;
        }
        if (job.command.reconnects()) {
            server.isBroken &= server.scriptFails || !estate.canConnect(server);
            server.hasFailedScript = server.scriptFails;
            estate.interruptedBy(List.of(server)).forEach(above -> above.wasInterrupted = true);
            end(server, server.scriptFails ? Outcome.NOT_RECONNECTED : Outcome.RECONNECTED);
        } else if (!job.command.restart()) {
            end(server, Outcome.INSTALLED);
        } else if (server.restarts) {
            boot(server);
        } else if (fleet.requestSlot(server.number, "agent").isPresent()) {
            end(server, Outcome.DEFERRED);
        } else {
            goDown(server);
            job.stepsLeft = 2 + dice.below(2);
        }
    }

    private void goDown(Server server) {
        List<Server> interrupted = estate.interruptedBy(estate.downWith(server));
        log(server, "goes down, and interrupts", interrupted);
        checkRestart(server, interrupted);
        report(server, null, Outcome.OFFLINE);
        estate.downWith(server).forEach(down -> down.restarts = true);
        for (Server other : interrupted) {
            other.wasInterrupted = true;
            other.isBroken = other.hasScript;
        }
    }

    /// A host has saved its guests, so only the server itself starts its application anew.
    private void boot(Server server) {
        estate.downWith(server).forEach(down -> down.restarts = false);
        server.isBroken &= !estate.canConnect(server);
        server.hasFailedScript = false;
        report(server, null, Outcome.ONLINE);
        end(server, Outcome.RESTARTED);
    }

    private void end(Server server, Outcome outcome) {
        Command command = jobs.remove(server).command;
        log(server, outcome);
        if (!command.reconnects()) {
            fleet.releaseSlot(server.number);
        }
        server.has = outcome.installs() ? vendor.find(command.kb()) : server.has;
        report(server, command, outcome);
    }

    private void report(Server server, Command command, Outcome outcome) {
        fleet.report(
                new NodeReport(
                        server.number,
                        ++server.seq,
                        now,
                        command == null ? 0 : command.id(),
                        command == null ? null : command.kb(),
                        outcome,
                        null,
                        0,
                        0,
                        0,
                        null),
                true);
    }

    private void checkRestart(Server server, List<Server> interrupted) {
        for (Server other : interrupted) {
            coverage.judged(server.tier == null ? Rule.INTERRUPTED_BY_HOST : Rule.INTERRUPTED);
            check(other.isCutOff || !other.isHeld, "no restart interrupts a server on hold", server, other);
            check(other.isCutOff || !isFrozen(other), "no restart interrupts a server in a freeze", server, other);
            Job job = jobs.get(other);
            check(job == null || job.command.reconnects(), "no restart interrupts an update", server, other);
        }
        for (Server other : jobs.keySet()) {
            check(
                    !other.restarts
                            || !estate.interruptedBy(estate.downWith(other)).contains(server),
                    "no server restarts while one that it needs does",
                    server,
                    other);
        }
    }

    private boolean isFrozen(Server server) {
        return frozenRing != null
                && frozenRing.equals(policy.ringName(
                        fleet.with(in -> in.topology().unitOf(server.number).ring())));
    }

    private void checkReconnection(Server server, Command command) {
        coverage.judged(Rule.RECONNECTION);
        check(!command.restart(), "a reconnection is no restart", server);
        check(server.hasScript && server.wasInterrupted, "only an interrupted server runs its script, once", server);
        check(!server.isHeld && !isPaused, "a hold or pause withholds a reconnection", server);
        // A needed server may go down just after the command was given.
        server.wasInterrupted = !estate.canConnect(server) || estate.isInterruptedNow(server);
        for (Server partner : server.tier.servers()) {
            if (partner != server) {
                coverage.judged(Rule.RECONNECTION_IN_TURN);
                check(
                        !jobs.containsKey(partner) || !jobs.get(partner).command.reconnects(),
                        "the members of a service reconnect in turn",
                        server);
            }
        }
    }

    private void checkProblems() {
        for (Problem problem : fleet.with(Problems::of)) {
            boolean isExpected = problem.kind() == ProblemKind.NOT_RECONNECTED
                    && estate.servers.stream()
                            .filter(server -> problem.names().contains(server.name))
                            .allMatch(server -> server.scriptFails);
            check(isExpected || problem.names().isEmpty(), "a healthy month raises no alarm", problem);
        }
    }

    private void checkEnd() {
        Set<String> named = fleet.with(Problems::of).stream()
                .filter(problem -> problem.kind() == ProblemKind.NOT_RECONNECTED)
                .flatMap(problem -> problem.names().stream())
                .collect(Collectors.toSet());
        for (Server server : estate.servers) {
            check(server.has.equals(server.due), "every server gets its update", server);
            check(!server.isBroken || server.scriptFails, "every owed reconnection runs", server);
            check(
                    server.isBroken || server.hasFailedScript || !named.contains(server.name),
                    "a working application is no problem",
                    server);
            if (server.isBroken) {
                coverage.judged(Rule.FAILED_RECONNECTION);
                check(named.contains(server.name), "a failed reconnection is a problem", server);
            }
        }
    }

    private void log(Object... words) {
        log.add(now % World.DAY + " " + Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")));
    }
}
