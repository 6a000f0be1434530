package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.Machine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Gives each patch group of a later table a ring, if the live fleet has none for it. `apply` asks before it adds one.
///
/// The ring has the window that most of the group's rows have. It follows the last ring whose window opens no later, so
/// that it delays nobody, but it is never a ring of pilots.
@NullMarked
final class ProposedRings {

    private final Policy live;
    private Policy policy;

    ProposedRings(List<InventoryFile> files, List<Machine> machines, MachineLookup lookup, Policy live) {
        this.live = live;
        this.policy = live;
        boolean isLaterTable = files.stream().noneMatch(InventoryFile::isFleetFile)
                && TableChoices.areStated(live.tables())
                && live.rings().stream().allMatch(ring -> ring.name() != null);
        if (isLaterTable) {
            windowsByNewGroup(files, machines, lookup).forEach(this::add);
        }
    }

    /// The live policy with the new rings, which have no machines yet.
    Policy policy() {
        return policy;
    }

    DeclaredPolicy withWindows(DeclaredPolicy stated) {
        Map<String, String> windows = new TreeMap<>(policy.allRingWindows());
        windows.keySet().removeAll(live.allRingWindows().keySet());
        windows.putAll(Objects.requireNonNullElse(stated.ringWindows(), Map.of()));
        return windows.isEmpty() ? stated : stated.with(PolicySetting.RING_WINDOWS, windows);
    }

    private Map<String, List<Window>> windowsByNewGroup(
            List<InventoryFile> files, List<Machine> machines, MachineLookup lookup) {
        Map<String, Machine> byName = new HashMap<>();
        machines.forEach(machine -> byName.put(machine.name(), machine));
        Map<String, Boolean> isNew = new HashMap<>();
        Map<String, List<Window>> windows = new TreeMap<>(NaturalOrder::compare);
        files.forEach(file -> file.settings.ownRings.forEach((name, cell) -> {
            String group = String.valueOf(cell.content());
            if (isNew.computeIfAbsent(group, this::isUnknownGroup)) {
                lookup.find(name).stream()
                        .flatMap(found -> Stream.ofNullable(byName.get(found)))
                        .forEach(machine -> windows.computeIfAbsent(group, absent -> new ArrayList<>())
                                .addAll(Stream.ofNullable(machine.window()).toList()));
            }
        }));
        return windows;
    }

    private boolean isUnknownGroup(String group) {
        List<String> known = Stream.concat(
                        live.ringNames().stream(),
                        live.tables().rings().stream().flatMap(other -> Stream.ofNullable(other.group())))
                .toList();
        return Names.isValid(group)
                && !RingCells.isUnknown(group)
                && RingCells.rings(known, group).isEmpty();
    }

    private void add(String group, List<Window> stated) {
        boolean isSpellingOfAnother =
                !RingCells.rings(policy.ringNames(), group).isEmpty();
        if (isSpellingOfAnother || policy.rings().size() == Policy.RINGS_MAX) {
            return;
        }
        Optional<Window> window = CommonWindow.of(stated);
        int place = window.map(this::placeOf).orElse(policy.rings().size());
        Policy.Ring ring = new Policy.Ring(group, 0, 0).assigning(List.of());
        List<Policy.Ring> rings = new ArrayList<>(policy.rings());
        rings.add(place, place == policy.productionRing() ? ring.withoutPilots() : ring);
        Map<String, String> windows = new TreeMap<>(policy.allRingWindows());
        window.ifPresent(common -> windows.put(group, common.text()));
        policy = policy.with(PolicySetting.RINGS, rings).with(PolicySetting.RING_WINDOWS, windows);
    }

    private int placeOf(Window window) {
        long opening = CommonWindow.opening(window.resolve(policy));
        int place = policy.rings().size();
        while (place > Math.max(1, policy.productionRing()) && opensAfter(place - 1, opening)) {
            place--;
        }
        return place;
    }

    private boolean opensAfter(int ring, long opening) {
        MaintenanceWindow window = policy.windowOfRing(ring);
        return window != null && CommonWindow.opening(window) > opening;
    }
}
