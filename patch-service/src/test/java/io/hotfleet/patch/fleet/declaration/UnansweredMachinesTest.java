package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.eligibility.Status;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Which machines of a later table need an answer about hotpatching, and that the answer reaches only them.
class UnansweredMachinesTest {
    private static final String FIRST = "name,product\nkept,Win2025\nupgraded,Win2019\n";
    private static final String LATER = "name,product\nkept,Win2025\nupgraded,Win2025\nadded,Win2025\nold,Win2019\n";

    private final FilesInMemory live = new FilesInMemory();

    @BeforeEach
    void createFleet() {
        assertThat(live.apply(false, FIRST).unanswered()).isEmpty();
    }

    @Test
    void addedAndUpgradedMachinesThatCouldBeHotpatchedAreNamed() {
        ApplyResult result = live.apply(false, LATER);

        assertThat(result.unanswered()).containsExactly("upgraded", "added");
        assertThat(result.warnings()).anyMatch(warning -> warning.contains("enabled in Azure for upgraded, added"));
    }

    @Test
    void moreMachinesThanAChangeNamesDoNotIncludeThoseOfTheFleet() {
        List<String> added = IntStream.rangeClosed(0, Change.NAMES_MAX)
                .mapToObj(n -> "new-" + n)
                .toList();
        String rows = added.stream().map(name -> name + ",Win2025\n").collect(Collectors.joining());

        assertThat(live.apply(false, FIRST + rows).unanswered()).isEqualTo(added);
    }

    @Test
    void anAnswerForOneMachineStatesNothingAboutTheOthers() {
        live.choices = List.of(HotpatchAnswer.YES.choiceFor("added"), HotpatchAnswer.NO.choiceFor("upgraded"));

        assertThat(live.apply(false, LATER).unanswered()).isEmpty();
        assertThat(HotpatchAnswer.isMissing(live.facts.get("kept"))).isTrue();
        assertThat(Eligibility.decide(live.facts.get("added")).status()).isNotEqualTo(Status.BLOCKED);
        assertThat(Eligibility.decide(live.facts.get("upgraded")).status()).isEqualTo(Status.BLOCKED);
    }
}
