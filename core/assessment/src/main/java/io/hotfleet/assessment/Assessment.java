package io.hotfleet.assessment;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Finding;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.report.CheckReport.MachineLine;
import io.hotfleet.report.Report.Eligibility;
import io.hotfleet.report.Report.WorkItem;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The standing of every machine of a fleet. Machines of equal facts share one.
public final class Assessment {
    static final int NAMES_SHOWN_MAX = 20;

    private final Fleet fleet;
    private final int[] groups;
    private final List<EligibilityGroup> standings;
    private final Map<String, YearMonth> catalogueEnds;

    /// @param groups index of its standing for every machine, in the fleet's order
    /// @param catalogueEnds the last month that the catalogue knows, by product
    Assessment(Fleet fleet, int[] groups, List<EligibilityGroup> standings, Map<String, YearMonth> catalogueEnds) {
        this.fleet = fleet;
        this.groups = groups;
        this.standings = List.copyOf(standings);
        this.catalogueEnds = catalogueEnds;
    }

    /// The last month that the catalogue knows, by product.
    public Map<String, String> catalogueEnds() {
        Map<String, String> shown = new TreeMap<>();
        catalogueEnds.forEach((product, month) -> shown.put(product, month.toString()));
        return shown;
    }

    /// @param machine index in the fleet's order
    public EligibilityGroup of(int machine) {
        return standings.get(groups[machine]);
    }

    public Eligibility eligibility() {
        Map<Status, Integer> counts = new TreeMap<>();
        Map<Gate, Integer> byGate = new EnumMap<>(Gate.class);
        Map<Gate, Integer> unknownByGate = new EnumMap<>(Gate.class);
        int afterFixes = 0;
        for (int machine = 0; machine < groups.length; machine++) {
            EligibilityGroup standing = of(machine);
            counts.merge(standing.status(), 1, Integer::sum);
            standing.first().ifPresent(gate -> {
                byGate.merge(gate.gate(), 1, Integer::sum);
                if (standing.status() == Status.UNKNOWN) {
                    unknownByGate.merge(gate.gate(), 1, Integer::sum);
                }
            });
            if (standing.status() == Status.ELIGIBLE || standing.fixable()) {
                afterFixes++;
            }
        }
        return new Eligibility(
                counts.getOrDefault(Status.ELIGIBLE, 0),
                afterFixes,
                counts.getOrDefault(Status.BLOCKED, 0),
                counts.getOrDefault(Status.UNKNOWN, 0),
                byName(byGate),
                byName(unknownByGate),
                fleet.clusters().stream().flatMap(Cluster::down).toList());
    }

    private static Map<String, Integer> byName(Map<Gate, Integer> counts) {
        Map<String, Integer> named = new LinkedHashMap<>();
        counts.forEach((gate, count) -> named.put(gate.name(), count));
        return named;
    }

    /// What to do, by remedy and command: what concerns most machines first.
    public List<WorkItem> workList() {
        Map<Todo, Work> byTodo = new TreeMap<>(Todo.ORDER);
        for (int machine = 0; machine < groups.length; machine++) {
            String name = fleet.machines().get(machine).name();
            Set<Todo> seen = new HashSet<>();
            for (Finding gate : of(machine).gates()) {
                Todo todo = new Todo(gate.remedy().name(), gate.command());
                if (seen.add(todo)) {
                    byTodo.computeIfAbsent(todo, unused -> new Work(gate)).add(name);
                }
            }
        }
        return byTodo.values().stream()
                .map(Work::item)
                .sorted(Comparator.comparingInt(WorkItem::machines).reversed().thenComparing(WorkItem::remedy))
                .toList();
    }

    /// Every machine, in the fleet's order.
    List<MachineLine> machines() {
        List<MachineLine> lines = new ArrayList<>(groups.length);
        for (int machine = 0; machine < groups.length; machine++) {
            Machine described = fleet.machines().get(machine);
            EligibilityGroup standing = of(machine);
            lines.add(new MachineLine(
                    described.name(),
                    described.cluster(),
                    described.facts().product(),
                    standing.status().name(),
                    standing.gateNames(),
                    standing.remedyNames(),
                    described.facts().build()));
        }
        return lines;
    }

    /// What a reader should know of how this was found.
    public List<Diagnostic> diagnostics() {
        DiagnosticGroups unknownKbs = new DiagnosticGroups();
        Diagnostic[] causes = new Diagnostic[standings.size()];
        for (int machine = 0; machine < groups.length; machine++) {
            Machine described = fleet.machines().get(machine);
            Facts facts = described.facts();
            if (!of(machine).kbKnown() && !Facts.UNKNOWN_KB.equals(facts.kb())) {
                if (causes[groups[machine]] == null) {
                    causes[groups[machine]] =
                            Diagnostic.of(DiagnosticCode.KB_NOT_IN_CATALOGUE, facts.product(), facts.kb());
                }
                unknownKbs.add(causes[groups[machine]], described.name());
            }
        }
        return Stream.concat(fleet.diagnostics().stream(), unknownKbs.toList().stream())
                .toList();
    }

    /// The order of diagnostics in reports: by message, and without duplicates.
    public static List<Diagnostic> sorted(Collection<Diagnostic> diagnostics) {
        return diagnostics.stream()
                .distinct()
                .map(diagnostic -> Map.entry(diagnostic.message(), diagnostic))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    /// What a rehearsal makes of machines of which nobody knows whether they are on track.
    public Optional<Diagnostic> unknownTracks() {
        List<String> names = new ArrayList<>();
        for (int machine = 0; machine < groups.length; machine++) {
            if (!of(machine).trackKnown()) {
                names.add(fleet.machines().get(machine).name());
            }
        }
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Diagnostic.of(DiagnosticCode.TRACK_UNKNOWN).about(names));
    }

    /// The same remedy is another command where it is done elsewhere: on an Azure VM, in a client's tenant.
    private record Todo(String remedy, String command) {
        static final Comparator<Todo> ORDER = Comparator.comparing(Todo::remedy)
                .thenComparing(Todo::command, Comparator.nullsFirst(Comparator.naturalOrder()));
    }

    private static final class Work {
        private final Finding gate;
        private final List<String> names = new ArrayList<>();
        private int machines;

        Work(Finding gate) {
            this.gate = gate;
        }

        void add(String name) {
            machines++;
            if (names.size() < NAMES_SHOWN_MAX) {
                names.add(name);
            }
        }

        WorkItem item() {
            return new WorkItem(gate.remedy().name(), gate.restart(), machines, List.copyOf(names), gate.command());
        }
    }
}
