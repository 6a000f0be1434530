package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.Names;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.NamePatterns;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableChoices.OtherRing;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.merge.CommonWindow;
import io.hotfleet.inventory.merge.RingCells;
import io.hotfleet.inventory.propose.PatchGroups;
import io.hotfleet.inventory.read.WindowCells;
import io.hotfleet.rehearsal.setup.PlannedMonth.Wait;
import io.hotfleet.rehearsal.setup.RingLayout.Batches;
import io.hotfleet.rehearsal.setup.RingLayout.Group;
import io.hotfleet.rehearsal.setup.RingLayout.Slot;
import io.hotfleet.rehearsal.setup.RingLayout.Stage;
import io.hotfleet.windows.MachineRole;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Turns the servers of the tables into the groups of a [RingLayout], and its stages into the rings of a policy.
///
/// Without patch groups, the named test servers or else those with the earliest window are the pilots. If neither tells
/// servers apart, a share of each role is.
final class ScheduledRings {
    private static final String TEST = "test";
    private static final String PILOT = "pilot";
    private static final String BROAD = "broad";
    private static final int FEW_PILOTS_MAX = 5;
    private static final double FEW_PILOTS_SHARE = 0.25;
    /// Stands for the window that the user has yet to give, when only the order of the groups is wanted.
    private static final String UNANSWERED = "saturday 22:00-04:00";

    /// @param notes where the rings differ from the patch groups
    /// @param stages one for each ring; none if shares make the rings
    record Draft(Policy policy, List<Message> notes, List<Stage> stages) {}

    private final FleetSetup answers;
    private final Policy base;
    private final Set<String> controllers;
    private final ControllerDomains domains;
    /// Those that a pool or an application proves. Similar names must fit into the rings as they are.
    private final List<MachineGroup> farms;

    private final RingLayout layout;
    private final List<Machine> machines;
    /// The machines of each patch group, with the test groups first.
    private final Map<String, List<Machine>> members = new LinkedHashMap<>();

    private final List<Machine> ungrouped = new ArrayList<>();
    /// The ring of the ungrouped machines, if they need their own.
    private String others = "others";

    private @Nullable List<Stage> derived;

    /// @param tables whose rings are the patch groups, unless there are so many that they share one
    /// @param base has every setting but the rings and their windows
    ScheduledRings(FleetSetup answers, Fleet tables, Policy base, List<String> controllers, YearMonth month) {
        this.answers = answers;
        this.base = base;
        this.controllers = Set.copyOf(controllers);
        this.domains = tables.controllerDomains();
        this.farms = tables.provenance().proposedGroups().stream()
                .filter(group ->
                        group.applies() && group.preselected() && group.evidence() != GroupProposal.Evidence.NAMES)
                .map(GroupProposal::group)
                .toList();
        this.layout = new RingLayout(month);
        this.machines = tables.machines();
        Map<String, String> groupOf = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Policy.Ring ring : tables.policy().rings()) {
            Stream.ofNullable(ring.assigned()).flatMap(List::stream).forEach(name -> groupOf.put(name, ring.name()));
            members.put(ring.name(), new ArrayList<>());
        }
        List<String> sharing =
                Objects.requireNonNullElse(tables.statedPolicy().tables(), TableChoices.NONE).rings().stream()
                        .map(OtherRing::group)
                        .filter(Objects::nonNull)
                        .toList();
        sharing.forEach(group -> members.put(group, new ArrayList<>()));
        Map<String, List<String>> byCell = new HashMap<>();
        tables.patchGroups()
                .forEach((machine, cell) -> byCell.computeIfAbsent(cell, unused -> RingCells.rings(sharing, cell))
                        .forEach(group -> groupOf.put(machine, group)));
        Map<String, String> groupOfCluster = new HashMap<>();
        machines.stream()
                .filter(machine -> machine.cluster() != null && groupOf.containsKey(machine.name()))
                .forEach(node -> groupOfCluster.put(node.cluster(), groupOf.get(node.name())));
        for (Machine machine : machines) {
            members.getOrDefault(groupOf.getOrDefault(machine.name(), groupOfCluster.get(machine.cluster())), ungrouped)
                    .add(machine);
        }
        members.values().removeIf(List::isEmpty);
        while (Names.find(members.keySet(), others).isPresent()) {
            others += "-2";
        }
    }

    boolean hasGroups() {
        return !members.isEmpty();
    }

    int size(String group) {
        return Objects.requireNonNull(members.get(group)).size();
    }

    /// The machines that get no window from their row or their patch group.
    List<String> withoutWindow() {
        return Stream.concat(
                        members.entrySet().stream()
                                .filter(group -> common(group.getKey()).isEmpty())
                                .flatMap(group -> group.getValue().stream()),
                        ungrouped.stream())
                .filter(machine -> machine.window() == null)
                .map(Machine::name)
                .toList();
    }

    /// The patch groups in the order of their rings.
    List<String> order() {
        List<String> chosen = ordered(List.copyOf(members.keySet()), answers.order());
        return members.isEmpty() || !chosen.isEmpty() ? chosen : suggestedOrder();
    }

    List<String> suggestedOrder() {
        return orderOf(derived());
    }

    /// Whether the user has chosen other rings than the windows give.
    boolean isReordered() {
        if (answers.order().groups().isEmpty()) {
            return false;
        }
        List<Stage> suggested = derived();
        if (answers.order().ownRings()) {
            return sharesRings(suggested) || !order().equals(orderOf(suggested));
        }
        // Version 0.5.0 listed the groups of a shared ring by their size.
        List<String> bySize = suggested.stream()
                .flatMap(stage -> stage.slots().stream())
                .filter(Slot::main)
                .map(Slot::group)
                .filter(members::containsKey)
                .toList();
        return !order().equals(orderOf(suggested)) && !order().equals(bySize);
    }

    /// Whether the user has chosen the rings, so that none may be merged.
    boolean hasChosenRings() {
        return answers.order().ownRings() || isReordered();
    }

    private boolean sharesRings(List<Stage> stages) {
        return stages.stream().anyMatch(stage -> groupsOf(stage).size() > 1);
    }

    /// The groups as the user would expect their rings; empty if the draft has these, or the user has chosen others.
    List<String> declinedOrder(Draft draft) {
        List<String> expected = PatchGroups.areNumbered(members.keySet()) ? List.copyOf(members.keySet()) : order();
        List<String> rings = draft.policy().rings().stream()
                .map(Policy.Ring::name)
                .filter(members::containsKey)
                .toList();
        boolean isPossible = expected.size() < Policy.RINGS_MAX;
        return rings.equals(expected)
                        || !isPossible
                        || !answers.order().groups().isEmpty()
                ? List.of()
                : expected;
    }

    /// The plainest policy with a ring for each group.
    Draft inOrder(List<String> order) {
        return ofPatchGroups(new FewerWaits(layout.ordered(groups(order, true)), false).plainest());
    }

    /// The most careful policy, and then the plainest.
    List<Draft> drafts() {
        if (members.isEmpty()) {
            return withoutPatchGroups();
        }
        List<Stage> stages = isReordered() ? layout.ordered(groups(order(), true)) : derived();
        return List.of(ofPatchGroups(stages), ofPatchGroups(new FewerWaits(stages, !hasChosenRings()).plainest()));
    }

    /// The draft without the waits that have made servers late; empty if only the plainest one is left.
    Optional<Draft> eased(Draft draft, NavigableMap<Integer, Wait> late) {
        if (draft.stages().isEmpty()) {
            return Optional.empty();
        }
        return new FewerWaits(draft.stages(), hasGroups() && !hasChosenRings())
                .against(late)
                .map(stages -> withStages(draft, stages));
    }

    private Draft withStages(Draft draft, List<Stage> stages) {
        return hasGroups()
                ? ofPatchGroups(stages)
                : ofPilotsAndOthers(stages, draft.policy().rings().getFirst().machines());
    }

    /// Pilots get a weeknight at the prompt pace, so sharing the earliest window must not make a whole role pilots.
    /// Empty if the user has chosen the pilots, if they are few, or if only those rings give some servers a window.
    List<Draft> promptDrafts() {
        boolean allHaveWindows = withoutWindow().isEmpty() || answers.window() != null;
        if (!members.isEmpty() || !answers.test().isEmpty() || !allHaveWindows) {
            return List.of();
        }
        List<Slot> slots = slots(BROAD, machines, false);
        return areFew(pilotsByWindow(slots)) ? List.of() : byShare(slots);
    }

    /// Whether they are a small part of the fleet, and leave a server of each role that has several.
    private boolean areFew(Set<String> pilots) {
        Map<String, List<String>> byRole = new HashMap<>();
        for (Machine machine : machines) {
            machine.facts().roles().forEach(role -> byRole.computeIfAbsent(role, unused -> new ArrayList<>())
                    .add(machine.name()));
        }
        return pilots.size() <= Math.min(FEW_PILOTS_MAX, machines.size() * FEW_PILOTS_SHARE)
                && byRole.values().stream().noneMatch(role -> role.size() > 1 && pilots.containsAll(role));
    }

    private List<String> orderOf(List<Stage> stages) {
        return stages.stream().flatMap(stage -> groupsOf(stage).stream()).toList();
    }

    private List<String> groupsOf(Stage stage) {
        return members.keySet().stream()
                .filter(group -> stage.slots().stream()
                        .anyMatch(slot -> slot.main() && slot.group().equals(group)))
                .toList();
    }

    private String name(Stage stage) {
        return groupsOf(stage).size() > 1 ? PatchGroups.ringName(groupsOf(stage)) : stage.name();
    }

    private List<Stage> derived() {
        if (derived == null) {
            derived = layout.derived(
                    groups(List.copyOf(members.keySet()), false), PatchGroups.areNumbered(members.keySet()));
        }
        return derived;
    }

    /// @param fixed whether the order is the user's, so that only the first groups can be pilots
    private List<Group> groups(List<String> order, boolean fixed) {
        Map<String, List<Slot>> slots = new LinkedHashMap<>();
        order.forEach(name ->
                slots.put(name, slots(name, Objects.requireNonNull(members.get(name)), name.equals(order.getFirst()))));
        List<String> named = (fixed
                        ? order.stream().takeWhile(PatchGroups::isPilot)
                        : order.stream().filter(PatchGroups::isPilot))
                .toList();
        String earliest = (fixed ? order : possiblePilots(order))
                .stream()
                        .min(Comparator.comparingLong(name -> fixed
                                ? 0
                                : CommonWindow.opening(Objects.requireNonNull(slots.get(name))
                                        .getFirst()
                                        .window())))
                        .orElseThrow();
        List<String> pilots = new ArrayList<>(named.isEmpty() ? List.of(earliest) : named);
        if (pilots.size() == order.size() && ungrouped.isEmpty()) {
            pilots.removeLast();
        }
        List<Group> groups = new ArrayList<>();
        slots.forEach((name, its) -> groups.add(new Group(pilots.contains(name), its)));
        if (ungrouped.isEmpty()) {
            return groups;
        }
        // Servers without a group must not become pilots, and must get the window that the user gave for them.
        List<Slot> added = slots(others, ungrouped, false);
        Slot first = added.getFirst();
        Optional<Group> host = groups.reversed().stream()
                .filter(group -> !group.pilot()
                        && (!first.followsRing()
                                || group.slots().getFirst().window().equals(first.window())))
                .max(Comparator.comparingInt(
                        group -> size(group.slots().getFirst().group())));
        host.ifPresentOrElse(
                group -> groups.set(
                        groups.indexOf(group),
                        new Group(
                                false,
                                Stream.concat(
                                                group.slots().stream(),
                                                added.stream().map(Slot::asException))
                                        .toList())),
                () -> groups.add(new Group(false, added)));
        return groups;
    }

    /// A group that has all controllers of a domain goes first only if its number says so, or no other group can.
    private List<String> possiblePilots(List<String> groups) {
        List<String> spare = groups.stream()
                .filter(group -> !hasAllControllers(Objects.requireNonNull(members.get(group))))
                .toList();
        List<String> ordinary = spare.stream().filter(PatchGroups::takesOthers).toList();
        return spare.equals(groups) || ordinary.isEmpty() || PatchGroups.areNumbered(groups) ? groups : ordinary;
    }

    private boolean hasAllControllers(List<Machine> servers) {
        Set<String> names = servers.stream().map(Machine::name).collect(Collectors.toSet());
        return domains.all().stream().anyMatch(domain -> names.containsAll(domain.controllers()));
    }

    static boolean isController(Machine machine) {
        return machine.facts().roles().contains(MachineRole.DOMAIN_CONTROLLER);
    }

    /// The servers with the earliest window. If all controllers of a domain are among them, only the first of
    /// several stays, because a bad update must not reach them all untested.
    private Set<String> pilotsByWindow(List<Slot> slots) {
        Set<String> names = upToFirstServer(slots);
        List<Machine> earliest = machines.stream()
                .filter(machine -> names.contains(machine.name()))
                .toList();
        Set<String> spared = new HashSet<>();
        for (ControllerDomains.Domain domain : domains.all()) {
            List<String> all = domain.controllers();
            if (slots.size() > 1 && names.containsAll(all)) {
                spared.addAll(all.subList(all.size() > 1 ? 1 : 0, all.size()));
            }
        }
        Set<String> waiting = earliest.stream()
                .filter(machine -> spared.contains(machine.name()))
                .map(ScheduledRings::unit)
                .collect(Collectors.toSet());
        earliest.stream()
                .filter(machine -> waiting.contains(unit(machine)))
                .map(Machine::name)
                .forEach(names::remove);
        return names;
    }

    /// The machines of the earliest window, and of the following ones until a server is among them.
    private Set<String> upToFirstServer(List<Slot> slots) {
        Set<String> servers = machines.stream()
                .filter(ScheduledRings::isServer)
                .map(Machine::name)
                .collect(Collectors.toSet());
        Set<String> names = new HashSet<>();
        for (Slot slot : slots.stream()
                .sorted(Comparator.comparingLong(one -> CommonWindow.opening(one.window())))
                .toList()) {
            names.addAll(slot.machines());
            if (servers.isEmpty() || !Collections.disjoint(servers, slot.machines())) {
                break;
            }
        }
        return names;
    }

    static boolean isServer(Machine machine) {
        return !Product.isClient(machine.facts().product());
    }

    /// Whether the fleet has servers, but only workstations would try an update before them.
    static boolean hasOnlyWorkstationsAsPilots(List<Machine> machines, Policy policy) {
        long servers = machines.stream().filter(ScheduledRings::isServer).count();
        if (servers == 0 || servers == machines.size() || policy.lastPilotRing() < 0) {
            return false;
        }
        Set<String> pilotRings = IntStream.rangeClosed(0, policy.lastPilotRing())
                .mapToObj(policy::ringName)
                .collect(Collectors.toSet());
        FleetRings rings = new FleetRings(machines, policy, FleetRings.DEFAULT_SEED, machine -> RingUnit.Takes.UNKNOWN);
        return IntStream.range(0, machines.size())
                .noneMatch(i -> isServer(machines.get(i)) && pilotRings.contains(rings.of(i)));
    }

    /// The server whose failure is likely to affect the fewest others. It is never a domain's only controller.
    private Optional<String> spareServer() {
        return machines.stream()
                .filter(ScheduledRings::isServer)
                .filter(server -> !domains.isSole(server.name()))
                .min(Comparator.comparing(
                                (Machine server) -> server.facts().roles().contains(MachineRole.HYPER_V))
                        .thenComparing(server -> controllers.contains(server.name()))
                        .thenComparing(server -> server.cluster() != null)
                        .thenComparingInt(server -> server.facts().roles().size()))
                .map(ScheduledRings::unit);
    }

    private static String unit(Machine machine) {
        return Objects.toString(machine.cluster(), machine.name());
    }

    /// The slot of the machines that follow the ring's window is the main one, or else the largest.
    private List<Slot> slots(String group, List<Machine> servers, boolean first) {
        Window ofRing = common(group).orElseGet(() -> answered(first));
        Map<Window, List<Machine>> byWindow = servers.stream()
                .collect(Collectors.groupingBy(
                        machine -> Objects.requireNonNullElse(machine.window(), ofRing),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<List<Machine>> sorted = byWindow.values().stream()
                .sorted(Comparator.<List<Machine>, Boolean>comparing(same -> !followsRing(same))
                        .thenComparingInt(same -> -same.size()))
                .toList();
        return sorted.stream()
                .map(same -> {
                    int nodes = same.stream()
                            .filter(machine -> machine.cluster() != null)
                            .collect(Collectors.groupingBy(Machine::cluster, Collectors.counting()))
                            .values()
                            .stream()
                            .mapToInt(Long::intValue)
                            .max()
                            .orElse(1);
                    int apart = (int) same.stream()
                            .map(Machine::name)
                            .filter(controllers::contains)
                            .count();
                    int turns = Math.max(apart, turnsOfFarms(same));
                    return new Slot(
                            group,
                            Objects.requireNonNullElse(same.getFirst().window(), ofRing)
                                    .resolve(),
                            same.stream().map(Machine::name).toList(),
                            Math.max(nodes, turns),
                            Math.max(nodes - 1, turns > 1 ? 1 : 0),
                            same.equals(sorted.getFirst()),
                            followsRing(same));
                })
                .toList();
    }

    /// One member goes first, and the others follow as many at a time as the limits allow.
    private int turnsOfFarms(List<Machine> servers) {
        Set<String> names = servers.stream().map(Machine::name).collect(Collectors.toSet());
        int most = 0;
        for (MachineGroup farm : farms) {
            int members = (int) farm.machines().stream().filter(names::contains).count();
            int atOnce = Math.max(1, farm.limits().spare(farm.machines().size()));
            most = Math.max(most, members == 0 ? 0 : 1 + Math.ceilDiv(members - 1, atOnce));
        }
        return most;
    }

    private static boolean followsRing(List<Machine> servers) {
        return servers.stream().anyMatch(machine -> machine.window() == null);
    }

    private Optional<Window> common(String group) {
        return CommonWindow.of(members.getOrDefault(group, List.of()).stream()
                .flatMap(machine -> Stream.ofNullable(machine.window()))
                .toList());
    }

    private Window answered(boolean first) {
        String text = first && answers.testWindow() != null ? answers.testWindow() : answers.window();
        return Window.of(
                Window.parse(Objects.requireNonNullElse(text, UNANSWERED)).resolve(base));
    }

    private Draft ofPatchGroups(List<Stage> stages) {
        List<Stage> production = stages.stream().filter(stage -> !stage.pilot()).toList();
        // The ring with the share takes the servers that have no group, now and later.
        Stage broad = production.reversed().stream()
                .max(Comparator.<Stage, Boolean>comparing(stage -> stage.slots().stream()
                                .anyMatch(slot -> (slot.main() || slot.followsRing())
                                        && slot.group().equals(others)))
                        .thenComparing(stage -> PatchGroups.takesOthers(stage.name()))
                        .thenComparingInt(Stage::machines))
                .orElseThrow();
        List<OtherRing> moved = new ArrayList<>();
        List<Message> notes = new ArrayList<>();
        members.keySet().stream()
                .filter(group ->
                        WindowCells.DAY.matcher(group).find() && common(group).isEmpty())
                .forEach(group -> notes.add(SetupText.GROUP_NAMES_DAY.of(group)));
        Map<String, String> ringOfGroup = new HashMap<>(Map.of(others, name(broad)));
        stages.forEach(stage ->
                stage.slots().stream().filter(Slot::main).forEach(slot -> ringOfGroup.put(slot.group(), name(stage))));
        for (Stage stage : stages) {
            for (Slot slot : stage.slots()) {
                String group = slot.group().equals(others) ? null : slot.group();
                if (!name(stage).equals(ringOfGroup.get(slot.group()))) {
                    moved.addFirst(new OtherRing(group, text(slot), name(stage)));
                    notes.add(SetupText.WINDOW_IN_OTHER_RING.of(
                            Window.of(slot.window()).words(), name(stage), ChangeWords.names(slot.machines())));
                } else if (group == null) {
                    notes.add(SetupText.UNGROUPED_JOIN.of(name(stage), ChangeWords.names(slot.machines())));
                } else if (slot.main() && !group.equals(name(stage))) {
                    moved.add(new OtherRing(group, null, name(stage)));
                }
            }
            if (groupsOf(stage).size() > 1) {
                notes.add(SetupText.GROUPS_SHARE_RING.of(String.join(", ", groupsOf(stage)), name(stage)));
            }
        }
        List<Policy.Ring> rings = stages.stream()
                .map(stage -> ring(stage, stage.equals(broad), List.of()))
                .map(ring -> ring.sharePercent() == 0 && ring.name().equals(name(production.getFirst()))
                        ? ring.withoutPilots()
                        : ring)
                .toList();
        TableChoices tables = Objects.requireNonNullElse(base.tables(), TableChoices.NONE);
        return new Draft(with(rings, windows(stages)).with(PolicySetting.TABLES, tables.with(moved)), notes, stages);
    }

    private List<Draft> withoutPatchGroups() {
        NamePatterns test = NamePatterns.of(answers.test());
        boolean named = !answers.test().isEmpty();
        List<Slot> slots = slots(BROAD, machines, false);
        boolean stated = machines.stream().anyMatch(machine -> machine.window() != null);
        Set<String> earliest = pilotsByWindow(slots);
        Set<String> testClusters = machines.stream()
                .filter(machine ->
                        machine.cluster() != null && (test.matches(machine.name()) || test.matches(machine.cluster())))
                .map(Machine::cluster)
                .collect(Collectors.toSet());
        Map<Boolean, List<Machine>> pilots = machines.stream()
                .collect(Collectors.partitioningBy(machine -> named
                        ? test.matches(machine.name()) || testClusters.contains(machine.cluster())
                        : earliest.contains(machine.name())));
        List<Machine> first = Objects.requireNonNull(pilots.get(true));
        List<Machine> rest = Objects.requireNonNull(pilots.get(false));
        if (!stated || first.isEmpty() || rest.isEmpty()) {
            return byShare(slots);
        }
        List<String> names =
                named ? answers.test() : first.stream().map(Machine::name).toList();
        List<Stage> stages = layout.ordered(List.of(
                new Group(true, slots(named ? TEST : PILOT, first, named)),
                new Group(false, slots(BROAD, rest, false))));
        return List.of(
                ofPilotsAndOthers(stages, names), ofPilotsAndOthers(new FewerWaits(stages, false).plainest(), names));
    }

    private Draft ofPilotsAndOthers(List<Stage> stages, List<String> pilots) {
        return new Draft(
                with(
                        List.of(ring(stages.getFirst(), false, pilots), ring(stages.getLast(), true, List.of())),
                        windows(stages)),
                answers.test().isEmpty()
                        ? List.of(SetupText.PILOTS_BY_WINDOW.of(ChangeWords.names(pilots)))
                        : List.of(),
                stages);
    }

    /// A share takes no server that is the only one of its role or product, so the ring may have to name one.
    private List<Draft> byShare(List<Slot> slots) {
        List<Draft> drafts = byShare(slots, List.of());
        return hasOnlyWorkstationsAsPilots(machines, drafts.getFirst().policy())
                ? byShare(slots, spareServer().stream().toList())
                : drafts;
    }

    /// The default rings, with and without batches.
    private List<Draft> byShare(List<Slot> slots, List<String> namedPilots) {
        Policy.Ring usual = Policy.DEFAULT_RINGS.getFirst();
        Policy.Ring pilot = new Policy.Ring(
                usual.name(), usual.sharePercent(), null, namedPilots, null, null, usual.perRole(), null, null);
        // The rings keep the window that the user gave, for the rows of later tables.
        String window = answers.window();
        Policy.Ring test =
                new Policy.Ring(TEST, 0, RingLayout.SOAK_MINUTES, answers.test(), null, null, null, null, null);
        Stream<Batches> choices =
                machines.size() >= RingLayout.BATCHED_MACHINES_MIN && layout.hasRoomFor(slots, Batches.HALVES)
                        ? Stream.of(Batches.HALVES, Batches.ONE)
                        : Stream.of(Batches.ONE);
        return choices.map(batches -> ring(BROAD, true, 0, batches, List.of()))
                .map(broad -> {
                    List<Policy.Ring> rings =
                            answers.test().isEmpty() ? List.of(pilot, broad) : List.of(test, pilot, broad);
                    Map<String, String> windows = new TreeMap<>();
                    Stream.ofNullable(window).forEach(text -> rings.forEach(ring -> windows.put(ring.name(), text)));
                    Stream.ofNullable(answers.testWindow())
                            .forEach(text -> windows.put(rings.getFirst().name(), text));
                    return new Draft(with(rings, windows), List.of(), List.of());
                })
                .toList();
    }

    private Policy.Ring ring(Stage stage, boolean broad, List<String> names) {
        return ring(name(stage), broad, stage.soakMinutes(), stage.batches(), names);
    }

    private static Policy.Ring ring(String name, boolean broad, int soakMinutes, Batches batches, List<String> names) {
        boolean batched = batches.count() > 1;
        return new Policy.Ring(
                name,
                broad ? 100 : 0,
                soakMinutes,
                names,
                null,
                null,
                null,
                batched ? 100.0 / batches.count() : null,
                batched && batches.soakMinutes() > 0 ? batches.soakMinutes() : null);
    }

    /// A ring has the window on which servers without their own depend, or else the one that most of its servers have.
    private Map<String, String> windows(List<Stage> stages) {
        Map<String, String> windows = new TreeMap<>();
        for (Stage stage : stages) {
            stage.slots().stream()
                    .filter(Slot::followsRing)
                    .findFirst()
                    .or(() -> Optional.of(stage.slots().getFirst())
                            .filter(main -> common(main.group()).isPresent()
                                    || main.machines().size() * 2 > stage.machines()))
                    .ifPresent(slot -> windows.put(name(stage), text(slot)));
        }
        return windows;
    }

    private Policy with(List<Policy.Ring> rings, Map<String, String> windows) {
        List<Policy.Ring> written = new ArrayList<>(rings);
        int lastPilots = base.with(PolicySetting.RINGS, rings).lastPilotRing();
        if (lastPilots >= 0 && rings.get(lastPilots).soak() == Policy.PILOT_SOAK_MINUTES) {
            written.set(lastPilots, rings.get(lastPilots).soaking(null));
        }
        return base.with(PolicySetting.RINGS, written)
                .with(PolicySetting.RING_WINDOWS, windows.isEmpty() ? null : windows);
    }

    /// Without the fleet's zone, so that it follows a change of that.
    private String text(Slot slot) {
        return Window.of(slot.window()).text().replace(" " + base.zoneId().getId(), "");
    }

    /// The groups in the user's order; empty if there is none.
    private static List<String> ordered(List<String> groups, GroupOrder order) {
        List<List<String>> chosen = order.groups().stream()
                .map(name -> RingCells.rings(groups, name))
                .toList();
        if (!chosen.isEmpty()
                && (chosen.size() != groups.size()
                        || !groups.stream().map(List::of).allMatch(chosen::contains))) {
            throw new InvalidInput(order.pointer(), "must name each patch group once; the tables have " + groups);
        }
        return chosen.stream().map(List::getFirst).toList();
    }
}
