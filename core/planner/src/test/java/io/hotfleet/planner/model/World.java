package io.hotfleet.planner.model;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.topology.ClusterSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The ground truth of one history: the machines, the published updates, and what operators have decided.
final class World {
    static final int HEARTBEAT_MINUTES = 5;
    static final int DAY = 1_440;

    final Vendor vendor = new Vendor();
    final Coverage coverage = new Coverage();
    final Monitoring monitoring = new Monitoring(this);
    final Requests requests = new Requests(this);
    final OtherUpdates others = new OtherUpdates(this);
    final Expedites expedites = new Expedites(this);
    final FixExpedites fixes = new FixExpedites(this);
    final Backups backups = new Backups(this);
    final RoleOracle roles = new RoleOracle(this);
    final InstallerOracle installers = new InstallerOracle(this);
    final SuspicionOracle suspicions = new SuspicionOracle(this);
    final RetirementOracle retirements = new RetirementOracle(this);
    final Malfunctions malfunctions = new Malfunctions(this);
    final CumulativeChoices choices = new CumulativeChoices(this);
    final Farm farm = new Farm(this);
    final LateOracle late = new LateOracle(this);
    final Site site = new Site(this);
    final Schedules schedules = new Schedules(this);
    final AddedWindows added = new AddedWindows(this);
    final List<Machine> machines = new ArrayList<>();
    final List<Machine> retired = new ArrayList<>();
    final List<ClusterSpec> clusters = new ArrayList<>();
    final List<MachineGroup> groups = new ArrayList<>();
    final Map<String, FleetHold> holds = new TreeMap<>();
    final Set<Update> blocked = new HashSet<>();

    /// The hotpatches that are to be removed.
    final Set<Update> undone = new HashSet<>();

    // Ids of rollouts.
    final Set<String> approved = new HashSet<>();
    final Set<String> halted = new HashSet<>();
    final Set<String> aborted = new HashSet<>();
    final Set<String> resumed = new HashSet<>();
    final Set<String> everUndone = new HashSet<>();
    final Set<String> everFinished = new HashSet<>();

    FleetUnderTest fleet;
    Policy policy;
    boolean heartbeats;
    boolean paused;
    boolean holdsLetRingsContinue;
    long now;
    long outageEnded;

    private final List<Line> log = new ArrayList<>();

    private record Line(long minute, List<Object> words) {}

    /// The words are turned into text only if the history is printed.
    void log(Object... words) {
        log.add(new Line(now, Arrays.asList(words)));
    }

    List<String> lines() {
        return log.stream()
                .map(line -> Minutes.instant(line.minute()) + " "
                        + line.words().stream().map(this::text).collect(Collectors.joining(" ")))
                .toList();
    }

    private String text(Object word) {
        return word instanceof Command command
                ? "#" + backups.text(command.id()) + " " + command.action() + " " + command.subject() + " "
                        + command.reason().code() + (command.others().isEmpty() ? "" : " " + command.others())
                : String.valueOf(word);
    }

    Machine machine(int number) {
        for (Machine machine : machines) {
            if (machine.number == number) {
                return machine;
            }
        }
        throw new Violation("a removed machine gets no command", "number " + number);
    }

    void restartService() {
        outageEnded = now;
        fleet.restartService();
    }

    /// Takes note of a rollout that a cumulative update has got for itself.
    void noteApart(Rollout rollout) {
        String id = rollout.key().id().value();
        Update update =
                rollout.key().kb() == null ? null : vendor.find(rollout.key().kb());
        if (update != null && !update.rollout.equals(id)) {
            Violation.check(
                    undone.stream().anyMatch(hotpatch -> hotpatch.rollout.equals(update.rollout)),
                    "only an undo separates a cumulative update",
                    update);
            update.rollout = id;
            if (rollout.state().name() == RolloutState.Name.PAUSED) {
                halted.add(id);
            }
        }
    }

    RolloutProgress.Ring counts(Rollout rollout) {
        return fleet.with(in ->
                in.state().rollouts().kept(rollout.key().id()).orElseThrow().total());
    }

    Marks marks(Machine machine) {
        return fleet.with(in -> in.state()
                .lockNodes(List.of(machine.number))
                .get(machine.number)
                .marks());
    }

    List<Problem> problems() {
        return fleet.with(Problems::of);
    }

    boolean isPilot(Machine machine) {
        return machine.ring >= 0 && isPilot(machine.ring);
    }

    boolean isPilot(int ring) {
        return Set.of("test", "pilot").contains(policy.ringName(ring));
    }

    /// Of several rings with a share, only the first has pilots.
    boolean isInLaterWave(Machine machine) {
        return machine.ring > 0 && policy.rings().get(machine.ring - 1).sharePercent() > 0;
    }

    boolean triesForOthers(Machine machine) {
        return isPilot(machine) && !isInLaterWave(machine);
    }

    /// Whether a test ring names it, or a machine that waits for it.
    boolean isTester(Machine machine) {
        return isPilot(machine) && policy.rings().get(machine.ring).sharePercent() == 0;
    }

    List<Rollout> rollouts() {
        return fleet.with(in -> in.state().rollouts().all().get());
    }

    /// The machine's cluster peers and related machines.
    List<Machine> partners(Machine machine) {
        return partners(machine, _ -> true);
    }

    /// Those of them that never restart together with it. The [Farm] counts its members instead.
    List<Machine> exclusivePartners(Machine machine) {
        return partners(machine, group -> !group.name().equals(Farm.NAME));
    }

    private List<Machine> partners(Machine machine, Predicate<MachineGroup> counts) {
        return machines.stream()
                .filter(other -> !other.equals(machine))
                .filter(other -> other.unit().equals(machine.unit())
                        || (machine.cluster == null
                                && other.cluster == null
                                && machine.claim != null
                                && claimTheSameCluster(machine, other))
                        || hostsWitness(machine, other)
                        || hostsWitness(other, machine)
                        || groups.stream()
                                .filter(counts)
                                .anyMatch(group -> group.machines().contains(machine.name)
                                        && group.machines().contains(other.name)))
                .toList();
    }

    /// A declared cluster has its own name, and the one that its nodes report.
    private boolean claimTheSameCluster(Machine one, Machine other) {
        List<Machine> nodes = claimedNodes(one);
        return one.claim.equals(other.claim) || (!nodes.isEmpty() && nodes.equals(claimedNodes(other)));
    }

    /// The machines whose absence can keep this one from restarting.
    Stream<Machine> needs(Machine machine) {
        return needs(machine, partners(machine));
    }

    /// The same without those that only share the [Farm] with it, which may be able to spare them.
    Stream<Machine> needsEach(Machine machine) {
        return needs(machine, exclusivePartners(machine));
    }

    private Stream<Machine> needs(Machine machine, List<Machine> partners) {
        return Stream.of(partners, ChosenRings.firsts(this, machine), roles.fellows(machine), claimedNodes(machine))
                .flatMap(List::stream);
    }

    /// The nodes of the declared cluster that a stand-alone machine names, or whose nodes name the same.
    List<Machine> claimedNodes(Machine machine) {
        if (machine.cluster != null || machine.claim == null) {
            return List.of();
        }
        boolean isDeclared =
                clusters.stream().anyMatch(cluster -> cluster.name().equals(machine.claim));
        return machines.stream()
                .filter(node -> node.cluster != null && machine.claim.equals(isDeclared ? node.unit() : node.claim))
                .min(Comparator.comparing(Machine::unit))
                .map(this::unit)
                .orElse(List.of());
    }

    private static boolean hostsWitness(Machine host, Machine node) {
        return node.cluster != null && host.name.equals(node.cluster.witnessHost());
    }

    List<Machine> unit(Machine machine) {
        return machines.stream()
                .filter(other -> other.unit().equals(machine.unit()))
                .toList();
    }

    List<Machine> ring(int ring) {
        return machines.stream().filter(machine -> machine.ring == ring).toList();
    }

    /// Two nodes without a witness survive a restart only with dynamic quorum and without a pool. Without dynamic
    /// quorum, a single node needs its witness. A farm that has shrunk to its minimum needs each member.
    boolean isNeededForQuorum(Machine machine) {
        if (farm.needs(machine)
                || machines.stream()
                        .anyMatch(node -> hostsWitness(machine, node)
                                && !node.cluster.mode().dynamic()
                                && unit(node).size() == 1)) {
            return true;
        }
        return unit(machine).size() == 2
                && !machine.cluster.witness()
                && (!machine.cluster.mode().dynamic() || machine.cluster.mode().pool());
    }

    boolean isHeld(Machine machine) {
        return isHeld(machine, null);
    }

    /// @param command may have an exception from a freeze; or null
    boolean isHeld(Machine machine, Command command) {
        return paused || schedules.isFrozenFor(machine, now, command) || backups.holds(machine) || isOnHold(machine);
    }

    boolean isOnHold(Machine machine) {
        return holds.values().stream()
                .anyMatch(hold -> (hold.until() == null || Minutes.of(hold.until()) > now)
                        && (machine.unit().equals(hold.cluster())
                                || machine.name.equals(hold.machine())
                                || (hold.exceptMachine() != null && !machine.name.equals(hold.exceptMachine()))
                                || (machine.ring >= 0
                                        && policy.ringName(machine.ring).equals(hold.ring()))));
    }

    /// Whether the user has placed a hold or a freeze on the machine's ring that is not over.
    boolean isRestrictedByRing(Machine machine) {
        String ring = policy.ringName(machine.ring);
        return schedules.hasFreezeAhead(ring)
                || holds.values().stream()
                        .anyMatch(hold ->
                                ring.equals(hold.ring()) && (hold.until() == null || Minutes.of(hold.until()) > now));
    }

    /// Whether the service has reason to doubt that the machine is up.
    boolean isMissing(Machine machine) {
        return machine.signedOff || (heartbeats && machine.lastSeen < Math.max(outageEnded, now - HEARTBEAT_MINUTES));
    }

    boolean hasSteps() {
        return fleet.with(in -> !in.policy().allSteps().isEmpty());
    }

    /// A command that waits for its steps. No agent sees it yet, but it has the machine's turn.
    Optional<Command> withheld(Machine machine) {
        return fleet.with(in -> {
            int unit = in.topology().unitNumberOf(machine.number);
            return in.load(List.of(unit)).values().stream()
                    .flatMap(snapshot -> Stream.ofNullable(snapshot.state().open()))
                    .filter(command -> command.isWithheld() && command.machine() == machine.number)
                    .findAny();
        });
    }
}
