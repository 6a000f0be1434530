package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.MachineEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The fleet file's events as events of a period, in the file's order.
///
/// An install waits until its KB has appeared. Times away that touch or overlap are one; one that began before
/// the period begins with it. What lies outside the period is left out, and is told.
///
/// @param warnings about events that are postponed or left out
public record Timeline(List<FleetEvent> events, List<Diagnostic> warnings) {
    /// @param releases finds a release by product and KB
    /// @param seenBy all releases of a product
    /// @throws InvalidInput where an event names a KB that cannot be installed
    public static Timeline of(
            Fleet fleet,
            Period period,
            BiFunction<String, String, Optional<Release>> releases,
            Function<String, Stream<Release>> seenBy) {
        Set<String> named = fleet.events().stream().map(MachineEvent::machine).collect(Collectors.toSet());
        Map<String, Machine> machines = new HashMap<>();
        fleet.machines().stream()
                .filter(machine -> named.contains(machine.name()))
                .forEach(machine -> machines.put(machine.name(), machine));
        Map<String, String> firstNodes = fleet.clusters().stream()
                .collect(Collectors.toMap(
                        Cluster::name, cluster -> cluster.nodes().getFirst()));
        List<FleetEvent> events = new ArrayList<>();
        List<Diagnostic> warnings = new ArrayList<>();
        Map<String, List<MachineEvent.Offline>> absences = new TreeMap<>();
        for (MachineEvent event : fleet.events()) {
            switch (event) {
                case MachineEvent.Offline offline -> {
                    if (isWithin(period, offline.from(), offline.to(), event, warnings)) {
                        absences.computeIfAbsent(offline.machine(), unused -> new ArrayList<>())
                                .add(offline);
                    }
                }
                case MachineEvent.WitnessOffline witness -> {
                    if (isWithin(period, witness.from(), witness.to(), event, warnings)) {
                        events.add(new FleetEvent.WitnessAway(
                                Math.max(Period.minute(period.start()), Period.minute(witness.from())),
                                firstNodes.get(witness.cluster()),
                                Math.min(Period.minute(period.settled()), Period.minute(witness.to()))));
                    }
                }
                case MachineEvent.Install install -> {
                    Release release = require(install, machines.get(install.machine()), releases);
                    Instant at = install.at();
                    if (at.isBefore(release.appears())) {
                        at = release.appears();
                        warnings.add(Diagnostic.of(DiagnosticCode.INSTALL_POSTPONED, install.kb(), install.at(), at)
                                .about(install.machine()));
                    }
                    add(
                            at,
                            period,
                            new FleetEvent.Install(Period.minute(at), install.machine(), release, false),
                            events,
                            warnings);
                }
                case MachineEvent.Upgrade upgrade -> {
                    String product = machines.get(upgrade.machine()).facts().product();
                    FeatureUpgrade.check(upgrade, machines.get(upgrade.machine()));
                    FeatureUpgrade.brings(seenBy.apply(product), upgrade.at())
                            .ifPresentOrElse(
                                    brought -> add(
                                            upgrade.at(),
                                            period,
                                            new FleetEvent.Install(
                                                    Period.minute(upgrade.at()), upgrade.machine(), brought, true),
                                            events,
                                            warnings),
                                    () -> warnings.add(Diagnostic.of(DiagnosticCode.UPGRADE_IGNORED, upgrade.at())
                                            .about(upgrade.machine())));
                }
                case MachineEvent.Change change ->
                    add(
                            change.at(),
                            period,
                            new FleetEvent.Change(Period.minute(change.at()), change.machine(), change.facts()),
                            events,
                            warnings);
            }
        }
        Set<String> withStatedReturn = fleet.events().stream()
                .filter(MachineEvent.Offline.class::isInstance)
                .map(MachineEvent::machine)
                .collect(Collectors.toSet());
        fleet.clusters().stream()
                .flatMap(Cluster::down)
                .filter(node -> !withStatedReturn.contains(node))
                .forEach(node -> {
                    absences.put(node, List.of(new MachineEvent.Offline(period.start(), period.settled(), node)));
                    warnings.add(Diagnostic.of(DiagnosticCode.NODE_STAYS_DOWN).about(node));
                });
        absences.forEach((machine, offline) -> addAbsences(machine, offline, period, events));
        return new Timeline(events, warnings);
    }

    private static Release require(
            MachineEvent.Install install, Machine machine, BiFunction<String, String, Optional<Release>> releases) {
        String product = machine.facts().product();
        Release release = releases.apply(product, install.kb())
                .orElseThrow(() -> new InvalidInput(
                        "/events",
                        install.machine() + " installs " + install.kb() + ", which the catalogue does not hold for "
                                + product + "; correct the KB, or add the release with --releases or hotfleet import"));
        if (release.releaseDate() == null) {
            throw new InvalidInput(
                    "/events", install.machine() + " installs " + install.kb() + ", whose release date is not known");
        }
        return release;
    }

    private static void add(
            Instant at, Period period, FleetEvent event, List<FleetEvent> events, List<Diagnostic> warnings) {
        if (at.isBefore(period.start()) || !at.isBefore(period.end())) {
            warnings.add(Diagnostic.of(DiagnosticCode.EVENT_OUTSIDE_PERIOD, at).about(event.machine()));
        } else {
            events.add(event);
        }
    }

    private static boolean isWithin(
            Period period, Instant from, Instant to, MachineEvent event, List<Diagnostic> warnings) {
        boolean within = to.isAfter(period.start()) && from.isBefore(period.settled());
        if (!within) {
            warnings.add(
                    Diagnostic.of(DiagnosticCode.EVENT_OUTSIDE_PERIOD, from).about(event.machine()));
        }
        return within;
    }

    /// Of outages that touch or overlap, the first decides whether the machine leaves in order.
    private static void addAbsences(
            String machine, List<MachineEvent.Offline> absences, Period period, List<FleetEvent> events) {
        List<MachineEvent.Offline> ordered = new ArrayList<>(absences);
        ordered.sort(Comparator.comparing(MachineEvent.Offline::from).thenComparing(MachineEvent.Offline::shutdown));
        List<FleetEvent.Away> joined = new ArrayList<>();
        for (MachineEvent.Offline next : ordered) {
            long from = Math.max(Period.minute(period.start()), Period.minute(next.from()));
            long to = Math.min(Period.minute(period.settled()), Period.minute(next.to()));
            if (!joined.isEmpty() && from <= joined.getLast().backMinute()) {
                FleetEvent.Away last = joined.removeLast();
                joined.add(
                        new FleetEvent.Away(last.minute(), machine, Math.max(last.backMinute(), to), last.shutdown()));
            } else {
                joined.add(new FleetEvent.Away(from, machine, to, next.shutdown()));
            }
        }
        events.addAll(joined);
    }
}
