package io.hotfleet.assessment.monthly;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Protection;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Judges servers at one moment by the rules of the monthly report, without their history. Not thread-safe.
public final class ProtectionAssessor {

    private final Instant now;
    private final Function<String, ProductMonth> requirements;
    private final Map<String, ProductMonth> products = new HashMap<>();

    public ProtectionAssessor(Instant now, Catalogue catalogue, Policy policy) {
        this.now = now;
        this.requirements =
                product -> new ProductMonth(product, PatchMonth.at(now), now, catalogue, policy, unused -> false);
    }

    /// @param failed whether the server's latest installation failed
    public Protection of(String product, @Nullable String kb, boolean failed) {
        ProductMonth month = products.computeIfAbsent(product, requirements);
        Protection lacking = month.isImported() ? Protection.WAITING : Protection.NO_UPDATE;
        return switch (month.state(kb, MonthlyState.UNKNOWN)) {
            case PATCHED -> Protection.PROTECTED;
            case MISSING -> failed ? Protection.FAILED : lacking;
            case UNKNOWN -> Protection.UNKNOWN;
        };
    }

    /// Whether a server has the month's update, given what it had before. A patch for one component does not say so.
    ///
    /// @param earlier its earlier updates of this month, the oldest first
    public boolean staysProtected(String product, List<String> earlier, String kb) {
        ProductMonth month = products.computeIfAbsent(product, requirements);
        MonthlyState state = MonthlyState.UNKNOWN;
        for (String one : earlier) {
            state = month.state(one, state);
        }
        return month.state(kb, state) == MonthlyState.PATCHED;
    }

    /// Whether the server is known to lack a Windows update whose deadline has passed.
    public boolean isOverdue(String product, @Nullable String kb) {
        ProductMonth month = products.computeIfAbsent(product, requirements);
        return month.hasDeadline()
                && month.owedWith(kb).filter(owed -> now.isAfter(owed.due())).isPresent();
    }
}
