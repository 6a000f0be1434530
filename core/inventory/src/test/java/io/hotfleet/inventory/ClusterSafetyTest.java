package io.hotfleet.inventory;

import static io.hotfleet.domain.diagnostic.DiagnosticCode.AVAILABILITY_GROUPS;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.CLUSTER_NAME_DIFFERS;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.CLUSTER_SETTINGS_ASSUMED;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.CLUSTER_SETTING_CONFLICT;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.GROUP_MEMBERS_EXCLUDED;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.NODES_EXCLUDED;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.NODES_NOT_DECLARED;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.NODES_NOT_DESCRIBED;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.NODES_NOT_EXPORTED;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.ROWS_REJECTED;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.STATIC_QUORUM_WITHOUT_MARGIN;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.STORAGE_POOL_WITHOUT_WITNESS;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.WITNESS_HOST_CONFLICT;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.WITNESS_HOST_NOT_MANAGED;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.WITNESS_ON_OTHER_CLUSTER;
import static io.hotfleet.domain.diagnostic.DiagnosticCode.WITNESS_ON_OWN_NODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MachineGroup.Kind;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.inventory.reader.FleetReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Witness hosts, storage pools, static quorum and groups, from fleet files and from exports.
class ClusterSafetyTest {
    private static final Source NODES = json("SQL.clusternode.json", "[{'NodeName': 'N1'}, {'NodeName': 'N2'}]");
    private static final Source HOSTS = hosts("n1.contoso.example:3", "n2.contoso.example:3", "fs.contoso.example:3");
    private static final Source FILE_CLUSTER = Sources.text("files.yaml", "clusters: [{name: files, nodes: 2}]");

    @Test
    void soundFleetHasItsSettingsAndGroupsAndNoWarning() {
        Fleet fleet = Sources.read("""
                clusters:
                  - {name: hv, nodes: 2, witnessHost: FS-01.contoso.example, storageSpacesDirect: true}
                  - {name: old, nodes: 3, dynamicQuorum: false}
                servers: [fs-01, {name: "dc-[1-2]", roles: [dc]}, "web-[1-3]"]
                neverTogether:
                  - {name: dcs, machines: [DC-1, dc-2]}
                  - {name: web, members: "web-[1-3]"}
                """);

        Cluster hv = fleet.clusters().getFirst();
        assertThat(hv.witness()).isEqualTo("file-share");
        assertThat(hv.witnessHost()).isEqualTo("fs-01");
        assertThat(fleet.clusters()).extracting(Cluster::storageSpacesDirect).containsExactly(true, false);
        assertThat(fleet.clusters()).extracting(Cluster::dynamicQuorum).containsExactly(true, false);
        assertThat(fleet.groups())
                .containsExactly(
                        new MachineGroup("dcs", Kind.GENERAL, List.of("dc-1", "dc-2")),
                        new MachineGroup("web", Kind.GENERAL, List.of("web-1", "web-2", "web-3")));
        assertThat(fleet.diagnostics()).isEmpty();
    }

    @Test
    void availabilityGroupsBecomeGroupsAndRoles() {
        Fleet fleet = Sources.read("""
                clusters:
                  - {name: sql, nodes: 3, availabilityGroups: [Sales DB, {name: hr, replicas: [sql-1, sql-3]}]}
                """);

        assertThat(fleet.groups())
                .containsExactly(
                        new MachineGroup("sql.Sales-DB", Kind.AVAILABILITY_GROUP, List.of("sql-1", "sql-2", "sql-3")),
                        new MachineGroup("sql.hr", Kind.AVAILABILITY_GROUP, List.of("sql-1", "sql-3")));
        assertThat(fleet.clusters().getFirst().clusteredRoles()).containsExactly(new ClusteredRole("sql-ag", 2));
        assertThat(codes(fleet)).containsExactly(AVAILABILITY_GROUPS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes: 2, storageSpacesDirect: true                  | STORAGE_POOL_WITHOUT_WITNESS
            nodes: 2, s2d: yes, witness: cloud                   |
            nodes: 3, storageSpacesDirect: true                  |
            nodes: 2, dynamicQuorum: off                         | STATIC_QUORUM_WITHOUT_MARGIN
            nodes: 2, dynamicQuorum: 0, witness: disk            |
            nodes: 2, witness: file-share                        | WITNESS_HOST_NOT_SPECIFIED
            nodes: 2, witnessHost: nas                           | WITNESS_HOST_NOT_MANAGED
            nodes: 2, witnessHost: 10.0.0.7                      | WITNESS_HOST_NOT_MANAGED
            nodes: 2, witnessHost: //fs/witness                  |
            nodes: 2, witnessHost: other                         | WITNESS_ON_OTHER_CLUSTER
            nodes: 2, witnessHost: other-1                       | WITNESS_ON_CLUSTER_NODE
            nodes: 2, clusteredRoles: [{type: sql-ag, count: 1}] | AVAILABILITY_GROUPS
            """)
    void warnsOnlyOfWhatCanTakeTheClusterDown(String fields, DiagnosticCode expected) {
        Fleet fleet =
                Sources.read("servers: [fs]\nclusters: [{name: c, %s}, {name: other, nodes: 3}]".formatted(fields));

        assertThat(codes(fleet)).isEqualTo(expected == null ? List.of() : List.of(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            neverTogether: [{name: g, machines: [web-1, web-7]}]  | neverTogether[0].machines[1] "web-7" is not a machine of the fleet; did you mean web-1?
            neverTogether: [{name: g, machines: [web-1]}]         | neverTogether[0] names only one machine, web-1; a group needs at least 2
            neverTogether: [{name: g, machines: [web-1, WEB-1]}]  | neverTogether[0] names only one machine
            neverTogether: [{name: g, machines: []}]              | neverTogether[0].machines is empty
            neverTogether: [{name: g, machines: "w[1-2000]"}]     | neverTogether[0].machines exceeds the limit of 1000 machines
            neverTogether: [{name: g}]                            | neverTogether[0] has no machines
            neverTogether: [[web-1, web-2]]                       | a group such as {name: dcs
            neverTogether: [{name: g, machines: [web-1, a]}]      | "a" matches a.x.example and a.y.example
            neverTogether: [{name: g, machines: "web-[1-2]"}, {name: G, machines: "web-[1-2]"}] | neverTogether[1] repeats the name "G"
            neverTogether: [{name: g, machines: "web-[1-2]", maxUnavailable: half}] | neverTogether[0].maxUnavailable "half" is not accepted
            neverTogether: [{name: g, machines: "web-[1-2]", minAvailable: 101%}]   | a number of members such as 2, or a share such as 25%
            neverTogether: [{name: g, machines: "web-[1-2]", maxUnavailable: 0}]    | maxUnavailable must be at least 1
            neverTogether: [{name: g, machines: "web-[1-2]", minAvailable: 51%}]    | minAvailable is 51%, so none of the 2 members could ever restart; use at most 1
            neverTogether: [{name: g, kind: domain-controllers, machines: "web-[1-2]", maxUnavailable: 2}] | maxUnavailable applies only to a group of the kind general
            clusters: [{name: c, nodes: 2, witnessHost: C-2}]     | witnessHost "C-2" is part of the cluster c itself
            clusters: [{name: c, nodes: 2, witnessHost: c}]       | witnessHost "c" is part of the cluster c itself
            clusters: [{name: c, nodes: 2, witness: cloud, witnessHost: web-1}] | clusters[0].witnessHost applies only to a file-share witness
            clusters: [{name: c, nodes: 2, dynamicQuorum: maybe}] | clusters[0].dynamicQuorum "maybe" is not accepted
            clusters: [{name: c, nodes: 2, availabilityGroups: [{name: g, replicas: [c-1, web-1]}]}] | "web-1" is not a node of the cluster c
            """)
    void rejectsAMistakeWithItsPlace(String section, String message) {
        assertThatThrownBy(() -> Sources.read("servers: [web-1, web-2, a.x.example, a.y.example]\n" + section))
                .isInstanceOf(FleetInvalid.class)
                .hasMessageStartingWith("fleet.yaml:2: ")
                .hasMessageContaining(message);
    }

    @Test
    void exportsAloneYieldClustersAndGroups() {
        Fleet fleet = read(
                NODES,
                HOSTS,
                quorum("FS.Contoso.example", 1, 0),
                json("SQL.availabilitygroup.json", "{'AvailabilityGroup': 'Sales', 'Replicas': ['n1', 'N2']}"),
                json("SQL.clustergroup.json", "{'Name': 'SALES', 'GroupType': 9999, 'IsCoreGroup': false}"),
                hosts("dc1.contoso.example:5", "dc2.contoso.example:'BackupDomainController'", "dc9.other.example:5"));

        Cluster cluster = fleet.clusters().getFirst();
        assertThat(cluster.witnessHost()).isEqualTo("fs");
        assertThat(cluster.storageSpacesDirect()).isTrue();
        assertThat(cluster.dynamicQuorum()).isFalse();
        assertThat(cluster.clusteredRoles()).containsExactly(new ClusteredRole("sql-ag", 1));
        assertThat(fleet.groups())
                .containsExactly(
                        new MachineGroup("SQL.Sales", Kind.AVAILABILITY_GROUP, List.of("N1", "N2")),
                        new MachineGroup(
                                "domain-controllers.contoso.example", Kind.DOMAIN_CONTROLLERS, List.of("dc1", "dc2")),
                        new MachineGroup("domain-controllers.other.example", Kind.DOMAIN_CONTROLLERS, List.of("dc9")));
        assertThat(fleet.machines())
                .filteredOn(machine -> machine.facts().roles().contains("domain-controller"))
                .extracting(Machine::name)
                .containsExactly("dc1", "dc2", "dc9");
        assertThat(codes(fleet)).containsExactly(AVAILABILITY_GROUPS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void saferReadingWinsInEitherOrder(boolean exportFirst) {
        Source declared = yaml("""
                servers: [fs2]
                clusters: [{name: sql, witnessHost: fs2, storageSpacesDirect: false, dynamicQuorum: false}]
                """);
        Source exported = quorum("fs", 1, 1);

        Fleet fleet = exportFirst ? read(NODES, HOSTS, exported, declared) : read(declared, NODES, HOSTS, exported);

        Cluster cluster = fleet.clusters().getFirst();
        assertThat(cluster.storageSpacesDirect()).isTrue();
        assertThat(cluster.dynamicQuorum()).isFalse();
        assertThat(cluster.witnessHost()).isEqualTo("fs2");
        assertThat(fleet.groups())
                .containsExactly(new MachineGroup("sql.witness.fs", Kind.GENERAL, List.of("N1", "N2", "fs")));
        assertThat(codes(fleet))
                .containsExactly(CLUSTER_SETTING_CONFLICT, CLUSTER_SETTING_CONFLICT, WITNESS_HOST_CONFLICT);
    }

    @Test
    void declaredWitnessDoesNotOverrideAnExportWithoutOne() {
        Fleet fleet = read(
                NODES,
                HOSTS,
                json("SQL.clusterquorum.json", "{'QuorumResource': null, 'S2DEnabled': 1, 'DynamicQuorum': 1}"),
                yaml("clusters: [{name: sql, witness: cloud}]"));

        assertThat(fleet.clusters().getFirst().hasWitness()).isFalse();
        assertThat(codes(fleet)).containsExactly(CLUSTER_SETTING_CONFLICT, STORAGE_POOL_WITHOUT_WITNESS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nas", "fs.other.example", "10.0.0.7"})
    void reportsAnExportedWitnessHostOutsideTheFleet(String host) {
        Fleet fleet = read(NODES, HOSTS, quorum(host, 0, 1));

        assertThat(fleet.clusters().getFirst().witnessHost()).isNull();
        assertThat(only(fleet, WITNESS_HOST_NOT_MANAGED).message())
                .startsWith("SQL.clusterquorum.json:1: SQL: the witness host " + host + " is not");
    }

    @Test
    void declaredHostIsUsedIfTheShareHasAnAlias() {
        Fleet fleet = read(NODES, HOSTS, quorum("alias", 0, 1), yaml("clusters: [{name: sql, witnessHost: fs}]"));

        assertThat(fleet.clusters().getFirst().witnessHost()).isEqualTo("fs");
        assertThat(codes(fleet)).containsExactly(WITNESS_HOST_CONFLICT);
    }

    /// The group types are those of a file server and of a Scale-Out File Server.
    @ParameterizedTest
    @CsvSource({"FILES, 100", "files.contoso.example, 100", "share, 100", "SHARE.contoso.example, 114"})
    void witnessOnAnotherClusterKeepsTheNodesOfBothApart(String host, int groupType) {
        Fleet fleet = read(NODES, HOSTS, quorum(host, 0, 1), FILE_CLUSTER, role("files", groupType));

        assertThat(fleet.clusters().getFirst().witnessHost()).isNull();
        assertThat(fleet.groups())
                .containsExactly(
                        new MachineGroup("SQL.witness.files", Kind.GENERAL, List.of("N1", "N2", "files-1", "files-2")));
        assertThat(codes(fleet)).containsExactly(WITNESS_ON_OTHER_CLUSTER);
    }

    @Test
    void virtualMachineRoleIsNotAClusteredShare() {
        Fleet fleet = read(NODES, HOSTS, quorum("share", 0, 1), FILE_CLUSTER, role("files", 111));

        assertThat(fleet.groups()).isEmpty();
        assertThat(codes(fleet)).containsExactly(WITNESS_HOST_NOT_MANAGED);
    }

    @Test
    void witnessOnTheClustersOwnFileServerIsNotCounted() {
        Fleet fleet = read(NODES, HOSTS, quorum("share", 0, 1), role("SQL", 100));

        assertThat(fleet.clusters().getFirst().hasWitness()).isFalse();
        assertThat(codes(fleet)).containsExactly(WITNESS_ON_OWN_NODE);
    }

    @Test
    void exportedPathThatNamesANodeOfAnotherClusterNeedsNoWarning() {
        Fleet fleet = read(
                NODES,
                HOSTS,
                quorum("files-2", 0, 1),
                FILE_CLUSTER,
                yaml("clusters: [{name: sql, witnessHost: files-2}]"));

        assertThat(fleet.clusters().getFirst().witnessHost()).isEqualTo("files-2");
        assertThat(codes(fleet)).isEmpty();
    }

    @Test
    void witnessOnOneOfTwoNodesLeavesNoMargin() {
        Fleet fleet = read(NODES, HOSTS, quorum("n2.contoso.example", 0, 1));

        Cluster cluster = fleet.clusters().getFirst();
        assertThat(cluster.hasWitness()).isFalse();
        assertThat(cluster.dynamicQuorum()).isFalse();
        assertThat(codes(fleet)).containsExactly(WITNESS_ON_OWN_NODE);
    }

    @Test
    void staticQuorumCountsOnlyTheNodesThatVote() {
        Fleet fleet = read(
                json(
                        "SQL.clusternode.json",
                        "[{'NodeName': 'N1'}, {'NodeName': 'N2'}, {'Name': 'fs', 'NodeWeight': 0}]"),
                HOSTS,
                json("SQL.clusterquorum.json", "{'QuorumResource': null}"),
                json("cluster.json", "{'Name': 'SQL', 'DynamicQuorum': 0, 'S2DEnabled': 0}"));

        assertThat(only(fleet, STATIC_QUORUM_WITHOUT_MARGIN).machines()).containsExactly("N1", "N2");
    }

    @Test
    void settingsThatWereNotExportedAreReportedAsAssumed() {
        Fleet fleet = read(NODES, HOSTS, json("SQL.clusterquorum.json", "{'QuorumResource': 'Cloud Witness'}"));

        assertThat(codes(fleet)).containsExactly(CLUSTER_SETTINGS_ASSUMED);
    }

    @Test
    void unreadableSettingIsNotTakenForTheDefault() {
        Fleet fleet =
                read(HOSTS, json("c.json", "[{'Cluster': 'SQL', 'NodeName': 'N1'}, {'Name': 'SQL', 'S2DEnabled': 7}]"));

        assertThat(only(fleet, ROWS_REJECTED).message()).contains("S2DEnabled 7 is not accepted");
    }

    @Test
    void machineThatEitherSideListsIsANode() {
        Fleet fleet = read(yaml("clusters: [{name: sql, nodes: [n1, n3]}]"), NODES, HOSTS);

        assertThat(fleet.clusters().getFirst().nodes()).containsExactly("n1", "n3", "N2");
        assertThat(only(fleet, NODES_NOT_DECLARED).machines()).containsExactly("N2");
        assertThat(only(fleet, NODES_NOT_EXPORTED).machines()).containsExactly("n3");
    }

    @Test
    void reportsNodesWithoutExportsAndExcludedNodes() {
        Fleet fleet = read(
                json("SQL.clusternode.json", "[{'NodeName': 'N1'}, {'NodeName': 'N5'}, {'NodeName': 'OLD'}]"),
                HOSTS,
                json("old.json", "{'CsName': 'OLD', 'OsBuildNumber': '9600', 'WindowsEditionId': 'ServerStandard'}"));

        assertThat(only(fleet, NODES_NOT_DESCRIBED).machines()).containsExactly("N5");
        assertThat(only(fleet, NODES_EXCLUDED).machines()).containsExactly("OLD");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name: sql.contoso.example            | false
            name: databases, nodes: [n1, n2]     | true
            """)
    void exportBelongsToTheDeclaredClusterOfAnotherName(String fields, boolean reported) {
        Fleet fleet = read(yaml("clusters: [{%s}]".formatted(fields)), NODES, HOSTS, quorum("fs", 1, 1));

        assertThat(fleet.clusters()).singleElement().returns(true, Cluster::storageSpacesDirect);
        assertThat(fleet.machines().stream().filter(one -> one.cluster() != null))
                .extracting(Machine::cluster)
                .containsOnly(fleet.clusters().getFirst().name());
        assertThat(codes(fleet)).isEqualTo(reported ? List.of(CLUSTER_NAME_DIFFERS) : List.of());
    }

    @Test
    void declaredSitesReplaceTheGroupOfTheDomainOnlyIfTheyCoverIt() {
        Source controllers = hosts("a1.x.example:5", "a2.x.example:4", "b1.x.example:4", "b2.x.example:4");
        String site = "{name: %1$s, kind: domain-controllers, machines: [%1$s1, %1$s2]}";

        assertThat(read(controllers, yaml("neverTogether: [%s]".formatted(site.formatted("a"))))
                        .groups())
                .extracting(MachineGroup::name)
                .containsExactly("a", "domain-controllers.x.example");
        assertThat(read(
                                controllers,
                                yaml("neverTogether: [%s, %s]".formatted(site.formatted("a"), site.formatted("b"))))
                        .groups())
                .extracting(MachineGroup::name)
                .containsExactly("a", "b");
    }

    @Test
    void excludedMemberIsAWarningAndNotAnError() {
        Fleet fleet = read(
                Sources.text("t.csv", "name,os\ndc1,Windows Server 2025\ndc2,Windows Server 2012"),
                yaml("neverTogether: [{name: dcs, machines: [dc1, dc2]}]"));

        assertThat(fleet.groups()).isEmpty();
        assertThat(only(fleet, GROUP_MEMBERS_EXCLUDED).message())
                .startsWith("fleet.yaml:1: dcs: ")
                .endsWith(": dc2");
    }

    private static Source quorum(String host, int storageSpacesDirect, int dynamicQuorum) {
        return json("SQL.clusterquorum.json", """
                {'QuorumResource': {'Name': 'Dateifreigabezeuge', 'State': 2}, 'SharePath': '\\\\\\\\%s\\\\witness$',
                 'S2DEnabled': %d, 'DynamicQuorum': %d}""".formatted(host, storageSpacesDirect, dynamicQuorum));
    }

    private static Source role(String cluster, int groupType) {
        return json(
                cluster + ".clustergroup.json",
                "{'Name': 'Share', 'GroupType': %d, 'IsCoreGroup': false}".formatted(groupType));
    }

    /// @param hosts each a fully qualified name, a colon and its `CsDomainRole`
    private static Source hosts(String... hosts) {
        StringBuilder rows = new StringBuilder();
        for (String host : hosts) {
            String[] name = host.split(":", 2)[0].split("[.]", 2);
            rows.append("{'CsDNSHostName': '%s', 'CsDomain': '%s', 'CsDomainRole': %s, 'OsBuildNumber': '26100',"
                            .formatted(name[0], name[1], host.split(":", 2)[1]))
                    .append(" 'WindowsEditionId': 'ServerDatacenter'}\n");
        }
        return json(hosts[0].substring(0, 2) + "-and-others.json", rows.toString());
    }

    private static Source json(String name, String text) {
        return Sources.text(name, text.replace('\'', '"'));
    }

    private static Source yaml(String text) {
        return Sources.text("fleet.yaml", text);
    }

    private static Fleet read(Source... sources) {
        return FleetReader.read(List.of(sources));
    }

    private static List<DiagnosticCode> codes(Fleet fleet) {
        return fleet.diagnostics().stream().map(Diagnostic::code).toList();
    }

    private static Diagnostic only(Fleet fleet, DiagnosticCode code) {
        List<Diagnostic> found =
                fleet.diagnostics().stream().filter(one -> one.code() == code).toList();
        assertThat(found).as("%s among %s", code, fleet.conflicts()).hasSize(1);
        return found.getFirst();
    }
}
