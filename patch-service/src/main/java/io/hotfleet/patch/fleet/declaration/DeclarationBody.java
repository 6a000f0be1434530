package io.hotfleet.patch.fleet.declaration;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.UpdateSource;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.patch.catalog.ReleaseOverlay;
import io.hotfleet.patch.fleet.body.ClusterBody;
import io.hotfleet.patch.fleet.body.FleetBody;
import io.hotfleet.patch.fleet.body.GroupBody;
import io.hotfleet.patch.fleet.body.MachineBody;
import io.hotfleet.patch.fleet.body.NameRules;
import io.hotfleet.patch.fleet.body.WindowBody;
import io.hotfleet.patch.fleet.registry.GroupService;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.registry.EditChoices;
import io.hotfleet.planner.registry.FleetDeclaration;
import io.hotfleet.planner.registry.ValueKey;
import io.hotfleet.planner.topology.StatedCluster;
import io.hotfleet.rest.BodyRules;
import io.hotfleet.rest.Faults;
import io.hotfleet.windows.HostName;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A live fleet as its files describe it.
///
/// @param seed assigns units to rings; used only when the fleet is created
/// @param policy see [DeclaredPolicy] for the fields that it omits
/// @param simulation absent for real machines
@NullMarked
record DeclarationBody(
        @Nullable Long seed,
        @NotNull DeclaredPolicy policy,
        @Nullable Assumptions assumptions,
        @Nullable Simulation simulation,
        @NotNull Members members,

        boolean partial,
        @Nullable List<String> keepEdits,
        @Nullable List<String> overwriteEdits,
        @Nullable List<String> renamed,
        @Nullable Map<String, List<String>> lines,
        boolean yes,
        @Nullable String fingerprint)
        implements BodyRules {

    static final int MACHINES_MAX = 100_000;
    private static final int SIMULATED_HEARTBEAT_SECONDS = 60;
    private static final String CONFLICTS_ACCEPTED =
            "must list conflicts as a dry run names them, such as ring:APP01, or all";

    DeclarationBody {
        boolean isScenario = simulation != null && simulation.until() != null;
        assumptions = assumptions == null || isScenario ? assumptions : assumptions.ofLiveFleet();
    }

    /// @param at what the fleet's clock shows when the fleet is created
    /// @param releases for this fleet only; used only when it is created
    /// @param until the end of a scenario, whose clock moves only in steps; used only when the fleet is created
    /// @param practice whether the clock waits for every decision; used only when the fleet is created
    record Simulation(
            @Schema(required = true) Instant at,

            @Schema(type = SchemaType.ARRAY, implementation = Release.class) @Nullable
            JsonNode releases,

            @Nullable Instant until,
            @Nullable Boolean practice) {

        double factor() {
            return until == null ? 1 : 0;
        }
    }

    /// The whole fleet rather than a batch, so only the size of the body limits these lists.
    ///
    /// @param machines all machines, including the nodes of the clusters
    /// @param undeclared the status of the machines that stay although they are not declared, or whose live facts
    ///     differ from the declared ones; used only to preview the next updates
    record Members(
            @Schema(required = true) List<ClusterBody> clusters,
            @Schema(required = true) List<DeclaredGroup> machines,
            @Nullable List<GroupBody> groups,
            @Nullable Map<String, Status> undeclared) {
        List<GroupBody> groupsOrNone() {
            return Objects.requireNonNullElse(groups, List.of());
        }
    }

    /// Machines with the same settings.
    ///
    /// @param kb the installed update; absent if it is unknown
    /// @param kbAssumed whether the files name no update. A new simulated machine starts with `kb`; that of a real
    ///     one is unknown until it reports
    /// @param status by all gates but the baseline; used only to preview the next updates
    /// @param window ignored for the nodes of a cluster
    /// @param facts passed on to licensing-service; either every group has them, or none
    record DeclaredGroup(
            @Schema(required = true, minItems = 1) List<String> names,
            @Schema(required = true) String product,
            @Nullable String kb,
            boolean kbAssumed,
            @Nullable String build,
            @Schema(required = true) Status status,
            @Nullable List<String> roles,
            @Nullable Window window,
            @Nullable UpdateSource updateSource,
            @Nullable Map<String, Object> facts) {

        DeclaredGroup with(List<String> otherNames, @Nullable Map<String, Object> otherFacts) {
            return new DeclaredGroup(
                    otherNames, product, kb, kbAssumed, build, status, roles, window, updateSource, otherFacts);
        }

        /// Gives these machines their own domain instead of the group's, and keeps the order of the names.
        List<DeclaredGroup> inDomains(Map<String, String> domains) {
            if (names.stream().noneMatch(domains::containsKey)) {
                return List.of(this);
            }
            List<DeclaredGroup> parts = new ArrayList<>();
            for (String name : names) {
                Map<String, Object> own = new HashMap<>(Objects.requireNonNull(facts));
                if (domains.containsKey(name)) {
                    own.put(Fact.DOMAIN.json(), domains.get(name));
                }
                parts.add(with(List.of(name), own));
            }
            return parts;
        }

        MachineBody machine(String name, @Nullable String cluster) {
            return new MachineBody(
                    name,
                    product,
                    kb == null ? Standing.Told.UNKNOWN : kb,
                    null,
                    roles,
                    cluster,
                    cluster == null ? window : null,
                    null,
                    updateSource,
                    build);
        }
    }

    @Override
    public void check(Faults faults) {
        if (policy != null) {
            FleetBody.check(faults, policy.ofNewFleet(), "/policy");
        }
        checkAll(faults, "/keepEdits", keepEdits, ValueKey.ID_SYNTAX, CONFLICTS_ACCEPTED);
        checkAll(faults, "/overwriteEdits", overwriteEdits, ValueKey.ID_SYNTAX, CONFLICTS_ACCEPTED);
        checkAll(faults, "/renamed", renamed, "[^=]+=[^=]+", "must list machines as OLD=NEW");
        if (lines != null
                && lines.values().stream()
                        .anyMatch(owners -> owners == null || owners.stream().anyMatch(Objects::isNull))) {
            faults.add("/lines", "must have a list of names for each field");
        }
        if (assumptions != null) {
            FleetBody.check(faults, assumptions);
        }
        if (simulation != null && simulation.at() == null) {
            faults.add("/simulation/at", "is missing");
        } else if (simulation != null
                && simulation.until() != null
                && !simulation.until().isAfter(simulation.at())) {
            faults.add("/simulation/until", "must be after `at`");
        }
        if (members == null || members.machines() == null || members.clusters() == null) {
            faults.add("/members", "must have clusters and machines");
        } else {
            checkClusters(faults.under("/members"), checkMachines(faults.under("/members")));
            checkGroups(faults.under("/members"));
        }
    }

    private static void checkAll(
            Faults faults, String pointer, @Nullable List<String> texts, String syntax, String accepted) {
        if (!orNone(texts).stream().allMatch(text -> text != null && text.matches(syntax))) {
            faults.add(pointer, accepted);
        }
    }

    private static List<String> orNone(@Nullable List<String> texts) {
        return Objects.requireNonNullElse(texts, List.of());
    }

    List<String> machineNames() {
        return members.machines().stream()
                .flatMap(group -> group.names().stream())
                .toList();
    }

    boolean hasFacts() {
        return members.machines().stream().anyMatch(group -> group != null && group.facts() != null);
    }

    DeclarationBody with(Map<String, Status> statuses, Map<String, String> domains) {
        List<DeclaredGroup> machines = members.machines().stream()
                .flatMap(group -> group.inDomains(domains).stream())
                .toList();
        return with(new Members(members.clusters(), machines, members.groups(), statuses));
    }

    /// Without the machines that are to stay retired, which neither service may register again.
    DeclarationBody without(Set<String> retired) {
        if (retired.isEmpty()) {
            return this;
        }
        UnaryOperator<List<String>> staying =
                names -> names.stream().filter(name -> !retired.contains(name)).toList();
        List<DeclaredGroup> machines = members.machines().stream()
                .map(one -> one.with(staying.apply(one.names()), one.facts()))
                .filter(one -> !one.names().isEmpty())
                .toList();
        List<ClusterBody> clusters = members.clusters().stream()
                .map(one -> new ClusterBody(
                        one.cluster(),
                        one.witness(),
                        one.clusteredRoles(),
                        one.window(),
                        staying.apply(one.nodes()),
                        one.withoutVote() == null ? null : staying.apply(one.withoutVote()),
                        one.witnessHost(),
                        one.storageSpacesDirect(),
                        one.dynamicQuorum()))
                .filter(one -> !one.nodes().isEmpty())
                .toList();
        return with(new Members(clusters, machines, members.groups(), members.undeclared()));
    }

    private DeclarationBody with(Members others) {
        return new DeclarationBody(
                seed,
                policy,
                assumptions,
                simulation,
                others,
                partial,
                keepEdits,
                overwriteEdits,
                renamed,
                lines,
                yes,
                fingerprint);
    }

    EditChoices choices() {
        Map<String, String> successors = new LinkedHashMap<>();
        orNone(renamed).stream()
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> successors.put(pair[0].strip(), pair[1].strip()));
        return new EditChoices(Set.copyOf(orNone(keepEdits)), Set.copyOf(orNone(overwriteEdits)), successors);
    }

    FleetDefinition ofNewFleet() {
        return new FleetDefinition(
                        Strategy.HOTPATCH,
                        null,
                        null,
                        seed,
                        policy.ofNewFleet(),
                        assumptions,
                        simulation == null ? null : ReleaseOverlay.read(simulation.releases(), "/simulation/releases"),
                        simulation == null
                                ? null
                                : new FleetDefinition.Pace(simulation.at(), simulation.factor(), simulation.practice()),
                        simulatedHeartbeatSeconds(),
                        null)
                .guarded();
    }

    /// The end of a scenario; null for any other fleet.
    @Nullable
    Instant stepsUntil() {
        return simulation == null ? null : simulation.until();
    }

    /// Real time says nothing about the nodes of a scenario, so they send no heartbeats.
    private @Nullable Integer simulatedHeartbeatSeconds() {
        return simulation == null || stepsUntil() != null ? null : SIMULATED_HEARTBEAT_SECONDS;
    }

    /// The machines that have no window, and are not in a cluster that has one.
    List<String> withoutWindow() {
        Map<String, Boolean> clusterHasWindow = new HashMap<>();
        members.clusters().forEach(cluster -> cluster.nodes()
                .forEach(node -> clusterHasWindow.put(node, cluster.window() != null)));
        List<String> names = new ArrayList<>();
        for (DeclaredGroup group : members.machines()) {
            group.names().stream()
                    .filter(name -> !clusterHasWindow.getOrDefault(name, group.window() != null))
                    .forEach(names::add);
        }
        return names;
    }

    /// @param retired those that [#without] has taken out
    FleetDeclaration declaration(boolean prune, Set<String> retired) {
        Policy stated = policy.ofNewFleet();
        Map<StatedCluster, String> clusters = new LinkedHashMap<>();
        Map<String, String> clusterOf = new HashMap<>();
        for (ClusterBody cluster : members.clusters()) {
            clusters.put(cluster.stated(WindowBody.declared(cluster.window(), stated)), cluster.toString());
            cluster.nodes().forEach(node -> clusterOf.put(node, cluster.cluster()));
        }
        List<FleetDeclaration.Machine> machines = new ArrayList<>();
        Map<String, Status> statuses = new HashMap<>(Objects.requireNonNullElse(members.undeclared(), Map.of()));
        for (DeclaredGroup group : members.machines()) {
            MaintenanceWindow window = WindowBody.declared(group.window(), stated);
            Optional<Facts> facts = Optional.ofNullable(group.facts()).map(Facts::fromJson);
            boolean guessed = facts.filter(Facts::isProductGuessed).isPresent();
            String domain = facts.map(Facts::domain).filter(HostName::isValid).orElse(null);
            for (String name : group.names()) {
                MachineBody body = group.machine(name, clusterOf.get(name));
                machines.add(new FleetDeclaration.Machine(
                        body.spec(window).withDomain(domain), group.kbAssumed(), guessed, body::fingerprint));
                statuses.putIfAbsent(name, group.status());
            }
        }
        List<MachineGroup> groups =
                members.groupsOrNone().stream().map(GroupBody::spec).toList();
        return new FleetDeclaration(
                policy,
                assumptions,
                clusters,
                machines,
                groups,
                statuses,
                simulation != null,
                prune,
                partial,
                choices(),
                linesAsSets(),
                retired);
    }

    private @Nullable Map<String, Set<String>> linesAsSets() {
        return lines == null
                ? null
                : lines.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, field -> Set.copyOf(field.getValue())));
    }

    private Set<String> checkMachines(Faults faults) {
        boolean withFacts = hasFacts();
        Set<String> names = new HashSet<>();
        for (int i = 0; i < members.machines().size(); i++) {
            Faults here = faults.under("/machines/" + i);
            DeclaredGroup group = members.machines().get(i);
            if (group == null || group.names() == null || group.status() == null) {
                here.add("", "must be an object with names, product and status");
                continue;
            }
            if (withFacts && group.facts() == null) {
                here.add("/facts", "is missing, although other machines have facts");
            }
            group.machine("any", null).check(here);
            for (String name : group.names()) {
                NameRules.check(here, "/names", name);
                if (!names.add(name)) {
                    here.add("/names", "'%s' is listed twice".formatted(name));
                }
            }
        }
        if (names.isEmpty() || names.size() > MACHINES_MAX) {
            faults.add("/machines", "must name 1 to %,d machines".formatted(MACHINES_MAX));
        }
        return names;
    }

    private void checkGroups(Faults faults) {
        List<GroupBody> groups = members.groupsOrNone();
        if (groups.size() > GroupService.GROUPS_MAX) {
            faults.add("/groups", "must list at most %,d groups".formatted(GroupService.GROUPS_MAX));
        }
        Set<String> names = new HashSet<>();
        for (int i = 0; i < groups.size(); i++) {
            Faults here = faults.under("/groups/" + i);
            GroupBody group = groups.get(i);
            if (group == null
                    || group.group() == null
                    || !names.add(group.group().toLowerCase(Locale.ROOT))) {
                here.add("", "must be an object with a unique name");
            } else {
                group.check(here);
            }
        }
    }

    private void checkClusters(Faults faults, Set<String> unclaimed) {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < members.clusters().size(); i++) {
            Faults here = faults.under("/clusters/" + i);
            ClusterBody cluster = members.clusters().get(i);
            if (cluster == null || !names.add(cluster.cluster())) {
                here.add("", "must be an object with a unique name");
                continue;
            }
            cluster.check(here);
            for (String node : Objects.requireNonNullElse(cluster.nodes(), List.<String>of())) {
                if (!unclaimed.remove(node)) {
                    here.add("/nodes", "'%s' is not among the machines, or is in two clusters".formatted(node));
                }
            }
        }
    }
}
