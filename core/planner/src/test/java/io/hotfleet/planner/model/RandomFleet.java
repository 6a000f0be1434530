package io.hotfleet.planner.model;

import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Creates a small fleet with clusters, witness hosts, groups, windows and mixed agents, and adds machines to it.
final class RandomFleet {
    static final int ENTITLED_MINUTES = 3_000 * World.DAY;

    private static final List<MaintenanceWindow> WINDOWS = Stream.of(
                    "saturday 22:00 6 UTC", "saturday 22:00 2 UTC", "wednesday 01:00 8 Europe/Berlin")
            .map(MaintenanceWindow::parse)
            .toList();

    private static final MaintenanceWindow MONTHLY = MaintenanceWindow.parse("patch-tuesday+3 22:00 8 UTC");

    private final World world;
    private boolean hasWindows;
    private boolean hasMonthlyWindows;
    private int registered;

    RandomFleet(World world) {
        this.world = world;
    }

    void create(FleetUnderTest.Factory factory, Dice dice) {
        world.vendor.hasOlderProduct = dice.oneIn(4);
        for (int months = dice.of(2, 2, 3, 4, 4); months > 0; months--) {
            world.vendor.publishMonth();
        }
        List<Update> updates = world.vendor.updates;
        updates.forEach(update -> update.imported = true);
        world.now = world.vendor.newest().appears + 60;
        world.policy = policy(dice);
        world.heartbeats = !dice.oneIn(5);
        hasWindows = dice.oneIn(2);
        hasMonthlyWindows = dice.oneIn(6);
        int seed = dice.below(1_000);
        world.schedules.begin(seed);
        world.added.begin(seed);
        world.log(
                "create a fleet",
                world.heartbeats ? "with" : "without",
                "heartbeats,",
                world.policy,
                List.copyOf(updates));
        world.fleet = factory.create(
                definition(world.policy, world.heartbeats, seed),
                updates.stream().map(Update::release).toList(),
                Minutes.instant(world.now));
        Update previous = world.vendor
                .newest(update -> update.appears < world.vendor.newest().appears)
                .orElseThrow();
        for (int servers = 2 + dice.below(5); servers > 0; servers--) {
            add(null, dice.oneIn(5) ? dice.pick(updates) : ofAnyProduct(previous, dice), dice);
        }
        for (int clusters = dice.of(0, 1, 1, 2); clusters > 0; clusters--) {
            addCluster(previous, dice);
        }
        for (int groups = dice.below(3); groups > 0; groups--) {
            addGroup(dice);
        }
        new Operator(world).entitle(world.machines, Machine.Verdict.ELIGIBLE, ENTITLED_MINUTES);
    }

    /// @param seed decides which units are pilots
    static FleetDefinition definition(Policy policy, boolean heartbeats, long seed) {
        return new FleetDefinition(
                null,
                null,
                null,
                seed,
                policy,
                null,
                null,
                null,
                heartbeats ? World.HEARTBEAT_MINUTES * 60 : null,
                null);
    }

    static Policy policy(Dice dice) {
        int soak = dice.of(0, 60, World.DAY);
        Policy.Ring broad = new Policy.Ring("broad", 100, 0);
        List<Policy.Ring> rings = dice.pick(List.of(
                List.of(broad),
                List.of(new Policy.Ring("pilot", 40, soak), broad),
                List.of(new Policy.Ring("test", 20, soak), new Policy.Ring("pilot", 50, 60), broad)));
        FailureGate gate = dice.oneIn(3) ? new FailureGate(dice.of(0, 0, 1), null) : null;
        Policy plain = new Policy(null, null, dice.of(0, 0, 60), rings)
                .with(PolicySetting.FAILURE_GATE, gate)
                .with(PolicySetting.MISSED_BASELINE, dice.oneIn(4) ? MissedBaseline.CATCH_UP : null)
                .with(PolicySetting.INSTALLER, dice.oneIn(10) ? Policy.Installer.EXTERNAL : Policy.Installer.HOTFLEET)
                .with(PolicySetting.APPROVAL_REQUIRED, dice.oneIn(6))
                .with(PolicySetting.ON_FAILURE, dice.oneIn(3) ? Policy.OnFailure.UNDO : null)
                .with(PolicySetting.HEALTH_FINDINGS, dice.oneIn(3) ? Policy.HealthFindings.WARN : null)
                .with(PolicySetting.WHEN_LATE, Policy.WhenLate.WAIT);
        return Schedules.addTo(dice.oneIn(2) ? plain : ChosenRings.addTo(plain, dice));
    }

    private void addCluster(Update installed, Dice dice) {
        String name = "c" + (world.clusters.size() + 1);
        List<String> nodes = IntStream.rangeClosed(1, dice.of(2, 2, 3, 4))
                .mapToObj(node -> name + "-" + (registered + node))
                .toList();
        boolean witness = dice.oneIn(2);
        String host = !witness ? null : dice.oneIn(4) ? "unregistered" : dice.pick(world.machines).name;
        ClusterSpec cluster = new ClusterSpec(
                name,
                witness,
                null,
                world.schedules.insteadOf(window(dice), false),
                nodes,
                List.of(),
                host,
                new Quorum.Mode(!dice.oneIn(4), dice.oneIn(6)));
        world.log("register cluster", name, "with its witness on", host, cluster.mode());
        world.clusters.add(cluster);
        world.fleet.register(cluster);
        nodes.forEach(node -> add(cluster, ofAnyProduct(installed, dice), dice));
    }

    private Update ofAnyProduct(Update update, Dice dice) {
        return world.vendor
                .newest(update::isCounterpartOf)
                .filter(older -> dice.oneIn(3))
                .orElse(update);
    }

    void addGroup(Dice dice) {
        List<String> names = Stream.generate(() -> dice.pick(world.machines))
                .limit(3)
                .filter(machine -> machine.work == null)
                .map(machine -> machine.name)
                .distinct()
                .sorted()
                .toList();
        if (names.size() > 1) {
            MachineGroup group = new MachineGroup("g" + world.groups.size(), MachineGroup.Kind.GENERAL, names);
            world.log("register group", names);
            world.groups.add(group);
            world.fleet.register(group);
        }
    }

    /// @param cluster null for a stand-alone machine
    Machine add(ClusterSpec cluster, Update installed, Dice dice) {
        Machine machine = invent(cluster, installed, dice);
        world.fleet.register(spec(machine));
        return machine;
    }

    /// Adds a machine to the world, but not to the fleet.
    Machine invent(ClusterSpec cluster, Update installed, Dice dice) {
        registered++;
        Machine machine = new Machine(registered, (cluster == null ? "s" : cluster.name()) + "-" + registered, cluster);
        machine.window = cluster == null ? world.schedules.insteadOf(window(dice), true) : cluster.window();
        machine.agent = dice.oneIn(3) ? Machine.Agent.WINDOWS : dice.pick(List.of(Machine.Agent.values()));
        machine.usesWsus = dice.oneIn(3);
        machine.off = dice.oneIn(25);
        machine.moveTo(installed);
        machine.snapshot = installed;
        world.log(
                "register",
                machine,
                "with",
                installed.kb,
                "agent",
                machine.agent,
                machine.usesWsus ? "on WSUS" : "on Windows Update",
                machine.window == null ? "at any time" : machine.window.text(),
                machine.off ? "(off)" : "");
        world.machines.add(machine);
        return machine;
    }

    static MachineSpec spec(Machine machine) {
        return machine.cluster == null
                ? spec(machine.name, null, machine.has, machine.window)
                : spec(machine.name, machine.unit(), machine.has, null);
    }

    static MachineSpec spec(String name, String cluster, Update installed, MaintenanceWindow window) {
        return new MachineSpec(
                name,
                new Standing.Told(installed.product, installed.kb, null, null),
                ChosenRings.roles(name),
                cluster,
                window,
                null);
    }

    MaintenanceWindow window(Dice dice) {
        return hasWindows && !dice.oneIn(3)
                ? (hasMonthlyWindows && dice.oneIn(2) ? MONTHLY : dice.pick(WINDOWS))
                : null;
    }
}
