package io.hotfleet.rehearsal.setup;

import static io.hotfleet.rehearsal.setup.ProposalsTest.accepted;
import static io.hotfleet.rehearsal.setup.ProposalsTest.table;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.assessment.Assessments;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.apply.TableMapping.Origin;
import io.hotfleet.domain.apply.TableMapping.Outcome;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.stress.FleetStress;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the set-up proposes from cells, what its mapping shows, and how answers correct it. `~` separates rows.
class TableMappingTest {
    private static final FleetSetup ANSWERS =
            new FleetSetup("f", "UTC", List.of(), List.of(), "saturday 22:00-04:00", null, false);
    private static final FleetSetup SURVEY = new FleetSetup("f", null, List.of(), List.of(), null, null, false);
    private static final YearMonth JANUARY = YearMonth.of(2027, 1);
    private static final String OR_LATER = "Microsoft Windows Server 2016 or later (64-bit)";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p03-row-as-header    | app01 2019, app02 2019, app03 2019, app04 2019
            p04-node-as-name     | db1a 2022, db1b 2022
            p05-name-heading     | app01 2022, app02 2022, file01 2022
            p06-vmware-2022      | app01 2022, app02 2019
            p07-rvtools-added-os | app01 2019, app02 2016
            p10-status-warning   | app01 2019, app02 2019, app03 2019
            """)
    void proposalsGiveTheRightServers(String file, String servers) {
        assertThat(servers(accepted(table(file))).replace("kel-", "")).isEqualTo(servers);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Inventar 2026;;~;;~Nr;Gerät;Läuft mit~1;a1;Win2019~2;a2;Win2016 | a1 2019, a2 2016
            zeus,192.0.2.1,Win2019~hera,192.0.2.2,Win2016 | zeus 2019, hera 2016
            Host,Gast,OS~hv1,app1,Win2019~hv1,app2,Win2019~hv2,app3,Win2019~hv3,app4,Win2019 | app1 2019, app2 2019, app3 2019, app4 2019
            Nom;Système;Version~a1;Windows Server;2019~a2;Debian;12~a3;Windows Server;2016 | a1 2019, a3 2016
            Имя;ОС~a1;Майкрософт Windows Server 2019 Standard~a2;Майкрософт Windows Server 2016 Standard | a1 2019, a2 2016
            サーバ,OS~a1,Windows Server ２０１６~a2,Windows Server 2019 | a1 2016, a2 2019
            """)
    void namesAndSystemsAreFoundByTheirCells(String rows, String servers) {
        assertThat(servers(accepted(rows(rows)))).isEqualTo(servers);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p08-environment-heading | Test Production
            p09-pilot-and-waves     | Pilot Wave-1 Wave-2
            """)
    void environmentsAndPatchGroupsAreFoundByTheirCells(String file, String rings) {
        Policy policy = accepted(table(file)).policy();

        assertThat(policy.rings()).map(Policy.Ring::name).containsExactly(rings.split(" ", -1));
        assertThat(policy.rings().getFirst().assigned()).containsExactly("kel-app03");
    }

    @Test
    void aDoubtfulClusterRestartsOneAtATimeAndGetsNoVerdict() {
        Fleet fleet = accepted(table("p11-hypervisor-cluster"));

        assertThat(fleet.clusters()).isEmpty();
        assertThat(Setups.plan(fleet, JANUARY).timed())
                .map(UpdatePlan.Entry::start)
                .hasSize(6)
                .doesNotHaveDuplicates();
        assertThat(FleetStress.run(
                                fleet,
                                Optional.of(YearMonth.of(2026, 10)),
                                VendorFiles.shipped(),
                                (percent, subject) -> {})
                        .services())
                .map(subject -> subject.name())
                .containsExactly("domain-controllers");
    }

    @Test
    void aColumnOfHostsDoesNotHideTheFailoverClusters() {
        Fleet fleet = accepted(table("vm-host"));

        assertThat(fleet.clusters())
                .map(cluster -> cluster.name() + cluster.nodes())
                .containsExactly("FSCL01[FSN1, FSN2]", "HVCL01[HV01, HV02, HV03]");
        assertThat(Setups.plan(fleet, JANUARY).timed())
                .filteredOn(entry -> entry.name().startsWith("HV"))
                .map(UpdatePlan.Entry::start)
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    @Test
    void aNoteDoesNotSpoilTheScheduleBesideIt() {
        assertThat(Setups.plan(accepted(table("p12-schedule-with-note")), JANUARY)
                        .timed())
                .map(entry -> entry.name() + " " + entry.start())
                .containsExactly("kel-app02 2027-01-13T19:00:00Z", "kel-app01 2027-01-17T02:00:00Z");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Ventana~a1;Win2019;Sábado 22:00-02:00",
                "Plage~a1;Win2019;Samedi 22h00-02h00",
                "Jour;Heure début;Heure fin~a1;Win2019;Samedi;22h00;02h00"
            })
    void aWindowInAnotherLanguageIsProposed(String rows) {
        assertThat(accepted(rows("Name;OS;" + rows))
                        .machines()
                        .getFirst()
                        .window()
                        .text())
                .isEqualTo("saturday 22:00 4h UTC");
    }

    @Test
    void theMappingShowsColumnsValuesAndRows() {
        TableMapping mapping =
                Setups.accepting(ANSWERS, table("p10-status-warning")).mapping();
        TableMapping.Table table = mapping.tables().getFirst();

        assertThat(table.columns())
                .map(column -> column.meaning() + " " + column.origin())
                .containsExactly("name KNOWN", "state GUESS", "state GUESS", "product KNOWN");
        assertThat(table.columns().get(2).values())
                .containsExactly(
                        new TableMapping.Value("Warning", 1, "keep", Origin.GUESS, true),
                        new TableMapping.Value("Alert", 1, "keep", Origin.GUESS, true),
                        new TableMapping.Value("Normal", 2, "keep", Origin.KNOWN, false));
        assertThat(table.rows())
                .map(row -> row.machine() + " " + row.outcome())
                .containsExactly("kel-app02 READ", "kel-app03 READ", "kel-old01 LEFT_OUT", "kel-app01 READ");
        assertThat(mapping.servers()).map(TableMapping.Server::system).containsOnly("Windows Server 2019");
    }

    @Test
    void aDoubtfulRowFarDownComesFirst() {
        String rows = IntStream.range(0, 500)
                .mapToObj(i -> "a" + i + ",Win2019")
                .collect(Collectors.joining("~", "Name,OS~", "~z1,Standard image"));
        TableMapping.Table table =
                Setups.accepting(SURVEY, rows(rows)).mapping().tables().getFirst();

        assertThat(table.rowCount()).isEqualTo(501);
        assertThat(table.rows().getFirst().machine()).isEqualTo("z1");
        assertThat(table.rows().getFirst().outcome()).isEqualTo(Outcome.DOUBTFUL);
        assertThat(table.rows().getFirst().doubtfulCells()).containsExactly(1);
    }

    @Test
    void answersAboutValuesAndTheHeaderAreSavedInTheFleetFile() {
        String table = "Name;Owner;Phone;Room;Floor\nA;B;C;D;E\na1;Gold;MW1;S;ok\na2;Gold;MW2;L;ok\na3;Gold;MW2;L;gone";
        SetupProposal proposal = Setups.propose(
                ANSWERS,
                table,
                "header=2",
                "name=A",
                "product=B",
                "window=C",
                "environment=D",
                "value=B: Gold=Windows Server 2019",
                "value=C: MW1=wed 20:00 3h",
                "value=C: MW2=sun 01:00 4h",
                "value=D: S=test",
                "value=D: L=production",
                "value=E: gone=leave-out");
        Fleet fleet = Setups.fleet(proposal, table);

        assertThat(servers(fleet)).isEqualTo("a1 2019, a2 2019");
        assertThat(Setups.plan(fleet, JANUARY).timed())
                .map(entry -> entry.ring() + " " + entry.start())
                .containsExactly("test 2027-01-13T20:00:00Z", "production 2027-01-17T01:00:00Z");
        assertThat(proposal.mapping().tables().getFirst().columns())
                .map(TableMapping.Column::origin)
                .containsOnly(Origin.USER);
    }

    @Test
    void anAnswerAboutAValueThatNoCellHasIsAnError() {
        assertThatThrownBy(() -> FleetReader.read(List.of(rows("Name,OS~a1,Gold", "value=OS: Glod=Win2019"))))
                .hasMessageContaining("matches no cell");
    }

    @ParameterizedTest
    @ValueSource(strings = {"application", "pool", "domain"})
    void aMeaningThatOnlyDescribesIsShownAndSaved(String meaning) {
        SetupProposal proposal =
                Setups.accepting(ANSWERS, rows("Name,OS,X~a1,Win2019,one~b1,Win2019,one", meaning + "=X"));

        assertThat(proposal.mapping().tables().getFirst().columns().getLast().meaning())
                .isEqualTo(meaning);
        assertThat(proposal.fleetFile()).contains(meaning + "=X");
    }

    @Test
    void repeatedAddressesAreOfferedAsHostsButNotAssumed() {
        Source table =
                rows("Name,OS,X~dc1,Win2019,192.0.2.1~dc2,Win2019,192.0.2.1~a1,Win2019,192.0.2.2~a2,Win2019,192.0.2.2");

        assertThat(Setups.accepting(ANSWERS, table).mapping().guesses())
                .flatMap(ColumnQuestion::yes)
                .containsExactly("runsOn=X");
        assertThat(accepted(table).policy().allPlacements()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                OR_LATER,
                "Microsoft Windows Server 2016 或更高版本 (64 位)",
                "Microsoft Windows Server 2016 ou version ultérieure (64 bits)"
            })
    void anOpenVersionKeepsItsServerAndCountsAsUnknown(String label) {
        Source table = rows("Name,OS~a1," + label);
        List<Source> files = List.of(
                Setups.source("fleet.yaml", Setups.accepting(ANSWERS, table).fleetFile()), table);

        assertThat(accepted(table).machines().getFirst().facts().product()).isEqualTo("windows-server-2016");
        assertThat(servers(accepted(table))).isEqualTo("a1 unknown");
        assertThat(new Assessments(VendorFiles.shipped())
                        .check(files, false, Instant.parse("2026-12-30T00:00:00Z"))
                        .machines())
                .map(machine -> machine.status().toUpperCase(Locale.ROOT))
                .containsExactly("UNKNOWN");
    }

    @Test
    void anyOtherColumnOrFileReplacesTheGuessedVersion() {
        Source guess = rows(
                "Name,OS,Build~a1,%1$s,~a2,%1$s,17763.7009~a3,%1$s,".formatted(OR_LATER), "keep=product=suggested");
        Source other = Setups.source("other.csv", "Name,OS\na1,Windows Server 2025 Standard");

        for (List<Source> files : List.of(List.of(guess, other), List.of(other, guess))) {
            assertThat(servers(FleetReader.read(files))).isEqualTo("a1 2025, a2 2019, a3 unknown");
        }
    }

    @Test
    void aGuessedVersionIsUnknownToTheServicesUntilABuildOrAnotherProductIsReported() {
        Facts read =
                accepted(rows("Name,OS~a1," + OR_LATER)).machines().getFirst().facts();
        Facts stored = Facts.fromJson(read.json());

        assertThat(Eligibility.decide(stored).status()).isEqualTo(Status.UNKNOWN);
        assertThat(Eligibility.decide(stored.with(Fact.BUILD, "14393.8000")).status())
                .isEqualTo(Status.BLOCKED);
        assertThat(stored.with(Fact.PRODUCT, "windows-server-2019").isProductGuessed())
                .isFalse();
    }

    @Test
    void noWarningRestsOnAGuessedVersion() {
        Function<String, List<DiagnosticCode>> warnings = system -> new Assessments(VendorFiles.shipped())
                        .check(
                                List.of(rows("Name,OS~a1," + system, "keep=product=suggested")),
                                false,
                                Instant.parse("2027-02-01T00:00:00Z"))
                        .diagnostics()
                        .stream()
                        .map(Diagnostic::code)
                        .filter(code -> code.name().matches(".*(SERVIC|SUPPORT).*"))
                        .toList();

        assertThat(warnings.apply("Windows Server 2016")).isNotEmpty();
        assertThat(warnings.apply(OR_LATER)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "servers: [{name: a1, product: windows-server-2016, productGuessed: true}]",
                "{defaults: {product: windows-server-2016, productGuessed: true}, servers: [{name: a1}]}"
            })
    void anExportedGuessStaysOneUntilAnotherFileNamesTheVersion(String yaml) {
        Source exported = Setups.source("fleet.yaml", yaml);

        assertThat(servers(FleetReader.read(List.of(exported)))).isEqualTo("a1 unknown");
        for (String year : List.of("2016", "2019")) {
            Fleet fleet = FleetReader.read(List.of(exported, rows("Name,OS~a1,Windows Server " + year)));

            assertThat(servers(fleet)).isEqualTo("a1 " + year);
            assertThat(fleet.machines().getFirst().facts().isProductGuessed()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Klaster~hv1;Win2019;HVCL01~hv2;Win2019;HVCL01~app1;Win2019;~web1;Win2019;-",
                "Кластер~hv1;Win2019;atlas~hv2;Win2019;atlas~app1;Win2019;",
                "Zq~hv1;Win2019;CL1~hv2;Win2019;CL1~sql1;Win2019;CL2~sql2;Win2019;CL2",
                "Zq~hv1;Win2019;CL1~hvx;Win2019;CL1~sql1;Win2019;"
            })
    void clustersUnderAnUnknownHeadingAreKeptApart(String rows) {
        Source table = rows("Name;OS;" + rows);
        SetupProposal open = ANSWERS.propose(List.of(table), Setups.context(Optional.empty()));
        Fleet fleet = accepted(table);

        assertThat(open.fleetFile()).isNotNull();
        assertThat(open.mapping().guesses())
                .map(ColumnQuestion::topic)
                .containsExactly(ColumnQuestion.Topic.DOUBTFUL_CLUSTER);
        assertThat(FleetReader.read(List.of(table)).diagnostics())
                .map(Diagnostic::code)
                .contains(DiagnosticCode.COLUMN_KEEPS_APART);
        assertThat(Setups.accepting(ANSWERS, table)
                        .mapping()
                        .tables()
                        .getFirst()
                        .columns()
                        .getLast()
                        .origin())
                .isEqualTo(Origin.GUESS);
        assertThat(fleet.clusters()).isEmpty();
        assertThat(Setups.plan(fleet, JANUARY).timed())
                .filteredOn(entry -> entry.name().startsWith("hv"))
                .map(UpdatePlan.Entry::start)
                .hasSize(2)
                .doesNotHaveDuplicates();
        assertThat(accepted(table.with(List.of("cluster=" + rows.split("~", -1)[0])))
                        .clusters())
                .isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Encendido    | Apagado
            Включен      | Выключен
            已打开电源   | 已关闭电源
            """)
    void statesInAnotherLanguageKeepTheirServersUntilTheUserSaysOtherwise(String on, String off) {
        Source table = rows("Name;OS;Zq~a1;Win2019;%1$s~b1;Win2019;%1$s~c1;Win2019;%2$s".formatted(on, off));
        TableMapping mapping = Setups.accepting(ANSWERS, table).mapping();

        assertThat(servers(accepted(table))).isEqualTo("a1 2019, b1 2019, c1 2019");
        assertThat(mapping.tables().getFirst().columns().getLast().values())
                .contains(new TableMapping.Value(off, 1, "keep", Origin.GUESS, true));
        assertThat(servers(accepted(table.with(mapping.guesses().getFirst().no()))))
                .isEqualTo("a1 2019, b1 2019");
    }

    @Test
    void namesOutrankSerialNumbersWhichAreOfferedInstead() {
        Source table = rows("Zq;Zr;OS~A-001;pacs-01;Win2019~A-002;file-01;Win2016~A-003;Lobby camera;Debian 12");

        assertThat(servers(accepted(table))).isEqualTo("pacs-01 2019, file-01 2016");
        assertThat(Setups.accepting(ANSWERS, table)
                        .mapping()
                        .guesses()
                        .getFirst()
                        .no())
                .containsExactly("name=Zq");
    }

    @Test
    void aSecondColumnThatRepeatsTheNamesIsNoTie() {
        Source table = rows("Zq;Zr;OS~app01;app01.corp.example;Win2019~db01;db01.corp.example;Win2016");

        assertThat(servers(accepted(table))).isEqualTo("app01 2019, db01 2016");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ignore=Nothing", "name=Zq", "name=Zr"})
    void eachTableHasItsOwnHeadingForTheNames(String given) {
        Source servers = Setups.source("servers.csv", "Zq,OS\napp01,Win2019\ndb01,Win2016", given);
        Source disks = Setups.source("disks.csv", "Zr,Cores\napp01,4\napp01,4\napp01,4\ndb01,8\ndb01,8", given);

        SetupProposal proposal = Setups.accepting(ANSWERS, servers, disks);
        Fleet fleet = FleetReader.read(List.of(
                Setups.source("fleet.yaml", proposal.fleetFile()),
                new Source(servers.name(), servers.opener()),
                new Source(disks.name(), disks.opener())));

        assertThat(proposal.mappings()).contains("name=Zq", "name=Zr");
        assertThat(servers(fleet)).isEqualTo("app01 2019, db01 2016");
    }

    @Test
    void oneTableCannotHaveTwoColumnsOfNames() {
        Source table = rows("Zq;Zr;OS~vm-1;app01;Win2019~vm-2;db01;Win2016", "name=Zq", "name=Zr");

        assertThat(Setups.accepting(ANSWERS, table).problem()).contains("maps name twice in one table");
    }

    @Test
    void aShortHeaderIsReadUnlessShiftedCellsCouldPassForValidOnes() {
        String shifted = "Name,OS,Cluster~a1,Win2019, Standard,c1~a2,Win2019, Standard,c1";

        assertThat(servers(accepted(rows("Name,OS,Disks~a1,Win2019,80,12~b1,Win2016,60,9"))))
                .isEqualTo("a1 2019, b1 2016");
        assertThat(Setups.accepting(ANSWERS, rows(shifted)).problem()).contains("has 4 cells, but the header has 3");
    }

    @Test
    void aRowWithTheWordOfTheRowAboveIsNoHeader() {
        Source table = rows("Zq;Zr;OS;Zs~app01;VM;Win2019;x~pbx01;VM;;x~web01;VM;Debian 12;x~db01;VM;Win2016;x");

        assertThat(Setups.accepting(ANSWERS, table)
                        .mapping()
                        .tables()
                        .getFirst()
                        .headerRow())
                .isOne();
    }

    @Test
    void anUnsupportedSystemNeedsNoValidName() {
        assertThat(servers(accepted(rows("Name;OS~a1;Win2019~All desks (first floor);Windows 10"))))
                .isEqualTo("a1 2019");
    }

    @Test
    void aColumnWhoseStatesAreKeptIsNotListedAsUnread() {
        Source table = rows("Name;OS;Status~a1;Win2019;Attivo~b1;Win2019;Attivo", "keep=cell=Status: Attivo");

        assertThat(accepted(table).diagnostics()).map(Diagnostic::message).noneMatch(text -> text.contains("not read"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Name;OS~a1;Windows 11 Pro                                   | GUESS
            Name;OS~a1;Windows 11 Pro 25H2                              | KNOWN
            Name;OS;OS version~a1;Windows 11 Pro;10.0.26100             | KNOWN
            Name;OS;OS version;Window~a1;Windows Server;2019;Sat 25-99  | KNOWN
            """)
    void aSystemIsInDoubtOnlyIfNoColumnHasItsVersion(String rows, TableMapping.Origin origin) {
        TableMapping.Table table =
                Setups.accepting(ANSWERS, rows(rows)).mapping().tables().getFirst();

        assertThat(table.columns().get(1).values())
                .map(TableMapping.Value::origin)
                .containsExactly(origin);
    }

    @Test
    void aRowThatIsLeftOutForLackOfANameIsShownWithItsLine() {
        Source table = rows("Name;OS~a1;Win2019~;Win2016", "leaveOut=machine=");

        assertThat(FleetReader.read(List.of(table)).diagnostics())
                .map(Diagnostic::message)
                .anyMatch(text -> text.contains("row without a name in line 3"));
    }

    @Test
    void controllersAreFoundInPortuguese() {
        Fleet fleet = accepted(
                rows(
                        "Name;OS;Zq~zeus;Win2019;Controlador de domínio~hera;Win2019;Controlador de domínio secundário~a1;Win2019;"));

        assertThat(fleet.groups()).map(group -> Set.copyOf(group.machines())).containsExactly(Set.of("zeus", "hera"));
    }

    @Test
    void aWordForDeviceDoesNotMeanDisposed() {
        assertThat(servers(accepted(rows("Name;OS;Zq~a1;Win2019;Dispositivo~b1;Win2019;Disposed"))))
                .isEqualTo("a1 2019");
    }

    @Test
    void repeatedDottedNamesAreProposedAsDomains() {
        Source table = rows("Name;OS;Zq~a1;Win2019;corp.example~b1;Win2019;corp.example~c1;Win2019;dmz.example");

        assertThat(Setups.accepting(ANSWERS, table).fleetFile()).contains("domain=Zq");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x64,x64,x64,x64",
                "Gold,Silver,Gold,Silver",
                "Wave1,Wave1,Wave2,Wave2",
                "KB5050009,KB5050009,,",
                "Ann Lee,Ann Lee,,",
                "ja,ja,ja,nein"
            })
    void otherRepeatedCellsAreNeitherClustersNorStates(String cells) {
        Source table = rows("Name;OS;Zq~a1;Win2019;%s~a2;Win2019;%s~b1;Win2019;%s~b2;Win2019;%s"
                .formatted((Object[]) cells.split(",", -1)));

        assertThat(ANSWERS.propose(List.of(table), Setups.context(Optional.empty()))
                        .questions())
                .map(ColumnQuestion::topic)
                .doesNotContain(ColumnQuestion.Topic.DOUBTFUL_CLUSTER, ColumnQuestion.Topic.STATE);
    }

    @Test
    void theFieldNamesOfRvToolsAreReadLikeItsHeadings() {
        Fleet fleet = accepted(rows("vInfoVMName,vInfoTemplate,vInfoCluster,vInfoHost,vInfoOSTools"
                + "~dc1,False,Main,esx01,Win2019~dc2,False,Main,esx01,Win2019~gold,True,Main,esx02,Win2019"));

        assertThat(fleet.clusters()).isEmpty();
        assertThat(servers(fleet)).isEqualTo("dc1 2019, dc2 2019");
        assertThat(fleet.policy().allPlacements())
                .map(place -> place.name() + place.machines())
                .containsExactly("esx01[dc1, dc2]");
    }

    @Test
    void aReplicaIsNeitherASecondMachineNorAPartner() {
        Source table = rows(
                "Name,OS,State,ReplicationMode,ComputerName"
                        + "~a1,Win2019,Running,Primary,hv1~a1,Win2019,Off,Replica,hv2~b1,Win2019,Running,Primary,hv1~b1,Win2019,Off,Replica,hv2");
        Fleet fleet = accepted(table);

        assertThat(servers(FleetReader.read(
                        List.of(table), true, VendorFiles.shipped().images())))
                .isEqualTo("a1 2019, b1 2019");
        assertThat(fleet.groups()).isEmpty();
        assertThat(fleet.policy().allPlacements()).map(Placement::name).doesNotContain("hv2");
    }

    private static Source rows(String rows, String... choices) {
        return Setups.source("servers.csv", rows.replace('~', '\n'), choices);
    }

    private static String servers(Fleet fleet) {
        return fleet.machines().stream().map(TableMappingTest::server).collect(Collectors.joining(", "));
    }

    private static String server(Machine machine) {
        return machine.name() + " " + machine.facts().shownProduct().replace("windows-server-", "");
    }
}
