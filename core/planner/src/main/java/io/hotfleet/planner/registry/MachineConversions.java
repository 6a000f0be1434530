package io.hotfleet.planner.registry;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.MachineClaim;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.StatedCluster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An operator's decisions about a machine's cluster and product, and the conditions for changing either.
public record MachineConversions(FleetTransaction in) {

    /// Makes the machines' claims facts. A machine without a claim stays as it is, so a retry changes nothing.
    ///
    /// @param witness of each cluster that this creates
    /// @param window of those clusters; null for the one that their nodes share
    /// @throws ActionRefused if a new cluster lacks its witness or window, or a machine is busy
    public void record(Collection<String> names, @Nullable String witness, @Nullable MaintenanceWindow window) {
        Topology topology = in.model().topology();
        Roster roster = in.members().roster();
        Membership membership = new Membership(in.model().plan(), in.members().extent(), roster.clusters.values());
        Map<String, List<RegisteredMachine>> joining = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        roster.clusters.keySet().forEach(name -> joining.put(name, new ArrayList<>()));
        for (String name : names) {
            RegisteredMachine machine = Objects.requireNonNull(roster.machines.get(name));
            MachineClaim claim = topology.claims().getOrDefault(machine.number(), MachineClaim.NONE);
            if (claim.product() != null) {
                machine = membership.upgrade(machine, claim.product(), null);
            }
            if (claim.cluster() != null) {
                joining.computeIfAbsent(claim.cluster(), absent -> new ArrayList<>())
                        .add(machine);
            }
        }
        joining.values().removeIf(List::isEmpty);
        Map<String, RegisteredCluster> clusterOf = roster.clusterOfNode();
        joining.forEach((cluster, machines) -> {
            List<String> nodes = machines.stream().map(RegisteredMachine::name).toList();
            requireWhole(cluster, nodes, roster);
            if (!roster.clusters.containsKey(cluster)) {
                if (witness == null) {
                    throw refused(
                            "Cluster %s is new, so specify its witness: none, disk, file-share or cloud.", cluster);
                }
                membership.add(
                        new StatedCluster(
                                cluster,
                                witness,
                                null,
                                window == null ? sharedWindow(cluster, nodes, topology) : window,
                                nodes,
                                null,
                                null,
                                null,
                                null),
                        "");
            }
            Map<Integer, Node> states = in.members()
                    .nodes(machines.stream().map(RegisteredMachine::number).toList());
            for (RegisteredMachine machine : machines) {
                Optional.ofNullable(clusterOf.get(machine.name()))
                        .ifPresent(former -> membership.unlist(machine.name(), former.name()));
                membership.move(machine, Objects.requireNonNull(states.get(machine.number())), cluster);
            }
        });
        requireIdle(membership.edit.conversions);
        membership.save(in.members(), in.holds());
    }

    /// Whether the machine has the product that tables guess for VMware's "2016 or later", and reports another.
    public static boolean mayReplaceGuess(RegisteredMachine machine, @Nullable String reported) {
        return machine.product().equals(Facts.GUESSED_SERVER.getFirst())
                && reported != null
                && !reported.equals(machine.product());
    }

    /// Records the reported product without an operator, if the machine has no known update of the guessed one.
    /// A busy machine keeps its claim, which is then a problem like any other.
    ///
    /// @param names of machines whose facts say that they were registered with a guess
    public void replaceGuessedProducts(Collection<String> names) {
        Roster roster = in.members().roster();
        List<RegisteredMachine> claiming = names.stream()
                .flatMap(name -> Stream.ofNullable(roster.machines.get(name)))
                .filter(machine -> mayReplaceGuess(machine, machine.claim().product()))
                .toList();
        Map<Integer, Node> nodes = in.members()
                .nodes(claiming.stream().map(RegisteredMachine::number).toList());
        Membership membership = new Membership(in.model().plan(), in.members().extent(), List.of());
        LiveContext context = in.context();
        UnitReader reader = new UnitReader(context, context.gates(List.of()));
        for (RegisteredMachine machine : claiming) {
            UnitReader.Facts unit = reader.read(IntStream.of(context.topology().unitNumberOf(machine.number())))
                    .getFirst();
            if (Objects.requireNonNull(nodes.get(machine.number())).kb() == null
                    && ownWork(machine, unit).isEmpty()) {
                membership.upgrade(
                        machine, Objects.requireNonNull(machine.claim().product()), null);
            }
        }
        membership.save(in.members(), in.holds());
    }

    /// The machines are no longer kept apart from those that name the same cluster.
    public void dismiss(Collection<String> names) {
        Roster roster = in.members().roster();
        Membership membership = new Membership(in.model().plan(), in.members().extent(), List.of());
        for (String name : names) {
            RegisteredMachine machine = Objects.requireNonNull(roster.machines.get(name));
            MachineClaim claim = machine.claim();
            if (claim.cluster() != null && !claim.dismissed()) {
                membership.change(machine.with(new MachineClaim(claim.cluster(), claim.product(), true)));
            }
        }
        membership.save(in.members(), in.holds());
    }

    /// The window of a new cluster for which none is stated; null if its registered nodes follow one ring.
    ///
    /// @throws ActionRefused if their windows differ, because some would then restart at an hour that nobody agreed
    static @Nullable MaintenanceWindow sharedWindow(String cluster, List<String> nodes, Topology topology) {
        List<Unit> units = nodes.stream()
                .flatMap(node -> topology.find(node).stream())
                .map(member -> topology.unitOf(member.number()))
                .toList();
        if (units.stream()
                        .map(unit -> Optional.ofNullable(unit.regularWindow()))
                        .distinct()
                        .count()
                > 1) {
            throw refused(
                    "The nodes of cluster %s have different maintenance windows. Specify one for the cluster.",
                    cluster);
        }
        boolean followOneRing = units.stream()
                .allMatch(unit -> unit.ring() == units.getFirst().ring()
                        && topology.isNamedByItsRing(unit.number())
                        && !topology.hasOwnWindow(unit.number()));
        return followOneRing ? null : units.getFirst().regularWindow();
    }

    /// A machine's command, slot and holds belong to its unit, so its new peers would not see them.
    ///
    /// @throws ActionRefused naming the machines that cannot be changed now
    void requireIdle(List<Roster.Conversion> conversions) {
        if (conversions.isEmpty()) {
            return;
        }
        LiveContext context = in.context();
        UnitReader reader = new UnitReader(context, context.gates(List.of()));
        SortedSet<String> reasons = new TreeSet<>();
        for (Roster.Conversion one : conversions) {
            UnitReader.Facts unit = reader.read(IntStream.of(
                            context.topology().unitNumberOf(one.before().number())))
                    .getFirst();
            obstacle(one, unit, context)
                    .ifPresent(reason -> reasons.add(one.before().name() + " " + reason));
        }
        if (!reasons.isEmpty()) {
            throw new ActionRefused(
                    ActionRefused.Why.MACHINE_BUSY,
                    "A machine's cluster or product cannot change now: %s. Nothing was changed; try again afterwards."
                            .formatted(ChangeWords.names(reasons)));
        }
    }

    private Optional<String> ownWork(RegisteredMachine machine, UnitReader.Facts facts) {
        Command open = facts.snapshot().state().open();
        if (open != null && open.machine() == machine.number()) {
            return Optional.of("has an open command");
        }
        return in.slots().find(machine.name()).map(unused -> "holds a restart slot");
    }

    private Optional<String> obstacle(Roster.Conversion one, UnitReader.Facts facts, LiveContext context) {
        Unit unit = facts.snapshot().unit();
        Optional<String> work = ownWork(one.before(), facts);
        if (work.isPresent() || !one.changesUnit()) {
            return work;
        }
        return facts.restraints()
                .fence(
                        unit,
                        machine -> machine == one.before().number(),
                        in.minute(),
                        context.plan().definition())
                .map(unused -> "may still carry out a withdrawn restart")
                .or(() -> facts.restraints().holds().stream()
                        .filter(hold -> unit.name().equalsIgnoreCase(hold.cluster()))
                        .findFirst()
                        .map(hold -> "would lose the hold '%s'".formatted(hold.hold())));
    }

    /// A machine that stayed behind would no longer be kept apart from the others.
    private void requireWhole(String cluster, List<String> nodes, Roster roster) {
        Topology topology = in.model().topology();
        List<String> omitted = topology.claims().entrySet().stream()
                .filter(claim -> cluster.equalsIgnoreCase(claim.getValue().cluster()))
                .map(claim -> topology.machine(claim.getKey()).name())
                .filter(name -> !nodes.contains(name))
                .toList();
        if (!omitted.isEmpty()) {
            throw refused(
                    "Further machines report cluster %s: %s. Name them too, or dismiss their claims first.",
                    cluster, ChangeWords.names(omitted));
        }
        RegisteredCluster known = roster.clusters.get(cluster);
        if (!HostName.isValid(cluster)
                || roster.machines.containsKey(cluster)
                || nodes.size() + (known == null ? 0 : known.nodes().size()) > Quorum.NODES_MAX) {
            throw refused(
                    "Cluster %s needs a valid name that no machine has, and at most %d nodes. Declare it in a file.",
                    cluster, Quorum.NODES_MAX);
        }
    }

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are no dependency of the engine.
    private static ActionRefused refused(String format, Object... arguments) {
        return new ActionRefused(ActionRefused.Why.MACHINE_REFUSED, format.formatted(arguments));
    }
}
