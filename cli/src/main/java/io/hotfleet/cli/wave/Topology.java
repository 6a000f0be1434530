package io.hotfleet.cli.wave;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.assessment.InventoryView;
import io.hotfleet.assessment.InventoryView.InventoryMachine;
import io.hotfleet.azure.InventoryQuery;
import io.hotfleet.azure.Subscriptions;
import io.hotfleet.cli.azure.AzureMachine;
import io.hotfleet.cli.azure.Orchestration;
import io.hotfleet.domain.Product;
import io.hotfleet.stack.Failure;
import io.hotfleet.windows.HostNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The machines that Update Manager can patch, and which of them must not be down together.
public final class Topology {
    /// The most nodes that a failover cluster can have.
    private static final int GROUP_SIZE_MAX = 64;
    private static final int NAMES_SHOWN_MAX = 5;
    private static final String NOT_KEPT_APART =
            "these machines cannot be kept apart from their groups, because they match no single Azure resource";

    private final Map<String, String> machineById = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Set<String>> groups = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Set<String>> doubts = new LinkedHashMap<>();
    private final Map<String, Orchestration> unschedulable = new TreeMap<>();
    private final Set<String> indispensable = new TreeSet<>();
    private final Set<String> heldHosts = new TreeSet<>();
    private final Set<String> availabilitySets = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final List<String> ofFiles = new ArrayList<>();
    private final boolean partly;
    private boolean toldClusters;
    private int turnsOfFarms;

    /// @param partly whether a group may have members that the plan cannot keep apart
    public Topology(InventoryView inventory, boolean partly) {
        this.partly = partly;
        ofFiles.addAll(inventory.warnings());
        inventory.leftOut().forEach(name -> doubt("not in any wave, because hotfleet check excludes them", name));
        Set<String> notFound = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (InventoryMachine machine : inventory.machines()) {
            String name = machine.name();
            if (machine.facts() != null
                    && Product.isClient(
                            Objects.requireNonNullElse(machine.facts().product(), ""))) {
                doubt("not in any wave, because Update Manager does not patch Windows clients", name);
                continue;
            }
            List<String> ids = Objects.requireNonNullElse(machine.resourceIds(), List.of());
            if (ids.size() != 1) {
                requireNoCluster(machine);
                notFound.add(name);
                doubt(
                        ids.isEmpty()
                                ? "not in any wave, because they were not found in Azure"
                                : "not in any wave, because several Azure resources have their host name",
                        name);
                continue;
            }
            machineById.put(ids.getFirst(), name);
            join(Objects.requireNonNullElse(machine.cluster(), ""), ids.getFirst());
            toldClusters |= machine.cluster() != null;
            if (machine.window() != null) {
                doubt("the waves ignore the maintenance windows of these machines", name);
            }
        }
        addRelations(new FileRelations(inventory), notFound);
    }

    private void addRelations(FileRelations relations, Set<String> notFound) {
        requireNone(
                addGroupsOfFiles(relations.declared(), notFound),
                NOT_KEPT_APART,
                "use their host names and include their subscriptions");
        // Hosts and controllers are often patched by other means, so their absence from Azure stops no plan.
        Map<String, List<String>> implied = relations.implied();
        implied.values().removeIf(notFound::containsAll);
        addGroupsOfFiles(implied, notFound).forEach(member -> doubt(NOT_KEPT_APART, member));

        turnsOfFarms = relations.turnsOfFarms();
        Set<String> planned = Set.copyOf(machineById.values());
        relations.indispensableNodes().stream().filter(planned::contains).forEach(indispensable::add);
        relations.heldHosts().stream().filter(planned::contains).forEach(heldHosts::add);
        relations.stoppingHosts().stream()
                .filter(host -> planned.contains(host) && !heldHosts.contains(host))
                .forEach(host -> doubt("the restart of these hosts stops a cluster or group of their guests", host));
    }

    /// Returns the members that were not found, each with its group.
    private Set<String> addGroupsOfFiles(Map<String, List<String>> declared, Set<String> notFound) {
        HostNames names = new HostNames(machineById.values());
        Set<String> partial = new TreeSet<>();
        declared.forEach((group, members) -> {
            for (String member : members) {
                if (notFound.contains(member)) {
                    partial.add("%s (%s)".formatted(member, group));
                } else {
                    names.find(member).ifPresent(name -> groups.computeIfAbsent(group, unused -> new TreeSet<>())
                            .add(name));
                }
            }
        });
        return partial;
    }

    /// Availability sets, and the availability groups and failover cluster instances of SQL Server.
    public void addGroupsOfAzure(Subscriptions subscriptions) {
        for (AzureMachine machine : AzureMachine.all(subscriptions)) {
            String name = machineById.get(machine.id());
            if (name == null) {
                continue;
            }
            join(machine.group(), machine.id());
            availabilitySets.add(machine.group());
            if (!machine.orchestration().allowsSchedule()) {
                unschedulable.put(name, machine.orchestration());
                if (!machine.wave().isEmpty()) {
                    doubt("remove the tag hotfleet-wave from these machines, because it can stop their patching", name);
                }
            } else if (machine.orchestration() == Orchestration.UNSTATED) {
                doubt("these virtual machines have no patch mode; check that their first scheduled run succeeds", name);
            }
        }
        requireNone(
                addSqlGroups(subscriptions.query(InventoryQuery.SQL_SERVERS, SqlResource::of)),
                "not all replicas of these availability groups are among the planned machines",
                "plan their subscriptions together");
    }

    /// Removes the machines that a schedule would harm. It is called once all groups are known.
    void excludeUnschedulable() {
        Set<String> uncontrolled = new TreeSet<>();
        groups.forEach((group, members) -> {
            // Azure's automatic patching keeps the members of an availability set apart by itself.
            boolean isLeftToAzure =
                    availabilitySets.contains(group) && unschedulable.keySet().containsAll(members);
            if (members.size() > 1 && !isLeftToAzure) {
                members.stream()
                        .filter(member -> unschedulable.get(member) == Orchestration.AUTOMATIC)
                        .forEach(uncontrolled::add);
            }
        });
        requireNone(
                uncontrolled,
                "these virtual machines are patched automatically, and may restart together with another member of their group",
                "set their patch orchestration to Customer Managed Schedules");
        unschedulable.forEach((name, orchestration) -> doubt(
                orchestration == Orchestration.AUTOMATIC
                        ? "not in any wave, because they are patched automatically and a schedule would stop that; to include them, set Customer Managed Schedules"
                        : "not in any wave, because their patch mode is Manual; to include them, set Customer Managed Schedules",
                name));
        if (!indispensable.isEmpty() && !partly) {
            throw Failure.of(
                    "restarting one of these nodes would take its cluster or storage pool offline: %s; add a witness or a vote, or add --partial-groups to leave them out"
                            .formatted(some(indispensable)));
        }
        indispensable.forEach(
                name -> doubt("not in any wave, because their cluster or storage pool would go offline", name));
        heldHosts.forEach(name -> doubt(
                "not in any wave, because their restart would stop a service of their guests; move a guest, or list the service in policy.allowOutages",
                name));
        for (Set<String> excluded : List.of(unschedulable.keySet(), indispensable, heldHosts)) {
            machineById.values().removeIf(excluded::contains);
            groups.values().forEach(members -> members.removeIf(excluded::contains));
        }
    }

    private void requireNone(Set<String> names, String problem, String fix) {
        if (!names.isEmpty() && !partly) {
            throw Failure.of("%s: %s; %s, or keep them apart yourself and add --partial-groups"
                    .formatted(problem, some(names), fix));
        }
        names.forEach(name -> doubt(problem, name));
    }

    /// A replica is known by its own row, or by its name in a partner's. Returns the groups that lack some.
    private Set<String> addSqlGroups(List<SqlResource> resources) {
        Map<String, String> hosts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        resources.forEach(resource -> hosts.put(resource.id, resource.host));
        Map<String, List<String>> nodes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        resources.stream()
                .filter(resource -> !resource.networkName.isEmpty() && !resource.replicas.isEmpty())
                .forEach(resource -> nodes.put(resource.networkName, resource.replicas));
        HostNames names = new HostNames(machineById.values());
        Set<String> partial = new TreeSet<>();
        for (SqlResource resource : resources) {
            String host = hosts.getOrDefault(resource.instance(), "");
            if (resource.instance().equals(resource.id) && resource.replicas.isEmpty()) {
                join(resource.group, host);
                continue;
            }
            String group = resource.group.isEmpty() ? resource.id : resource.group;
            join(group, host);
            List<String> members = resource.replicas.stream()
                    .flatMap(name -> nodes.getOrDefault(name, List.of(name)).stream())
                    .toList();
            List<String> found =
                    members.stream().map(names::find).flatMap(Optional::stream).toList();
            groups.computeIfAbsent(group, unused -> new TreeSet<>()).addAll(found);
            if (resource.replicas.isEmpty()
                    ? host.isEmpty() || resource.group.isEmpty()
                    : found.size() < members.size()) {
                partial.add(resource.id.substring(resource.id.lastIndexOf('/') + 1) + " " + resource.replicas);
            }
        }
        return partial;
    }

    /// Groups that a person names, each as its machines with commas between them.
    public void addGroups(List<String> lists) {
        HostNames names = new HostNames(machineById.values());
        for (String list : lists) {
            Set<String> members = new TreeSet<>();
            for (String member : list.strip().split("\\s*,\\s*")) {
                members.add(names.find(member)
                        .orElseThrow(() -> Failure.badInput(
                                "--group %s: %s matches no single machine in Azure; specify its host name"
                                        .formatted(list, member))));
            }
            groups.put("--group " + list, members);
            toldClusters = true;
        }
    }

    Map<String, String> machineById() {
        return machineById;
    }

    List<Set<String>> groups() {
        groups.forEach((name, members) -> {
            if (members.size() > GROUP_SIZE_MAX) {
                throw Failure.badInput("%s has %d machines, but the limit for a group is %d"
                        .formatted(name, members.size(), GROUP_SIZE_MAX));
            }
        });
        return groups.values().stream()
                .filter(members -> members.size() > 1)
                .distinct()
                .toList();
    }

    /// A farm could be divided into other [Lanes], so what a search proves about its lanes does not hold for the farm.
    int lowerBound(Waves waves) {
        return turnsOfFarms == 0 ? waves.lowerBound() : Math.min(turnsOfFarms, waves.lowerBound());
    }

    List<String> warnings() {
        return Stream.concat(
                        ofFiles.stream(),
                        doubts.entrySet().stream().map(doubt -> doubt.getKey() + ": " + some(doubt.getValue())))
                .toList();
    }

    /// Whether a file or a person has named any.
    boolean toldClusters() {
        return toldClusters;
    }

    static String some(Collection<String> names) {
        return names.stream().limit(NAMES_SHOWN_MAX).collect(Collectors.joining(", "))
                + (names.size() > NAMES_SHOWN_MAX ? " and " + (names.size() - NAMES_SHOWN_MAX) + " more" : "");
    }

    private void join(String group, String machineId) {
        if (!group.isEmpty() && machineById.containsKey(machineId)) {
            groups.computeIfAbsent(group, unused -> new TreeSet<>()).add(machineById.get(machineId));
        }
    }

    private void doubt(String what, String name) {
        doubts.computeIfAbsent(what, unused -> new TreeSet<>()).add(name);
    }

    /// A node that is not found may be there under another name, and would then go down with its partners.
    private static void requireNoCluster(InventoryMachine machine) {
        if (machine.cluster() != null) {
            throw Failure.badInput(
                    "%s, a node of %s, matches no single machine in Azure; use its host name, or remove it from the files"
                            .formatted(machine.name(), machine.cluster()));
        }
    }

    /// An instance with its host, a replica below an instance with its group, or a SQL virtual machine with both.
    ///
    /// @param replicas names of the hosts in the group of a replica, or in the cluster of an instance
    /// @param networkName what a failover cluster instance is called as a replica; else empty
    private record SqlResource(String id, String host, String group, List<String> replicas, String networkName) {
        String instance() {
            return id.replaceFirst("(?i)/availabilityGroups/[^/]+$", "");
        }

        static SqlResource of(JsonNode row) {
            JsonNode told = row.path("properties");
            return new SqlResource(
                    row.path("id").asText(),
                    told.path("containerResourceId")
                            .asText(told.path("virtualMachineResourceId").asText("")),
                    told.path("availabilityGroupId")
                            .asText(told.path("sqlVirtualMachineGroupResourceId")
                                    .asText("")),
                    Stream.concat(
                                    told.path("replicas").findValuesAsText("replicaName").stream(),
                                    told.at("/failoverCluster/hostNames")
                                            .valueStream()
                                            .map(JsonNode::asText))
                            .map(name -> name.replaceFirst("\\\\.*", ""))
                            .sorted()
                            .toList(),
                    told.at("/failoverCluster/networkName").asText(""));
        }
    }
}
