package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/// The small tables of the other tests, each with the fleet that the set-up's proposals make of it. A change to a guess
/// shows here which other tables it affects. After reviewing them, run this test with `-Dregenerate`.
class RecordedTablesTest {
    private static final Path RECORDING = Path.of("src/test/resources/recorded-tables.jsonl");
    private static final ObjectMapper JSON = new ObjectMapper();

    record Recorded(String file, String table, List<String> answers, List<String> fleet) {}

    @Test
    void everyTableGivesItsRecordedFleet() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        List<String> today = new ArrayList<>();
        for (String line : Files.readAllLines(RECORDING)) {
            Recorded recorded = JSON.readValue(line, Recorded.class);
            List<String> fleet = fleet(recorded);
            softly.assertThat(fleet).as(recorded.table()).isEqualTo(recorded.fleet());
            today.add(JSON.writeValueAsString(
                    new Recorded(recorded.file(), recorded.table(), recorded.answers(), fleet)));
        }
        assertThat(today).isNotEmpty();
        if (System.getProperty("regenerate") == null) {
            softly.assertAll();
        } else {
            Files.write(RECORDING, today);
        }
    }

    private static List<String> fleet(Recorded recorded) {
        Source table = Setups.source(recorded.file(), recorded.table());
        SetupProposal proposal = Setups.accepting(Setups.in(null), table.with(recorded.answers()));
        List<String> lines = new ArrayList<>();
        proposal.questions().forEach(question -> lines.add("open: " + question.key()));
        proposal.doubts().forEach(doubt -> lines.add("doubt: " + doubt.choice()));
        proposal.groups().forEach(group -> lines.add("patch group: " + group.name() + " " + group.machines()));
        List<String> answers = proposal.mappings().stream()
                .filter(choice -> !choice.startsWith("ring="))
                .toList();
        try {
            Fleet fleet = FleetReader.read(List.of(table.with(answers)));
            fleet.machines().forEach(machine -> lines.add(described(machine)));
            fleet.groups().forEach(group -> lines.add("apart: " + group.machines()));
            fleet.policy().allPlacements().forEach(place -> lines.add(place.name() + ": " + place.machines()));
        } catch (FleetInvalid refused) {
            lines.add("refused");
        }
        return lines;
    }

    private static String described(Machine machine) {
        return Stream.of(
                        machine.name(),
                        machine.facts().shownProduct(),
                        machine.facts().roles().isEmpty()
                                ? null
                                : machine.facts().roles(),
                        machine.cluster(),
                        machine.window() == null ? null : machine.window().text())
                .filter(Objects::nonNull)
                .map(Object::toString)
                .collect(Collectors.joining(" | "));
    }
}
