package io.hotfleet.planner.registry;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MemberCount;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.registry.ComparedValue.Role;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.StatedCluster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.topology.WitnessSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The machines, clusters and groups of a declaration beside those of the live fleet. A value of a new member counts as
/// agreeing, because nobody can have edited it, unless it is inherited ([Successions]).
final class ComparedMembers {

    private static final List<Placement.Kind> PLACES =
            List.of(Placement.Kind.RUNS_ON, Placement.Kind.SITE, Placement.Kind.RACK);

    private final FleetDeclaration declared;
    private final Successions successions;
    private final Roster roster;
    private final Topology topology;
    private final Policy live;
    private final RingWindows ringWindows;
    private final Map<String, String> statedRings;
    private final Map<String, String> liveRings;
    private final MachinePlaces statedPlaces;
    private final MachinePlaces livePlaces;
    private final Applications statedApplications;
    private final Applications liveApplications;
    private final Set<String> declaredMachines = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final List<ComparedValue> values = new ArrayList<>();

    /// @param files the live policy with everything that the declaration states
    ComparedMembers(FleetDeclaration declared, Successions successions, FleetModel fleet, Roster roster, Policy files) {
        this.declared = declared;
        this.successions = successions;
        this.roster = roster;
        this.topology = fleet.topology();
        this.live = fleet.plan().definition().policy();
        this.ringWindows = new RingWindows(files);
        this.statedRings = declared.policy().rings() == null ? Map.of() : files.assignedRings();
        this.liveRings = live.assignedRings();
        this.statedPlaces = new MachinePlaces(declared.placements());
        this.livePlaces = new MachinePlaces(live.allPlacements());
        this.statedApplications = declared.applications();
        this.liveApplications = Applications.of(live.allApplications());
    }

    /// Call it once.
    List<ComparedValue> values() {
        Map<String, RegisteredCluster> clusterOf = roster.clusterOfNode();
        declared.machines()
                .forEach(machine -> declaredMachines.add(machine.spec().name()));
        declared.machines()
                .forEach(machine ->
                        addMachine(machine.spec(), clusterOf.get(machine.spec().name())));
        declared.retired().forEach(name -> add(ValueKey.PRESENCE, name, "", null, Role.EDITABLE));
        declared.clusters().keySet().forEach(this::addCluster);
        declared.groups().forEach(this::addGroup);
        addFailureDomains();
        return values;
    }

    private void addMachine(MachineSpec spec, @Nullable RegisteredCluster listing) {
        String name = spec.name();
        RegisteredMachine machine = roster.machines.get(name);
        add(ValueKey.PRESENCE, name, "", machine == null ? null : "", Role.EDITABLE);
        int first = values.size();
        String liveName = successions.liveName(name);
        RegisteredMachine former = roster.machines.get(liveName);
        add(ValueKey.RING, name, statedRings.get(name), liveRings.get(liveName), Role.EDITABLE);
        for (Placement.Kind kind : PLACES) {
            add(kind.field(), name, statedPlaces.of(kind, name), livePlaces.of(kind, liveName), Role.EDITABLE);
        }
        addApplication(name, liveName);
        // The reader repeats the live value unless a file states another.
        boolean statesStaying = statedPlaces.stays(name) && declared.isLine(new ValueKey(ValueKey.MIGRATES, name));
        add(
                ValueKey.MIGRATES,
                name,
                statesStaying ? false : null,
                livePlaces.stays(liveName) ? false : null,
                Role.UNLISTED);
        if (spec.cluster() != null) {
            add(
                    ValueKey.CLUSTER,
                    name,
                    spec.cluster(),
                    listing == null ? spec.cluster() : listing.name(),
                    Role.EDITABLE);
        } else if (listing == null) {
            boolean isOwn = former != null && former.window() != null;
            boolean followsRing = spec.window() != null && ringWindows.own(name, spec.window()) == null;
            addWindow(name, spec.window(), windowOf(liveName), isOwn, followsRing);
        }
        int firstOwn = values.size();
        String roles = machine == null || machine.roles().isEmpty() ? null : machine.roles();
        add(
                ValueKey.ROLES,
                name,
                declared.statesRoles(spec) ? String.join(",", spec.roles()) : null,
                roles,
                Role.OF_FILES);
        String source = spec.source() == null ? null : spec.source().text();
        add(ValueKey.UPDATE_SOURCE, name, source, machine == null ? null : machine.source(), Role.UNLISTED);
        if (machine == null) {
            agreeFrom(former == null ? first : firstOwn);
        }
    }

    private void addApplication(String name, String liveName) {
        String stated = statedApplications.applicationOf(name);
        String present = liveApplications.applicationOf(liveName);
        boolean isSame = stated != null && Names.same(stated, present);
        add(ValueKey.APPLICATION, name, stated, isSame ? stated : present, Role.EDITABLE);
        List<String> statedNeeds = declared.needsOf(name, statedApplications);
        List<String> liveNeeds = liveApplications.needsOf(liveName);
        Set<String> needs = statedNeeds == null ? null : new TreeSet<>(statedNeeds);
        if (needs != null || !liveNeeds.isEmpty()) {
            values.add(new ComparedValue(
                    new ValueKey(ValueKey.NEEDS, name),
                    needs,
                    new TreeSet<>(liveNeeds),
                    !liveNeeds.isEmpty(),
                    Role.EDITABLE));
        }
    }

    private void addCluster(StatedCluster stated) {
        String name = stated.name();
        RegisteredCluster stored = roster.clusters.get(name);
        RegisteredCluster cluster = stored == null ? stated.registered(0) : stored;
        int first = values.size();
        MaintenanceWindow inEffect = cluster.nodes().stream()
                .flatMap(node -> Stream.ofNullable(windowOf(node)))
                .findFirst()
                .orElse(cluster.window());
        boolean followsRing = stated.window() != null && ringWindows.own(stated, stated.window()) == null;
        addWindow(name, stated.window(), inEffect, cluster.window() != null, followsRing);
        add(ValueKey.RING, name, statedRings.get(name), liveRings.get(name), Role.EDITABLE);
        add(ValueKey.CLUSTERED_ROLES, name, stated.clusteredRoles(), cluster.roles(), Role.UNLISTED);
        add(ValueKey.WITHOUT_VOTE, name, stated.withoutVote(), cluster.withoutVote(), Role.UNLISTED);
        // No file reverts what an agent has reported, and nobody has edited what is only assumed.
        Role ofWitness = cluster.witnessSource() == WitnessSource.STATED ? Role.EDITABLE : Role.UNLISTED;
        Role ofMode = cluster.witnessSource() == WitnessSource.REPORTED ? Role.UNLISTED : Role.EDITABLE;
        String host = "".equals(stated.witnessHost()) ? null : stated.witnessHost();
        add(ValueKey.WITNESS_HOST, name, host, cluster.witnessHost(), ofMode);
        addOrDefault(
                ValueKey.WITNESS, name, stated.witness(), cluster.witness(), StatedCluster.UNKNOWN_WITNESS, ofWitness);
        addOrDefault(
                ValueKey.STORAGE_POOL,
                name,
                stated.storageSpacesDirect(),
                cluster.mode().pool(),
                false,
                ofMode);
        addOrDefault(
                ValueKey.DYNAMIC_QUORUM,
                name,
                stated.dynamicQuorum(),
                cluster.mode().dynamic(),
                true,
                ofMode);
        if (stored == null) {
            agreeFrom(first);
        }
    }

    private void addGroup(MachineGroup stated) {
        String name = stated.name();
        MachineGroup stored = roster.groups.get(name);
        Set<String> members = new TreeSet<>(stated.machines());
        boolean agrees = stored != null && hasMembersOf(stored, stated);
        Set<String> liveMembers = stored == null ? null : new TreeSet<>(stored.machines());
        add(ValueKey.MEMBERS, name, members, agrees ? members : liveMembers, Role.EDITABLE);

        int first = values.size();
        GroupLimits limits = stated.stated();
        GroupLimits present = stored == null ? GroupLimits.NONE : stored.limits();
        // The limits with which a table has created the group are no edit.
        Role role = stated.initial() == null ? Role.EDITABLE : Role.UNLISTED;
        addOrDefault(
                GroupLimits.MAX_UNAVAILABLE,
                name,
                text(limits.maxUnavailable()),
                text(present.maxUnavailable()),
                "1",
                role);
        addOrDefault(
                GroupLimits.MIN_AVAILABLE, name, text(limits.minAvailable()), text(present.minAvailable()), "0", role);
        addOrDefault(GroupLimits.PROPOSED, name, limits.proposed(), present.proposed(), false, role);
        if (stored == null) {
            agreeFrom(first);
        }
    }

    /// A group keeps the members that the files do not describe, and tables may show only a part of it.
    private boolean hasMembersOf(MachineGroup stored, MachineGroup stated) {
        Set<String> members = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        members.addAll(stored.machines());
        if (!members.containsAll(stated.machines())) {
            return false;
        }
        stated.machines().forEach(members::remove);
        return declared.isPartial() || members.stream().noneMatch(declaredMachines::contains);
    }

    private void addFailureDomains() {
        Set<String> names = new TreeSet<>(statedPlaces.failureDomains());
        names.addAll(livePlaces.failureDomains());
        for (String name : names) {
            add(
                    Placement.Kind.FAILS_TOGETHER.field(),
                    name,
                    statedPlaces.membersOf(name),
                    livePlaces.membersOf(name),
                    Role.EDITABLE);
        }
    }

    /// A table repeats the window of a row's group. If the machine follows its ring, only the ring can have been
    /// edited.
    private void addWindow(
            String name,
            @Nullable MaintenanceWindow stated,
            @Nullable MaintenanceWindow inEffect,
            boolean isOwn,
            boolean statesWindowOfRing) {
        Role role = statesWindowOfRing && !isOwn ? Role.DERIVED : Role.EDITABLE;
        values.add(new ComparedValue(new ValueKey(ValueKey.WINDOW, name), stated, inEffect, isOwn, role));
    }

    private @Nullable MaintenanceWindow windowOf(String machine) {
        return topology.find(machine)
                .map(member -> topology.unitOf(member.number()).regularWindow())
                .orElse(null);
    }

    private void add(String field, String owner, @Nullable Object stated, @Nullable Object present, Role role) {
        if (stated != null || present != null) {
            values.add(new ComparedValue(new ValueKey(field, owner), stated, present, present != null, role));
        }
    }

    private void addOrDefault(
            String field, String owner, @Nullable Object stated, @Nullable Object present, Object fallback, Role role) {
        Object inEffect = Objects.requireNonNullElse(present, fallback);
        values.add(new ComparedValue(new ValueKey(field, owner), stated, inEffect, !inEffect.equals(fallback), role));
    }

    private void agreeFrom(int first) {
        values.subList(first, values.size())
                .replaceAll(
                        value -> new ComparedValue(value.key(), value.stated(), value.stated(), false, value.role()));
    }

    private static @Nullable String text(@Nullable MemberCount count) {
        return count == null ? null : count.toString();
    }
}
