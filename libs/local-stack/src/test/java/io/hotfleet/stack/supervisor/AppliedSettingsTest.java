package io.hotfleet.stack.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.server.PropertiesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AppliedSettingsTest {
    private final Problems problems = new Problems();
    private final List<String> warnings = new ArrayList<>();
    private Home home;
    private AppliedSettings applied;

    @BeforeEach
    void create(@TempDir Path folder) {
        home = new Home(folder, folder);
        applied = new AppliedSettings(home, problems, warnings::add);
    }

    @Test
    void rejectedFileChangesNothingAndIsAProblemUntilItIsCorrected() throws IOException {
        accept("one=1");
        applied.confirm();
        Files.writeString(home.settings(), "one=2\ntwo=x");

        assertThat(applied.reload(candidate -> {
                    throw Failure.of("two is not a number");
                }))
                .isFalse();

        assertThat(active()).isEqualTo(Map.of("one", "1"));
        assertThat(problems.list()).singleElement().asString().contains("check two: two is not a number");
        assertThat(accept("# only a comment is new\none=1")).isFalse();
        assertThat(problems.list()).isEmpty();
    }

    @Test
    void nextSupervisorFallsBackOnTheLastWorkingSettings() throws IOException {
        accept("one=1");
        applied.confirm();
        applied = new AppliedSettings(home, problems, warnings::add);
        accept("one=x");

        applied.fallBack(Failure.of("it exited"));

        assertThat(active()).isEqualTo(Map.of("one", "1"));
        assertThat(problems.list()).singleElement().asString().contains("check one: it exited");
        Failure unrelated = Failure.of("the port is taken");
        assertThatThrownBy(() -> applied.fallBack(unrelated)).isSameAs(unrelated);
    }

    @Test
    void firstStartWithBadSettingsFails() throws IOException {
        accept("one=x");

        assertThatThrownBy(() -> applied.fallBack(Failure.of("it exited"))).hasMessageContaining("check one");
    }

    @Test
    void escapeInAPasswordIsMentionedOnceWithoutItsValue() throws IOException {
        accept("mail.password=top$$secret");
        applied.confirm();
        accept("mail.password=top$$secret\nother=1");

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("mail.password")
                .doesNotContain("top");
    }

    private boolean accept(String text) throws IOException {
        Files.writeString(home.settings(), text);
        return applied.reload(candidate -> {});
    }

    private Map<String, String> active() {
        return new PropertiesFile(home.activeSettings()).read().orElseThrow();
    }
}
