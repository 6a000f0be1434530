package io.hotfleet.planner.registry;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.Change.Subject;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.apply.Changes;
import io.hotfleet.domain.apply.PolicyDifference;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.PlacementChange;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Roster;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The one difference between two states of a fleet's policy and members. A preview shows it for the state that a
/// change would leave, and the audit trail stores it for the state that the change has left.
///
/// It covers what an export has, apart from facts. The values of a member that is added or removed are part of that
/// change. The rosters need to have only the members that may differ.
public final class FleetDifference {

    private final Side before;
    private final Side after;
    private final Changes changes = new Changes();
    /// The machines and clusters that are added or removed.
    private final Set<String> whole = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    private record Side(
            FleetDefinition definition,
            Roster roster,
            Map<String, RegisteredCluster> clusterOf,
            Map<String, String> ringOf) {

        Side(FleetDefinition definition, Roster roster) {
            this(definition, roster, roster.clusterOfNode(), definition.policy().assignedRings());
        }

        Policy policy() {
            return definition.policy();
        }
    }

    private FleetDifference(Side before, Side after) {
        this.before = before;
        this.after = after;
    }

    /// With every name; see [Changes#shortened].
    public static List<Change> between(
            FleetDefinition earlier, Roster earlierMembers, FleetDefinition later, Roster laterMembers) {
        FleetDifference difference =
                new FleetDifference(new Side(earlier, earlierMembers), new Side(later, laterMembers));
        difference.compareAll(Subject.CLUSTER, roster -> roster.clusters, difference::compare);
        difference.compareAll(Subject.MACHINE, roster -> roster.machines, difference::compare);
        difference.compareGroups();
        difference.compareNodes();
        if (!earlier.equals(later)) {
            difference.compareDefinitions();
        }
        return difference.changes.complete();
    }

    /// Equal for two previews only if they show the same.
    public static String fingerprint(List<Change> changes, List<Text> risks) {
        String shown = changes.toString() + risks.stream().map(Text::text).toList();
        return UUID.nameUUIDFromBytes(shown.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /// Those that a live fleet stores, by their fields.
    static Map<String, String> assumptions(Assumptions assumed) {
        Map<String, String> fields = new TreeMap<>();
        fields.put(
                "cumulativeInstall",
                ChangeWords.value(assumed.cumulativeInstall()).text(Locale.ENGLISH, ZoneOffset.UTC));
        fields.put("drainPerRole", ChangeWords.value(assumed.drainPerRole()).text(Locale.ENGLISH, ZoneOffset.UTC));
        fields.put(
                "hotpatchInstall", ChangeWords.value(assumed.hotpatchInstall()).text(Locale.ENGLISH, ZoneOffset.UTC));
        fields.put("restart", ChangeWords.value(assumed.restart()).text(Locale.ENGLISH, ZoneOffset.UTC));
        fields.put("roleInterruptionSeconds", new TreeMap<>(assumed.roleInterruptionSeconds()).toString());
        return fields;
    }

    private <T> void compareAll(Subject subject, Function<Roster, Map<String, T>> members, BiConsumer<T, T> compare) {
        Map<String, T> earlier = members.apply(before.roster());
        Map<String, T> later = members.apply(after.roster());
        Set<String> names = new TreeSet<>(earlier.keySet());
        later.keySet().stream().filter(name -> !earlier.containsKey(name)).forEach(names::add);
        for (String name : names) {
            T was = earlier.get(name);
            T is = later.get(name);
            if (was != null && is != null) {
                compare.accept(was, is);
                continue;
            }
            changes.add(subject, was == null ? Change.Action.ADD : Change.Action.REMOVE, name);
            whole.add(name);
        }
    }

    /// A group that is added or removed has its members as its value, unless there are too many such groups to read.
    private void compareGroups() {
        Map<String, MachineGroup> earlier = before.roster().groups;
        Map<String, MachineGroup> later = after.roster().groups;
        Set<String> names = new TreeSet<>(earlier.keySet());
        later.keySet().stream().filter(name -> !earlier.containsKey(name)).forEach(names::add);
        boolean showsMembers = names.stream()
                        .filter(name -> earlier.containsKey(name) != later.containsKey(name))
                        .count()
                <= Change.NAMES_MAX;
        for (String name : names) {
            MachineGroup was = earlier.get(name);
            MachineGroup is = later.get(name);
            Change.Action action = was == null ? Change.Action.ADD : Change.Action.REMOVE;
            if (was != null && is != null) {
                compare(was, is);
            } else if (showsMembers) {
                changes.add(new Change(Subject.GROUP, action, null, members(was), members(is), 1, List.of(name)));
            } else {
                changes.add(Subject.GROUP, action, name);
            }
        }
    }

    private static @Nullable String members(@Nullable MachineGroup group) {
        return group == null ? null : String.join(",", new TreeSet<>(group.machines()));
    }

    private void compare(RegisteredCluster was, RegisteredCluster is) {
        BiConsumer<String, Function<RegisteredCluster, @Nullable Object>> field =
                (name, value) -> compare(Subject.CLUSTER, is.name(), name, value.apply(was), value.apply(is));
        field.accept(ValueKey.WITNESS, RegisteredCluster::witness);
        field.accept(ValueKey.WITNESS_HOST, RegisteredCluster::witnessHost);
        field.accept(ValueKey.CLUSTERED_ROLES, cluster -> String.join(",", cluster.roles()));
        field.accept(ValueKey.WITHOUT_VOTE, cluster -> String.join(",", cluster.withoutVote()));
        field.accept(ValueKey.STORAGE_POOL, cluster -> cluster.mode().pool());
        field.accept(ValueKey.DYNAMIC_QUORUM, cluster -> cluster.mode().dynamic());
        List<String> names =
                Stream.concat(is.nodes().stream(), Stream.of(is.name())).toList();
        compareWindows(Subject.CLUSTER, is.name(), names, was.windowText(), is.windowText());
    }

    private void compare(RegisteredMachine was, RegisteredMachine is) {
        String name = is.name();
        compare(Subject.MACHINE, name, "product", was.product(), is.product());
        compare(Subject.MACHINE, name, "domain", was.domain(), is.domain());
        compare(Subject.MACHINE, name, ValueKey.ROLES, was.roles(), is.roles());
        compare(Subject.MACHINE, name, ValueKey.UPDATE_SOURCE, was.source(), is.source());
        RegisteredCluster former = before.clusterOf().get(name);
        RegisteredCluster present = after.clusterOf().get(name);
        boolean staysInCluster =
                former != null && present != null && former.name().equals(present.name());
        if (!staysInCluster) {
            compareWindows(
                    Subject.MACHINE,
                    name,
                    List.of(name),
                    former == null ? was.window() : former.windowText(),
                    present == null ? is.window() : present.windowText());
        }
    }

    private void compare(MachineGroup was, MachineGroup is) {
        BiConsumer<String, Function<MachineGroup, String>> field =
                (name, value) -> compare(Subject.GROUP, is.name(), name, value.apply(was), value.apply(is));
        field.accept("kind", group -> group.kind().word());
        compare(Subject.GROUP, is.name(), ValueKey.MEMBERS, members(was), members(is));
        field.accept(
                GroupLimits.MAX_UNAVAILABLE,
                group -> Objects.toString(group.limits().maxUnavailable(), "1"));
        field.accept(
                GroupLimits.MIN_AVAILABLE,
                group -> Objects.toString(group.limits().minAvailable(), "0"));
        field.accept(
                GroupLimits.PROPOSED, group -> String.valueOf(group.limits().isProposed()));
    }

    private void compareNodes() {
        for (String node : namesInEither(Side::clusterOf)) {
            RegisteredCluster was = before.clusterOf().get(node);
            RegisteredCluster is = after.clusterOf().get(node);
            compare(
                    Subject.MACHINE,
                    node,
                    ValueKey.CLUSTER,
                    was == null ? null : was.name(),
                    is == null ? null : is.name());
        }
    }

    private void compareDefinitions() {
        new PolicyDifference(before.policy(), after.policy()).all().forEach(changes::add);
        Map<String, String> assumed = assumptions(after.definition().assumptions());
        assumptions(before.definition().assumptions())
                .forEach((field, was) -> changes.compare(
                        Subject.FLEET, Change.Action.CHANGE, null, "assumptions." + field, was, assumed.get(field)));
        for (String name : namesInEither(Side::ringOf)) {
            compare(
                    Subject.MACHINE,
                    name,
                    ValueKey.RING,
                    before.ringOf().get(name),
                    after.ringOf().get(name));
        }
        for (PlacementChange moved : PlacementChange.between(
                before.policy().allPlacements(), after.policy().allPlacements())) {
            Subject subject = moved.field().equals(PlacementChange.WITNESS_PLACE) ? Subject.CLUSTER : Subject.MACHINE;
            if (!whole.contains(moved.member())) {
                compare(subject, moved.member(), moved.field(), moved.from(), moved.to());
            }
        }
        compareApplications();
    }

    private void compareApplications() {
        Applications earlier = Applications.of(before.policy().allApplications());
        Applications later = Applications.of(after.policy().allApplications());
        Set<String> machines = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        machines.addAll(later.machines());
        machines.addAll(earlier.machines());
        machines.removeIf(whole::contains);
        for (String name : machines) {
            compare(
                    Subject.MACHINE,
                    name,
                    ValueKey.APPLICATION,
                    earlier.applicationOf(name),
                    later.applicationOf(name));
            compare(
                    Subject.MACHINE,
                    name,
                    ValueKey.NEEDS,
                    String.join(",", earlier.needsOf(name)),
                    String.join(",", later.needsOf(name)));
        }
    }

    /// Without the members that are added or removed.
    private Set<String> namesInEither(Function<Side, Map<String, ?>> values) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.addAll(values.apply(after).keySet());
        names.addAll(values.apply(before).keySet());
        names.removeIf(whole::contains);
        return names;
    }

    private void compare(Subject subject, String name, String field, @Nullable Object from, @Nullable Object to) {
        changes.compare(subject, Change.Action.CHANGE, name, field, from, to);
    }

    /// @param ringNames the names under which a ring may have the subject
    private void compareWindows(
            Subject subject, String name, List<String> ringNames, @Nullable String from, @Nullable String to) {
        if (!Objects.equals(from, to)) {
            changes.add(new Change(
                    subject,
                    Change.Action.CHANGE,
                    ValueKey.WINDOW,
                    from,
                    to,
                    1,
                    List.of(name),
                    from == null ? Text.of(inheritedWindow(before, ringNames)) : null,
                    to == null ? Text.of(inheritedWindow(after, ringNames)) : null));
        }
    }

    /// It reads only the policy, so the ring of a machine that is not assigned is known only if that makes no
    /// difference.
    private static Message inheritedWindow(Side side, List<String> names) {
        Policy policy = side.policy();
        List<Optional<String>> possible = names.stream()
                .flatMap(name -> Stream.ofNullable(side.ringOf().get(name)))
                .findFirst()
                .map(List::of)
                .orElseGet(policy::ringNames)
                .stream()
                .map(ring -> Optional.ofNullable(policy.allRingWindows().get(ring)))
                .distinct()
                .toList();
        if (possible.size() > 1) {
            return ChangeText.VALUE_WINDOW_OF_RING.of();
        }
        return possible.getFirst()
                .map(window -> ChangeText.VALUE_OF_RING.of(
                        Window.of(Window.parse(window).resolve(policy)).words()))
                .orElseGet(ChangeText.VALUE_ANY_TIME::of);
    }
}
