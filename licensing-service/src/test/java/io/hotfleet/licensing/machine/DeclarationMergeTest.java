package io.hotfleet.licensing.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.domain.eligibility.Timeline;
import io.hotfleet.licensing.fleet.MachineId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeclarationMergeTest {

    private static final Instant THEN = Instant.parse("2026-11-01T00:00:00Z");
    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");
    private static final MachineId NAME = new MachineId("web-1");

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            # situation,                                   connected, fact,    previous, live,     declared, result
            takes a change of the files,                   false,     vbs,     running,  running,  off,      off
            keeps a reported value,                        false,     vbs,     running,  off,      running,  off
            keeps it although the files changed,           false,     vbs,     running,  off,      configured, off
            keeps a value that was reported as unknown,    false,     vbs,     running,  unknown,  running,  unknown
            keeps a value from before the first apply,     false,     vbs,     ,         off,      running,  off
            fills in what was never known,                 false,     vbs,     ,         unknown,  running,  running
            keeps what a connected machine has confirmed,  true,      vbs,     off,      off,      running,  off
            takes what a connected machine cannot measure, true,      licence, disabled, disabled, enabled,  enabled
            """)
    void aDeclaration(
            String situation,
            boolean connected,
            String name,
            String previous,
            String live,
            String declared,
            String result) {
        Fact fact = Fact.named(name);
        Machine machine = new Machine(
                NAME,
                null,
                connected ? "hardware" : null,
                Timeline.from(THEN, Facts.passing().with(fact, live)));
        Facts wanted = Facts.passing().with(fact, declared);

        DeclarationMerge merge = new DeclarationMerge(
                List.of(machine),
                previous == null ? Map.of() : Map.of(NAME, Facts.passing().with(fact, previous)),
                List.of(new Inventory.Told(NAME, null, null, wanted)),
                false,
                false,
                NOW);

        Machine after = merge.written.isEmpty() ? machine : merge.written.getFirst();
        assertThat(after.timeline().at(NOW).facts().value(fact)).as(situation).isEqualTo(result);
        assertThat(after.timeline().first()).isEqualTo(machine.timeline().first());
        assertThat(merge.declaredFacts).containsEntry(NAME, wanted);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # before, declared, result
            2019,     guess,    2019
            2016,     guess,    2016
            guess,    guess,    guess
            guess,    2016,     2016
            guess,    2019,     2019
            """)
    void aGuessedProductGivesWayToAKnownOne(String before, String declared, String result) {
        Machine machine = new Machine(NAME, null, null, Timeline.from(THEN, server(before)));
        List<Inventory.Told> told = List.of(new Inventory.Told(NAME, null, null, server(declared)));

        for (boolean partial : List.of(false, true)) {
            DeclarationMerge merge =
                    new DeclarationMerge(List.of(machine), Map.of(NAME, server(before)), told, partial, false, NOW);

            Machine after = merge.written.isEmpty() ? machine : merge.written.getFirst();
            assertThat(after.timeline().at(NOW).facts()).isEqualTo(server(result));
            assertThat(merge.declaredFacts).containsEntry(NAME, server(result));
        }
    }

    private static Facts server(String version) {
        return version.equals("guess")
                ? server("2016").with(Fact.PRODUCT_GUESSED, "true")
                : new Facts(Map.of(Fact.PRODUCT, "windows-server-" + version));
    }

    @Test
    void theResultNamesMachinesWhoseReportedFactsGiveAnotherStatus() {
        Machine machine = new Machine(
                NAME, null, null, Timeline.from(THEN, Facts.passing().with(Fact.VBS, "off")));

        DeclarationMerge merge = new DeclarationMerge(
                List.of(machine),
                Map.of(NAME, Facts.passing()),
                List.of(new Inventory.Told(NAME, null, null, Facts.passing())),
                false,
                false,
                NOW);

        assertThat(merge.result().changed()).isFalse();
        assertThat(merge.result().statuses()).containsExactly(Map.entry("web-1", Status.BLOCKED));
    }

    @Test
    void theResultNamesADomainThatStaysAgainstTheFiles() {
        Facts declared = Facts.passing().with(Fact.DOMAIN, "shop.example");
        Facts corrected = declared.with(Fact.DOMAIN, "corp.example");
        List<Machine> live = List.of(new Machine(NAME, null, null, Timeline.from(THEN, corrected)));
        List<Inventory.Told> told = List.of(new Inventory.Told(NAME, null, null, declared));

        DeclarationMerge edited = new DeclarationMerge(live, Map.of(NAME, declared), told, false, false, NOW);
        DeclarationMerge moved = new DeclarationMerge(live, Map.of(NAME, corrected), told, false, false, NOW);

        assertThat(edited.result().domains()).containsExactly(Map.entry("web-1", "corp.example"));
        assertThat(moved.result().domains()).isEmpty();
    }

    @Test
    void aPartialDeclarationLeavesUnknownRolesUnknown() {
        Facts facts = new Facts(Map.of(Fact.PRODUCT, Facts.passing().product()));
        Machine machine = new Machine(NAME, "c", null, Timeline.from(THEN, facts));

        DeclarationMerge merge = new DeclarationMerge(
                List.of(machine),
                Map.of(NAME, facts),
                List.of(new Inventory.Told(NAME, null, null, facts.with(Fact.ROLES, ""))),
                true,
                false,
                NOW);

        assertThat(merge.written).isEmpty();
    }

    @Test
    void aPartialDeclarationKeepsTheFactsAndRolesThatItOmits() {
        Facts before = Facts.passing().with(Fact.ROLES, "erp");
        Machine machine = new Machine(NAME, "c", null, Timeline.from(THEN, before));
        Facts table = new Facts(Map.of(Fact.PRODUCT, before.product(), Fact.CORES, "24", Fact.ROLES, ""));

        DeclarationMerge merge = new DeclarationMerge(
                List.of(machine),
                Map.of(NAME, before),
                List.of(new Inventory.Told(NAME, null, null, table)),
                true,
                false,
                NOW);

        assertThat(merge.written.getFirst().timeline().at(NOW).facts()).isEqualTo(before.with(Fact.CORES, "24"));
        assertThat(merge.written.getFirst().cluster()).isEqualTo("c");
        assertThat(merge.declaredFacts).containsEntry(NAME, before.with(Fact.CORES, "24"));
        assertThat(merge.result().statuses()).containsEntry("web-1", Status.ELIGIBLE);
    }
}
