package io.hotfleet.planner.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MarksTest {
    private static final Mark CRASH = new Mark.Event(Mark.Kind.STOP_ERROR, "KB1", 1, true);
    private static final Mark ACCEPTED = new Mark.Ruled(Mark.Ruling.ACCEPTED, "january", 2);
    private static final List<Mark> LASTING = List.of(
            new Mark.Event(Mark.Kind.REMOVED, "KB1", 3, true),
            new Mark.Ruled(Mark.Ruling.SKIPPED, "february", 4),
            new OpenRequest.Granted(RequestAction.RESTART, "now", List.of(RequestStep.RESTART), 500),
            new Mark.Event(Mark.Kind.STARTED, null, 5, false));

    private final Marks marks =
            new Marks(0, LASTING, OtherLedger.UNKNOWN).with(CRASH).with(ACCEPTED);

    @Test
    void unknownOffersDisplaceNoOtherMark() {
        assertThat(adding(marks, Mark.Kind.UNKNOWN_OFFER, 300).entries())
                .hasSize(Marks.ENTRIES_MAX)
                .containsSequence(marks.entries());
        Marks full = adding(marks, Mark.Kind.STOP_ERROR, 300);
        assertThat(adding(full, Mark.Kind.UNKNOWN_OFFER, 1)).isEqualTo(full);
    }

    @Test
    void crashesDisplaceNoRemovalSkipOrRequest() {
        assertThat(adding(marks, Mark.Kind.POWER_LOSS, 300).entries())
                .hasSize(Marks.ENTRIES_MAX)
                .containsSequence(LASTING);
    }

    @Test
    void aCrashIsDroppedBeforeItsAcceptance() {
        int room = Marks.ENTRIES_MAX - marks.entries().size();
        assertThat(adding(marks, Mark.Kind.POWER_LOSS, room + 1).entries())
                .contains(ACCEPTED)
                .doesNotContain(CRASH);
    }

    @Test
    void oldRemovalsDoNotDisplaceARecentCrash() {
        Marks crashed = adding(Marks.NONE, Mark.Kind.REMOVED, 300).with(CRASH);
        assertThat(crashed.with(Mark.Kind.DOWN, "KB1", 400).entries())
                .hasSize(Marks.ENTRIES_MAX)
                .contains(CRASH);
    }

    @Test
    void unchangedMarksAreShared() {
        assertThat(marks.without(Mark.Kind.DOWN)
                        .without(Mark.Kind.REMOVED, "KB2")
                        .with(OtherLedger.UNKNOWN))
                .isSameAs(marks);
        assertThat(Marks.NONE.ended(MarkEnd.ANSWER).withRequestsCancelled()).isSameAs(Marks.NONE);
    }

    private static Marks adding(Marks before, Mark.Kind kind, int count) {
        Marks all = before;
        for (int i = 0; i < count; i++) {
            all = all.with(kind, "KB" + (1_000 + i), 10L + i);
        }
        return all;
    }
}
