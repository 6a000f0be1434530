package io.hotfleet.cli.command;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.stack.Failure;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The options with which a refused `init` writes its file. They are tried out before they are printed, with an example
/// in place of each placeholder. One answer can reveal the next open point, so that may take several runs.
@NullMarked
final class NextCommand {
    private static final int TRIALS_MAX = 3;

    /// Runs the set-up again, without writing.
    @FunctionalInterface
    interface Trial {
        SetupProposal with(List<String> answers, boolean addsWindow, boolean leavesOutDoubtful);
    }

    private final Set<String> lines = new LinkedHashSet<>();
    private final Set<String> options = new LinkedHashSet<>();
    private final Set<String> placeholders = new LinkedHashSet<>();
    private final List<String> answers = new ArrayList<>();
    private boolean succeeds;
    private boolean guesses;

    private NextCommand() {}

    /// @param proposal with the proposed answers
    /// @param hasWindow whether the command has one for the servers without
    static NextCommand after(SetupProposal proposal, boolean hasWindow, int rowsMax, Trial trial) {
        NextCommand next = new NextCommand();
        SetupProposal last = proposal;
        boolean isNew = next.add(new OpenPoints(last, hasWindow, rowsMax));
        for (int run = 0; run < TRIALS_MAX && isNew && last.fleetFile() == null; run++) {
            boolean addsWindow = next.options.contains(OpenPoints.WINDOW_OPTION);
            try {
                last = trial.with(next.answers, addsWindow, next.options.contains(OpenPoints.LEAVE_OUT_OPTION));
            } catch (Failure refused) {
                next.lines.add(String.valueOf(refused.getMessage()));
                return next;
            }
            isNew = last.fleetFile() == null && next.add(new OpenPoints(last, hasWindow || addsWindow, rowsMax));
        }
        next.succeeds = last.fleetFile() != null;
        next.guesses = !proposal.mapping().guesses().isEmpty()
                || !last.mapping().guesses().isEmpty();
        return next;
    }

    /// Returns whether there is a further option to try.
    private boolean add(OpenPoints open) {
        lines.addAll(open.lines());
        placeholders.addAll(open.placeholders());
        answers.addAll(open.exampleAnswers());
        return options.addAll(open.options());
    }

    /// False if no options are enough, so that the tables must be corrected.
    boolean succeeds() {
        return succeeds;
    }

    /// Whether it relies on the proposed answers.
    boolean guesses() {
        return guesses;
    }

    /// All open points.
    List<String> lines() {
        return List.copyOf(lines);
    }

    List<String> options() {
        return List.copyOf(options);
    }

    /// What to write in place of the placeholders, between commas; only a comma if the options have none.
    String legend() {
        return placeholders.isEmpty() ? "," : ", with " + String.join(" and ", placeholders) + ",";
    }
}
