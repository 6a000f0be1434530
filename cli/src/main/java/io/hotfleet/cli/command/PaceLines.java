package io.hotfleet.cli.command;

import io.hotfleet.domain.apply.PaceOption;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.stack.terminal.Messages;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Both paces of a fleet, as `init` prints them. Two with equal figures are printed as one.
@NullMarked
final class PaceLines {
    private PaceLines() {}

    static void print(List<PaceOption> options, Pace chosen) {
        boolean equalFigures = PaceOption.haveEqualFigures(options);
        for (PaceOption option : options) {
            if (equalFigures && option.pace() != chosen) {
                continue;
            }
            Messages.print("--pace " + option.pace().word()
                    + (option.pace() == chosen ? " (in this file):" : " (the alternative):"));
            option.summary().forEach(line -> Messages.print("  " + line.text()));
            if (equalFigures) {
                Messages.print(
                        chosen == Pace.CAREFUL
                                ? "  --pace prompt has the same figures."
                                : "  --pace careful has the same figures, and uses only your own windows.");
            }
        }
    }
}
