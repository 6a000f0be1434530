package io.hotfleet.domain.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a plan does for the machines that lack the security fixes of one month.
///
/// @param restarts those for that month, and those that a machine needs until it is protected
/// @param laterRestarts the others, up to the releases of `through`
/// @param machines how many machines the plan protects
/// @param protectedBy the local date on which the last of them is done; absent if there are none
/// @param byLaterUpdate how many of them are protected only by a release that appears after that month's
/// @param laterUpdateFrom the local date on which the first of those is done; absent if there are none
/// @param openWindowEnds the earliest end of a maintenance window that is open when the plan begins, and that it uses
///     for those machines. The same change may have a much later result once their work no longer fits into it
/// @param awaitsApproval whether some of that work needs an approval, which the plan assumes
/// @param unprotected the machines that still lack the fixes at the end of the plan, by cause
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ProtectionOutcome(
        YearMonth month,
        YearMonth through,
        int restarts,
        int laterRestarts,
        int machines,
        @Nullable LocalDate protectedBy,
        int byLaterUpdate,
        @Nullable LocalDate laterUpdateFrom,
        @Nullable Instant openWindowEnds,
        boolean awaitsApproval,
        List<UnprotectedMachines> unprotected) {

    /// @param names the first [#NAMES_MAX] of the machines
    public record UnprotectedMachines(Text cause, int machines, List<String> names) {
        public static final int NAMES_MAX = 3;
    }

    public int unprotectedMachines() {
        return unprotected.stream().mapToInt(UnprotectedMachines::machines).sum();
    }
}
