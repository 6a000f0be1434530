package io.hotfleet.inventory.merge;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.Diagnostic.FileLocation;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.FileEvent;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.MachineEvent;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.inventory.document.Location;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/// The events and the scenario of all files. Of several `scenario` sections, the last one counts.
@NullMarked
final class EventMerge {
    private static final String NEEDS_SCENARIO =
            "is allowed only in a scenario; add a section such as `scenario: {from: 2026-10}`";

    private final List<InventoryFile> files;
    private final Conflicts warnings;
    private final List<FileEvent> events = new ArrayList<>();

    /// @param machines returns the fleet's name of a machine; empty if it was left out of the fleet
    EventMerge(
            List<InventoryFile> files,
            BiFunction<String, Location, Optional<String>> machines,
            ClusterMerge clusters,
            FailureDomains domains,
            Conflicts warnings) {
        this.warnings = warnings;
        this.files = files;
        for (InventoryFile file : files) {
            for (EventRecord row : file.events) {
                FileEvent event = row.event();
                Location place = row.place();
                Optional<FileEvent.Start> start = event.start() instanceof FileEvent.When when
                        ? machines.apply(when.machine(), place)
                                .map(name -> new FileEvent.When(when.phase(), name, when.lasts()))
                        : Optional.of(event.start());
                if (event.action() instanceof FileEvent.DomainOffline && start.isPresent()) {
                    events.addAll(
                            domains.require(event.target(), place).outage(event.place(), start.get(), event.to()));
                    continue;
                }
                Optional<String> target = event.action() instanceof FileEvent.WitnessOffline
                        ? Optional.of(clusters.withWitness(event.target(), place))
                        : machines.apply(event.target(), place);
                if (target.isPresent() && start.isPresent()) {
                    events.add(new FileEvent(event.place(), start.get(), event.to(), target.get(), event.action()));
                } else if (section().isPresent()) {
                    throw place.invalid("names a machine that cannot be simulated");
                } else {
                    warnings.add(Diagnostic.of(DiagnosticCode.EVENT_MACHINE_LEFT_OUT)
                            .about(event.target())
                            .at(event.place()));
                }
            }
        }
    }

    List<MachineEvent> rehearsed() {
        return events.stream().flatMap(event -> event.rehearsed().stream()).toList();
    }

    /// Also adds the warnings of the commands that ignore a scenario.
    ///
    /// @throws FleetInvalid if there is none, but the files state what only a scenario may
    Optional<Scenario> scenario() {
        List<FileLocation> unrehearsed = events.stream()
                .filter(event -> event.rehearsed().isEmpty())
                .map(FileEvent::place)
                .toList();
        Optional<Scenario> section = section();
        if (section.isEmpty()) {
            for (InventoryFile file : files) {
                Location coordination = file.settings.places.get(PolicySetting.COORDINATION.key());
                if (coordination != null) {
                    throw coordination.invalid(NEEDS_SCENARIO);
                }
            }
            if (!unrehearsed.isEmpty()) {
                throw new FleetInvalid(unrehearsed.getFirst()
                        + ": an event with fault, restart, whenInstalling or whenRestarting " + NEEDS_SCENARIO);
            }
            return section;
        }
        warnings.add(
                Diagnostic.of(DiagnosticCode.SCENARIO_IGNORED).at(section.get().place()));
        if (!unrehearsed.isEmpty()) {
            warnings.add(Diagnostic.of(
                            DiagnosticCode.SCENARIO_EVENTS_IGNORED,
                            Set.copyOf(unrehearsed).size())
                    .at(unrehearsed.getFirst()));
        }
        return Optional.of(section.get().with(List.copyOf(events)));
    }

    private Optional<Scenario> section() {
        return files.stream()
                .flatMap(file -> Optional.ofNullable(file.settings.scenario).stream())
                .reduce((earlier, later) -> later);
    }
}
