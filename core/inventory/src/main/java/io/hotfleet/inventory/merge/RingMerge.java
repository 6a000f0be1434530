package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Value;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Adds the rings that machines name in their own rows and entries to the policy, and rejects contradictions.
///
/// Tables without a fleet file use the rings of the live fleet. They change only the members of those rings, and the
/// window of a ring whose members all have another one.
///
/// @param prunes whether the machines that the files omit leave the live fleet
@NullMarked
record RingMerge(
        List<InventoryFile> files,
        List<Machine> machines,
        TableChoices tables,
        Policy live,
        boolean prunes,
        Consumer<Diagnostic> warnings) {
    private static final int ERRORS_MAX = 20;

    /// @param patchGroups receives the group of each machine whose row names one; empty if its ring has that name
    DeclaredPolicy policy(
            DeclaredPolicy stated,
            MachineLookup lookup,
            UnaryOperator<String> clusterName,
            Map<String, String> patchGroups) {
        boolean usesLiveRings = files.stream().noneMatch(InventoryFile::isFleetFile)
                && live.belongsToFleet()
                && live.rings().stream().allMatch(ring -> ring.name() != null);
        List<Policy.Ring> rings = usesLiveRings ? live.rings() : Objects.requireNonNullElse(stated.rings(), List.of());
        List<String> names = rings.stream().map(Policy.Ring::name).toList();
        RingLookup ringLookup = new RingLookup(names);
        Map<String, Value.Scalar> own = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        files.forEach(file -> file.settings.ownRings.forEach((name, ring) -> {
            List<String> found = lookup.find(name);
            if (!ringLookup.namesNoRing(ring)) {
                own.put(
                        ring.place().path().startsWith("clusters[")
                                ? clusterName.apply(name)
                                : found.size() == 1 ? found.getFirst() : name,
                        ring);
            }
        }));
        Map<String, String> ringOf = otherRings(own, rings, lookup, stated.appliedTo(live, DeclaredPolicy.NONE));
        own.forEach((name, cell) ->
                ringOf.computeIfAbsent(name, absent -> ringLookup.ring(cell).orElse(null)));
        if (!ringLookup.errors().isEmpty()) {
            throw FleetInvalid.ofRows(
                    ringLookup.errors(),
                    tables.leaveOut().isEmpty() ? List.of() : List.of(SetupText.ADD_RING_OR_LEAVE_OUT.of()));
        }
        requireOneRingPerCluster(ringOf, own);
        if (usesLiveRings && tables.leaveOut().contains(TableChoices.AUTO)) {
            moveLateWindows(ringOf);
        }
        ringLookup.warnings().forEach(warnings);
        if (!tables.rings().isEmpty() || usesLiveRings || live.tables() != null) {
            Map<String, List<String>> namesakes = new HashMap<>();
            own.forEach((name, cell) -> {
                String group = String.valueOf(cell.content());
                boolean same = namesakes
                        .computeIfAbsent(group, unused -> RingCells.rings(names, group))
                        .contains(ringOf.get(name));
                patchGroups.put(name, same || !Names.isValid(group) ? "" : group);
            });
        }
        if (ringOf.isEmpty()
                && (usesLiveRings
                        || rings.stream().allMatch(ring -> assigned(ring).isEmpty()))) {
            reject(rings.stream()
                    .filter(ring -> !usesLiveRings && ring.assigned() != null)
                    .filter(ring -> files.stream().anyMatch(file -> file.settings.bareRings.contains(ring.name())))
                    .map(ring -> ringsPlace()
                            .invalid(ColumnText.WITH_OPTION.of(
                                    Message.english(
                                            "gives " + ring.name()
                                                    + " no share, machines or roles; add one, or read each machine's ring from a table"),
                                    Message.english(" with --column ring=HEADING"),
                                    ""))));
            return stated;
        }
        Set<String> described = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        machines.forEach(
                machine -> described.addAll(Arrays.asList(machine.name(), Objects.toString(machine.cluster(), ""))));
        // A machine that stays in the fleet must stay in its ring, because that gives it its window.
        if (!usesLiveRings && !prunes && TableChoices.areStated(live.tables())) {
            live.rings().stream().filter(ring -> names.contains(ring.name())).forEach(ring -> assigned(ring).stream()
                    .filter(name -> !described.contains(name))
                    .forEach(name -> ringOf.putIfAbsent(name, ring.name())));
        }
        Predicate<String> stays =
                name -> !ringOf.containsKey(name) && !(usesLiveRings && prunes && !described.contains(name));
        List<Policy.Ring> filled =
                rings.stream().map(ring -> filled(ring, stays, ringOf)).toList();
        DeclaredPolicy result = stated.with(PolicySetting.RINGS, filled);
        Map<String, String> windows = usesLiveRings ? newWindows(filled) : Map.of();
        return windows.isEmpty() ? result : result.with(PolicySetting.RING_WINDOWS, windows);
    }

    /// As in the set-up, a machine whose window opens after that of a later ring joins that ring, which would
    /// otherwise wait for it. One that is already in the ring of its group stays there.
    private void moveLateWindows(Map<String, String> ringOf) {
        Map<String, Integer> current = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        List<String> names = live.rings().stream().map(Policy.Ring::name).toList();
        live.rings().forEach(ring -> assigned(ring).forEach(name -> current.put(name, names.indexOf(ring.name()))));
        Set<List<?>> settled = machines.stream()
                .filter(machine ->
                        Objects.equals(current.get(machine.name()), names.indexOf(ringOf.get(machine.name()))))
                .map(machine -> Arrays.asList(ringOf.get(machine.name()), machine.window()))
                .collect(Collectors.toSet());
        Map<List<?>, Integer> chosen = new HashMap<>();
        DiagnosticGroups moved = new DiagnosticGroups();
        for (Machine machine : machines) {
            int own = names.indexOf(ringOf.get(machine.name()));
            List<?> kind = Arrays.asList(ringOf.get(machine.name()), machine.window());
            if (own >= 0 && machine.window() != null && !settled.contains(kind)) {
                int ring = chosen.computeIfAbsent(
                        kind, unused -> lastRingBefore(machine.window().resolve(), own));
                if (ring != own) {
                    ringOf.put(machine.name(), names.get(ring));
                    moved.add(Diagnostic.of(DiagnosticCode.RING_CHOSEN_BY_WINDOW, names.get(ring)), machine.name());
                }
            }
        }
        moved.toList().forEach(warnings);
    }

    private int lastRingBefore(MaintenanceWindow window, int own) {
        long opening = CommonWindow.opening(window);
        return IntStream.range(
                        own + 1,
                        window.equals(live.windowOfRing(own)) ? 0 : live.rings().size())
                .filter(ring ->
                        live.windowOfRing(ring) != null && CommonWindow.opening(live.windowOfRing(ring)) <= opening)
                .max()
                .orElse(own);
    }

    private void requireOneRingPerCluster(Map<String, String> ringOf, Map<String, Value.Scalar> cells) {
        Map<String, String> firstNodes = new HashMap<>();
        Map<String, Message> errors = new LinkedHashMap<>();
        for (Machine node : machines) {
            if (node.cluster() != null && cells.containsKey(node.name())) {
                String first = firstNodes.computeIfAbsent(node.cluster(), unused -> node.name());
                if (!Objects.equals(ringOf.get(first), ringOf.get(node.name()))) {
                    errors.put(
                            TableChoices.MACHINE + node.name(),
                            SetupText.NODE_RING_DIFFERS.of(
                                    node.name(), ringOf.get(node.name()), node.cluster(), ringOf.get(first)));
                }
            }
        }
        if (!errors.isEmpty()) {
            throw FleetInvalid.ofRows(errors, List.of());
        }
    }

    private static Policy.Ring filled(Policy.Ring ring, Predicate<String> stays, Map<String, String> ringOf) {
        Set<String> members = new LinkedHashSet<>();
        // Those that it has keep their places, so that the same table changes nothing.
        assigned(ring).stream()
                .filter(name -> stays.test(name) || ring.name().equals(ringOf.get(name)))
                .forEach(members::add);
        ringOf.forEach((name, chosen) -> {
            if (chosen.equals(ring.name())) {
                members.add(name);
            }
        });
        return members.isEmpty() && ring.assigned() == null ? ring : ring.assigning(List.copyOf(members));
    }

    /// The rings that the section `tables` chooses in place of a machine's patch group.
    private Map<String, String> otherRings(
            Map<String, Value.Scalar> own, List<Policy.Ring> rings, MachineLookup lookup, Policy policy) {
        Map<String, String> ringOf = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (tables.rings().isEmpty()) {
            return ringOf;
        }
        Set<String> placed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        rings.forEach(ring -> placed.addAll(assigned(ring)));
        placed.addAll(own.keySet());
        machines.stream()
                .filter(machine -> machine.cluster() != null && placed.contains(machine.name()))
                .forEach(node -> placed.add(node.cluster()));
        List<String> groups = Stream.concat(
                        rings.stream().map(Policy.Ring::name),
                        tables.rings().stream().map(TableChoices.OtherRing::group))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        Map<String, List<String>> named = new HashMap<>();
        Map<List<?>, Optional<String>> known = new HashMap<>();
        for (Machine machine : machines) {
            if (lookup.isOnlyInFleetFiles(machine.name())) {
                continue;
            }
            String group = own.containsKey(machine.name())
                    ? String.valueOf(own.get(machine.name()).content())
                    : null;
            if (group != null || !placed.contains(Objects.toString(machine.cluster(), machine.name()))) {
                known.computeIfAbsent(Arrays.asList(group, machine.window()), unused -> tables.rings().stream()
                                .filter(other -> isOf(
                                                other,
                                                group,
                                                cell -> named.computeIfAbsent(
                                                        cell, absent -> RingCells.rings(groups, cell)))
                                        && hasWindow(other, machine.window(), policy))
                                .map(TableChoices.OtherRing::ring)
                                .filter(name -> rings.stream().anyMatch(ring -> name.equals(ring.name())))
                                .findFirst())
                        .ifPresent(ring -> ringOf.put(machine.name(), ring));
            }
        }
        return ringOf;
    }

    /// @param groups returns those that a cell names
    private static boolean isOf(
            TableChoices.OtherRing other, @Nullable String cell, Function<String, List<String>> groups) {
        return (cell == null || other.group() == null)
                ? Objects.equals(cell, other.group())
                : groups.apply(cell).equals(List.of(other.group()));
    }

    private static boolean hasWindow(TableChoices.OtherRing other, @Nullable Window window, Policy policy) {
        try {
            return other.window() == null
                    || (window != null
                            && Window.parse(other.window()).resolve(policy).equals(window.resolve()));
        } catch (IllegalArgumentException scheduleIsGone) {
            return false;
        }
    }

    /// The common window of each ring whose members are all in the tables, and no longer have the ring's window.
    private Map<String, String> newWindows(List<Policy.Ring> rings) {
        Map<String, Machine> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        machines.forEach(machine -> byName.put(machine.name(), machine));
        Map<String, String> windows = new TreeMap<>();
        for (int ring = 0; ring < rings.size(); ring++) {
            MaintenanceWindow before = live.windowOfRing(ring);
            List<String> members = assigned(rings.get(ring));
            if (before != null && members.size() > 1 && members.stream().allMatch(byName::containsKey)) {
                List<Window> stated = members.stream()
                        .flatMap(name -> Stream.ofNullable(
                                Objects.requireNonNull(byName.get(name)).window()))
                        .toList();
                String name = live.ringName(ring);
                CommonWindow.of(stated)
                        .filter(common -> common.name() == null
                                && stated.stream()
                                        .distinct()
                                        .map(Window::resolve)
                                        .noneMatch(before::equals))
                        .ifPresent(common -> windows.put(name, common.text()));
            }
        }
        return windows;
    }

    private static List<String> assigned(Policy.Ring ring) {
        return Objects.requireNonNullElse(ring.assigned(), List.of());
    }

    Fleet checked(Fleet fleet) {
        Policy policy = fleet.policy();
        if (!policy.orders().isEmpty() || policy.rings().stream().anyMatch(ring -> ring.assigned() != null)) {
            Location place = last(PolicySetting.ORDER).orElseGet(this::ringsPlace);
            reject(new FleetRings(fleet, FleetRings.DEFAULT_SEED, machine -> RingUnit.Takes.UNKNOWN)
                    .conflicts().stream().map(new Location(place.file(), place.line(), "")::invalid));
        }
        return fleet;
    }

    private Location ringsPlace() {
        return last(PolicySetting.RINGS)
                .orElseGet(() -> new Location(files.getLast().name(), 1, ""));
    }

    private Optional<Location> last(PolicySetting<?> setting) {
        return files.reversed().stream()
                .map(file -> file.settings.places.get(setting.key()))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private static void reject(Stream<FleetInvalid> errors) {
        List<Message> messages = errors.limit(ERRORS_MAX)
                .flatMap(error -> error.reasons().stream())
                .toList();
        if (!messages.isEmpty()) {
            throw new FleetInvalid(messages);
        }
    }
}
