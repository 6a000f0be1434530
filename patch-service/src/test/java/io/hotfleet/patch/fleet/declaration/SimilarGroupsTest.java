package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableFindings;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The labels "Shop A+" and "Shop A-" give the same name, whichever tables of a live fleet have them.
class SimilarGroupsTest {
    private static final String HEADER = "name,product,Label\n";
    private static final String PLUS = "alder,Win2025,Shop A+\nelm,Win2025,Shop A+\n";
    private static final String MINUS = "birch,Win2025,Shop A-\ncedar,Win2025,Shop A-\n";
    private static final String NAME = "pool.Shop-A-";

    private final FilesInMemory live = new FilesInMemory();

    @ParameterizedTest
    @ValueSource(strings = {"pool", "neverTogether"})
    void tablesThatAreAppliedOneAfterAnotherJoinNoGroups(String meaning) {
        apply(meaning, PLUS);
        Map<String, String> first = groups();

        apply(meaning, MINUS);
        Map<String, String> both = groups();

        assertThat(both).containsAllEntriesOf(first);
        assertThat(both.values()).containsExactlyInAnyOrder("alder elm", "birch cedar");
        for (String rows : List.of(PLUS, MINUS + PLUS, MINUS)) {
            apply(meaning, rows);
            assertThat(groups()).isEqualTo(both);
        }
    }

    @Test
    void groupsThatCameTogetherKeepTheirNamesInATableOfTheirOwn() {
        apply("pool", PLUS + MINUS);
        Map<String, String> both = groups();

        apply("pool", MINUS);

        assertThat(groups()).hasSize(2).isEqualTo(both);
    }

    @Test
    void furtherMembersWithTheSameLabelJoinTheirGroup() {
        apply("pool", PLUS);

        apply("pool", MINUS.replace("A-", "A+"));

        assertThat(groups()).isEqualTo(Map.of(NAME, "alder birch cedar elm"));
    }

    @Test
    void aCorrectedLabelKeepsItsGroup() {
        apply("pool", PLUS);

        apply("pool", PLUS.replace("A+", "A*"));

        assertThat(groups()).isEqualTo(Map.of(NAME, "alder elm"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStoredGroupThatJoinedTwoPoolsIsSplit(boolean inOneTable) {
        apply("pool", (PLUS + MINUS).replace("A-", "A+"));
        forgetSources(
                Map.of("pool.shop-a-", new TableFindings.NameOwner("", List.of("alder", "birch", "cedar", "elm"))));

        (inOneTable ? List.of(PLUS + MINUS) : List.of(PLUS, MINUS)).forEach(rows -> apply("pool", rows));

        assertThat(groups()).containsEntry(NAME, "alder elm");
        assertThat(groups().values()).containsExactlyInAnyOrder("alder elm", "birch cedar");
    }

    @Test
    void aJoinedGroupWhoseNameNeitherPoolOwnsIsRemoved() {
        apply("pool", (PLUS + MINUS).replace("A-", "A+"));
        forgetSources(Map.of());

        apply("pool", PLUS + MINUS);

        assertThat(groups().values()).containsExactlyInAnyOrder("alder elm", "birch cedar");
    }

    /// As in a fleet that was stored before the sources were.
    private void forgetSources(Map<String, TableFindings.NameOwner> owners) {
        TableChoices tables = live.policy()
                .tables()
                .with(new TableFindings(Map.of(), List.of(), List.of(), List.of(), Map.of(), List.of(), owners));
        live.fleet.setPolicy(live.policy().with(PolicySetting.TABLES, tables));
    }

    private void apply(String meaning, String rows) {
        live.choices = List.of(meaning + "=Label");
        live.apply(false, HEADER + rows);
    }

    private Map<String, String> groups() {
        return live.fleet.members().roster().groups.values().stream()
                .collect(Collectors.toMap(
                        MachineGroup::name,
                        group -> group.machines().stream().sorted().collect(Collectors.joining(" "))));
    }
}
