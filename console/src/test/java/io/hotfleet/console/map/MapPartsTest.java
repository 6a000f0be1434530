package io.hotfleet.console.map;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.api.DemoStory;
import io.hotfleet.api.FleetMap;
import io.hotfleet.api.SharedTexts;
import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.domain.fleet.ServerStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MapPartsTest {
    private static final ObjectMapper JSON = new ObjectMapper().findAndRegisterModules();

    @Test
    void oneMachineAmongManyIsVisibleInTheBar() {
        assertThat(Shapes.asBar(List.of(new FleetMap.Count("PROTECTED", 99_999), new FleetMap.Count("FAILED", 1))))
                .containsExactly(new Shapes.Segment("PROTECTED", 0, 991), new Shapes.Segment("FAILED", 991, 9));
    }

    @Test
    void theStoryIsToldOnlyWhileItIsTrue() throws IOException {
        assertThat(story("'state': 'UNDONE', 'undo': {'removed': 1}"))
                .contains(new DemoStory(DemoStory.Chapter.RESULT, 4, 60));
        assertThat(story("'state': 'UNDONE', 'undo': {'removed': 7}")).isEmpty();
        assertThat(story("'state': 'FINISHED'")).isEmpty();
    }

    @Test
    void everyStateAndChapterCanBeShown() throws IOException {
        Set<String> texts =
                SharedTexts.with(Shapes.class, "texts", Locale.GERMAN).stringPropertyNames();
        String symbols = Files.readString(Path.of("src/main/resources/templates/mapSymbols.html"));

        assertThat(ServerState.values()).allMatch(state -> symbols.contains("is-" + state));
        assertThat(SharedTexts.with(Shapes.class, "texts-month", Locale.GERMAN).stringPropertyNames())
                .containsAll(Stream.of(ServerStatus.StatusCause.values())
                        .map(cause -> "statusCause." + cause)
                        .toList());
        assertThat(DemoStory.Chapter.values()).allMatch(chapter -> texts.contains("chapterText." + chapter));
    }

    private static Optional<DemoStory> story(String november) throws IOException {
        FleetMap map = atNoon(
                "{'id': '2026-11-windows-server-2025', %s}, {'id': '2026-12-windows-server-2025', 'state': 'FINISHED'}"
                        .formatted(november));
        return DemoStory.of(map.rollouts(), map);
    }

    private static FleetMap atNoon(String rollouts) throws IOException {
        return JSON.readValue(
                "{'at': '2026-12-12T12:00:00Z', 'unapproved': [], 'machines': 20, 'restarts': 4, 'rollouts': [%s]}"
                        .formatted(rollouts)
                        .replace('\'', '"'),
                FleetMap.class);
    }
}
