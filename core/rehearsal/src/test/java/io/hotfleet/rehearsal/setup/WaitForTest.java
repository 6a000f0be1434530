package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.setup.FleetText;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A column that names the servers for which each row waits.
class WaitForTest {
    private static final String[] TWO_APPLICATIONS = {"db1,", "app1,db1", "db2,", "app2,db2"};

    @Test
    void anApplicationDoesNotWaitForTheClusterOfAnother() {
        String table = """
                Name,OS,Cluster,Witness,Wait for,Patch group,Window
                lab1,Windows Server 2025 Standard,,,,Test,Thu 18:00-22:00
                pg1,Windows Server 2025 Datacenter,data,Cloud,,Prod,Sat 21:00-03:00
                pg2,Windows Server 2025 Datacenter,data,Cloud,,Prod,Sat 21:00-03:00
                pg3,Windows Server 2025 Datacenter,data,Cloud,,Prod,Sat 21:00-03:00
                shop1,Windows Server 2025 Standard,,,pg1; pg2; pg3,Prod,Sat 21:00-03:00
                paydb1,Windows Server 2025 Standard,,,,Prod,Sat 21:00-03:00
                payapp1,Windows Server 2025 Standard,,,paydb1,Prod,Sat 21:00-03:00
                payweb1,Windows Server 2025 Standard,,,payapp1,Prod,Sat 21:00-03:00
                """;
        Fleet fleet =
                Setups.fleet(Setups.accepting(Setups.in("Europe/Vienna"), Setups.source("servers.csv", table)), table);
        Map<String, UpdatePlan.Entry> plan = Setups.plan(fleet, YearMonth.of(2026, 10)).timed().stream()
                .collect(Collectors.toMap(UpdatePlan.Entry::name, entry -> entry));

        assertThat(pairs(fleet.policy()))
                .containsExactlyInAnyOrder("paydb1>payapp1", "payapp1>payweb1", "pg1+pg2+pg3>shop1");
        assertThat(plan.get("payapp1").start())
                .isAfterOrEqualTo(plan.get("paydb1").end())
                .isBefore(plan.get("pg2").end());
        assertThat(plan.get("shop1").start()).isAfterOrEqualTo(plan.get("pg3").end());
        assertThat(List.of("shop1", "payweb1")).allMatch(name -> LocalDate.parse("2026-10-17")
                .equals(plan.get(name).night()));
    }

    @Test
    void aServerWhoseNameLooksLikeAPositionIsStillWaitedFor() {
        assertThat(pairs(applied(Policy.DEFAULT, "step1,", "step2,step1", "step3,step2")))
                .containsExactlyInAnyOrder("step1>step2", "step2>step3");
    }

    @Test
    void aClusterCanBeNamedAndOnlyTheWaitsThatAreNotFollowedAreReported() {
        String table = """
                Name,OS,Cluster,Wait for,Patch group,Window
                pg1,Windows Server 2025,data,,Prod,Sat 21:00-03:00
                pg2,Windows Server 2025,data,,Prod,Sat 21:00-03:00
                shop1,Windows Server 2025,,DATA,Prod,Sat 21:00-03:00
                db1,Windows Server 2025,,,Prod,Sat 21:00-03:00
                app1,Windows Server 2025,,db1,prod,Sat 21:00-03:00
                mon1,Windows Server 2025,,db1,Prod,Sun 21:00-03:00
                """;
        Fleet fleet =
                Setups.fleet(Setups.accepting(Setups.in("Europe/Vienna"), Setups.source("servers.csv", table)), table);

        assertThat(pairs(fleet.policy())).containsExactlyInAnyOrder("pg1+pg2>shop1", "db1>app1");
        assertThat(fleet.diagnostics())
                .filteredOn(warning -> warning.message().contains("does not follow them"))
                .singleElement()
                .satisfies(warning -> assertThat(warning.machines()).containsExactly("mon1"));
    }

    @Test
    void aRowReplacesOnlyItsOwnWaits() {
        Policy live = applied(Policy.DEFAULT, TWO_APPLICATIONS);

        assertThat(applied(live, TWO_APPLICATIONS)).isEqualTo(live);
        assertThat(pairs(applied(live, "app1,", "db3,", "app3,db3"))).containsExactlyInAnyOrder("db2>app2", "db3>app3");
        assertThat(pairs(applied(live, "app1,db1", "db3,"))).containsExactlyInAnyOrder("db1>app1", "db2>app2");
        assertThat(pairs(applied(live, "db1,app1", "app1,"))).containsExactlyInAnyOrder("db2>app2", "app1>db1");
    }

    @Test
    void storedLevelsStayUntilATableReplacesThem() {
        Policy first = applied(
                Policy.DEFAULT.with(PolicySetting.RINGS, List.of(new Policy.Ring("all", 100, 0))), TWO_APPLICATIONS);
        String ring = first.ringName(0);
        TableFindings levels = new TableFindings(
                Map.of(),
                List.of(
                        new TableFindings.Turn(ring, "", 0, List.of("db1", "db2")),
                        new TableFindings.Turn(ring, "", 1, List.of("app1", "app2"))),
                List.of(),
                List.of());
        Policy live = first.with(PolicySetting.TABLES, first.tables().with(levels))
                .with(PolicySetting.ORDER, levels.orders());

        Fleet withoutColumn = FleetReader.forLiveFleet(
                List.of(Setups.source("more.csv", "Name,OS\nweb1,Windows Server 2025\n")),
                VendorFiles.shipped(),
                name -> live);
        assertThat(pairs(withoutColumn.statedPolicy().appliedTo(live, DeclaredPolicy.NONE)))
                .containsExactly("db1+db2>app1+app2");
        assertThat(pairs(applied(live, "db1,", "app1,db1"))).containsExactlyInAnyOrder("db1>app1", "db1+db2>app2");
        assertThat(pairs(applied(live, TWO_APPLICATIONS))).containsExactlyInAnyOrder("db1>app1", "db2>app2");
    }

    @Test
    void onlyTheWaitsOfACycleAreIgnored() {
        Fleet fleet = read(Policy.DEFAULT, "db1,", "app1,db1; app2", "app2,app1", "web1,app2");

        assertThat(pairs(fleet.policy())).containsExactlyInAnyOrder("db1>app1", "app2>web1");
        assertThat(fleet.conflicts()).anyMatch(line -> line.endsWith("do not apply: app1, app2"));
    }

    @Test
    void aThousandPairsAreAcceptedSideBySideAndInOneChain() {
        Policy pairs = applied(
                Policy.DEFAULT,
                IntStream.range(0, 1_000)
                        .boxed()
                        .flatMap(i -> Stream.of("db%d,".formatted(i), "app%d,db%d".formatted(i, i)))
                        .toArray(String[]::new));
        Policy chain = applied(
                Policy.DEFAULT,
                IntStream.rangeClosed(0, 1_000)
                        .mapToObj(i -> "s%d,%s".formatted(i, i == 1_000 ? "" : "s" + (i + 1)))
                        .toArray(String[]::new));

        for (Policy policy : List.of(pairs, chain)) {
            assertThat(policy.orders()).hasSize(1_000);
            PolicySetting.checkAll(policy, (pointer, fault) -> assertThat(fault).isNull());
            FleetText text = new FleetText();
            text.policy(policy.with(PolicySetting.TABLES, null));
            String exported = "servers: [{name: s0, product: windows-server-2025}]\n" + text;
            assertThat(FleetReader.read(List.of(Setups.source("fleet.yaml", exported)))
                            .policy()
                            .orders())
                    .isEqualTo(policy.orders());
        }
    }

    private static Fleet read(Policy live, String... rows) {
        String table = Stream.of(rows)
                .collect(Collectors.joining(",Windows Server 2025\n", "Name,Wait for,OS\n", ",Windows Server 2025\n"));
        return FleetReader.forLiveFleet(
                List.of(Setups.source("servers.csv", table, "order=Wait for")), VendorFiles.shipped(), name -> live);
    }

    private static Policy applied(Policy live, String... rows) {
        DeclaredPolicy stated = read(live, rows).statedPolicy();
        return live.equals(Policy.DEFAULT) ? stated.ofNewFleet() : stated.appliedTo(live, DeclaredPolicy.NONE);
    }

    private static List<String> pairs(Policy policy) {
        return policy.orders().stream()
                .map(order -> String.join("+", order.first()) + ">" + String.join("+", order.then()))
                .toList();
    }
}
