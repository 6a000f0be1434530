package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.apply.SetupProposal.PatchGroup;
import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Most cells decide a proposal, a rival column is offered, and a guess never removes a protection.
class ProposalsByCellsTest {
    private static final FleetSetup ANSWERS =
            new FleetSetup("f", "UTC", List.of(), List.of(), "saturday 22:00-04:00", null, false);
    private static final FleetSetup DESCRIBING = Setups.in(null);

    private static final String GROUPS_BESIDE_ENVIRONMENTS = """
                Servidor,OS,Ambiente,Grupo
                kel-qa01,Windows Server 2022 Standard,Test,Testing1
                kel-erp01,Windows Server 2022 Standard,Produccion,Produccion2
                kel-fax01,Windows Server 2022 Standard,Produccion,Produccion1
                kel-file01,Windows Server 2022 Standard,Produccion,Produccion2
                kel-print01,Windows Server 2022 Standard,Produccion,Produccion1
                """;

    private static final String TEAM_LIST = """
            Box,What it does,Win ver,Stage,Sits on,WSFC,Patch wave,Maint. slot,Comments
            NW-DC01,Domain controller,Windows Server 2022 Standard,Prod,esx-a1,,Wave 1,Sat 22:00-04:00,PDC emulator
            NW-DC02,Domain controller,Windows Server 2025 Standard,Prod,esx-a1,,Wave 2,Sun 01:00-05:00,
            NW-SQL01,SQL node,Windows Server 2025 Datacenter,Prod,esx-a2,NWSQLCL,Wave 2,Sun 01:00-05:00,
            NW-SQL02,SQL node,Windows Server 2025 Datacenter,Prod,esx-a3,NWSQLCL,Wave 2,Sun 01:00-05:00,
            NW-HV01,Hyper-V host,Windows Server 2022 Datacenter,Prod,physical,,Wave 2,Sun 01:00-05:00,Dell R750
            NW-PKI,Certificate authority,Windows Server 2022 Standard,Prod,NW-HV01,,Wave 1,Sat 22:00-04:00,
            NW-FAX,Fax,Server 2016,Prod,esx-a4,,Wave 1,Sat 22:00-04:00,to be retired
            NW-TSTWEB,IIS web,WS2025,Test,esx-a4,,Pilot,Wed 20:00-23:00,
            """;

    private static final String GERMAN_LIST = """
            Gerätename;Aufgabe;Betriebssystem;Umgebung;Läuft auf;Verbund;Patchgruppe;Wartungsfenster
            MS-SQL01;SQL-Knoten;Windows Server 2025 Datacenter;Produktiv;esx-a2;MSSQLCL;Welle 2;So. 01:00 – 05:00
            MS-SQL02;SQL-Knoten;Windows Server 2025 Datacenter;Produktiv;esx-a2;MSSQLCL;Welle 2;So. 01:00 – 05:00
            MS-FSC01;Dateiserver;Win 2019;Produktiv;esx-a1;MSFILECL;Welle 1;Samstag 22-4 Uhr
            MS-FSC02;Dateiserver;Win 2019;Produktiv;esx-a3;MSFILECL;Welle 1;Samstag 22-4 Uhr
            MS-FAX;Fax;Server 2016;Produktiv;esx-a4;;Welle 1;Samstag 22-4 Uhr
            MS-TSTWEB;Webserver;WS2025;Test;esx-a4;;Pilot;Mi 20:00-23:00 Uhr
            """;

    @ParameterizedTest
    @ValueSource(strings = {"corp.example", "WORKGROUP"})
    void oneUnusualCellDoesNotHideTheDomains(String ofLastRow) {
        String table = """
                Servidor,Dominio,OS
                kel-dc01,corp.example,Windows Server 2022 Standard
                kel-dc02,corp.example,Windows Server 2022 Standard
                lab-dc01,lab01.example,Windows Server 2022 Standard
                lab-dc02,lab01.example,Windows Server 2022 Standard
                kel-app01,corp.example,Windows Server 2022 Standard
                """.replace("kel-app01,corp.example", "kel-app01," + ofLastRow);

        assertThat(fleet(table).controllerDomains().all())
                .map(domain -> domain.controllers())
                .containsExactlyInAnyOrder(List.of("kel-dc01", "kel-dc02"), List.of("lab-dc01", "lab-dc02"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void groupsThatDivideTheEnvironmentsMakeTheRings(boolean groupsFirst) {
        String table = groupsFirst
                ? GROUPS_BESIDE_ENVIRONMENTS.replaceAll("(?m),(\\w+),(\\w+)$", ",$2,$1")
                : GROUPS_BESIDE_ENVIRONMENTS;

        SetupProposal proposal = accepted(table);

        assertThat(proposal.groups()).map(PatchGroup::name).containsExactly("Testing1", "Produccion1", "Produccion2");
        assertThat(column(proposal, "Ambiente").meaning()).isEqualTo("environment");
        assertThat(guess(proposal, "Grupo").no()).contains("ring=Ambiente");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PRODUCCION", "Produccion.", "Ｐｒｏｄｕｃｃｉｏｎ"})
    void anotherSpellingOfAnEnvironmentDoesNotHideTheGroups(String spelling) {
        SetupProposal proposal = accepted(GROUPS_BESIDE_ENVIRONMENTS.replaceFirst("Produccion,", spelling + ","));

        assertThat(column(proposal, "Ambiente").examples()).contains(spelling);
        assertThat(proposal.groups())
                .isEqualTo(accepted(GROUPS_BESIDE_ENVIRONMENTS).groups());
    }

    @Test
    void groupsInUnknownWordsAreTheOtherAnswer() {
        String table = GROUPS_BESIDE_ENVIRONMENTS
                .replace("Testing1", "Lote 7")
                .replace("Produccion1", "Tanda 1")
                .replace("Produccion2", "Tanda 2");

        SetupProposal proposal = Setups.accepting(DESCRIBING, source(table));
        List<String> otherwise = guess(proposal, "Ambiente").no();

        assertThat(proposal.groups()).map(PatchGroup::name).containsExactly("Test", "Produccion");
        assertThat(Setups.accepting(DESCRIBING, source(table).with(otherwise)).groups())
                .hasSize(3);
    }

    @Test
    void wordsUnderNameGiveWayToTheNamesOfHosts() {
        String table = """
                Asset,Name,OS
                kel-app01,Intranet,Windows Server 2022 Standard
                kel-db01,Accounting,Windows Server 2022 Standard
                kel-file01,Scans,Windows Server 2022 Standard
                """;

        assertThat(names(fleet(table))).containsExactly("kel-app01", "kel-db01", "kel-file01");
        assertThat(accepted(table).mapping().guesses())
                .map(ColumnQuestion::topic)
                .contains(Topic.NAME);
    }

    @Test
    void rowWithTheCellSystemIsNoHeader() {
        assertThat(names(fleet("""
                ci_stage,ci_backup_kind,ci_os,ci_label
                Production,,Windows Server 2022 Standard,kel-app01
                Production,System,Oracle Linux 8,kel-lin01
                Production,System,Windows Server 2022 Standard,kel-app02
                Test,Database,Windows Server 2022 Standard,kel-db01
                """))).containsExactly("kel-app01", "kel-app02", "kel-db01");
    }

    @Test
    void productionAloneGetsPilotsAsIfThereWereNoEnvironments() {
        String table = """
                Server,OS,Environment
                kel-app01,Windows Server 2022 Standard,Production
                kel-erp01,Windows Server 2022 Standard,Production
                kel-fax01,Windows Server 2022 Standard,Production
                kel-file01,Windows Server 2022 Standard,Production
                kel-lab01,Ubuntu 24.04,Test
                """;
        Policy without = fleet(table.replaceAll("(?m),\\w+$", "")).policy();

        assertThat(without.lastPilotRing()).isNotNegative();
        assertThat(fleet(table).policy().rings()).isEqualTo(without.rings());
        assertThat(accepted(table).groups()).isEmpty();
    }

    @Test
    void familiesOfSystemsAreNoStates() {
        SetupProposal proposal = accepted("""
                Hostname,Familia,OS,Entorno
                kel-app01,Windows,Windows Server 2022 Standard,Producción
                kel-erp01,Windows,Windows Server 2022 Standard,Producción
                kel-fax01,Windows,Windows Server 2022 Standard,Producción
                kel-lin01,Linux,Ubuntu 24.04,Desarrollo
                """);

        assertThat(column(proposal, "Familia").meaning()).isEmpty();
        assertThat(proposal.mapping().guesses()).map(ColumnQuestion::topic).doesNotContain(Topic.STATE);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 200})
    void manyPatchGroupsKeepTheirOrder(int waves) {
        List<String> groups = Stream.concat(
                        Stream.of("Test-1", "Test-2"),
                        IntStream.rangeClosed(1, waves).mapToObj(wave -> "Wave-" + wave))
                .toList();
        String table = IntStream.range(0, groups.size())
                .mapToObj(i -> "kel-%s%s,Windows Server 2022 Standard,%s\n"
                        .formatted(
                                (char) ('a' + i / 26),
                                (char) ('a' + i % 26),
                                groups.get(i).replace('-', ' ')))
                .collect(Collectors.joining("", "Server,OS,Patch group\n", ""));

        SetupProposal proposal = accepted(table);
        Fleet fleet = Setups.fleet(proposal, table);

        assertThat(proposal.groups()).map(PatchGroup::name).isEqualTo(groups);
        FleetRings rings = new FleetRings(fleet, FleetRings.DEFAULT_SEED, machine -> RingUnit.Takes.UNKNOWN);
        List<Integer> ringOfRow =
                IntStream.range(0, groups.size()).mapToObj(rings::stated).toList();
        assertThat(ringOfRow).isSorted();
        assertThat(ringOfRow.get(1)).isLessThan(ringOfRow.get(2));
    }

    @Test
    void hostsAndEnvironmentsAreFoundBesidePatchGroups() {
        SetupProposal proposal = accepted(TEAM_LIST);

        assertThat(column(proposal, "Stage").meaning()).isEqualTo("environment");
        assertThat(column(proposal, "Sits on").meaning()).isEqualTo("runsOn");
        assertThat(Setups.fleet(proposal, TEAM_LIST).policy().allPlacements())
                .map(Placement::machines)
                .contains(List.of("NW-DC01", "NW-DC02"));
    }

    @Test
    void remarkLeavesOutItsServerOnlyOnRequest() {
        SetupProposal proposal = accepted(TEAM_LIST);
        SetupProposal answered = Setups.accepting(
                ANSWERS, source(TEAM_LIST).with(guess(proposal, "Comments").no()));

        assertThat(names(Setups.fleet(proposal, TEAM_LIST))).contains("NW-FAX");
        assertThat(names(Setups.fleet(answered, TEAM_LIST))).doesNotContain("NW-FAX");
    }

    @Test
    void laterUploadOfTheSameTableHasNothingToCheck() {
        Policy live = fleet(TEAM_LIST).statedPolicy().ofNewFleet();

        SetupProposal later =
                DESCRIBING.propose(List.of(source(TEAM_LIST)), Setups.context(Optional.of(live)), question -> true);

        assertThat(later.mapping().guesses()).isEmpty();
        assertThat(later.mapping().tables().getFirst().columns())
                .noneMatch(column -> column.origin() == TableMapping.Origin.GUESS);
    }

    @Test
    void clustersThatAreOnlyKeptApartAreShownSoUntilTheUserChoosesClusters() {
        byte[] saved = GERMAN_LIST.getBytes(Charset.forName("windows-1252"));
        Source table = new Source("servers.csv", () -> new ByteArrayInputStream(saved));

        SetupProposal guessed = Setups.accepting(ANSWERS, table);
        List<String> corrected = TableAnswers.with(guess(guessed, "Verbund").yes(), List.of("cluster=Verbund"));
        SetupProposal chosen = Setups.accepting(ANSWERS, table.with(corrected));

        assertThat(column(guessed, "Verbund").meaning()).isEqualTo("neverTogether");
        assertThat(Setups.fleet(guessed, table).clusters()).isEmpty();
        assertThat(column(chosen, "Verbund").meaning()).isEqualTo("cluster");
        assertThat(Setups.fleet(chosen, table).clusters()).hasSize(2);
    }

    @Test
    void copiesAreCountedAndRowsThatMayBeTwoServersAreDoubtful() {
        SetupProposal proposal = accepted("""
                Name,OS,IP
                app01,Windows Server 2019,10.0.0.1
                app01,Windows Server 2019,10.0.0.1
                fs01,Windows Server 2019,10.0.0.2
                fs01,Windows Server 2019,10.0.1.2
                """);

        assertThat(proposal.fleetFile()).isNull();
        assertThat(proposal.mapping().tables()).singleElement().satisfies(table -> {
            assertThat(table.repeatedRows()).isEqualTo(1);
            assertThat(table.rows())
                    .filteredOn(row -> row.outcome() == TableMapping.Outcome.DOUBTFUL)
                    .map(TableMapping.Row::number)
                    .containsExactly(4, 5);
        });
    }

    @Test
    void aRowIsShownAsLeftOutAlthoughItsNamesakeStays() {
        SetupProposal proposal = accepted("""
                Name,OS,Domain
                fs01,Windows Server 2019,corp.example
                fs01,Ubuntu 24.04,plant.example
                """);

        assertThat(proposal.mapping().tables().getFirst().rows())
                .map(row -> row.number() + " " + row.outcome())
                .containsExactlyInAnyOrder("2 READ", "3 LEFT_OUT");
    }

    @Test
    void flatJsonListIsATable() {
        Source list = Setups.source("servers.json", """
                [{"Equipo": "app01", "Sistema": "Windows Server 2019", "Window": "Sat 22:00-04:00"},
                 {"Equipo": "sql01", "Sistema": "Windows Server 2019", "Window": "Sun 01:00-05:00", "Cluster": "sqlcl"},
                 {"Equipo": "sql02", "Sistema": "Windows Server 2019", "Window": "Sun 01:00-05:00", "Cluster": "sqlcl"}]
                """);
        Fleet ofCsv = fleet("""
                Equipo,Sistema,Window,Cluster
                app01,Windows Server 2019,Sat 22:00-04:00,
                sql01,Windows Server 2019,Sun 01:00-05:00,sqlcl
                sql02,Windows Server 2019,Sun 01:00-05:00,sqlcl
                """);

        SetupProposal proposal = Setups.accepting(ANSWERS, list);

        assertThat(column(proposal, "Equipo").meaning()).isEqualTo("name");
        assertThat(Setups.fleet(proposal, list).machines()).hasSize(3).isEqualTo(ofCsv.machines());
    }

    @Test
    void setUpOpensEachFileOnce() {
        AtomicInteger opened = new AtomicInteger();
        List<Source> files = Stream.of(source(TEAM_LIST), Setups.source("kb.json", """
                        [{"CSName": "NW-FAX", "HotFixID": "KB5066836"}]"""))
                .map(file -> new Source(file.name(), () -> {
                    opened.incrementAndGet();
                    return file.opener().open();
                }))
                .toList();

        SetupProposal proposal = ANSWERS.propose(files, Setups.context(Optional.empty()), question -> true);

        assertThat(proposal.fleetFile()).isNotNull();
        assertThat(opened).hasValue(files.size());
    }

    private static Source source(String table) {
        return Setups.source("servers.csv", table);
    }

    private static SetupProposal accepted(String table) {
        return Setups.accepting(ANSWERS, source(table));
    }

    private static Fleet fleet(String table) {
        return Setups.fleet(accepted(table), table);
    }

    private static List<String> names(Fleet fleet) {
        return fleet.machines().stream().map(Machine::name).toList();
    }

    private static TableMapping.Column column(SetupProposal proposal, String heading) {
        return proposal.mapping().tables().getFirst().columns().stream()
                .filter(column -> column.heading().equals(heading))
                .findFirst()
                .orElseThrow();
    }

    private static ColumnQuestion guess(SetupProposal proposal, String heading) {
        return proposal.mapping().guesses().stream()
                .filter(guess -> guess.headings().contains(heading))
                .findFirst()
                .orElseThrow();
    }
}
