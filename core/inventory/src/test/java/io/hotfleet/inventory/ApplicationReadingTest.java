package io.hotfleet.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.application.ApplicationEntry;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationReadingTest {

    @Test
    void serversAndClustersStateBothInAnySpelling() {
        String yaml = """
                servers:
                  - {name: "app-[1-2]", application: erp, needs: [SQL, files]}
                  - {name: web, application: ERP, needs: "app-[1-2]"}
                  - {name: "fs-[1-2]"}
                  - {name: old, application: 2008}
                clusters:
                  - {name: sql, application: erp, needs: fs-1, nodes: [sql-1, {name: sql-2, needs: []}]}
                neverTogether: [{name: files, machines: "fs-[1-2]"}]
                """;

        assertThat(FleetSchema.load().complaints(yaml)).isEmpty();
        assertThat(Sources.read(yaml).policy().allApplications())
                .containsExactly(
                        new ApplicationEntry("erp", List.of("app-1", "app-2"), List.of("files", "sql")),
                        new ApplicationEntry("2008", List.of("old"), List.of()),
                        new ApplicationEntry("erp", List.of("sql-1"), List.of("fs-1")),
                        new ApplicationEntry("erp", List.of("sql-2"), List.of()),
                        new ApplicationEntry("erp", List.of("web"), List.of("app-1", "app-2")));
    }

    @Test
    void fleetWithoutThemHasNoSuchSetting() {
        assertThat(Sources.read("servers: [a, {name: b, needs: []}]").policy().applications())
                .isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            servers: [erp-db, {name: a, needs: [erp-bd]}] | fleet.yaml:1: servers[1].needs "erp-bd" is no machine, cluster or group of the fleet; did you mean erp-db?
            {servers: [{name: a, needs: sqlc}], clusters: [{name: sqlcl, nodes: 2}]} | did you mean sqlcl?
            servers: [db.a.example, db.b.example, {name: a, needs: db}] | use the fully qualified name
            servers: [{name: a, needs: a}] | makes a need itself: a → a;
            servers: [{name: a, needs: b}, {name: b, needs: c}, {name: c, needs: A}] | a → b → c → a
            {servers: [{name: a, needs: s-1}], clusters: [{name: s, nodes: [s-1, {name: s-2, needs: a}]}]} | a → s → s-2 → a
            {servers: [{name: a, needs: g}, b], neverTogether: [{name: g, machines: [a, b]}]} | a → g → a
            servers: ["s-[1-101]", {name: a, needs: "s-[1-101]"}] | limit of 100
            servers: [{name: a, application: [x, y]}] | servers[0].application
            """)
    void mistakeIsRefusedWithItsCause(String yaml, String cause) {
        assertThatThrownBy(() -> Sources.read(yaml))
                .isInstanceOf(FleetInvalid.class)
                .hasMessageContaining(cause);
    }

    @Test
    void chainHasAtMostSixteenTiers() {
        assertThat(Sources.read(chain(16)).policy().allApplications()).hasSize(15);
        assertThatThrownBy(() -> Sources.read(chain(17))).hasMessageContaining("puts s17 on a chain of more than 16");
    }

    private static String chain(int tiers) {
        return IntStream.rangeClosed(2, tiers)
                .mapToObj(i -> "  - {name: s%d, needs: s%d}".formatted(i, i - 1))
                .collect(Collectors.joining("\n", "servers:\n  - s1\n", ""));
    }

    @Test
    void longCycleIsShortened() {
        String yaml = IntStream.range(0, 5_000)
                .mapToObj(i -> "  - {name: s%d, needs: s%d}".formatted(i, (i + 1) % 5_000))
                .collect(Collectors.joining("\n", "servers:\n", ""));

        assertThatThrownBy(() -> Sources.read(yaml)).hasMessageContaining("s18 → … → s0;");
    }
}
