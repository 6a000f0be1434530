package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MemberCount;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.cluster.PlacementLists;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.cluster.ClusterLayout;
import io.hotfleet.planner.cluster.ClusterLayout.Witness;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.registry.ServiceRemedies;
import io.hotfleet.planner.registry.ServiceRemedies.Move;
import io.hotfleet.planner.registry.ServiceRisks;
import io.hotfleet.planner.registry.ServiceRisks.Verdict;
import io.hotfleet.planner.topology.DeclaredTopology;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A machine exists once a test names it, except for the hosts `esx-*`, which are outside the fleet.
class ServiceRisksTest {
    private final Set<String> machines = new TreeSet<>();
    private final List<ClusterLayout> clusters = new ArrayList<>();
    private final List<MachineGroup> groups = new ArrayList<>();
    private List<Placement> placements = List.of();
    private List<String> allowed = List.of();

    @Test
    void twoPairsOnOneHostAreSpreadOverTheEmptiestHosts() {
        group("dns", GroupLimits.NONE, "dns-1", "dns-2");
        group("web", GroupLimits.NONE, "web-1", "web-2");
        place("esx-1", "dns-1", "dns-2", "web-1", "web-2");
        place("esx-2", "app-1");
        place("esx-3", "app-2");

        assertThat(rows())
                .containsExactly("dns ENDANGERED [esx-1] MOVE dns-2>esx-2", "web ENDANGERED [esx-1] MOVE web-2>esx-3");
    }

    @Test
    void aMoveDoesNotJoinThePartnersOfAnotherGroup() {
        group("web", GroupLimits.NONE, "web-1", "web-2");
        group("dns", GroupLimits.NONE, "web-2", "dns");
        place("esx-1", "web-1", "web-2");
        place("esx-2", "dns");

        assertThat(rows()).containsExactly("dns SURVIVES []", "web ENDANGERED [esx-1] MOVE web-1>esx-2");
    }

    @Test
    void aMinimumDecidesHowManyMembersAHostMayCarry() {
        group("farm", new GroupLimits(null, MemberCount.of(3), null), "rd-1", "rd-2", "rd-3", "rd-4");
        place("esx-1", "rd-1", "rd-2");
        place("esx-2", "rd-3");
        place("esx-3", "rd-4");
        assertThat(rows()).containsExactly("farm ENDANGERED [esx-1] SPREAD");

        place("esx-4", "app");
        assertThat(rows()).containsExactly("farm ENDANGERED [esx-1] MOVE rd-2>esx-4");
    }

    @Test
    void aGuestOfHyperVMovesToAnEmptyNodeAndNotToAnotherHypervisor() {
        cluster("hv", Witness.SHARE, null, "hv-1", "hv-2");
        group("web", GroupLimits.NONE, "web-1", "web-2");
        place("hv-1", "web-1", "web-2");
        place("esx-1", "app");

        assertThat(rows()).containsExactly("hv SURVIVES []", "web ENDANGERED [hv-1] MOVE web-2>hv-2");
    }

    @Test
    void aPairWithoutAWitnessOrWithItsWitnessOnANodeNeedsAnIndependentOne() {
        cluster("bare", Witness.NONE, null, "bare-1", "bare-2");
        cluster("hv", Witness.SHARE, "fs", "hv-1", "hv-2");
        place("hv-1", "fs");

        assertThat(rows()).hasSize(2).allMatch(row -> row.matches("\\w+ ENDANGERED \\[\\w+-\\d.*] WITNESS"));
    }

    @Test
    void aGroupThatRepeatsAClusterHasNoVerdictUnlessItHasAMinimumOrOtherMembers() {
        cluster("sql", Witness.SHARE, null, "sql-1", "sql-2", "sql-3");
        group("same", GroupLimits.NONE, "sql-1", "sql-2", "sql-3");
        group("some", GroupLimits.NONE, "sql-1", "sql-2");
        group("strict", new GroupLimits(null, MemberCount.of(2), null), "sql-1", "sql-2", "sql-3");

        assertThat(rows()).map(row -> row.substring(0, row.indexOf(' '))).containsExactly("sql", "some", "strict");
    }

    @Test
    void guessesPrecautionsAndAllowedOutagesAreNoDanger() {
        group("allowed", GroupLimits.NONE, "a-1", "a-2");
        group("guess", GroupLimits.PROPOSAL, "a-1", "a-2");
        group(GroupNames.NAMED_LIKE_CONTROLLERS, GroupLimits.NONE, "a-1", "a-2");
        place("esx-1", "a-1", "a-2");
        allowed = List.of("Allowed");

        assertThat(rows())
                .containsExactly(
                        "allowed ALLOWED [esx-1]", "guess GUESS [esx-1]", "named-like-controllers NO_SERVICE []");
    }

    @Test
    void aServiceSurvivesOnlyIfEveryMembersHostIsKnown() {
        cluster("hv", Witness.SHARE, null, "hv-1", "hv-2");
        group("web", GroupLimits.NONE, "web-1", "web-2");
        place("hv-1", "web-1");
        assertThat(rows()).contains("web HOSTS_UNKNOWN []");

        place("hv", "web-2");
        assertThat(rows()).contains("web HOSTS_UNKNOWN []");

        place("hv-2", "web-2");
        assertThat(rows()).contains("web SURVIVES []");
    }

    @Test
    void eachDomainIsJudgedAloneAndOneControllerIsADanger() {
        place("esx-1", "dc1.corp.example", "dc2.corp.example");
        place("esx-2", "dc1.lab.example");
        assertThat(rows())
                .containsExactly(
                        "domain-controllers.corp.example ENDANGERED [esx-1] MOVE dc2.corp.example>esx-2",
                        "domain-controllers.lab.example ENDANGERED [esx-2] MEMBER");

        allowed = List.of("domain-controllers");
        assertThat(rows()).hasSize(2).allMatch(row -> row.contains("ALLOWED"));
    }

    @Test
    void theMovesOfRandomFleetsCureTheirServicesAndEndangerNoOther() {
        int cured = 0;
        for (int seed = 0; seed < 300; seed++) {
            ServiceRisksTest fleet = randomFleet(new Random(seed));
            ServiceRisks before = fleet.risks();
            ServiceRemedies remedies = ServiceRemedies.of(before);
            Set<String> incurable = new TreeSet<>();
            for (ServiceRisks.Risk risk : before.all()) {
                List<Move> moves = moves(remedies, risk);
                moves.forEach(move -> fleet.place(move.to(), move.machine()));
                if (!moves.isEmpty()) {
                    cured++;
                } else if (risk.verdict() == Verdict.ENDANGERED) {
                    incurable.add(risk.service().name());
                }
            }

            assertThat(fleet.risks().all())
                    .as("seed %d", seed)
                    .filteredOn(risk -> risk.verdict() == Verdict.ENDANGERED)
                    .map(risk -> risk.service().name())
                    .allMatch(incurable::contains);
        }
        assertThat(cured).isGreaterThan(100);
    }

    private static ServiceRisksTest randomFleet(Random random) {
        ServiceRisksTest fleet = new ServiceRisksTest();
        String kind = random.nextBoolean() ? "esx-" : "hv-";
        if (kind.equals("hv-")) {
            fleet.cluster("hv", random.nextBoolean() ? Witness.SHARE : Witness.NONE, null, "hv-0", "hv-1");
        }
        List<String> guests =
                IntStream.range(0, 12).mapToObj(i -> "vm-" + i).collect(Collectors.toCollection(ArrayList::new));
        int hosts = 2 + random.nextInt(4);
        guests.forEach(guest -> fleet.place(kind + random.nextInt(hosts), guest));
        fleet.cluster("sql", Witness.SHARE, "vm-2", "vm-0", "vm-1");
        for (int group = 0; group < 4; group++) {
            Collections.shuffle(guests, random);
            int size = 2 + random.nextInt(3);
            GroupLimits limits = new GroupLimits(null, MemberCount.of(random.nextInt(size)), null);
            fleet.group("g" + group, limits, guests.subList(0, size).toArray(String[]::new));
        }
        return fleet;
    }

    private void group(String name, GroupLimits limits, String... members) {
        machines.addAll(List.of(members));
        groups.add(new MachineGroup(name, MachineGroup.Kind.GENERAL, List.of(members), limits));
    }

    private void cluster(String name, Witness witness, String witnessHost, String... nodes) {
        machines.addAll(List.of(nodes));
        clusters.add(new ClusterLayout(name, List.of(nodes), List.of(), witness, witnessHost, Quorum.Mode.DEFAULT, 0));
    }

    private void place(String host, String... guests) {
        machines.addAll(List.of(guests));
        if (host.startsWith("hv-")) {
            machines.add(host);
        }
        placements = PlacementLists.merged(placements, List.of(Placement.on(host, List.of(guests), List.of())));
    }

    private ServiceRisks risks() {
        Policy policy =
                Policy.DEFAULT.with(PolicySetting.PLACEMENTS, placements).with(PolicySetting.ALLOW_OUTAGES, allowed);
        List<DeclaredTopology.Server> servers = machines.stream()
                .map(name -> new DeclaredTopology.Server(
                        name,
                        "windows-server-2025",
                        name.startsWith("dc") ? List.of("domain-controller") : List.of(),
                        null))
                .toList();
        Topology topology = DeclaredTopology.of(servers, clusters, groups, policy);
        return ServiceRisks.of(topology, policy);
    }

    private List<String> rows() {
        ServiceRisks risks = risks();
        ServiceRemedies remedies = ServiceRemedies.of(risks);
        return risks.all().stream()
                .map(risk -> Stream.of(
                                Stream.of(risk.service().name(), risk.verdict(), risks.causes(risk)),
                                remedies.remedyFor(risk.service()).map(ServiceRemedies.Remedy::action).stream(),
                                moves(remedies, risk).stream().map(move -> move.machine() + ">" + move.to()))
                        .flatMap(words -> words.map(Object::toString))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private static List<Move> moves(ServiceRemedies remedies, ServiceRisks.Risk risk) {
        return remedies.remedyFor(risk.service())
                .map(ServiceRemedies.Remedy::moves)
                .orElse(List.of());
    }
}
