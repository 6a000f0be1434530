package io.hotfleet.rehearsal.scenario;

import io.hotfleet.assessment.SimulatedStart;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.RegularOffer;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.ScenarioFigure;
import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.planner.cluster.ClusterLayout;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.simulation.Hosting;
import io.hotfleet.planner.topology.ServingGroups;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import io.hotfleet.report.scenario.NodeAtEnd;
import io.hotfleet.report.scenario.ScenarioVerdict;
import io.hotfleet.report.scenario.StoryEvent;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a scenario's files state, as far as its verdict depends on it. It is stored as JSON when the scenario starts.
///
/// @param fixedBy by product, the updates that contain the fixes of the last month
public record ScenarioTerms(
        Instant start,
        Instant end,
        YearMonth lastMonth,
        long seed,
        Map<ScenarioFigure, Long> expect,
        Policy policy,
        List<Member> machines,
        List<Cluster> clusters,
        List<ClusterLayout> layouts,
        List<MachineGroup> groups,
        Map<String, List<String>> fixedBy,
        List<Hosting> hosts,
        List<FaultyTerm> faulty,
        ApplicationTerms applications) {

    /// The terms that 0.8.0 and earlier have stored lack `applications`.
    public ScenarioTerms {
        applications = Objects.requireNonNullElse(applications, ApplicationTerms.NONE);
    }

    /// @param machines those of its role and product that begin without it
    public record FaultyTerm(String place, String text, String kb, List<String> machines) {}

    /// @param window its own or its cluster's; null if it has its ring's, or none
    public record Member(
            String name, String product, int ring, @Nullable Window window) {}

    /// @throws io.hotfleet.inventory.FleetInvalid if the catalogue lacks a month, in which no update could be judged
    public static ScenarioTerms of(Fleet fleet, FleetRings rings, Catalogue catalogue) {
        Scenario scenario = Scenario.of(fleet);
        Policy policy = fleet.policy();
        List<String> ringNames = IntStream.range(0, policy.rings().size())
                .mapToObj(policy::ringName)
                .toList();
        List<Member> members = new ArrayList<>();
        Map<String, List<String>> fixedBy = new HashMap<>();
        for (Machine machine : fleet.machines()) {
            String product = machine.facts().product();
            String ring = rings.of(members.size());
            members.add(
                    new Member(machine.name(), product, ring == null ? 0 : ringNames.indexOf(ring), machine.window()));
            fixedBy.computeIfAbsent(product, absent -> fixedBy(product, scenario, catalogue));
        }
        Topology topology = PlannerInput.topology(fleet);
        List<FaultyTerm> faulty = scenario.faulty().stream()
                .map(one -> faultyTerm(one, fleet, catalogue))
                .toList();
        return new ScenarioTerms(
                scenario.start(),
                scenario.end(),
                scenario.to(),
                scenario.seed(),
                limits(scenario, harmedMax(policy, members, faulty)),
                policy,
                members,
                fleet.clusters(),
                PlannerInput.layouts(fleet),
                ServingGroups.of(topology).stream()
                        .map(Dependencies.Group::spec)
                        .toList(),
                fixedBy,
                PlannerInput.hosts(fleet, topology),
                faulty,
                ApplicationTerms.of(scenario, topology));
    }

    /// The default limits, unless the scenario states others. A faulty update may leave machines without their month.
    private static Map<ScenarioFigure, Long> limits(Scenario scenario, long harmedMax) {
        Map<ScenarioFigure, Long> limits = new EnumMap<>(ScenarioFigure.class);
        limits.put(ScenarioFigure.QUORUM_LOSSES, 0L);
        limits.put(ScenarioFigure.GROUPS_DOWN, 0L);
        limits.put(ScenarioFigure.SERVICE_DOWN_MINUTES, 0L);
        limits.put(ScenarioFigure.RESTARTS_OUTSIDE_WINDOWS, 0L);
        if (scenario.faulty().isEmpty()) {
            limits.put(ScenarioFigure.NOT_UPDATED, 0L);
        } else {
            limits.put(ScenarioFigure.HARMED, harmedMax);
        }
        if (!scenario.reconnecting().doesNotReconnect().isEmpty()) {
            limits.put(ScenarioFigure.NOT_RECONNECTED, 0L);
        }
        limits.putAll(scenario.expect());
        return limits;
    }

    /// As many as there are pilots that a faulty update can harm. If it can harm none, one machine has to stand in.
    private static long harmedMax(Policy policy, List<Member> members, List<FaultyTerm> faulty) {
        if (policy.lastPilotRing() < 0) {
            return 0;
        }
        Set<String> exposed =
                faulty.stream().flatMap(term -> term.machines().stream()).collect(Collectors.toSet());
        return Math.max(
                1,
                members.stream()
                        .filter(member -> policy.isPilotRing(member.ring()) && exposed.contains(member.name()))
                        .count());
    }

    static FaultyTerm faultyTerm(Scenario.Faulty faulty, Fleet fleet, Catalogue catalogue) {
        UpdateFault fault = UpdateFault.parse("faulty", faulty.text());
        return new FaultyTerm(
                faulty.place().toString(),
                faulty.text(),
                fault.kb(),
                fleet.machines().stream()
                        .filter(machine -> fault.affects(machine.facts().roles())
                                && catalogue
                                        .find(machine.facts().product(), fault.kb())
                                        .isPresent()
                                && !SimulatedStart.has(machine.facts(), fault.kb(), catalogue))
                        .map(Machine::name)
                        .toList());
    }

    /// The verdict of a run.
    ///
    /// @param judgement without figures while the scenario runs
    public ScenarioVerdict verdict(
            String fleet,
            long run,
            Instant reached,
            ScenarioJudge.Judgement judgement,
            List<StoryEvent> story,
            List<NodeAtEnd> nodes) {
        boolean finished = !judgement.figures().isEmpty();
        Map<String, Long> limits = new TreeMap<>();
        expect.forEach((figure, limit) -> limits.put(figure.key(), limit));
        return new ScenarioVerdict(
                fleet,
                run,
                finished,
                finished ? judgement.failures().isEmpty() : null,
                start,
                end,
                finished ? end : reached,
                zone(),
                seed,
                machines.size(),
                judgement.figures(),
                limits,
                judgement.failures(),
                judgement.notes(),
                judgement.clusters(),
                story,
                nodes,
                judgement.applications());
    }

    /// Null for any time.
    @Nullable
    MaintenanceWindow window(Member member) {
        return member.window() == null
                ? policy.windowOfRing(member.ring())
                : member.window().resolve(policy);
    }

    /// The fleet's time zone, or else that of its first window.
    public String zone() {
        return Stream.concat(
                        Stream.ofNullable(policy.zone()).map(stated -> policy.zoneId()),
                        machines.stream()
                                .map(this::window)
                                .filter(Objects::nonNull)
                                .map(MaintenanceWindow::zone))
                .findFirst()
                .orElseGet(policy::zoneId)
                .getId();
    }

    private static List<String> fixedBy(String product, Scenario scenario, Catalogue catalogue) {
        for (YearMonth month : List.of(scenario.from(), scenario.to())) {
            if (catalogue.regular(product, month).isEmpty()) {
                throw scenario.invalid(
                        "includes %s, but the catalogue has no update of %s for that month%s; choose other months, or add the updates with 'hotfleet import'"
                                .formatted(
                                        month,
                                        product,
                                        catalogue
                                                .newestMonth(product)
                                                .map(" (its newest is of %s)"::formatted)
                                                .orElse("")));
            }
        }
        RegularOffer offer = catalogue.regular(product, scenario.to());
        List<Release> regular = Stream.of(offer.baseline(), offer.hotpatch(), offer.cumulative())
                .filter(Objects::nonNull)
                .toList();
        return catalogue.releases(product).stream()
                .filter(release ->
                        regular.stream().anyMatch(fix -> fix.kb().equals(release.kb()) || release.carries(fix)))
                .map(Release::kb)
                .toList();
    }

    public boolean lacksFixes(Member machine, MachineLog log) {
        return Collections.disjoint(log.running(), fixedBy.getOrDefault(machine.product(), List.of()));
    }
}
