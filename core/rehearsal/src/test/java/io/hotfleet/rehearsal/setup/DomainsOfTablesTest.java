package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import io.hotfleet.rehearsal.stress.FleetStress;
import io.hotfleet.rehearsal.stress.StressedFleet;
import io.hotfleet.report.stress.StressReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// From a table with the controllers of several domains to its groups, pilots and verdicts.
class DomainsOfTablesTest {
    private static final FleetSetup ANSWERS =
            new FleetSetup("f", "UTC", List.of(), List.of(), "saturday 22:00-04:00", null, false);

    private static final String NORTH = "domain-controllers.north.example";
    private static final String SOUTH = "domain-controllers.south.example";

    /// The name, domain and host of each controller. Those of north.example share their host.
    private static final List<String> CONTROLLERS = List.of(
            "n-dc1 north.example vm-a",
            "n-dc2 north.example vm-a",
            "s-dc1 south.example vm-b",
            "s-dc2 south.example vm-c",
            "lab-dc1 lab.example vm-c");

    private static final String EARLIER_FILE = """
            policy: {failureGate: auto}
            defaults: {window: "saturday 22:00-04:00 UTC"}
            neverTogether:
              - {name: domain-controllers, kind: domain-controllers, machines: [n-dc1, n-dc2, s-dc1, s-dc2, lab-dc1]}
            """;

    static Stream<Source> tables() {
        return Stream.of(rvtools(), withColumn(CONTROLLERS));
    }

    @Test
    void controllersWithTheSameNamesInTwoDomainsAreTwoPairs() {
        Source table = Setups.source("servers.csv", """
                Server,Domain,OS
                dc01,corp.example,Windows Server 2022 Standard
                dc02,corp.example,Windows Server 2022 Standard
                dc01,plant.example,Windows Server 2022 Standard
                dc02,plant.example,Windows Server 2022 Standard
                kel-app01,corp.example,Windows Server 2022 Standard
                """);

        Fleet fleet = Setups.fleet(Setups.accepting(ANSWERS, table), table);

        assertThat(fleet.machines()).hasSize(5);
        assertThat(stress(fleet).services())
                .map(StressReport.Subject::members)
                .containsExactlyInAnyOrder(
                        List.of("dc01.corp.example", "dc02.corp.example"),
                        List.of("dc01.plant.example", "dc02.plant.example"));
    }

    @ParameterizedTest
    @MethodSource("tables")
    void eachDomainGetsItsOwnVerdictAndAnOnlyControllerIsNamed(Source table) {
        SetupProposal proposal = Setups.accepting(ANSWERS, table);
        Fleet fleet = Setups.fleet(proposal, table);

        assertVerdicts(stress(fleet));
        assertThat(proposal.diagnostics())
                .filteredOn(warning -> warning.code() == DiagnosticCode.ONLY_DOMAIN_CONTROLLER)
                .flatMap(Diagnostic::machines)
                .containsExactly("lab-dc1");
        for (long seed = 1; seed <= 20; seed++) {
            FleetRings rings = new FleetRings(fleet, seed, machine -> RingUnit.Takes.UNKNOWN);
            assertThat(IntStream.range(0, fleet.machines().size())
                            .filter(i -> "pilot".equals(rings.of(i)))
                            .mapToObj(i -> fleet.machines().get(i).name()))
                    .isNotEmpty()
                    .doesNotContain("lab-dc1");
        }
    }

    @ParameterizedTest
    @MethodSource("tables")
    void anEarlierFilesGroupOfAllControllersStillTakesTurnsButDoesNotSurvive(Source table) {
        Source answered = table.with(table.name().equals("servers.csv") ? List.of("runsOn=Host") : List.of());
        Fleet fleet = FleetReader.read(List.of(answered, Setups.source("fleet.yaml", EARLIER_FILE)));

        assertThat(takeTurns(fleet, "n-dc1", "lab-dc1")).isTrue();
        assertVerdicts(stress(fleet));
    }

    @Test
    void onlyAStatedDomainEndsTheTurnsWithOtherDomains() {
        Fleet stated = setUp(withColumn(CONTROLLERS));
        Fleet byDns = setUp(rvtools());

        assertThat(stated.groups())
                .extracting(MachineGroup::name)
                .containsExactlyInAnyOrder(NORTH, SOUTH, "domain-controllers.lab.example");
        assertThat(takeTurns(stated, "n-dc1", "n-dc2")).isTrue();
        assertThat(takeTurns(stated, "n-dc1", "s-dc1")).isFalse();
        assertThat(takeTurns(stated, "n-dc1", "lab-dc1")).isFalse();
        assertThat(takeTurns(byDns, "n-dc1", "s-dc1")).isTrue();
        assertThat(takeTurns(byDns, "n-dc1", "lab-dc1")).isTrue();
    }

    @Test
    void controllersWithoutADomainTakeTurnsWithAllOthers() {
        Fleet fleet =
                setUp(withColumn(Stream.concat(CONTROLLERS.stream(), Stream.of("x-dc1  vm-a", "x-dc2 unknown vm-b"))
                        .toList()));

        assertThat(List.of("n-dc1", "s-dc2", "lab-dc1", "x-dc2")).allMatch(other -> takeTurns(fleet, "x-dc1", other));
    }

    @Test
    void oneDomainKeepsThePlainNameHoweverItIsSpelled() {
        Fleet fleet = setUp(withColumn(List.of("n-dc1 NORTH vm-a", "n-dc2 North.example. vm-b", "n-dc3  vm-c")));

        assertThat(fleet.groups())
                .containsExactly(new MachineGroup(
                        "domain-controllers",
                        MachineGroup.Kind.DOMAIN_CONTROLLERS,
                        List.of("n-dc1", "n-dc2", "n-dc3")));
        assertThat(assumptions(stress(fleet), "domain-controllers")).contains("one-domain");
    }

    @Test
    void aStatedDomainCountsAlthoughTheDnsNamesDiffer() {
        Fleet fleet = setUp(
                withColumn(List.of("n-dc1.oslo.example north.example vm-a", "n-dc2.rome.example north.example vm-a")));

        assertThat(subject(stress(fleet), "domain-controllers").failsWithoutPatching())
                .isTrue();
    }

    @Test
    void aVerdictThatAssumesOneDomainNamesTheUnreadColumnThatContradictsIt() {
        String table =
                "Name,OS,Role,Dominio\n" + rows(CONTROLLERS.stream(), "%s,Windows Server 2019,Domain controller,%s");
        Source unanswered = Setups.source("servers.csv", table);
        Fleet fleet = Setups.fleet(ANSWERS.propose(List.of(unanswered), Setups.context(Optional.empty())), unanswered);

        assertThat(subject(stress(fleet), "domain-controllers").assumes())
                .anySatisfy(assumed -> assertThat(assumed.toString())
                        .contains("one-domain", "\"Dominio\" has lab.example, north.example, south.example"));
        assertThat(fleet.diagnostics()).anyMatch(warning -> warning.code() == DiagnosticCode.DOMAIN_COLUMN_UNREAD);
        assertThat(setUp(unanswered).diagnostics())
                .noneMatch(warning -> warning.code() == DiagnosticCode.DOMAIN_COLUMN_UNREAD);
    }

    @Test
    void theNamesOfHostsAreNoUnreadDomains() {
        String table = "Name,OS,Role,Carrier\n"
                + rows(CONTROLLERS.stream(), "%1$s,Windows Server 2019,Domain controller,%3$s1.corp.example");

        assertThat(FleetReader.read(List.of(Setups.source("servers.csv", table)))
                        .diagnostics())
                .noneMatch(warning -> warning.code() == DiagnosticCode.DOMAIN_COLUMN_UNREAD);
    }

    private static void assertVerdicts(StressReport report) {
        assertThat(report.subjects()).extracting(StressReport.Subject::name).containsExactly(NORTH, SOUTH);
        assertThat(subject(report, NORTH).failsWithoutPatching()).isTrue();
        assertThat(subject(report, NORTH).remedy())
                .as("beside a controller of another domain")
                .contains("move n-dc");
        assertThat(subject(report, SOUTH).failsWithoutPatching()).isFalse();
        assertThat(assumptions(report, SOUTH)).doesNotContain("one-domain");
        assertThat(report.warnings()).anyMatch(warning -> warning.matches(".*single point of failure.*: lab-dc1"));
    }

    private static boolean takeTurns(Fleet fleet, String one, String other) {
        Topology topology = PlannerInput.topology(fleet);
        return topology.dependencies()
                .takeTurns(
                        topology.find(one).orElseThrow().number(),
                        topology.find(other).orElseThrow().number());
    }

    private static StressReport stress(Fleet fleet) {
        return FleetStress.run(
                StressedFleet.of(fleet),
                Optional.empty(),
                VendorFiles.shipped(),
                FleetStress.Detail.TEXT,
                (percent, subject) -> {});
    }

    private static StressReport.Subject subject(StressReport report, String name) {
        return report.subjects().stream()
                .filter(subject -> subject.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> assumptions(StressReport report, String name) {
        return subject(report, name).assumes().stream()
                .map(StressReport.Assumption::kind)
                .toList();
    }

    private static Fleet setUp(Source table) {
        return Setups.fleet(Setups.accepting(ANSWERS, table), table);
    }

    private static Source rvtools() {
        return Setups.source(
                "vInfo.csv",
                "VM,Powerstate,Template,DNS Name,Host,OS according to the VMware Tools\n"
                        + rows(
                                Stream.concat(CONTROLLERS.stream(), webServers()),
                                "%1$s,poweredOn,False,%1$s.%2$s,%3$s,Microsoft Windows Server 2019 (64-bit)"));
    }

    private static Source withColumn(List<String> controllers) {
        return Setups.source(
                "servers.csv",
                "Name,OS,Role,Domain,Host\n"
                        + rows(controllers.stream(), "%s,Windows Server 2019,Domain controller,%s,%s")
                        + rows(webServers(), "%s,Windows Server 2019,Web,%s,%s"));
    }

    private static Stream<String> webServers() {
        return Stream.of("portal", "intranet", "wiki", "mail", "shop", "tickets")
                .map(name -> name + " north.example vm-b");
    }

    private static String rows(Stream<String> servers, String format) {
        return servers.map(server -> format.formatted((Object[]) server.split(" ", -1)))
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
