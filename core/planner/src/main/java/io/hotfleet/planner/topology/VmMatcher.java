package io.hotfleet.planner.topology;

import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.windows.HardwareId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the machines behind the virtual machines that hosts report: by a hardware id, or else a name, that fits only
/// one machine.
@NullMarked
final class VmMatcher {
    private static final int GUID_CHARACTERS = 36;

    /// Tools disagree about the order of the bytes in the first three fields of an id.
    private static final Pattern SWAPPED_BYTES = Pattern.compile("(..)(..)(..)(..)-(..)(..)-(..)(..)(-.*)");

    private final Map<Integer, String> idOfMachine = new HashMap<>();
    private final Map<Integer, List<ReportedVm>> vmsOfHost = new TreeMap<>();

    record Match(Place guest, Place host, ReportedVm vm) {}

    void add(int machine, ReportedHardware hardware) {
        if (hardware.id() != null) {
            idOfMachine.put(machine, hardware.id());
        }
        if (!hardware.vms().isEmpty()) {
            vmsOfHost.put(machine, hardware.vms());
        }
    }

    boolean isEmpty() {
        return vmsOfHost.isEmpty();
    }

    /// A saved or stopped guest keeps its host unless it runs elsewhere. An older list does not show that, because the
    /// guest may have moved and then stopped.
    List<Match> match(MachineIndex machines) {
        Map<String, List<Place>> byId = new HashMap<>();
        idOfMachine.forEach((machine, id) ->
                byId.computeIfAbsent(key(id), absent -> new ArrayList<>(1)).add(machines.place(machine)));
        List<Match> matches = new ArrayList<>();
        vmsOfHost.forEach((host, vms) -> {
            for (ReportedVm vm : vms) {
                if (!vm.dismissed()) {
                    identify(vm, byId, machines)
                            .ifPresent(guest -> matches.add(new Match(guest, machines.place(host), vm)));
                }
            }
        });
        Map<Place, Long> seenRunning = matches.stream()
                .filter(match -> match.vm().running())
                .collect(Collectors.toMap(Match::guest, match -> match.vm().sinceMs(), Math::max));
        matches.removeIf(match -> !match.vm().running()
                && seenRunning.getOrDefault(match.guest(), Long.MIN_VALUE)
                        >= match.vm().sinceMs());
        return matches;
    }

    private static Optional<Place> identify(ReportedVm vm, Map<String, List<Place>> byId, MachineIndex machines) {
        Stream<List<Place>> withId = Stream.ofNullable(vm.hardwareId())
                .filter(id -> !HardwareId.identifiesNothing(id))
                .map(id -> byId.getOrDefault(key(id), List.of()));
        Stream<List<Place>> withName =
                Stream.of(vm.computerName(), vm.name()).filter(Objects::nonNull).map(machines::find);
        return Stream.concat(withId, withName)
                .filter(found -> found.size() == 1)
                .map(List::getFirst)
                .findFirst();
    }

    private static String key(String id) {
        String spelt = HardwareId.spelt(id);
        String swapped = spelt.length() == GUID_CHARACTERS
                ? SWAPPED_BYTES.matcher(spelt).replaceFirst("$4$3$2$1-$6$5-$8$7$9")
                : spelt;
        return spelt.compareTo(swapped) < 0 ? spelt : swapped;
    }
}
