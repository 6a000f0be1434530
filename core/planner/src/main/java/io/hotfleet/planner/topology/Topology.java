package io.hotfleet.planner.topology;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.catalog.UpdateSource;
import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.ring.RingAssignment;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.windows.MachineRole;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A fleet's units and machines, as of one revision and a number of reports. Immutable.
///
/// The members, the policy and the rings stay the same within a revision. What machines report about themselves and
/// their guests can change within it ([#withReports]), and [TopologyChange] finds the units that this concerns.
///
/// Held in arrays by number, some 60 bytes a machine; units and members are made for who asks, and are equal, not the
/// same, each time.
public final class Topology {
    /// Older than any.
    public static final Topology NONE = new TopologyBuilder(0, 0).build(-1, Policy.DEFAULT, 0);

    private final int revision;
    private final int reports;

    private final TopologyBuilder.Source source;

    private final Machines machines;
    private final Units units;
    private final List<String> products;
    private final Map<Place, Integer> sizes;
    private final Dependencies dependencies;
    private final List<MaintenanceWindow> ringWindows;
    private final List<MaintenanceWindow> extraWindows;

    /// What machines have in common with many others.
    ///
    /// @param roles of the machine itself: the declared and the reported ones
    /// @param clusteredRoles types of the clustered roles that live on it
    /// @param source null where nobody knows
    record Kind(
            String product,
            Set<String> roles,
            Set<String> declaredRoles,
            int position,
            List<String> clusteredRoles,
            UpdateSource source,
            long unknownSince) {}

    /// By number; 0 is nobody's.
    ///
    /// @param kindOf places in `kinds`
    /// @param applicationOf empty if the fleet has no applications
    record Machines(
            Names names,
            int[] unitOf,
            int[] kindOf,
            List<Kind> kinds,
            String[] applicationOf,
            SortedMap<Integer, MachineClaim> claims,
            HostedMachines hosts,
            ControllerDomains controllers) {
        boolean has(int number) {
            return names.has(number);
        }

        Kind kind(int number) {
            return kinds.get(kindOf[number]);
        }

        /// Whether the rings would be assigned as for other reports of the same machines.
        boolean hasRingInputsOf(Machines other) {
            return hasDomainsOf(other)
                    && IntStream.rangeClosed(1, names.last())
                            .filter(this::has)
                            .allMatch(number -> Objects.equals(kind(number), other.kind(number))
                                    && hosts.isHeld(number) == other.hosts.isHeld(number));
        }

        boolean hasDomainsOf(Machines other) {
            return controllers.all().equals(other.controllers.all())
                    && controllers.unknown().equals(other.controllers.unknown());
        }

        /// A ring that names a role shows where the user wants those machines, so no pilot is taken for it.
        RingUnit.Server server(int number, Policy policy, RingUnit.Takes takes) {
            Kind kind = kind(number);
            boolean confirmed = policy.pilotRoles() != Policy.PilotRoles.DECLARED;
            Collection<String> pilotRoles =
                    confirmed && kind.roles().size() > kind.declaredRoles().size()
                            ? kind.roles().stream()
                                    .filter(role -> kind.declaredRoles().contains(role) || !isNamedByRing(role, policy))
                                    .toList()
                            : kind.declaredRoles();
            return new RingUnit.Server(names.of(number), kind.product(), kind.declaredRoles(), pilotRoles, takes);
        }

        private static boolean isNamedByRing(String role, Policy policy) {
            return policy.rings().stream()
                    .filter(Policy.Ring::namesMembers)
                    .flatMap(ring -> ring.roles().stream())
                    .flatMap(MachineRole::withImplied)
                    .anyMatch(role::equals);
        }

        Member member(int number) {
            Kind kind = kind(number);
            return new Member(
                    number,
                    names.of(number),
                    kind.product(),
                    kind.roles(),
                    kind.position(),
                    kind.clusteredRoles().size(),
                    kind.source(),
                    kind.unknownSince(),
                    number < applicationOf.length ? applicationOf[number] : null);
        }
    }

    /// By number; 0 is nobody's.
    ///
    /// @param clusters names of clusters; stand-alone machines are called after themselves
    /// @param starts where a unit's machines begin in `members`; the next one's begin where they end
    /// @param windowOf places in `windows`, whose first is none
    /// @param keptOf see [RingAssignment#kept]; empty, like `batchOf`, if the policy does not divide the fleet
    /// @param named the units that their ring names
    record Units(
            Names clusters,
            int[] starts,
            int[] members,
            int[] windowOf,
            List<MaintenanceWindow> windows,
            int[] ringOf,
            int[] keptOf,
            int[] batchOf,
            BitSet named,
            boolean lacksPilots) {
        boolean has(int number) {
            return number > 0 && number < starts.length - 1 && starts[number] < starts[number + 1];
        }

        IntStream numbers() {
            return IntStream.range(1, starts.length - 1).filter(this::has);
        }

        /// The machine that is updated first.
        int first(int number) {
            return members[starts[number]];
        }

        /// @param assignment of the units in order of number
        Units assigned(RingAssignment assignment) {
            int[] numbers = numbers().toArray();
            int[] batches = assignment.batches();
            Units now = new Units(
                    clusters,
                    starts,
                    members,
                    windowOf,
                    windows,
                    new int[starts.length],
                    new int[starts.length],
                    new int[starts.length],
                    new BitSet(),
                    assignment.lacksPilots());
            for (int i = 0; i < numbers.length; i++) {
                now.ringOf[numbers[i]] = assignment.ring(i);
                now.keptOf[numbers[i]] = assignment.kept(i);
                now.batchOf[numbers[i]] = batches[i];
                now.named.set(numbers[i], assignment.isNamedByItsRing(i));
            }
            return now;
        }
    }

    record Place(String product, int ring) {}

    Topology(
            int revision,
            int reports,
            TopologyBuilder.Source source,
            Machines machines,
            Units units,
            Dependencies dependencies,
            List<MaintenanceWindow> ringWindows,
            List<MaintenanceWindow> extraWindows) {
        this.extraWindows = extraWindows;
        this.ringWindows = ringWindows;
        this.dependencies = dependencies;
        this.revision = revision;
        this.reports = reports;
        this.source = source;
        this.machines = machines;
        this.units = units;
        this.sizes = new HashMap<>();
        units.numbers()
                .mapToObj(unit -> new Place(machines.kind(units.first(unit)).product(), units.ringOf()[unit]))
                .forEach(place -> sizes.merge(place, 1, Integer::sum));
        Set<String> known = new TreeSet<>();
        machines.kinds().forEach(kind -> known.add(kind.product()));
        this.products = List.copyOf(known);
    }

    public int revision() {
        return revision;
    }

    /// Tells the topologies of one revision apart: it grows with each report that is stored without raising that.
    public int reports() {
        return reports;
    }

    /// The same revision with what some of its machines have reported since. It reads no store. The result is valid
    /// only unless [TopologyChange#needsRevision].
    public Topology withReports(int count, Collection<RegisteredMachine> changed) {
        return source.withReports(this, count, changed);
    }

    Machines machineTable() {
        return machines;
    }

    Units unitTable() {
        return units;
    }

    /// No unit has a higher number.
    public int lastUnit() {
        return units.starts().length - 2;
    }

    public int lastMachine() {
        return machines.names().last();
    }

    public Dependencies dependencies() {
        return dependencies;
    }

    /// The declared applications and needs, without the names that the fleet does not have.
    public Applications applications() {
        return source.builder().applications();
    }

    /// By machine, the claims that no operator has recorded or dismissed.
    public SortedMap<Integer, MachineClaim> claims() {
        return machines.claims();
    }

    public Stream<Unit> units() {
        return units.numbers().mapToObj(this::unit);
    }

    /// Number of units of a product in a ring.
    public int units(String product, int ring) {
        return sizes.getOrDefault(new Place(product, ring), 0);
    }

    /// Null if there is none.
    public Unit unit(int number) {
        if (!units.has(number)) {
            return null;
        }
        int from = units.starts()[number];
        int to = units.starts()[number + 1];
        Member[] members = new Member[to - from];
        for (int i = 0; i < members.length; i++) {
            members[i] = machines.member(units.members()[from + i]);
        }
        boolean cluster = units.clusters().has(number);
        return new Unit(
                number,
                cluster ? units.clusters().of(number) : members[0].name(),
                cluster,
                window(number),
                units.ringOf()[number],
                List.of(members));
    }

    /// The window in which a unit is updated, with its extra one; null for any time.
    public MaintenanceWindow window(int unit) {
        int ring = units.ringOf()[unit];
        MaintenanceWindow window =
                hasOwnWindow(unit) ? units.windows().get(units.windowOf()[unit]) : ringWindows.get(ring);
        return window != null && units.named().get(unit) ? window.plus(extraWindows.get(ring)) : window;
    }

    public boolean isNamedByItsRing(int unit) {
        return units.named().get(unit);
    }

    /// A unit without its own window follows its ring.
    public boolean hasOwnWindow(int unit) {
        return units.windowOf()[unit] != 0;
    }

    /// The numbers of the machines of some units, without building the units.
    public List<Integer> machinesOf(Collection<Integer> numbers) {
        int[] found = new int[numbers.size()];
        int count = 0;
        for (int unit : numbers) {
            for (int i = units.starts()[unit]; i < units.starts()[unit + 1]; i++) {
                found = count < found.length ? found : Arrays.copyOf(found, 4 * count);
                found[count++] = units.members()[i];
            }
        }
        return boxed(found, count);
    }

    /// A store that has nothing about any machine never reads the elements.
    private static List<Integer> boxed(int[] numbers, int size) {
        return new AbstractList<>() {
            @Override
            public Integer get(int index) {
                return numbers[Objects.checkIndex(index, size)];
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    /// Whether the unit has a machine.
    public boolean hasUnit(int number) {
        return units.has(number);
    }

    /// The ring of a unit, without building the unit; 0 if it has no machine.
    public int ring(int unit) {
        return units.has(unit) ? units.ringOf()[unit] : 0;
    }

    /// The unit's batch within its ring, from 0.
    public int batch(int unit) {
        return unit < units.batchOf().length ? units.batchOf()[unit] : 0;
    }

    public int batchOf(int machine) {
        return batch(unitNumberOf(machine));
    }

    /// See [RingAssignment#kept].
    public int keptRing(int unit) {
        return unit < units.keptOf().length ? units.keptOf()[unit] : RingUnit.NEW;
    }

    /// Whether a ring lacks pilots that later rings could spare. Only a round moves them, because that depends on the
    /// time, the holds and the rollouts.
    public boolean lacksPilots() {
        return units.lacksPilots();
    }

    /// The assignment of the units, in order of number, with its warnings and conflicts.
    public RingAssignment assignment(FleetDefinition fleet) {
        return assignment(fleet, fleet.policy());
    }

    /// The same after the fleet's policy has been replaced.
    public RingAssignment assignment(FleetDefinition fleet, Policy next) {
        boolean keeps =
                RingAssignment.basis(fleet.policy(), fleet.seed()).equals(RingAssignment.basis(next, fleet.seed()));
        return RingAssignment.of(
                new RingUnits(
                        machines,
                        units,
                        next,
                        unit -> keeps ? keptRing(unit) : RingUnit.NEW,
                        machine -> RingUnit.Takes.UNKNOWN),
                next,
                fleet.seed(),
                RingAssignment.Moves.NONE);
    }

    /// The assignment in which the roles, and the updates that the machines take, have pilots as far as they may move.
    public RingAssignment withPilotsFor(
            FleetDefinition fleet, IntFunction<RingUnit.Takes> takes, RingAssignment.Moves moves) {
        // The assignment reads each unit many times.
        return RingAssignment.of(
                List.copyOf(new RingUnits(machines, units, fleet.policy(), this::keptRing, takes)),
                fleet.policy(),
                fleet.seed(),
                moves);
    }

    /// A machine as the assignment of rings sees it under a policy.
    public RingUnit.Server server(int machine, Policy policy, RingUnit.Takes takes) {
        return machines.server(machine, policy, takes);
    }

    /// The next revision; empty if no unit has moved.
    public Optional<Topology> reassigned(RingAssignment next) {
        int[] numbers = units.numbers().toArray();
        return IntStream.range(0, numbers.length).allMatch(i -> next.ring(i) == ring(numbers[i]))
                ? Optional.empty()
                : Optional.of(new Topology(
                        revision + 1,
                        reports,
                        source,
                        machines,
                        units.assigned(next),
                        dependencies,
                        ringWindows,
                        extraWindows));
    }

    /// The product of a machine that the fleet has.
    public String product(int machine) {
        return machines.kind(machine).product();
    }

    /// Whether the machine's unit is a cluster.
    public boolean isClustered(int machine) {
        return units.clusters().has(unitNumberOf(machine));
    }

    /// Null if there is no such machine.
    public Unit unitOf(int machine) {
        return unit(unitNumberOf(machine));
    }

    /// 0 if there is no such machine.
    public int unitNumberOf(int machine) {
        return machines.has(machine) ? machines.unitOf()[machine] : 0;
    }

    public Optional<Member> find(String name) {
        return Optional.ofNullable(machine(machines.names().find(name)));
    }

    /// Null if there is none.
    public Member machine(int number) {
        return machines.has(number) ? machines.member(number) : null;
    }

    /// In order of number.
    public Stream<Member> machines() {
        return IntStream.rangeClosed(1, machines.names().last())
                .filter(machines::has)
                .mapToObj(machines::member);
    }

    /// The machines that pass a test, in order of number. The test runs once for each kind of machine, so it must
    /// ignore name and number.
    public Stream<Member> machinesLike(Predicate<Member> test) {
        Boolean[] passes = new Boolean[machines.kinds().size()];
        return IntStream.rangeClosed(1, machines.names().last())
                .filter(machines::has)
                .filter(number -> {
                    int kind = machines.kindOf()[number];
                    if (passes[kind] == null) {
                        passes[kind] = test.test(machines.member(number));
                    }
                    return passes[kind];
                })
                .mapToObj(machines::member);
    }

    /// The names of the machines that go down when this one restarts, in order.
    public List<String> guestsOf(int host) {
        return dependencies.hosts().guestsOf(host).stream()
                .map(carried -> machines.names().of(carried.guest().machine()))
                .sorted()
                .toList();
    }

    /// The names of the servers that this one's restart interrupts, in order.
    public List<String> interruptedBy(int machine) {
        return dependencies.needs().interruptedBy(machine).stream()
                .map(one -> machines.names().of(one.server().machine()))
                .sorted()
                .toList();
    }

    /// In order of name.
    public List<String> products() {
        return products;
    }

    /// The numbers of the machines whose unit is a cluster, in ascending order.
    public IntStream clusteredMachines() {
        return IntStream.rangeClosed(1, machines.names().last()).filter(this::isClustered);
    }

    public Stream<Unit> clusters() {
        return units.numbers().filter(units.clusters()::has).mapToObj(this::unit);
    }

    /// Seconds that moving all roles of a machine once takes their services away.
    public long interruptionSeconds(Member machine, Assumptions assumptions) {
        return machines.kind(machine.number()).clusteredRoles().stream()
                .mapToLong(assumptions::interruptionSeconds)
                .sum();
    }
}
