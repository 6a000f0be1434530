package io.hotfleet.rehearsal.scenario;

import io.hotfleet.domain.message.ScenarioText;
import io.hotfleet.rehearsal.scenario.ScenarioTerms.Member;
import io.hotfleet.report.scenario.ScenarioVerdict.Finding;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Finds the machines that end with the last month's fixes, but without an out-of-band hotpatch that others with the
/// same baseline have. No figure counts them.
@NullMarked
record MissedHotpatches(ScenarioTerms terms, Map<String, MachineLog> logs) {
    List<Finding> notes() {
        Map<List<String>, List<Member>> byBaseline = terms.machines().stream()
                .filter(machine -> !terms.lacksFixes(machine, log(machine)))
                .collect(Collectors.groupingBy(
                        machine -> List.of(
                                machine.product(), log(machine).running().getFirst()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return byBaseline.values().stream()
                .flatMap(alike -> note(alike).stream())
                .toList();
    }

    private Optional<Finding> note(List<Member> alike) {
        Member newest = alike.stream().max(Comparator.comparingInt(this::rank)).orElseThrow();
        String kb = log(newest).running().getLast();
        List<String> behind = alike.stream()
                .filter(machine -> rank(machine) < rank(newest))
                .filter(machine -> log(machine).updates().stream()
                        .noneMatch(update -> update.kb().equals(kb)))
                .map(Member::name)
                .toList();
        return behind.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.of(
                        null,
                        terms.end(),
                        behind,
                        ScenarioText.SCENARIO_HOTPATCH_MISSED.of(ScenarioJudge.names(behind), kb)));
    }

    /// Grows with the date of its newest update. A hotpatch does not contain its baseline, so it may not be listed.
    private int rank(Member machine) {
        int index = terms.fixedBy()
                .getOrDefault(machine.product(), List.of())
                .indexOf(log(machine).running().getLast());
        return index < 0 ? Integer.MAX_VALUE : index;
    }

    private MachineLog log(Member machine) {
        return Objects.requireNonNull(logs.get(machine.name()));
    }
}
