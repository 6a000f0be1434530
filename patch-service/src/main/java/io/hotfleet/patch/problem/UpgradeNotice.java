package io.hotfleet.patch.problem;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The one problem that shows what a migration has changed in a fleet, and asks about what it has left as it was.
/// An edit of the policy ends it.
@NullMarked
final class UpgradeNotice {
    /// By then, a whole month has been rolled out with the new defaults.
    private static final String NOTES = """
            select unnest(upgrade_notes) from live_fleet where fleet = $1 and upgraded_at > now() - interval '35 days'""";

    /// The names are stored.
    @SuppressWarnings("ImmutableEnumChecker") // Message codes are enums.
    private enum Note {
        PILOTS(ProblemText.UPGRADE_PILOTS),
        CLUSTER_SOAK(ProblemText.UPGRADE_CLUSTER_SOAK),
        GATE(ProblemText.UPGRADE_GATE),
        FINDINGS(ProblemText.UPGRADE_FINDINGS),
        LATE_RINGS(ProblemText.UPGRADE_LATE_RINGS),
        OTHER_UPDATES(ProblemText.UPGRADE_OTHER_UPDATES),
        ANY_TIME(ProblemText.UPGRADE_ANY_TIME),
        UTC(ProblemText.UPGRADE_UTC),
        WITNESS(ProblemText.UPGRADE_WITNESS),
        FACTS(ProblemText.UPGRADE_FACTS),
        HEARTBEATS(ProblemText.UPGRADE_HEARTBEATS);

        private final ProblemText text;

        Note(ProblemText text) {
            this.text = text;
        }
    }

    private UpgradeNotice() {}

    static Optional<Problem> of(LiveTransaction in) {
        List<Message> notes =
                in.sql().list(NOTES, row -> Note.valueOf(row.getString(0)).text.of(), in.fleet());
        return notes.isEmpty()
                ? Optional.empty()
                : Optional.of(Problem.of(
                        ProblemKind.UPGRADED, "", Message.joined(" ", notes), ProblemText.DO_REVIEW_UPGRADE.of()));
    }
}
