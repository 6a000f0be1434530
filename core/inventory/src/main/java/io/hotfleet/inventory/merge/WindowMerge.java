package io.hotfleet.inventory.merge;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.ScheduleRules;
import io.hotfleet.domain.fleet.ScheduleText;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Completes the windows of the files with the fleet's zone and named schedules, and warns of those left in UTC.
///
/// A ring's window takes precedence over the default one. Rings are assigned later, so if any ring has a window, the
/// default goes to the other rings instead of the machines.
@NullMarked
final class WindowMerge {
    private final List<InventoryFile> files;
    private final DeclaredPolicy stated;
    private final Policy policy;
    private final Map<Window, Optional<Window>> resolved = new HashMap<>();
    /// The rows of a file share their windows, so each instance is hashed only once.
    private final IdentityHashMap<Window, Optional<Window>> byInstance = new IdentityHashMap<>();
    private final Set<Window> zoneless = new HashSet<>();
    private final List<String> inUtc = new ArrayList<>();

    /// @param live its zone and schedules apply where the files state none
    WindowMerge(List<InventoryFile> files, DeclaredPolicy stated, Policy live) {
        this.files = files;
        this.stated = withDefaultWindow(stated, files);
        this.policy = this.stated.appliedTo(live, DeclaredPolicy.NONE);
    }

    DeclaredPolicy stated() {
        return stated;
    }

    /// Call it first. A lenient reading only warns of an unknown name in a table.
    void check(Conflicts conflicts) {
        for (InventoryFile file : files) {
            file.settings.scheduleNames.forEach((name, value) -> {
                if (policy.scheduleName(name).isEmpty()) {
                    FleetInvalid error = unknownSchedule(name, value, policy);
                    if (file.isStrict() || file.kind == InventoryFile.Kind.FLEET_FILE) {
                        throw error;
                    }
                    conflicts.add(Diagnostic.of(DiagnosticCode.WINDOW_UNREAD, error.reason()));
                }
            });
        }
        ScheduleRules.fault(stated.ofNewFleet()).ifPresent(fault -> {
            throw place(files, fault.getKey()).invalid("is not accepted: " + fault.getValue());
        });
    }

    static FleetInvalid unknownSchedule(String name, Value value, Policy policy) {
        return value.notAccepted(ScheduleText.EXPECTED + ", or a name under schedules"
                + Value.suggestion(name, policy.allSchedules().keySet()));
    }

    /// @param own that of the machine or its cluster
    @Nullable
    Window of(String machine, @Nullable Window own, @Nullable Window byDefault) {
        Window window = own != null || stated.ringWindows() != null ? own : byDefault;
        if (window == null) {
            return null;
        }
        Optional<Window> result =
                byInstance.computeIfAbsent(window, same -> resolved.computeIfAbsent(same, this::resolve));
        if (!zoneless.isEmpty() && zoneless.contains(window)) {
            inUtc.add(machine);
        }
        return result.orElse(null);
    }

    /// @param complete the policy with the members of its rings
    /// @throws FleetInvalid if a file has hours that were not read, and one of its machines has no window
    void requireBesideUnreadHours(List<Machine> machines, MachineLookup lookup, Policy complete) {
        for (InventoryFile file : files) {
            Optional<FleetInvalid> refusal = file.columns.refusalWithoutWindow();
            if (refusal.isEmpty()) {
                continue;
            }
            Set<String> listed = new HashSet<>();
            file.machineNames().map(lookup::find).forEach(listed::addAll);
            FleetRings rings =
                    new FleetRings(machines, complete, FleetRings.DEFAULT_SEED, machine -> RingUnit.Takes.UNKNOWN);
            for (int i = 0; i < machines.size(); i++) {
                boolean hasWindow = machines.get(i).window() != null
                        || complete.allRingWindows().containsKey(Objects.toString(rings.of(i), complete.ringName(0)));
                if (!hasWindow && listed.contains(machines.get(i).name())) {
                    throw refusal.get();
                }
            }
        }
    }

    /// Call it last.
    Optional<Diagnostic> warning() {
        Policy declared = stated.ofNewFleet();
        Stream.of(
                        declared.allRingWindows().values().stream(),
                        declared.allExtraWindows().values().stream(),
                        Stream.ofNullable(declared.hotpatchSchedule()))
                .flatMap(texts -> texts)
                .forEach(text -> resolved.computeIfAbsent(Window.parse(text), this::resolve));
        if (zoneless.isEmpty() && (policy.zone() != null || stated.freezes() == null)) {
            return Optional.empty();
        }
        String likely = Stream.concat(
                        defaults(files), resolved.values().stream().flatMap(Optional::stream))
                .map(Window::zone)
                .filter(zone -> zone != null && !zone.equals("UTC"))
                .sorted()
                .findFirst()
                .orElse("Europe/Berlin");
        return Optional.of(Diagnostic.of(DiagnosticCode.WINDOW_IN_UTC, likely).about(inUtc));
    }

    private Optional<Window> resolve(Window window) {
        Optional<Window> rules = window.name() == null
                ? Optional.of(window)
                : policy.scheduleName(window.name())
                        .map(policy.allSchedules()::get)
                        .map(Window::parse);
        if (policy.zone() == null && rules.filter(found -> found.zone() == null).isPresent()) {
            zoneless.add(window);
        }
        return rules.map(unused -> Window.of(window.resolve(policy)));
    }

    private static DeclaredPolicy withDefaultWindow(DeclaredPolicy stated, List<InventoryFile> files) {
        List<Window> defaults = defaults(files).distinct().toList();
        if (stated.ringWindows() == null || stated.rings() == null || defaults.isEmpty()) {
            return stated;
        }
        if (defaults.size() > 1) {
            throw place(files, PolicySetting.RING_WINDOWS.key())
                    .invalid("have windows, so the files must agree on one window under defaults");
        }
        Map<String, String> windows = new TreeMap<>(stated.ringWindows());
        stated.rings()
                .forEach(ring ->
                        windows.putIfAbsent(ring.name(), defaults.getFirst().text()));
        return stated.with(PolicySetting.RING_WINDOWS, windows);
    }

    private static Stream<Window> defaults(List<InventoryFile> files) {
        return files.stream().flatMap(file -> Stream.ofNullable(file.settings.defaultWindow));
    }

    private static Location place(List<InventoryFile> files, String setting) {
        return files.reversed().stream()
                .flatMap(file -> Stream.ofNullable(file.settings.places.get(setting)))
                .findFirst()
                .orElseThrow();
    }
}
