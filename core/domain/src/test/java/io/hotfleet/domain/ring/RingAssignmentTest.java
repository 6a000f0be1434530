package io.hotfleet.domain.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.NamePatterns;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.UpdateStep;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RingAssignmentTest {
    private static final Policy.Ring BROAD = new Policy.Ring("broad", 100, 0);

    @ParameterizedTest
    @CsvSource({"100, 5, 20", "1, 1, 1", "3, 1, 1", "21, 2, 5", "10000, 500, 2000"})
    void sharesAreCumulativeAndRoundedUp(int units, int canary, int firstTwo) {
        Collection<Integer> rings = rings(RingAssignment.of(
                        servers(units), policy(new Policy.Ring("a", 5, 0), new Policy.Ring("b", 20, 0), BROAD), 1))
                .values();

        assertThat(rings).filteredOn(ring -> ring == 0).hasSize(canary);
        assertThat(rings).filteredOn(ring -> ring < 2).hasSize(firstTwo);
    }

    @Test
    void anotherSeedChoosesOtherUnits() {
        Policy policy = policy(new Policy.Ring("a", 5, 0), BROAD);

        assertThat(rings(RingAssignment.of(servers(100), policy, 2)))
                .isNotEqualTo(rings(RingAssignment.of(servers(100), policy, 1)));
    }

    @ParameterizedTest
    @CsvSource({
        "TEST-*, test-01, true",
        "web-?, web-10, false",
        "web-?, WEB-1.contoso.example, true",
        "*test*, web.test.example, false",
        "*.test.example, web.test.example, true",
        "a*b*c, aXbYbc, true",
        "web-1, web-10, false",
        "web.a.example, web, true",
        "web.a.example, web.b.example, false",
        "web, web.a.example, true"
    })
    void patternsMatchWholeNames(String pattern, String name, boolean matches) {
        assertThat(NamePatterns.of(List.of(pattern)).matches(name)).isEqualTo(matches);
    }

    @Test
    void batchesFollowTheWindows() {
        List<MaintenanceWindow> windows = Stream.of("patch-tuesday+2 22:00 6 UTC", "patch-tuesday+9 22:00 6 UTC")
                .map(MaintenanceWindow::parse)
                .toList();
        List<RingUnit> units = IntStream.range(0, 8)
                .mapToObj(i ->
                        new RingUnit("s" + i, false, servers(1).getFirst().servers(), windows.get(i % 2), RingUnit.NEW))
                .toList();

        assertThat(RingAssignment.of(
                                units, policy(new Policy.Ring("broad", 100, 0, null, null, null, null, 50.0, null)), 1)
                        .batches())
                .containsExactly(0, 1, 0, 1, 0, 1, 0, 1);
    }

    @Test
    void seededFleetsKeepTheRulesOfPilots() {
        Policy policy = policy(new Policy.Ring("pilot", 30, 0, null, null, null, 1, null, null), BROAD)
                .with(PolicySetting.ORDER, List.of(new Policy.Order(List.of("s1"), List.of("s1?"))));
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            List<RingUnit> units = IntStream.range(0, 1 + random.nextInt(25))
                    .mapToObj(i -> unit(
                            "s" + i,
                            "p" + random.nextInt(2),
                            List.of("r" + random.nextInt(6), "q" + random.nextInt(3)),
                            RingUnit.Takes.values()[random.nextInt(3)]))
                    .toList();
            RingAssignment assigned = RingAssignment.of(units, policy, seed);
            Map<String, Integer> rings = rings(assigned);

            for (String role :
                    units.stream().flatMap(RingUnit::roles).distinct().toList()) {
                List<Integer> own = units.stream()
                        .filter(unit -> unit.roles().anyMatch(role::equals))
                        .map(unit -> rings.get(unit.name()))
                        .toList();
                assertThat(own).as("seed %d: %s keeps a machine", seed, role).contains(1);
                assertThat(assigned.warnings().stream()
                                .anyMatch(warning ->
                                        role.equals(warning.arguments().get("role"))))
                        .as("seed %d: %s has a pilot or a warning", seed, role)
                        .isNotEqualTo(own.contains(0));
            }
            assertThat(rings(RingAssignment.of(units.reversed(), policy, seed)))
                    .as("seed %d, reversed", seed)
                    .isEqualTo(rings);
            assertThat(rings(RingAssignment.of(keeping(withoutUpdates(units), assigned), policy, seed)))
                    .as("seed %d, loaded again", seed)
                    .isEqualTo(rings);
            assertThat(rings(RingAssignment.of(
                            keeping(units, RingAssignment.of(withoutUpdates(units), policy, seed)), policy, seed)))
                    .as("seed %d, entitled later", seed)
                    .isEqualTo(rings);
        }
    }

    private static List<RingUnit> withoutUpdates(List<RingUnit> units) {
        return units.stream()
                .map(unit -> unit(
                        unit.name(),
                        unit.servers().getFirst().product(),
                        unit.roles().toList(),
                        RingUnit.Takes.UNKNOWN))
                .toList();
    }

    private static List<RingUnit> keeping(List<RingUnit> units, RingAssignment before) {
        return IntStream.range(0, units.size())
                .mapToObj(i ->
                        new RingUnit(units.get(i).name(), false, units.get(i).servers(), null, before.kept(i)))
                .toList();
    }

    private static Map<String, Integer> rings(RingAssignment assignment) {
        return IntStream.range(0, assignment.units().size())
                .boxed()
                .collect(Collectors.toMap(unit -> assignment.units().get(unit).name(), assignment::ring));
    }

    @Test
    void roleOfAStepThatNoMachineHasIsAWarning() {
        UpdateStep snapshot = new UpdateStep("snapshot", List.of("erp", "epr"), null, null, null);
        List<RingUnit> units = List.of(unit("erp-1", "p", List.of("erp"), RingUnit.Takes.UNKNOWN));

        assertThat(RingAssignment.of(units, Policy.DEFAULT.with(PolicySetting.STEPS, List.of(snapshot)), 1)
                        .warnings())
                .singleElement()
                .satisfies(warning -> assertThat(warning.message())
                        .isEqualTo("No machine or cluster matches epr in steps.snapshot.roles"));
    }

    private static List<RingUnit> servers(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> unit("web-" + i, "p", List.of(), RingUnit.Takes.UNKNOWN))
                .toList();
    }

    private static RingUnit unit(String name, String product, List<String> roles, RingUnit.Takes takes) {
        return new RingUnit(name, false, List.of(new RingUnit.Server(name, product, roles, takes)), null, RingUnit.NEW);
    }

    private static Policy policy(Policy.Ring... rings) {
        return new Policy(null, null, 0, List.of(rings));
    }
}
