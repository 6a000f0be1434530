package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.reader.FleetReader;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProposedGroupsTest {
    private static final String PAIRS = """
            Name,OS,Application,Role,Patch group,Window
            trial1,Win2025,Store,Web server,Test,Thu 18:00-22:00
            store-a1,Win2025,Store,Web server,Round 1,Sat 21:00-03:00
            store-x7,Win2025,Store,IIS,Round 1,Sat 21:00-03:00
            wiki1,Win2025,Wiki,Web server,Round 2,Sun 21:00-03:00
            wiki2,Win2025,Wiki,Web server,Round 2,Sun 21:00-03:00
            dc1,Win2025,Directory,Domain controller,Round 1,Sat 21:00-03:00
            dc2,Win2025,Directory,Domain controller,Round 2,Sun 21:00-03:00
            """;
    private static final String STORE = "app.Store.web-server";
    private static final String WIKI = "app.Wiki.web-server";

    @Test
    void eachApplicationsWebServersTakeTurns() {
        SetupProposal proposal = accepting(PAIRS);
        Fleet fleet = Setups.fleet(proposal, PAIRS);

        assertThat(lines(proposal))
                .containsExactly(
                        "proposed group " + STORE + ": store-a1, store-x7 (application Store, role web-server)",
                        "proposed group " + WIKI + ": wiki1, wiki2 (application Wiki, role web-server)");
        assertThat(general(fleet)).allMatch(group -> GroupLimits.PROPOSAL.equals(group.initial()));
        assertThat(overlap(fleet, "store-a1", "store-x7")).isFalse();
        assertThat(overlap(fleet, "wiki1", "wiki2")).isFalse();
    }

    @Test
    void proposalsApplyWithoutAnAnswerAndWithoutTheSetUp() {
        SetupProposal proposal = Setups.propose(setup(List.of()), PAIRS);

        assertThat(proposal.fleetFile()).doesNotContain("proposals", "application");
        assertThat(overlap(Setups.fleet(proposal, PAIRS), "wiki1", "wiki2")).isFalse();
        assertThat(general(FleetReader.read(List.of(Setups.source("servers.csv", PAIRS)))))
                .map(MachineGroup::name)
                .contains(STORE, WIKI);
    }

    @Test
    void answersAreSavedAndMembersFollowTheTable() {
        SetupProposal proposal = accepting(PAIRS, "declineGroup=" + STORE);
        String third = "wiki3,Win2025,Wiki,Web server,Round 2,Sun 21:00-03:00\n";

        assertThat(proposal.fleetFile()).contains(STORE).doesNotContain(WIKI, "wiki1");
        assertThat(general(Setups.fleet(proposal, PAIRS.replace("wiki1", "pages") + third)))
                .singleElement()
                .satisfies(group -> assertThat(group.machines()).containsExactly("pages", "wiki2", "wiki3"));
        assertThat(general(Setups.fleet(proposal, PAIRS.replaceAll("wiki1.*\n", ""))))
                .isEmpty();
        assertThatThrownBy(() -> accepting(PAIRS, "acceptGroup=app.Wiki.webserver"))
                .isInstanceOf(InvalidInput.class)
                .hasMessageContaining("did you mean " + WIKI);
    }

    @Test
    void aGroupOfSimilarNamesStaysWhenALaterTableDescribesItsServers() {
        SetupProposal proposal = accepting("Name,OS\nweb1,Win2025\nweb2,Win2025\n", "acceptGroup=names.web");
        String described = "Name,OS,Role,Application\nweb1,Win2025,Web,Shop\nweb2,Win2025,Web,Shop\n";

        for (String table : List.of(described, described + "web3,Win2025,Web,HR\nweb4,Win2025,Web,HR\n")) {
            assertThat(general(Setups.fleet(proposal, table)))
                    .filteredOn(group -> group.machines().contains("web1"))
                    .singleElement()
                    .satisfies(group -> assertThat(group.machines()).containsExactly("web1", "web2"));
        }
    }

    @Test
    void keepApartStillJoinsAllServersOfARole() {
        SetupProposal proposal = Setups.propose(setup(List.of("web-server")), PAIRS);

        assertThat(proposal.proposedGroups()).isEmpty();
        assertThat(general(Setups.fleet(proposal, PAIRS))).singleElement().satisfies(group -> {
            assertThat(group.machines()).hasSize(4);
            assertThat(group.limits().isDefault()).isTrue();
        });
    }

    /// Each row has a name, a role, an application and an environment.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            web01; web02; file; film                                 | web01 web02
            sql1a; sql1b; sql2a; sql2b                               | sql1a sql1b; sql2a sql2b
            DHCP-PRI; DHCP-SEC; fw_active; fw_standby                | DHCP-PRI DHCP-SEC; fw_active fw_standby
            db1-pri; db1-sec; db2-pri; db2-sec                       | db1-pri db1-sec; db2-pri db2-sec
            app1; app2; app-sec; app-log                             | app1 app2
            web01p; web02p; web01t                                   | web01p web02p
            fs-n; fs-s                                               | fs-n fs-s
            srv1,web; srv2,print                                     |
            srv1,web; srv2,web; srv3,print                           | srv1 srv2
            srv1,,Shop; srv2,,HR                                     |
            srv1,web; srv2                                           | srv1 srv2
            a1; a2; a3; a4; a5                                       |
            a1,web; a2,print; a3,mail; a4; a5                        |
            north,web,Shop; south,web,Shop; lab,web,Shop,Test        | north south
            hv1,Hyper-V,Hosting; hv2,Hyper-V,Hosting                 |
            w1.a.test,web,Shop; w2.a.test,web,Shop; w3.b.test,web,Shop | w1 w2
            north,DB primary,ERP; south,DB secondary,ERP             | north south
            sql1,SQL Server; sql2,Always On AG secondary             | sql1 sql2
            """)
    void evidenceDecidesWhichServersAreGrouped(String rows, String expected) {
        String table = Stream.of(rows.split("; ", -1))
                .map(row -> "Win2025," + row + ",".repeat(4 - row.split(",", -1).length))
                .collect(Collectors.joining("\n", "OS,Name,Role,Application,Environment\n", "\n"));

        SetupProposal proposal = Setups.propose(setup(List.of()), table);

        assertThat(general(Setups.fleet(proposal, table)).stream()
                        .map(group -> String.join(" ", group.machines()).replace(".a.test", ""))
                        .collect(Collectors.joining("; ")))
                .isEqualTo(expected == null ? "" : expected);
    }

    @Test
    void serversOfDifferentDomainsDoNotBackEachOtherUp() {
        SetupProposal proposal = accepting("""
                Name,OS,Domain
                ca1,Win2025,corp.example
                ca2,Win2025,corp.example
                ca3,Win2025,dmz.example
                ca4,Win2025,dmz.example
                """);

        assertThat(lines(proposal))
                .containsExactly(
                        "proposed group names.ca.corp.example: ca1, ca2 (similar names)",
                        "proposed group names.ca.dmz.example: ca3, ca4 (similar names)");
    }

    @Test
    void aSecondaryWithoutAPartnerIsAskedAbout() {
        assertThat(accepting("Name,OS,Role\nledger,Win2025,SQL Server\nspare,Win2025,Always On AG secondary\n")
                        .notes())
                .anyMatch(note -> note.is(SetupText.SIDE_WITHOUT_PARTNER) && note.mentions("spare"));
    }

    @Test
    void similarNamesAreOnlyOfferedWhereTheirTurnsCostAWindow() {
        SetupProposal proposal = accepting("""
                Name,OS,Patch group,Window
                trial,Win2025,Test,Thu 18:00-22:00
                long1,Win2025,Live,Sat 20:00-04:00
                long2,Win2025,Live,Sat 20:00-04:00
                short1,Win2025,Live,Sat 20:00-22:00
                short2,Win2025,Live,Sat 20:00-22:00
                """);

        assertThat(lines(proposal))
                .containsExactly(
                        "proposed group names.long: long1, long2 (similar names)",
                        "possible group names.short: short1, short2 (similar names, but taking turns costs a server its window)");
    }

    @Test
    void aLongSeriesNeedsItsOwnAnswer() {
        String table = "Name,OS\nts1,Win2025\nts2,Win2025\nts3,Win2025\nts4,Win2025\nts5,Win2025\n";

        assertThat(lines(accepting(table)))
                .containsExactly("possible group names.ts: ts1, ts2, ts3, ts4, ts5 (a series of 5 names)");
        assertThat(general(Setups.fleet(accepting(table, "acceptGroup=names.ts"), table)))
                .hasSize(1);
    }

    @Test
    void aLoadBalancersPoolNeedsOneMemberButASavedAnswerKeepsItsMeaning() {
        String table = "Name,OS,Load balancer pool\nnorth,Win2025,shop\nsouth,Win2025,shop\nother,Win2025,\n";

        assertThat(general(Setups.fleet(accepting(table), table)))
                .map(MachineGroup::limits)
                .containsExactly(GroupLimits.POOL);
        assertThat(general(Setups.fleet(accepting(table, "neverTogether=Load balancer pool"), table)))
                .map(MachineGroup::limits)
                .containsExactly(GroupLimits.NONE);
        assertThat(general(Setups.fleet(Setups.propose(setup(List.of()), table), table)))
                .map(MachineGroup::limits)
                .containsExactly(GroupLimits.POOL);
        assertThat(accepting("Name,OS,Pool\nnorth,Win2025,xen\nsouth,Win2025,xen\n")
                        .proposedGroups())
                .isEmpty();
    }

    private static SetupProposal accepting(String table, String... choices) {
        return Setups.accepting(setup(List.of()), Setups.source("servers.csv", table, choices));
    }

    private static FleetSetup setup(List<String> rolesApart) {
        return new FleetSetup(
                "f",
                "UTC",
                List.of(),
                GroupOrder.SUGGESTED,
                "saturday 20:00-06:00",
                null,
                false,
                HotpatchAnswer.NO,
                null,
                new ServiceAnswers(List.of(), rolesApart));
    }

    private static List<String> lines(SetupProposal proposal) {
        return proposal.proposedGroups().stream().map(GroupProposal::line).toList();
    }

    private static List<MachineGroup> general(Fleet fleet) {
        return fleet.groups().stream()
                .filter(group -> group.kind() == MachineGroup.Kind.GENERAL)
                .toList();
    }

    private static boolean overlap(Fleet fleet, String one, String other) {
        Map<String, UpdatePlan.Entry> entries = Setups.plan(fleet, YearMonth.of(2026, 10)).timed().stream()
                .filter(UpdatePlan.Entry::restart)
                .collect(Collectors.toMap(UpdatePlan.Entry::name, entry -> entry));
        return entries.get(one).start().isBefore(entries.get(other).end())
                && entries.get(other).start().isBefore(entries.get(one).end());
    }
}
