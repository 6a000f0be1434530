package io.hotfleet.planner.topology;

import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.windows.HardwareId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the machines behind the virtual machines that hosts report: by a hardware id, or else a name, that fits only
/// one machine. Clones share their id, so their names decide, and one that no name settles counts as each machine with
/// that id.
@NullMarked
final class VmMatcher {
    private static final int GUID_CHARACTERS = 36;

    /// Tools disagree about the order of the bytes in the first three fields of an id.
    private static final Pattern SWAPPED_BYTES = Pattern.compile("(..)(..)(..)(..)-(..)(..)-(..)(..)(-.*)");

    /// By machine, the [#key] of its id; shorter if the last ones have none.
    private @Nullable String[] idOfMachine = {};

    private final Map<Integer, List<Identified>> identified = new TreeMap<>();
    private final Map<Integer, List<ReportedVm>> vmsOfHost = new HashMap<>();
    private final Set<Integer> hosts = new HashSet<>();

    record Match(Place guest, Place host, ReportedVm vm) {}

    /// @param id its [#key], which takes longer to work out than the match; null if the id identifies nothing
    private record Identified(ReportedVm vm, @Nullable String id) {}

    /// Replaces what the machine has reported before.
    void add(int machine, ReportedHardware hardware) {
        String id = hardware.id();
        if (id != null && machine >= idOfMachine.length) {
            idOfMachine = Arrays.copyOf(idOfMachine, machine + machine / 4 + 1);
        }
        if (machine < idOfMachine.length) {
            idOfMachine[machine] = id == null ? null : key(id);
        }
        if (hardware.isHost()) {
            hosts.add(machine);
        } else {
            hosts.remove(machine);
        }
        if (hardware.vms().isEmpty()) {
            vmsOfHost.remove(machine);
            identified.remove(machine);
        } else {
            vmsOfHost.put(machine, hardware.vms());
            identified.put(
                    machine,
                    hardware.vms().stream()
                            .map(vm -> new Identified(vm, idOf(vm)))
                            .toList());
        }
    }

    VmMatcher copy() {
        VmMatcher copy = new VmMatcher();
        copy.idOfMachine = idOfMachine.clone();
        copy.identified.putAll(identified);
        copy.vmsOfHost.putAll(vmsOfHost);
        copy.hosts.addAll(hosts);
        return copy;
    }

    boolean isEmpty() {
        return vmsOfHost.isEmpty();
    }

    /// See [ReportedHardware#isHost].
    Stream<Integer> hosts() {
        return hosts.stream();
    }

    Map<Integer, List<ReportedVm>> vmsOfHost() {
        return Map.copyOf(vmsOfHost);
    }

    List<Match> match(MachineIndex machines) {
        Map<String, List<Place>> byId = new HashMap<>();
        for (int machine = 1; machine < idOfMachine.length; machine++) {
            String id = idOfMachine[machine];
            if (id != null) {
                byId.computeIfAbsent(id, absent -> new ArrayList<>(1)).add(machines.place(machine));
            }
        }
        Set<String> cloned = idsOfClones();
        List<Match> matches = new ArrayList<>();
        identified.forEach((host, vms) -> {
            for (Identified entry : vms) {
                ReportedVm vm = entry.vm();
                if (vm.mayBeGuest()) {
                    String id = entry.id();
                    identify(vm, byId.getOrDefault(id, List.of()), cloned.contains(id), machines)
                            .forEach(guest -> matches.add(new Match(guest, machines.place(host), vm)));
                }
            }
        });
        Set<Place> stopped = matches.stream()
                .filter(match -> !match.vm().running())
                .map(Match::guest)
                .collect(Collectors.toSet());
        if (!stopped.isEmpty()) {
            Map<Place, List<Match>> byGuest = matches.stream()
                    .filter(match -> stopped.contains(match.guest()))
                    .collect(Collectors.groupingBy(Match::guest));
            matches.removeIf(match -> !match.vm().running()
                    && byGuest.getOrDefault(match.guest(), List.of()).stream()
                            .anyMatch(other -> outweighs(other.vm(), match.vm())));
        }
        return matches;
    }

    /// A saved or stopped guest keeps its host until it has run elsewhere. An older list does not show that, because
    /// the guest may have moved and then stopped.
    private static boolean outweighs(ReportedVm other, ReportedVm vm) {
        return !vm.running() && (other.running() ? other.sinceMs() >= vm.sinceMs() : other.ranMs() > vm.sinceMs());
    }

    /// The ids that virtual machines of different names have. One that has just moved may be on two lists.
    private Set<String> idsOfClones() {
        Map<String, String> firstNames = new HashMap<>();
        Set<String> shared = new HashSet<>();
        for (List<Identified> vms : identified.values()) {
            for (Identified entry : vms) {
                String id = entry.id();
                String name = entry.vm().name();
                if (id != null && !name.equals(firstNames.computeIfAbsent(id, absent -> name))) {
                    shared.add(id);
                }
            }
        }
        return shared;
    }

    /// @param withId the machines that have its hardware id
    /// @param isCloned whether another virtual machine has that id too
    private List<Place> identify(ReportedVm vm, List<Place> withId, boolean isCloned, MachineIndex machines) {
        if (withId.size() == 1 && !isCloned) {
            return withId;
        }
        List<Place> found = named(vm.computerName(), withId, machines);
        if (found.size() != 1) {
            found = named(vm.name(), withId, machines);
        }
        return found.size() == 1 ? found : withId;
    }

    /// The machines of this name that no hardware id rules out. A clone that has yet to enrol has no known id.
    private List<Place> named(@Nullable String name, List<Place> withId, MachineIndex machines) {
        List<Place> found = name == null ? List.of() : machines.find(name);
        return withId.isEmpty()
                ? found
                : found.stream()
                        .filter(place -> withId.contains(place) || !hasId(place.machine()))
                        .toList();
    }

    private boolean hasId(int machine) {
        return machine < idOfMachine.length && idOfMachine[machine] != null;
    }

    private static @Nullable String idOf(ReportedVm vm) {
        String id = vm.hardwareId();
        return id == null || HardwareId.identifiesNothing(id) ? null : key(id);
    }

    private static String key(String id) {
        String spelt = HardwareId.spelt(id);
        String swapped = spelt.length() == GUID_CHARACTERS
                ? SWAPPED_BYTES.matcher(spelt).replaceFirst("$4$3$2$1-$6$5-$8$7$9")
                : spelt;
        return spelt.compareTo(swapped) < 0 ? spelt : swapped;
    }
}
