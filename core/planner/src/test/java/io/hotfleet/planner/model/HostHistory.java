package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.model.VirtualEstate.Server;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One baseline month of a [VirtualEstate], determined by a seed. Its placements are either declared or reported.
/// In some months guests move, and in others machines also fail, start late, defer their commands or are put on hold.
///
/// The agents follow `testing/contract/README.md`: a host lists its guests before each request for a slot, and renews
/// that slot just before it restarts. Just after its boot it lists none, and then each guest that starts.
public final class HostHistory {
    private static final int STEP_MINUTES = 4;
    private static final int EVENTFUL_STEPS = 30;
    private static final int STEPS_MAX = 1_500;

    private final long seed;
    private final Dice dice;
    private final VirtualEstate estate;
    private final HostOracle oracle;
    private final Vendor vendor = new Vendor();
    private final boolean isDeclared;
    private final boolean hasMoves;
    private final boolean hasFaults;
    private final boolean hasHeartbeats;
    private final boolean isExternal;
    private final MaintenanceWindow window;
    private final Map<Server, Job> jobs = new HashMap<>();
    private final Set<Server> harmed = new HashSet<>();
    private final List<String> log = new ArrayList<>();
    private FleetUnderTest fleet;
    private Policy policy;
    private long now;

    /// @param command 0 if another tool installs
    private record Job(long command, long restartAt, boolean isRestarting) {}

    public HostHistory(long seed) {
        this.seed = seed;
        dice = new Dice(seed);
        estate = new VirtualEstate(dice);
        oracle = new HostOracle(estate);
        isDeclared = dice.oneIn(2);
        hasMoves = dice.oneIn(2);
        hasFaults = dice.oneIn(3);
        hasHeartbeats = !dice.oneIn(5);
        isExternal = dice.oneIn(10);
        window = dice.oneIn(3) ? MaintenanceWindow.parse("saturday 22:00 6 UTC") : null;
    }

    /// Every event, slot and restart, with its time.
    ///
    /// @throws AssertionError if a rule is broken
    public List<String> trace(FleetUnderTest.Factory store) {
        try {
            create(store);
            int step = 0;
            while (step < STEPS_MAX && (step <= EVENTFUL_STEPS || !isSettled())) {
                step(step++);
            }
            estate.hosts.forEach(this::listGuests);
            oracle.checkEnd(fleet.with(Problems::of));
            return log;
        } catch (RuntimeException e) {
            throw new AssertionError("-Dseed=%d: %s%n%s".formatted(seed, e.getMessage(), String.join("\n", log)), e);
        }
    }

    private boolean isSettled() {
        return jobs.isEmpty() && estate.servers.stream().allMatch(server -> server.up) && oracle.isComplete();
    }

    private void create(FleetUnderTest.Factory store) {
        for (int month = 1; month <= 4; month++) {
            vendor.publishMonth();
        }
        now = vendor.newest().appears + 60;
        Policy.Ring broad = new Policy.Ring("broad", 100, 0);
        List<Policy.Ring> rings = dice.oneIn(3) ? List.of(new Policy.Ring("pilot", 40, 8), broad) : List.of(broad);
        policy = new Policy(null, null, dice.of(0, 8), rings)
                .with(PolicySetting.FAILURE_GATE, FailureGate.AUTO)
                .with(PolicySetting.INSTALLER, isExternal ? Policy.Installer.EXTERNAL : null)
                .with(PolicySetting.ALLOW_OUTAGES, estate.allowedOutages)
                .with(PolicySetting.PLACEMENTS, isDeclared ? estate.placements() : null);
        log(
                "declared",
                isDeclared,
                "heartbeats",
                hasHeartbeats,
                "external",
                isExternal,
                "rings",
                rings.size(),
                "allowed",
                estate.allowedOutages,
                estate.services);
        estate.hosts.forEach(host -> log(host, "takes down", estate.downWith(host)));
        fleet = store.create(
                RandomFleet.definition(policy, hasHeartbeats, seed),
                vendor.updates.stream().map(Update::release).toList(),
                Minutes.instant(now));
        estate.services.forEach(this::register);
        Standing.Told march = new Standing.Told(Update.PRODUCT, previous().kb, null, null);
        for (Server server : estate.servers) {
            fleet.register(new MachineSpec(
                    server.name, march, server.roles, server.cluster, server.cluster == null ? window : null, null));
            server.startDelay += hasFaults && hasHeartbeats && dice.oneIn(4) ? 24 : 0;
        }
        fleet.entitle(
                estate.servers.stream().map(server -> server.number).toList(),
                new Entitlement(now, now + RandomFleet.ENTITLED_MINUTES, true, List.of()));
        estate.servers.forEach(server -> report(server, 0, Outcome.ONLINE, null));
        estate.hosts.forEach(this::listGuests);
    }

    private Update previous() {
        return vendor.newest(Update::isHotpatch).orElseThrow();
    }

    private void register(VirtualEstate.Redundancy service) {
        List<String> names = VirtualEstate.names(service.members());
        switch (service.kind()) {
            case CLUSTER ->
                fleet.register(new ClusterSpec(
                        service.name(),
                        names.size() == 2,
                        null,
                        window,
                        names,
                        List.of(),
                        Objects.toString(service.witness(), null),
                        Quorum.Mode.DEFAULT));
            case GROUP -> fleet.register(new MachineGroup(service.name(), MachineGroup.Kind.GENERAL, names));
            case AVAILABILITY_GROUP ->
                fleet.register(new MachineGroup(service.name(), MachineGroup.Kind.AVAILABILITY_GROUP, names));
            case CONTROLLERS -> {
                if (dice.oneIn(2)) {
                    fleet.register(new MachineGroup(service.name(), MachineGroup.Kind.DOMAIN_CONTROLLERS, names));
                }
            }
        }
    }

    private void step(int step) {
        boolean isIdle = jobs.isEmpty() && estate.servers.stream().allMatch(server -> server.up);
        long next = Math.max(
                now + STEP_MINUTES, isIdle && window != null ? window.at(now).start() : 0);
        fleet.move(Duration.ofMinutes(next - now));
        now = next;
        estate.servers.forEach(this::bootIfDue);
        if (hasHeartbeats) {
            fleet.heartbeats(estate.servers.stream()
                    .filter(server -> server.up)
                    .map(server -> new FleetUnderTest.Heartbeat(server.number, server.seq))
                    .toList());
        }
        if (step < EVENTFUL_STEPS) {
            happen(dice.pick(estate.servers));
        } else {
            estate.services.stream().filter(estate.withoutWitness::contains).forEach(this::toggleWitness);
            estate.servers.stream()
                    .filter(server -> server.up && estate.paused.contains(server))
                    .forEach(this::togglePause);
            estate.servers.stream().filter(server -> server.isHeld).forEach(this::toggleHold);
        }
        if (step % 15 == 0) {
            estate.hosts.forEach(this::listGuests);
        }
        check(fleet.round() == 0, "the sweep finds no unit asleep with work to do");
        if (hasFaults && step > EVENTFUL_STEPS && step % 10 == 0) {
            acceptFailures();
        }
        if (!hasFaults && !hasMoves && step % 3 == 2) {
            oracle.checkNoAlarm(
                    fleet.with(Problems::of),
                    fleet.with(in -> in.state().rollouts().all().get()));
        }
        estate.servers.forEach(this::restartIfDue);
        fleet.feed().forEach(command -> begin(estate.servers.get(command.machine() - 1), command.id()));
        if (isExternal) {
            estate.servers.stream().filter(server -> !server.isPatched).forEach(server -> begin(server, 0));
        }
    }

    /// A real failure soon after an update counts against it, until an operator knows better.
    private void acceptFailures() {
        harmed.clear();
        estate.servers.stream()
                .filter(server -> server.failedAt > 0 && server.up)
                .forEach(server ->
                        fleet.steer(vendor.newest().rollout, FleetUnderTest.Action.ACCEPT, List.of(server.name)));
        fleet.steer(vendor.newest().rollout, FleetUnderTest.Action.RESUME, List.of());
    }

    private void happen(Server server) {
        if (hasMoves && dice.oneIn(4)) {
            move(server, dice.pick(estate.hosts));
        } else if (hasFaults && dice.oneIn(15)) {
            toggleHold(server);
        } else if (hasFaults && dice.oneIn(10) && server.up) {
            log(server, "fails");
            harmed.clear();
            goDown(server, true);
            server.upAt = now + dice.of(4, 12, 60);
        } else if (hasFaults && server.up && dice.oneIn(3)) {
            estate.services.stream()
                    .filter(service -> service.name().equals(server.cluster)
                            && service.members().size() == 2
                            && service.witness() == null)
                    .forEach(this::toggleWitness);
        } else if (hasFaults && server.up && server.cluster != null && dice.oneIn(6)) {
            togglePause(server);
        }
    }

    private void togglePause(Server node) {
        boolean pauses = !estate.paused.remove(node) && estate.paused.add(node);
        String state = pauses ? ReportMeaning.PAUSED : ReportMeaning.REPORTING;
        log(node, state);
        fleet.report(
                new NodeReport(node.number, ++node.seq, now, 0, null, Outcome.PROGRESS, state, 0, 0, 0, null), true);
    }

    private void toggleWitness(VirtualEstate.Redundancy cluster) {
        cluster.members().stream().filter(node -> node.up).findFirst().ifPresent(node -> {
            boolean fails = !estate.withoutWitness.remove(cluster) && estate.withoutWitness.add(cluster);
            ReportMeaning.ReportCode code =
                    fails ? ReportMeaning.ReportCode.WITNESS_OFFLINE : ReportMeaning.ReportCode.WITNESS_ONLINE;
            log(node, code);
            NodeReport progress =
                    new NodeReport(node.number, ++node.seq, now, 0, null, Outcome.PROGRESS, null, 0, 0, 0, null);
            fleet.report(progress.restated(0, Outcome.PROGRESS, null, new ReportMeaning(code, null, null)), true);
        });
    }

    private void toggleHold(Server server) {
        server.isHeld = !server.isHeld;
        log(server, "on hold:", server.isHeld);
        if (server.isHeld) {
            fleet.hold(new FleetHold(server.name, null, null, null, "test", Minutes.instant(now), null, server.name));
        } else {
            fleet.lift(server.name);
        }
    }

    /// Only a nested host lists its guests at once, because the outer one asks for the slot.
    private void move(Server guest, Server to) {
        if (guest.host == null || !guest.up || !to.up || estate.hosts.contains(guest)) {
            return;
        }
        log(guest, "moves to", to);
        guest.host = to;
        if (isDeclared) {
            fleet.setPolicy(policy.with(PolicySetting.PLACEMENTS, estate.placements()));
        }
        estate.hosts.stream().filter(host -> host.host != null).forEach(this::listGuests);
    }

    private void listGuests(Server host) {
        if (!isDeclared && host.up && estate.hosts.contains(host)) {
            fleet.reportGuests(
                    host.number,
                    estate.guestsOf(host).stream()
                            .map(guest -> new ReportedVm(
                                    guest.name.toUpperCase(Locale.ROOT),
                                    null,
                                    null,
                                    isRunning(guest),
                                    guest.migrates(),
                                    false))
                            .toList());
        }
    }

    /// For Hyper-V, a virtual machine keeps running while Windows restarts inside it.
    private boolean isRunning(Server guest) {
        Job job = jobs.get(guest);
        return guest.up || (job != null && job.isRestarting() && guest.failedAt < job.restartAt());
    }

    private void begin(Server server, long command) {
        if (!server.up || jobs.containsKey(server)) {
            return;
        }
        jobs.put(server, new Job(command, now + dice.of(4, 12), false));
        if ((hasFaults && dice.oneIn(10)) || !takeSlot(server)) {
            giveUp(server);
        } else {
            log(server, "installs");
            oracle.checkSpread(server, harmed::contains);
        }
    }

    private boolean takeSlot(Server server) {
        // A node's agent checks its own witness.
        if (estate.withoutWitness.stream().anyMatch(cluster -> cluster.members().contains(server))) {
            return false;
        }
        listGuests(server);
        Optional<WaitCode> refusal = fleet.requestSlot(server.number, isExternal ? "cau" : "agent");
        if (refusal.isPresent() && !isExternal) {
            log(server, "gets no slot:", refusal.get());
        }
        return refusal.isEmpty();
    }

    private void giveUp(Server server) {
        Job job = jobs.remove(server);
        fleet.releaseSlot(server.number);
        if (job.command() != 0) {
            report(server, job.command(), Outcome.DEFERRED, null);
        }
    }

    private void restartIfDue(Server server) {
        Job job = jobs.get(server);
        if (job == null || job.isRestarting() || job.restartAt() > now || !server.up) {
            return;
        }
        if (!takeSlot(server)) {
            giveUp(server);
            return;
        }
        log(server, "restarts");
        oracle.checkRestart(server, jobs::containsKey, now);
        for (Server guest : estate.guestsOf(server)) {
            if (guest.migrates()) {
                guest.host = dice.find(
                                estate.hosts, other -> other.cluster != null && !other.equals(server) && other.up)
                        .orElse(server);
            }
        }
        jobs.put(server, new Job(job.command(), now, true));
        goDown(server, false);
        server.upAt = now + dice.of(4, 8);
    }

    private void goDown(Server server, boolean fails) {
        boolean hasFailed = server.up && fails;
        if (hasFailed) {
            server.failedAt = now;
        }
        if (hasFailed && !hasHeartbeats) {
            report(server, 0, Outcome.OFFLINE, null);
        }
        server.up = false;
        server.upAt = Minutes.NEVER;
        estate.guestsOf(server).forEach(guest -> goDown(guest, fails || guest.migrates()));
    }

    private void bootIfDue(Server server) {
        if (server.up || server.upAt > now) {
            return;
        }
        log(server, "is up");
        server.up = true;
        estate.guestsOf(server).forEach(guest -> guest.upAt = now + guest.startDelay);
        if (server.host != null && server.startDelay > 0) {
            listGuests(server.host);
        }
        if (server.failedAt > 0) {
            report(server, 0, Outcome.ONLINE, null);
        }
        Job job = jobs.get(server);
        if (job != null && job.isRestarting()) {
            if (!isDeclared && server.cluster == null) {
                fleet.reportGuests(server.number, List.of());
            }
            jobs.remove(server);
            server.isPatched = true;
            fleet.releaseSlot(server.number);
            report(server, job.command(), Outcome.RESTARTED, null);
        } else if (job != null) {
            giveUp(server);
        } else if (!server.isSaved) {
            report(
                    server,
                    0,
                    Outcome.RESTARTED,
                    RestartCause
                            .POWER_LOSS); // Several failures can be an outage of the site, and after a move the engine
            // may not know the new host yet.
            if (server.isPatched
                    && server.host == null
                    && !hasMoves
                    && estate.servers.stream().filter(one -> one.failedAt > 0).count() < 3) {
                harmed.add(server);
            }
        }
    }

    private void report(Server server, long command, Outcome outcome, RestartCause cause) {
        Update update = command != 0 || server.isPatched ? vendor.newest() : previous();
        String kb = outcome == Outcome.ONLINE || outcome == Outcome.OFFLINE ? null : update.kb;
        String state = cause == null ? null : "restarted without a command";
        fleet.report(
                new NodeReport(
                        server.number,
                        ++server.seq,
                        now,
                        command,
                        kb,
                        outcome,
                        state,
                        0,
                        0,
                        outcome == Outcome.RESTARTED ? 60 : 0,
                        null,
                        cause,
                        null),
                true);
    }

    private void log(Object... words) {
        log.add(now % World.DAY + " " + Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")));
    }
}
