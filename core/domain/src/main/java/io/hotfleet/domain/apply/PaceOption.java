package io.hotfleet.domain.apply;

import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.ProtectionDays;
import io.hotfleet.domain.message.Message;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// What one pace would mean for a fleet.
///
/// @param policy the fleet's policy at this pace
/// @param days for the next month with hotpatches and the next one without, as far as they are planned
/// @param summary the days and the added windows in sentences, which clients only display
public record PaceOption(Pace pace, Policy policy, List<ProtectionDays> days, List<Text> summary) {

    /// Whether half of the servers and all of them are known to be protected after the same days.
    public boolean takesAsLongAs(PaceOption other) {
        return !days.isEmpty() && !figures().contains(null) && figures().equals(other.figures());
    }

    /// Whether the figures give no reason to prefer a pace, so that one can stand for both. Some may be unknown.
    public static boolean haveEqualFigures(List<PaceOption> options) {
        return options.size() > 1
                && options.getFirst().figures().stream().anyMatch(Objects::nonNull)
                && options.stream().map(PaceOption::figures).distinct().count() == 1;
    }

    private List<BigDecimal> figures() {
        return days.stream()
                .flatMap(month -> Stream.of(month.half(), month.all()))
                .toList();
    }

    public PaceOption noting(Message caveat) {
        return new PaceOption(
                pace,
                policy,
                days,
                Stream.concat(summary.stream(), Stream.of(Text.of(caveat))).toList());
    }
}
