package io.hotfleet.assessment;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.eligibility.Route;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.domain.eligibility.Step;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Provenance;
import io.hotfleet.report.check.CheckReport.MachineLine;
import io.hotfleet.report.rehearsal.Report.Assumed;
import io.hotfleet.report.rehearsal.Report.Eligibility;
import io.hotfleet.report.rehearsal.Report.WorkItem;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The standing of every machine of a fleet. Machines of equal facts share one.
public final class Assessment {
    static final int NAMES_SHOWN_MAX = 20;
    private static final int COLLECTED_QUESTIONS_MIN = 4;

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
                fleet.clusters().stream().flatMap(Cluster::down).toList(),
                assumed(fleet.provenance()));
    }

    private static Assumed assumed(Provenance provenance) {
        Map<String, Integer> facts = new LinkedHashMap<>();
        provenance.assumed().forEach((fact, machines) -> facts.put(fact.json(), machines));
        return facts.isEmpty() ? null : new Assumed(provenance.machinesWithAssumptions(), facts);
    }

    private static Map<String, Integer> byName(Map<Gate, Integer> counts) {
        Map<String, Integer> named = new LinkedHashMap<>();
        counts.forEach((gate, count) -> named.put(gate.name(), count));
        return named;
    }

    /// What to do: the collector if much is unknown, and then the remedy that most machines need first.
    public List<WorkItem> workList() {
        List<List<WorkItemBuilder>> byStanding = new ArrayList<>();
        Map<Todo, WorkItemBuilder> byTodo = new LinkedHashMap<>();
        for (EligibilityGroup standing : standings) {
            byStanding.add(standing.gates().stream()
                    .map(gate -> byTodo.computeIfAbsent(
                            new Todo(gate.remedy(), gate.steps()), unused -> new WorkItemBuilder(gate)))
                    .distinct()
                    .toList());
        }
        for (int machine = 0; machine < groups.length; machine++) {
            boolean needsUpgrade = needsUpgrade(machine);
            for (WorkItemBuilder item : byStanding.get(groups[machine])) {
                item.add(fleet.provenance().target(fleet.machines().get(machine).name()), needsUpgrade);
            }
        }
        Stream<WorkItem> remedies = byTodo.values().stream()
                .map(WorkItemBuilder::build)
                .sorted(Comparator.comparingInt(WorkItem::machines)
                        .reversed()
                        .thenComparing(WorkItem::remedy)
                        .thenComparing(item -> item.steps().toString()));
        return Stream.concat(collection().stream(), remedies).toList();
    }

    private boolean needsUpgrade(int machine) {
        return standings.get(groups[machine]).gates().stream()
                .anyMatch(gate -> gate.remedy() == Remedy.UPGRADE_TO_SERVER_2025);
    }

    /// One item for all machines with a question that the collector answers.
    private Optional<WorkItem> collection() {
        long[] questions = standings.stream()
                .mapToLong(standing -> standing.gates().stream()
                        .filter(gate -> gate.remedy().isCollected())
                        .count())
                .toArray();
        if (LongStream.of(questions).noneMatch(count -> count >= COLLECTED_QUESTIONS_MIN)) {
            return Optional.empty();
        }
        List<String> names = IntStream.range(0, groups.length)
                .filter(machine -> questions[groups[machine]] > 0)
                .mapToObj(machine -> fleet.machines().get(machine).name())
                .toList();
        List<String> withoutUpgrade = IntStream.range(0, groups.length)
                .filter(machine -> questions[groups[machine]] > 0 && !needsUpgrade(machine))
                .mapToObj(machine -> fleet.machines().get(machine).name())
                .toList();
        int afterUpgrade = names.size() - withoutUpgrade.size();
        List<Step> steps = Remedy.COLLECT_INVENTORY.steps(Route.NONE);
        return Optional.of(new WorkItem(
                Remedy.COLLECT_INVENTORY.name(),
                false,
                names.size(),
                names.stream().limit(NAMES_SHOWN_MAX).toList(),
                Step.mainCommand(steps),
                steps,
                Map.of(),
                afterUpgrade == 0 ? null : afterUpgrade,
                afterUpgrade == 0
                        ? List.of()
                        : withoutUpgrade.stream().limit(NAMES_SHOWN_MAX).toList()));
    }

    public FleetRings rings(long seed) {
        return new FleetRings(fleet, seed, machine -> {
            Boolean eligible = of(machine).licensed();
            return eligible == null
                    ? RingUnit.Takes.UNKNOWN
                    : eligible ? RingUnit.Takes.HOTPATCH : RingUnit.Takes.CUMULATIVE;
        });
    }

    /// Every machine, in the fleet's order.
    List<MachineLine> machines(FleetRings rings) {
        Map<String, String> patchGroups = fleet.patchGroups();
        Set<String> related = fleet.related();
        List<MachineLine> lines = new ArrayList<>(groups.length);
        for (int machine = 0; machine < groups.length; machine++) {
            Machine described = fleet.machines().get(machine);
            EligibilityGroup standing = of(machine);
            lines.add(new MachineLine(
                    described.name(),
                    described.cluster(),
                    described.facts().shownProduct(),
                    standing.status().name(),
                    standing.gateNames(),
                    standing.remedyNames(),
                    described.facts().build(),
                    standing.gates(),
                    fleet.provenance().target(described.name()),
                    related.contains(described.name()),
                    rings.of(machine),
                    patchGroups.get(fleet.machines().get(machine).name())));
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
                            Diagnostic.of(DiagnosticCode.KB_NOT_IN_CATALOGUE, facts.shownProduct(), facts.kb());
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

    /// A remedy has different steps on different routes, for example on an Azure VM and on an Arc machine.
    private record Todo(Remedy remedy, List<Step> steps) {}
}
