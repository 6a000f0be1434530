package io.hotfleet.planner.ahead;

import io.hotfleet.domain.catalog.KnownIssue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.ring.RingAssignment;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.LostReleases;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.Topology;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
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
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What a change board should know about a plan. A pilot is a machine in a ring before the one that takes the rest of
/// the fleet.
final class PlanWarnings {

    private final LiveContext in;
    private final Policy policy;
    private final int mainRing;

    /// What the pilots have installed before the plan begins.
    private final Set<Update> onPilots = new HashSet<>();

    private record Update(String product, @Nullable String kb) {}

    /// @param in the fleet after the run, which may have chosen further pilots
    /// @param installed the update of each machine before the run
    PlanWarnings(LiveContext in, Map<Integer, String> installed) {
        this.in = in;
        this.policy = in.policy();
        this.mainRing = policy.productionRing();
        in.topology()
                .units()
                .filter(unit -> unit.ring() < mainRing)
                .flatMap(unit -> unit.members().stream())
                .forEach(member -> onPilots.add(new Update(member.product(), installed.get(member.number()))));
    }

    List<Diagnostic> of(List<Entry> entries) {
        List<Entry> installations = entries.stream()
                .filter(entry ->
                        entry.action() == UpdatePlan.Action.INSTALL && entry.kb() != null && !entry.onlyOthers())
                .toList();
        RingAssignment assignment = in.topology().assignment(in.plan().definition());
        List<Diagnostic> found = new ArrayList<>(assignment.warnings());
        if (policy.rings().size() == 1) {
            found.add(Diagnostic.of(DiagnosticCode.PLAN_ONE_RING));
        } else {
            rolesWithoutPilot(assignment.testServers(), found);
            updatesWithoutPilot(installations, in.plan(), found);
        }
        policy.soakWarning().ifPresent(found::add);
        found.addAll(new HostEffects(in.topology(), entries).diagnostics());
        freezes(entries, found);
        knownIssues(installations, found);
        overtaken(installations, found);
        List<Entry> timed =
                installations.stream().filter(entry -> entry.start() != null).toList();
        found.addAll(new SoakWarnings(in).of(timed));
        splitClusters(timed, found);
        groupsAtOnce(timed, found);
        installations.stream()
                .filter(Entry::forecast)
                .map(Entry::month)
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .ifPresent(month -> found.add(Diagnostic.of(DiagnosticCode.PLAN_FORECAST, month)));

        return found;
    }

    /// Those of the updates that the plan installs. An issue for which machines wait is the reason of their entries.
    private void knownIssues(List<Entry> installations, List<Diagnostic> found) {
        Map<KnownIssue, List<String>> affected = new LinkedHashMap<>();
        for (Entry entry : installations) {
            for (KnownIssue issue : in.plan().issuesOf(entry.product(), entry.kb())) {
                Set<String> roles =
                        in.topology().find(entry.name()).map(Member::roles).orElse(Set.of());
                if (issue.concerns(roles)) {
                    affected.computeIfAbsent(issue, absent -> new ArrayList<>()).add(entry.name());
                }
            }
        }
        affected.forEach((issue, machines) -> found.add(Diagnostic.of(
                        DiagnosticCode.KNOWN_ISSUE, issue.sentence(in.plan().catalogue()))
                .about(machines)));
    }

    private void freezes(List<Entry> entries, List<Diagnostic> found) {
        TreeSet<YearMonth> months = new TreeSet<>();
        for (Entry entry : policy.allFreezes().isEmpty() ? List.<Entry>of() : entries) {
            Optional.ofNullable(entry.month()).ifPresent(months::add);
            Optional.ofNullable(entry.night()).map(PatchTuesday::monthOf).ifPresent(months::add);
        }
        if (!months.isEmpty()) {
            found.addAll(
                    0, LostReleases.toFreezes(in.topology(), in.plan().definition(), months.first(), months.last()));
        }
    }

    /// A role whose machines are all in one ring has no pilot, even if that ring is the first. A role that only one
    /// test server has needs none.
    private void rolesWithoutPilot(Set<String> testServers, List<Diagnostic> found) {
        Map<String, NavigableMap<Integer, List<String>>> roles = new TreeMap<>();
        in.topology().units().forEach(unit -> {
            for (Member member : unit.members()) {
                for (String role : member.roles()) {
                    roles.computeIfAbsent(role, unused -> new TreeMap<>())
                            .computeIfAbsent(unit.ring(), unused -> new ArrayList<>())
                            .add(member.name());
                }
            }
        });
        // The assignment of rings has warned of some, and knows the cause.
        found.forEach(warning -> roles.remove(warning.arguments().getOrDefault("role", "")));
        roles.forEach((role, byRing) -> {
            List<String> earliest = byRing.firstEntry().getValue();
            boolean loneTestServer = earliest.size() == 1 && testServers.contains(earliest.getFirst());
            if ((byRing.size() == 1 && !loneTestServer) || byRing.firstKey() >= mainRing) {
                found.add(Diagnostic.of(DiagnosticCode.PLAN_ROLE_WITHOUT_PILOT, role)
                        .about(new TreeSet<>(earliest)));
            }
        });
    }

    private void updatesWithoutPilot(List<Entry> installations, FleetPlan plan, List<Diagnostic> found) {
        Map<Update, List<Entry>> byUpdate = installations.stream()
                .filter(entry -> entry.start() != null)
                .collect(Collectors.groupingBy(
                        entry -> new Update(entry.product(), entry.kb()), LinkedHashMap::new, Collectors.toList()));
        byUpdate.forEach((update, entries) -> {
            if (entries.stream().allMatch(entry -> ring(entry) >= mainRing)
                    && onPilots.stream().noneMatch(had -> contains(had, update, plan))) {
                String first = entries.getFirst().ring();
                String kb = Objects.requireNonNull(update.kb());
                Diagnostic untested = kb.startsWith(Release.FORECAST_PREFIX)
                        ? Diagnostic.of(DiagnosticCode.PLAN_EXPECTED_UPDATE_WITHOUT_PILOT, update.product(), first)
                        : Diagnostic.of(DiagnosticCode.PLAN_UPDATE_WITHOUT_PILOT, kb, update.product(), first);
                found.add(untested.about(entries.stream()
                        .filter(entry -> entry.ring().equals(first))
                        .map(Entry::name)
                        .toList()));
            }
        });
    }

    /// A hotpatch is no test of the month's cumulative update, nor the reverse.
    private static boolean contains(Update installed, Update update, FleetPlan plan) {
        Offer.Dated has = plan.row(installed.product(), installed.kb());
        Offer.Dated wanted = plan.row(update.product(), update.kb());
        return has != null
                && wanted != null
                && installed.product().equals(update.product())
                && has.appears() >= wanted.appears()
                && (has.release().patchesInMemory() == wanted.release().patchesInMemory()
                        || wanted.release().kb().equals(has.release().baseline()));
    }

    private static void overtaken(List<Entry> installations, List<Diagnostic> found) {
        Map<YearMonth, Long> nextRelease = new HashMap<>();
        Map<Map.Entry<YearMonth, String>, Set<String>> late = new LinkedHashMap<>();
        for (Entry entry : installations) {
            if (entry.start() != null && entry.month() != null) {
                YearMonth next = entry.month().plusMonths(1);
                if (Minutes.of(entry.start()) >= nextRelease.computeIfAbsent(next, RunAhead::patchTuesday)) {
                    late.computeIfAbsent(Map.entry(next, entry.ring()), unused -> new TreeSet<>())
                            .add(entry.name());
                }
            }
        }
        late.forEach((ring, machines) -> found.add(
                Diagnostic.of(DiagnosticCode.PLAN_RING_OVERTAKEN, PatchTuesday.of(ring.getKey()), ring.getValue())
                        .about(machines)));
    }

    private static void splitClusters(List<Entry> timed, List<Diagnostic> found) {
        Map<List<?>, Entry> first = new HashMap<>();
        Set<String> split = new TreeSet<>();
        for (Entry entry : timed) {
            if (entry.cluster() != null) {
                Entry earlier = first.putIfAbsent(Arrays.asList(entry.cluster(), entry.kb()), entry);
                if (earlier != null && earlier.localStart().plusDays(1).isBefore(entry.localStart())) {
                    split.add(entry.cluster());
                }
            }
        }
        if (!split.isEmpty()) {
            found.add(Diagnostic.of(DiagnosticCode.PLAN_CLUSTER_SPLIT).about(split));
        }
    }

    private void groupsAtOnce(List<Entry> timed, List<Diagnostic> found) {
        List<Dependencies.Group> groups = in.topology().dependencies().groups();
        Map<String, List<Entry>> hotpatches = timed.stream()
                .filter(entry -> !groups.isEmpty() && !entry.restart())
                .collect(Collectors.groupingBy(Entry::name));
        for (Dependencies.Group group : groups) {
            Set<String> together = new TreeSet<>();
            group.machines().stream()
                    .flatMap(machine ->
                            hotpatches
                                    .getOrDefault(in.topology().machine(machine).name(), List.of())
                                    .stream())
                    .collect(Collectors.groupingBy(entry -> entry.localStart().toInstant()))
                    .values()
                    .stream()
                    .filter(same -> same.size() > 1)
                    .flatMap(List::stream)
                    .forEach(entry -> together.add(entry.name()));
            if (!together.isEmpty()) {
                found.add(Diagnostic.of(DiagnosticCode.PLAN_GROUP_AT_ONCE, group.name())
                        .about(together));
            }
        }
    }

    private int ring(Entry entry) {
        Topology topology = in.topology();
        return topology.unitOf(topology.find(entry.name()).orElseThrow().number())
                .ring();
    }
}
