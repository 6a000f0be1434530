package io.hotfleet.planner.problem;

import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.CatalogueAge;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.planner.decision.UnitDecider;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.progress.MachineConcern;
import io.hotfleet.planner.progress.RolloutActions;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.ring.LostReleases;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.selection.WithoutRings;
import io.hotfleet.planner.state.LiveView;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Decision;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Derives the list of a live fleet's problems.
///
/// [#of] reads the whole fleet. For a large one, keep an instance, let it [#read] the units that have changed and the
/// others in rotation, and call [#list]. It keeps one bit for each machine and problem, and the details of at most
/// [Problem#MACHINES_MAX] machines for each problem. Not thread-safe.
@NullMarked
public final class Problems {
    /// Restarts and retries cause shorter waits in every rollout.
    static final Duration ORDINARY_WAIT = Duration.ofMinutes(30);

    /// `apply` registers a machine first, and then brings its entitlement.
    private static final long ENTITLEMENT_MINUTES = 10;

    private final Map<String, Group> groups = new HashMap<>();

    /// The machines that rollouts have yet to update.
    private final Map<Due, BitSet> due = new HashMap<>();

    private final MissedNights nights = new MissedNights();

    private record Due(RolloutId rollout, @Nullable RingWindow window) {}

    private record RingWindow(MaintenanceWindow window, int ring) {
        static @Nullable RingWindow of(Unit unit) {
            return unit.window() == null ? null : new RingWindow(unit.window(), unit.ring());
        }
    }

    /// @param window null if the machine has none, or needs none
    private record Case(Problem problem, @Nullable RingWindow window) {}

    /// The machines that have one problem.
    private record Group(Problem common, BitSet machines, Map<Integer, Case> cases) {
        Problem sum(LiveView in) {
            List<RolloutId> incidents = cases.values().stream()
                    .map(one -> one.problem().incident())
                    .distinct()
                    .toList();
            return withWindows(
                            common.offeringOnly(cases.values().stream()
                                            .flatMap(one -> one.problem().actions().stream())
                                            .toList())
                                    .partOf(incidents.size() == 1 ? incidents.getFirst() : null),
                            cases.values().stream().flatMap(one -> Stream.ofNullable(one.window())),
                            in)
                    .from(cases.values().stream()
                            .mapToLong(one -> one.problem().since())
                            .min()
                            .orElse(Minutes.NEVER))
                    .on(
                            machines.cardinality(),
                            cases.values().stream()
                                    .flatMap(one -> one.problem().machines().stream())
                                    .sorted(Comparator.comparing(Problem.Affected::name, NaturalOrder::compare))
                                    .toList());
        }
    }

    /// The most urgent comes first.
    public static List<Problem> of(LiveView in) {
        List<Rollout> rollouts = in.state().rollouts().all().get();
        return readAll(in, rollouts).list(in, rollouts);
    }

    public static Problems readAll(LiveView in, List<Rollout> rollouts) {
        UnitReader reader = new UnitReader(in, in.gates(rollouts));
        List<UnitReader.Facts> units =
                reader.read(IntStream.rangeClosed(1, in.topology().lastUnit()));
        Problems problems = new Problems();
        problems.read(reader, rollouts, units, neverSeen(in, units));
        return problems;
    }

    /// The machines of some units that have sent neither a report nor a heartbeat.
    public static Set<Integer> neverSeen(LiveView in, List<UnitReader.Facts> units) {
        List<Integer> unreported = units.stream()
                .flatMap(unit -> unit.snapshot().nodes().stream())
                .filter(node -> node.seq() == 0)
                .map(Node::machine)
                .toList();
        return new HashSet<>(
                in.live().heartbeatSeconds() == null
                        ? unreported
                        : in.state().liveness().neverSeen(unreported).get());
    }

    /// Replaces what is known about some units.
    public void read(UnitReader reader, List<Rollout> rollouts, List<UnitReader.Facts> units, Set<Integer> neverSeen) {
        BitSet machines = new BitSet();
        units.forEach(unit -> unit.snapshot().nodes().forEach(node -> machines.set(node.machine())));
        forget(machines);
        List<Rollout> active = rollouts.stream()
                .filter(rollout -> !rollout.state().ended() && !rollout.state().undoes())
                .toList();
        List<Rollout> watched = rollouts.stream()
                .filter(rollout -> MachineConcern.isRecent(rollout, reader.minute()))
                .filter(rollout -> !(rollout.state() instanceof RolloutState.Undone)
                        || rollout.isCurrent(reader.plan(), reader.minute()))
                .toList();
        ExposureProblems exposed = new ExposureProblems(reader, rollouts);
        OverdueGuests overdue = new OverdueGuests(reader, rollouts);
        UpdateSelector ahead = WithoutRings.selector(reader.in().selector(reader.gates()), false);
        StepProblems steps = new StepProblems(reader.in(), units);
        Map<Integer, Case> unlicensed = new TreeMap<>();

        for (UnitReader.Facts facts : units) {
            Unit unit = facts.snapshot().unit();
            List<MachineConcern> concerns = facts.snapshot().hasMarks()
                    ? MachineConcern.in(reader, facts, watched).toList()
                    : List.of();
            for (Member member : unit.members()) {
                List<Rollout> lacking = active.stream()
                        .filter(rollout -> lacks(reader, facts, member, rollout))
                        .toList();
                lacking.forEach(rollout -> due.computeIfAbsent(
                                new Due(rollout.key().id(), RingWindow.of(unit)), unused -> new BitSet())
                        .set(member.number()));
                MachineProblems own = new MachineProblems(reader, facts, member, lacking);
                List<Problem> found =
                        own.all(!neverSeen.contains(member.number()), () -> obstacle(ahead, facts, reader.in())
                                .or(() -> refusedSlot(facts, member, reader.in())));
                own.spared(rollouts).ifPresent(found::add);
                new InterruptionProblems(reader).of(facts, member).ifPresent(found::add);
                overdue.of(facts, member, lacking).ifPresent(problem -> {
                    // It says more than that the command has no result yet.
                    found.removeIf(other -> other.id().equals(WaitCode.NODE_REPORT.name()));
                    found.add(problem);
                });
                for (Problem problem : exposed.of(facts, member)) {
                    found.removeIf(other ->
                            other.kind() == problem.kind() && other.id().equals(problem.id()));
                    add(member.number(), problem);
                }
                ClaimProblems.of(reader.in(), member, facts.snapshot().node(member.number()))
                        .forEach(problem -> add(member.number(), problem));
                for (MachineConcern concern : concerns) {
                    if (concern.machine().equals(member.name())) {
                        own.unhealthy(concern).ifPresent(found::add);
                        found.replaceAll(problem -> MachineProblems.explained(problem, concern));
                    }
                }
                for (Rollout rollout : active) {
                    if (rollout.key().product().equals(member.product())) {
                        UnitProgress progress = new UnitProgress(
                                reader,
                                facts,
                                rollout,
                                rollout.offer(reader.plan()).orElse(null));
                        nights.read(progress, member, found.stream().noneMatch(own::explainsDelay));
                    }
                }
                for (Problem problem : found) {
                    Case one = new Case(steps.namingKept(problem, member), own.hasWork() ? RingWindow.of(unit) : null);
                    if (problem.id().equals(WaitCode.ENTITLEMENT_MISSING.name())) {
                        unlicensed.put(member.number(), one);
                    } else {
                        add(member.number(), one);
                    }
                }
            }
        }
        if (!unlicensed.isEmpty()) {
            reader.in()
                    .state()
                    .liveness()
                    .awaitingEntitlement(unlicensed.keySet(), reader.minute() - ENTITLEMENT_MINUTES)
                    .forEach(unlicensed::remove);
            unlicensed.forEach(this::add);
        }
    }

    /// Forgets the machines that have left the fleet.
    public void retain(Topology topology) {
        BitSet gone = new BitSet();
        Stream.concat(due.values().stream(), groups.values().stream().map(Group::machines))
                .flatMapToInt(BitSet::stream)
                .filter(machine -> topology.unitNumberOf(machine) == 0)
                .forEach(gone::set);
        forget(gone);
    }

    /// The problems of the units as they were last read, with those of the rollouts and the fleet as of now.
    public List<Problem> list(LiveView in, List<Rollout> rollouts) {
        List<Problem> all = new ArrayList<>(missingMonths(in));
        LostReleases.of(in.topology(), in.plan().definition())
                .map(lost -> lost.from(in.minute()))
                .ifPresent(lost -> all.add(Problem.of(ProblemKind.POLICY, "", lost.cause(), lost.remedy())
                        .offering(lost.actions())));
        withMissedNights(in, rollouts).forEach(group -> all.add(group.sum(in)));
        // No unit has the number 0, so this reads only what concerns the whole fleet.
        Restraints restraints = in.state().restraints().restraints(List.of(0)).get();
        all.addAll(new FleetProblems(in, restraints).all());
        all.addAll(StepProblems.overdue(in));
        for (Rollout rollout : rollouts) {
            RolloutId id = rollout.key().id();
            Map<Due, BitSet> own = new HashMap<>(due);
            own.keySet().removeIf(key -> !key.rollout().equals(id));
            int lacking = own.values().stream().mapToInt(BitSet::cardinality).sum();
            RolloutProblems whole = new RolloutProblems(in, rollout, () -> RolloutActions.of(in, rollout, rollouts));
            all.replaceAll(problem -> problem.count() == 0 ? problem : whole.relate(problem));
            for (Problem problem : whole.all(restraints.approved(), lacking)) {
                all.add(withWindows(
                        problem.in(id), own.keySet().stream().flatMap(key -> Stream.ofNullable(key.window())), in));
            }
        }
        // A freeze of a whole rollout is not repeated for each of its machines.
        String hold = WaitCode.HOLD.name();
        if (all.stream()
                .anyMatch(one -> one.kind() == ProblemKind.HELD && one.id().equals(hold))) {
            all.removeIf(one -> one.kind() == ProblemKind.BLOCKED && one.id().equals(hold));
        }
        // The machines that wait for a missing hotpatch have the ways on, which their rollout's stall lacks.
        String missing = WaitCode.HOTPATCH_MISSING.name();
        if (all.stream()
                .anyMatch(one -> one.kind() == ProblemKind.BLOCKED && one.id().equals(missing))) {
            all.removeIf(one -> one.kind() == ProblemKind.STALLED && one.id().equals(missing));
        }
        String witness = WaitCode.WITNESS_UNKNOWN.name();
        if (all.stream()
                .anyMatch(one -> one.kind() == ProblemKind.BLOCKED && one.id().equals(witness))) {
            all.removeIf(one -> one.kind() != ProblemKind.BLOCKED && one.id().equals(witness));
        }
        // A held host or an open question is one problem, however many rollouts it misses.
        all.removeIf(one -> one.id().equals(WaitCode.HOST_HELD.name()));
        all.removeIf(one -> one.id().equals(WaitCode.QUESTION_OPEN.name()));
        if (all.stream().anyMatch(one -> one.kind() == ProblemKind.RESTORED)) {
            all.removeIf(one -> one.id().equals(WaitCode.FLEET_PAUSED.name()));
        }
        if (in.policy().installer() == Policy.Installer.EXTERNAL) {
            all.replaceAll(one -> one.without(ActionKind.RESTART_MACHINES));
        }
        all.sort(Problem.BY_URGENCY);
        return all;
    }

    /// Time alone makes a machine miss its night, so that is not kept with the problems of its unit.
    private Collection<Group> withMissedNights(LiveView in, List<Rollout> rollouts) {
        Map<String, Group> all = new HashMap<>(groups);
        nights.list(in, rollouts, (machines, problem) -> {
            Problem first = problem.apply(machines.nextSetBit(0));
            Group before = all.getOrDefault(first.key(), new Group(first, new BitSet(), Map.of()));
            Group now = new Group(before.common(), (BitSet) before.machines().clone(), new HashMap<>(before.cases()));
            now.machines().or(machines);
            machines.stream().limit(Problem.MACHINES_MAX - now.cases().size()).forEach(machine -> now.cases()
                    .put(
                            machine,
                            new Case(
                                    problem.apply(machine),
                                    RingWindow.of(in.topology().unitOf(machine)))));
            all.put(first.key(), now);
        });
        return all.values();
    }

    /// In real time, so that a simulated fleet's fast clock does not turn every restart into a problem.
    static long minutesOf(LiveView in, Duration time) {
        return in.live().clock().lasting(time).toMinutes();
    }

    /// Adds what a service knows about a machine, until its unit is read again.
    public void add(int machine, Problem problem) {
        add(machine, new Case(problem, null));
    }

    /// The same for a problem that would waste the next window of its unit. A failed daily check only predicts a
    /// deferral, so it is omitted once the machine defers for the same cause.
    public void add(int machine, Unit unit, Problem problem) {
        if (problem.kind() != ProblemKind.NOT_READY || !hasDeferralWith(problem.remedy(), machine)) {
            add(machine, new Case(problem, RingWindow.of(unit)));
        }
    }

    /// Each known cause has a remedy of its own, whereas all unknown ones refer to the log.
    private boolean hasDeferralWith(Message remedy, int machine) {
        return !remedy.is(ProblemText.DO_READ_LOG)
                && groups.values().stream()
                        .anyMatch(group -> group.common().kind() == ProblemKind.DEFERRED
                                && group.common().remedy().equals(remedy)
                                && group.machines().get(machine));
    }

    private void add(int machine, Case one) {
        Group group = groups.computeIfAbsent(
                one.problem().key(), unused -> new Group(one.problem(), new BitSet(), new HashMap<>()));
        group.machines().set(machine);
        if (group.cases().size() < Problem.MACHINES_MAX) {
            group.cases().put(machine, one);
        }
    }

    private void forget(BitSet machines) {
        nights.forget(machines);
        due.values().forEach(some -> some.andNot(machines));
        due.values().removeIf(BitSet::isEmpty);
        for (Group group : groups.values()) {
            group.machines().andNot(machines);
            group.cases().keySet().removeIf(machines::get);
        }
        groups.values().removeIf(group -> group.machines().isEmpty());
    }

    private static boolean lacks(UnitReader reader, UnitReader.Facts facts, Member member, Rollout rollout) {
        if (!rollout.key().product().equals(member.product())) {
            return false;
        }
        UnitProgress progress = new UnitProgress(
                reader, facts, rollout, rollout.offer(reader.plan()).orElse(null));
        return switch (progress.stage(member)) {
            case DONE -> !progress.owedOthers(member).isEmpty();
            case GIVEN_UP, NOT_OFFERED, SKIPPED -> false;
            default -> true;
        };
    }

    /// A unit whose ring is still closed has no obstacle yet, so it is decided as if the ring were open.
    private static Optional<Obstacle> obstacle(UpdateSelector ahead, UnitReader.Facts unit, LiveView in) {
        if (unit.held() != null || unit.snapshot().state().open() != null || awaitsHost(unit.snapshot(), in)) {
            return Optional.ofNullable(unit.held());
        }
        return new UnitDecider(ahead, unit.restraints()).decide(unit.snapshot(), in.minute())
                        instanceof Decision.Hold hold
                ? Optional.of(new Obstacle(hold.code(), hold.message()))
                : Optional.empty();
    }

    /// No round holds a unit that another tool updates, so a report that makes its slots fail would go unnoticed.
    private static Optional<Obstacle> refusedSlot(UnitReader.Facts unit, Member member, LiveView in) {
        if (in.policy().installer() != Policy.Installer.EXTERNAL) {
            return Optional.empty();
        }
        return Optional.ofNullable(RestartRules.alone(in.plan().definition(), unit.restraints())
                .reportedDanger(unit.snapshot(), member, in.minute()));
    }

    /// Whether one of its machines, or the server of its witness, is about to return with its host.
    private static boolean awaitsHost(UnitSnapshot unit, LiveView in) {
        List<Node> nodes = new ArrayList<>(unit.nodes());
        int witness = in.topology().dependencies().witnessHost(unit.unit().number());
        if (witness != 0 && !unit.cluster().quorum().witnessUp()) {
            nodes.add(in.state()
                    .load(new int[] {in.topology().unitNumberOf(witness)})
                    .getFirst()
                    .node(witness));
        }
        return nodes.stream().anyMatch(node -> node.marks().restartsWithHost());
    }

    private static List<Problem> missingMonths(LiveView in) {
        Catalogue catalogue = in.plan().catalogue();
        List<Problem> found = new ArrayList<>();
        CatalogueAge.lacking(catalogue, in.topology().products(), Minutes.instant(in.minute())).stream()
                .collect(Collectors.groupingBy(
                        product -> catalogue.newestMonth(product).orElseThrow().plusMonths(1),
                        Collectors.joining(", ")))
                .forEach((month, products) -> found.add(Problem.of(
                                ProblemKind.MONTH_MISSING,
                                month.toString(),
                                ProblemText.CAUSE_MONTH_MISSING.of(month, products),
                                ProblemText.DO_IMPORT_MONTH.of())
                        .from(Minutes.of(Release.appears(PatchTuesday.of(month))))));
        return found;
    }

    /// Adds when the next of some windows begins, and whether one is open now.
    private static Problem withWindows(Problem problem, Stream<RingWindow> windows, LiveView in) {
        FreezeCalendar freezes = FreezeCalendar.of(in.policy());
        long next = Minutes.NEVER;
        long openUntil = in.minute();
        for (RingWindow one : windows.distinct().toList()) {
            MaintenanceWindow.Span span = freezes.open(one.window(), one.ring(), in.minute());
            if (span.start() <= in.minute()) {
                openUntil = Math.max(openUntil, span.end());
                span = freezes.open(one.window(), one.ring(), span.end());
            }
            next = Math.min(next, span.start());
        }
        return (openUntil > in.minute() ? problem.duringWindow(openUntil) : problem).wasting(next);
    }
}
