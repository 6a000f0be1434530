package io.hotfleet.cli.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.api.Concern;
import io.hotfleet.api.RolloutFailure;
import io.hotfleet.api.RolloutView;
import io.hotfleet.api.UndoPreview;
import io.hotfleet.cli.connection.Responses;
import java.io.IOException;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands that name one of a month's two updates.
class NamedUpdateTest {
    private static final String MONTH = "2026-11-windows-server-2025";
    private static final String HOTPATCH = "KB5131077";
    private static final String CUMULATIVE = "KB5131080";

    private List<RolloutView> all = List.of(rollout(MONTH, "STOPPED", HOTPATCH, CUMULATIVE));

    @Test
    void onlyItsKbUndoesACumulativeUpdate() {
        for (String name : List.of(HOTPATCH, MONTH, "2026-11")) {
            assertThat(new RolloutChoice.Chosen(null, name).ofCumulativeUpdate(all))
                    .isEmpty();
        }
        RolloutChoice.Chosen named = new RolloutChoice.Chosen(null, "5131080");
        RolloutView apart = rollout(MONTH + "-" + CUMULATIVE, "PAUSED", CUMULATIVE);
        assertThat(named.ofCumulativeUpdate(all)).isEqualTo(all);
        assertThat(named.ofCumulativeUpdate(List.of(all.getFirst(), apart))).containsExactly(apart);
    }

    @Test
    void theConfirmationNamesTheRestartsAndTheLostFixes() {
        List<String> cves = List.of("CVE-2026-1001", "CVE-2026-1002");
        assertThat(UndoText.consequence(new UndoPreview(
                        CUMULATIVE,
                        YearMonth.of(2026, 11),
                        3,
                        2,
                        cves,
                        cves.subList(1, 2),
                        2,
                        List.of(),
                        List.of("a", "b", "c"))))
                .contains(
                        "restarts at most 3 machines",
                        "2 more",
                        "at once if that is open: a, b, c.",
                        "CVE-2026-1001",
                        "exploited: CVE-2026-1002");
    }

    @Test
    void theConfirmationSaysThatTheCvesAreUnknown() throws IOException {
        JsonNode response = new ObjectMapper().readTree("""
                {"kb": "KB5131080", "month": "2026-11", "restarts": 1, "lostCves": null}""");

        assertThat(UndoText.consequence(Responses.read(response, UndoPreview.class)))
                .contains("(its CVEs have not been imported)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"approve", "expedite", "pause", "resume", "abort", "accept", "skip", "offer"})
    void anActionOnTheWholeRolloutNamesTheOtherUpdate(String verb) {
        assertThat(warning(verb, HOTPATCH, HOTPATCH)).contains("also applies to " + CUMULATIVE);
        assertThat(warning(verb, CUMULATIVE)).contains("also applies to " + HOTPATCH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"resume", "accept", "offer"})
    void theHarmOfTheOtherUpdateIsNotOverridden(String verb) {
        assertThatThrownBy(() -> warning(verb, HOTPATCH, CUMULATIVE))
                .hasMessageContainingAll("act on " + CUMULATIVE, MONTH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"abort", "resume"})
    void theCumulativeUpdateNeitherEndsAnUndoNorBringsTheHotpatchBack(String verb) {
        all = List.of(rollout(MONTH, "UNDOING", HOTPATCH, CUMULATIVE));

        assertThatThrownBy(() -> warning(verb, CUMULATIVE)).hasMessageContaining(HOTPATCH + ", which was undone");
    }

    @Test
    void separateRolloutsShareOnlyTheirSkips() {
        all = List.of(
                rollout(MONTH, "UNDONE", HOTPATCH, CUMULATIVE),
                rollout(MONTH + "-" + CUMULATIVE, "PAUSED", CUMULATIVE));

        assertThat(warning("resume", CUMULATIVE)).isEmpty();
        assertThat(warning("resume", HOTPATCH)).isEmpty();
        assertThat(warning("skip", CUMULATIVE)).contains(HOTPATCH);
    }

    @Test
    void anUndoIsAdvisedOnlyForTheRolloutsOwnUpdates() {
        assertThat(RolloutAdvice.remedy(all.getFirst(), HOTPATCH)).contains("rollout undo contoso " + HOTPATCH);
        assertThat(RolloutAdvice.remedy(all.getFirst(), CUMULATIVE)).contains("rollout undo contoso " + CUMULATIVE);
        assertThat(RolloutAdvice.remedy(all.getFirst(), "KB5066131")).doesNotContain("undo");
    }

    @Test
    void whatWasAcceptedOrRepairedMakesNoUpdateASuspect() {
        List<Concern> concerns = List.of(crash(CUMULATIVE, false), crash(HOTPATCH, true), crash(null, false));

        assertThat(RolloutFailure.suspects(List.of(failure(true)), concerns)).containsExactly(CUMULATIVE);
        assertThat(RolloutFailure.suspects(List.of(failure(false)), concerns)).containsExactly(HOTPATCH, CUMULATIVE);
    }

    private String warning(String verb, String kb, String... suspects) {
        RolloutView rollout =
                new RolloutChoice.Chosen(null, kb).among(all, any -> any).getFirst();
        return new NamedUpdate(kb, verb, all)
                .check(rollout, () -> List.of(suspects))
                .orElse("");
    }

    private static Concern crash(String kb, boolean accepted) {
        return new Concern("web-1", MONTH, "STOP_ERROR", "had a stop error", accepted, null, kb);
    }

    private static RolloutFailure failure(boolean repaired) {
        return new RolloutFailure("web-2", null, 0, Instant.EPOCH, "FAILED", HOTPATCH, null, repaired);
    }

    private static RolloutView rollout(String id, String state, String... kbs) {
        ObjectNode rollout = LiveCommand.object()
                .put("fleet", "contoso")
                .put("id", id)
                .put("kb", id.equals(MONTH) ? null : CUMULATIVE)
                .put("state", state)
                .put("month", "2026-11");
        for (String kb : kbs) {
            rollout.withArray("updates").addObject().put("kb", kb).put("hotpatch", kb.equals(HOTPATCH));
        }
        return Responses.read(rollout, RolloutView.class);
    }
}
