package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.planner.model.HostWorld.Feature;
import io.hotfleet.planner.model.VirtualEstate.Server;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/// One month of a [VirtualEstate], determined by a seed. In its first two hours, the [HostOperator] and the
/// [HostAgents] do whatever its [Feature]s allow. Then all faults and restrictions end, and the month has to complete.
public final class HostHistory {
    static final int STEP_MINUTES = 4;
    private static final int EVENTFUL_STEPS = 30;
    private static final int STEPS_MAX = 1_500;
    private static final int NO_STEP = -1;

    private final long seed;
    private final HostWorld world;
    private final VirtualEstate estate;
    private final Dice dice;
    private final HostOperator operator;
    private final HostOracle oracle;
    private final HostAgents agents;
    private final GuestHold guestHold;
    private final GuestStartOracle starts;
    private final int undoStep;
    private int idleSteps;

    public HostHistory(long seed) {
        this.seed = seed;
        world = new HostWorld(seed);
        estate = world.estate;
        dice = world.dice;
        guestHold = new GuestHold(world);
        starts = new GuestStartOracle(world);
        operator = new HostOperator(world, guestHold, starts);
        oracle = new HostOracle(world, operator, starts);
        agents = new HostAgents(world, operator, oracle);
        // With another installer, Hotfleet removes nothing.
        undoStep = world.has(Feature.UNDO) && !world.has(Feature.EXTERNAL_INSTALLER) ? 8 + dice.below(50) : NO_STEP;
    }

    /// Every event, slot and restart, with its time.
    ///
    /// @throws AssertionError if a rule is broken
    public List<String> trace(FleetUnderTest.Factory store) {
        return trace(store, () -> {});
    }

    /// @param endFaults runs when the eventful hours are over
    List<String> traceWithFailingSteps(FleetUnderTest.Factory store, Runnable endFaults) {
        world.stepsMayFail = true;
        return trace(store, endFaults);
    }

    private List<String> trace(FleetUnderTest.Factory store, Runnable endFaults) {
        try {
            create(store);
            int step = 0;
            while (step < STEPS_MAX && (step <= Math.max(EVENTFUL_STEPS, undoStep) || !isSettled())) {
                if (step == EVENTFUL_STEPS) {
                    endFaults.run();
                }
                step(step++);
            }
            estate.hosts.forEach(agents::listGuests);
            world.fleet.move(Duration.ofMinutes(1));
            world.now++;
            oracle.checkEnd();
            return world.log;
        } catch (RuntimeException e) {
            throw new AssertionError(
                    "-Dseed=%d: %s%n%s".formatted(seed, e.getMessage(), String.join("\n", world.log)), e);
        }
    }

    Coverage coverage() {
        return world.coverage;
    }

    private boolean isSettled() {
        return world.isIdle()
                && estate.servers.stream().noneMatch(server -> server.isHeld)
                && oracle.unfinished().isEmpty();
    }

    private void create(FleetUnderTest.Factory store) {
        world.policy = policy();
        world.log(world.features, world.policy.rings().getFirst().name(), "goes first");
        world.log("allowed", estate.allowedOutages, estate.services);
        estate.hosts.forEach(host -> world.log(host, "takes down", estate.downWith(host)));
        world.fleet = store.create(
                RandomFleet.definition(world.policy, !world.has(Feature.NO_HEARTBEATS), seed),
                world.vendor.updates.stream().map(Update::release).toList(),
                Minutes.instant(world.now));
        estate.services.forEach(this::register);
        estate.servers.forEach(this::register);
        entitle(true);
        entitle(false);
        agents.signOn();
        if (world.has(Feature.GUEST_HOLD)) {
            guestHold.place();
        }
    }

    private Policy policy() {
        Policy.Ring broad = new Policy.Ring("broad", 100, 0);
        Policy.Ring hosts =
                new Policy.Ring("hosts", 0, 0, VirtualEstate.names(estate.hosts), null, null, null, null, null);
        List<Policy.Ring> rings = dice.pick(List.of(
                List.of(broad),
                List.of(broad),
                List.of(new Policy.Ring("pilot", 40, 8), broad),
                List.of(hosts.withoutPilots(), broad)));
        return new Policy(
                        null,
                        null,
                        dice.of(0, 8),
                        world.has(Feature.GUEST_HOLD) ? List.of(hosts.withoutPilots(), broad) : rings)
                .with(PolicySetting.ZONE, "UTC")
                .with(PolicySetting.INSTALLER, world.has(Feature.EXTERNAL_INSTALLER) ? Policy.Installer.EXTERNAL : null)
                .with(PolicySetting.ALLOW_OUTAGES, estate.allowedOutages)
                .with(PolicySetting.PLACEMENTS, world.has(Feature.DECLARED_PLACEMENTS) ? estate.placements() : null);
    }

    private void register(Server server) {
        world.fleet.register(new MachineSpec(
                        server.name,
                        new Standing.Told(Update.PRODUCT, server.has.kb, null, null),
                        server.roles,
                        server.cluster,
                        server.cluster == null ? world.window : null,
                        null)
                .withDomain(server.domain));
        boolean mayStartLate = world.has(Feature.FAULTS) && !world.has(Feature.NO_HEARTBEATS);
        server.startDelay += mayStartLate && dice.oneIn(4) ? 24 : 0;
        server.isSlow = world.has(Feature.SLOW_GUESTS) && server.host != null && dice.oneIn(3);
        server.breaks = world.has(Feature.BROKEN_HOSTS) && estate.hosts.contains(server) && dice.oneIn(2);
    }

    private void entitle(boolean eligible) {
        List<Server> servers = estate.servers.stream()
                .filter(server -> server.due.isCumulative() != eligible)
                .toList();
        if (!servers.isEmpty()) {
            world.log(servers, "take", servers.getFirst().due);
            world.fleet.entitle(
                    servers.stream().map(server -> server.number).toList(),
                    new Entitlement(
                            world.now,
                            world.now + RandomFleet.ENTITLED_MINUTES,
                            eligible,
                            eligible ? List.of() : List.of(new Gate("ARC"))));
        }
    }

    private void register(VirtualEstate.Redundancy service) {
        List<String> names = VirtualEstate.names(service.members());
        FleetUnderTest fleet = world.fleet;
        switch (service.kind()) {
            case CLUSTER ->
                fleet.register(new ClusterSpec(
                        service.name(),
                        names.size() == 2,
                        null,
                        world.window,
                        names,
                        List.of(),
                        Objects.toString(service.witness(), null),
                        Quorum.Mode.DEFAULT));
            case GROUP ->
                fleet.register(new MachineGroup(
                        service.name(),
                        MachineGroup.Kind.GENERAL,
                        names,
                        service.limits().declared()));
            case AVAILABILITY_GROUP ->
                fleet.register(new MachineGroup(service.name(), MachineGroup.Kind.AVAILABILITY_GROUP, names));
            case CONTROLLERS -> {
                if (world.has(Feature.DOMAINS) ? estate.hasGroupPerDomain : dice.oneIn(2)) {
                    fleet.register(new MachineGroup(service.name(), MachineGroup.Kind.DOMAIN_CONTROLLERS, names));
                }
            }
        }
    }

    private void step(int step) {
        long next = nextMinute();
        world.fleet.move(Duration.ofMinutes(next - world.now));
        world.now = next;
        world.step = step;
        agents.beforeRound();
        if (step >= EVENTFUL_STEPS) {
            agents.endFaults();
            operator.liftRestrictions();
            guestHold.liftAtRest();
        } else if (step > 0) {
            agents.happen(dice.pick(estate.servers));
            operator.happen();
        }
        if (step == undoStep) {
            operator.undo();
        }
        if (step % 15 == 0 && step > EVENTFUL_STEPS && world.has(Feature.NO_HEARTBEATS)) {
            agents.reportIdle();
        }
        if (step % 15 == 0) {
            estate.hosts.forEach(agents::listGuests);
        }
        check(world.fleet.round() == 0, "the sweep finds no unit asleep with work to do");
        starts.afterRound();
        if (world.looksAtProblems()) {
            oracle.checkProblems();
            operator.answerProblems();
        }
        if (world.hasAny(Feature.FAULTS, Feature.BROKEN_HOSTS) && step > EVENTFUL_STEPS && step % 10 == 0) {
            operator.acceptFailures();
        }
        agents.afterRound();
    }

    /// An idle fleet skips to its window, unless an operator may want work before then.
    private long nextMinute() {
        idleSteps = world.isIdle() ? idleSteps + 1 : 0;
        boolean mayWorkEarly =
                world.hasAny(Feature.EXPEDITES, Feature.REQUESTS) && (idleSteps < 8 || oracle.awaitsRequestedRestart());
        boolean isBroken = estate.hosts.stream().anyMatch(host -> host.startsGuestsAt > world.now);
        boolean skips = idleSteps > 0 && !mayWorkEarly && !isBroken && !world.isWindowOpen();
        return Math.max(
                world.now + STEP_MINUTES, skips ? world.window.at(world.now).start() : 0);
    }
}
