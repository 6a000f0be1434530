package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PatchNight;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.planner.ring.LostReleases;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A fleet's [PlannedMonth] for each of the next twelve months. Plans take long, so a month is planned only when it is
/// needed, and only if it repeats no earlier one. Weekly windows usually need one plan, and n-th weekdays two to four.
final class ScheduleCheck {
    /// In this month, these servers get a later window than in another fleet.
    record Cost(PlannedMonth month, Set<String> servers) {}

    private final Fleet fleet;
    private final FleetSetup.Context context;
    private final List<PlannedMonth> months = new ArrayList<>();

    ScheduleCheck(Fleet fleet, FleetSetup.Context context) {
        this.fleet = fleet;
        this.context = context;
    }

    Fleet fleet() {
        return fleet;
    }

    /// Empty if the time for plans has run out.
    ///
    /// @param index 0 for the month of the next Patch Tuesday
    Optional<PlannedMonth> month(int index) {
        while (months.size() <= index) {
            YearMonth month = context.month().plusMonths(months.size());
            Optional<PlannedMonth> planned = months.stream()
                    .distinct()
                    .filter(earlier -> earlier.isRepeatedIn(month))
                    .findFirst()
                    .or(() -> plan(fleet, month));
            if (planned.isEmpty()) {
                return planned;
            }
            months.add(planned.get());
        }
        return Optional.of(months.get(index));
    }

    /// Plans one month of this fleet or of a variant of it.
    Optional<PlannedMonth> plan(Fleet variant, YearMonth month) {
        return context.plans().run(outOfTime -> new PlannedMonth(variant, month, context.vendor(), outOfTime));
    }

    /// One for each month, or fewer if the time for plans has run out.
    List<PlannedMonth> months() {
        return month(RingLayout.MONTHS - 1).isPresent() ? months : List.copyOf(months);
    }

    /// Whether a plan was omitted, of this fleet or another.
    boolean isInterrupted() {
        return context.plans().hasOmitted();
    }

    /// The months in which this fleet costs servers a window that they have in the other. The stream plans as it is
    /// read, and the other fleet only in the months in which a server of this one is late.
    Stream<Cost> costsAgainst(Supplier<ScheduleCheck> other) {
        return IntStream.range(0, RingLayout.MONTHS)
                .mapToObj(index -> month(index)
                        .filter(own -> !own.keepsEveryWindow())
                        .flatMap(own -> other.get().month(index).map(its -> new Cost(own, own.laterThanIn(its)))))
                .flatMap(Optional::stream)
                .filter(cost -> !cost.servers().isEmpty());
    }

    /// The warnings that the set-up repeats from the first plan.
    List<Diagnostic> warnings() {
        return month(0).stream()
                .flatMap(first -> first.plan().diagnostics().stream())
                .filter(one -> one.comesFirst() || one.code() == DiagnosticCode.PLAN_GUESTS_OUTSIDE_WINDOW)
                .toList();
    }

    /// The warning of a policy that loses releases.
    private List<Diagnostic> alerts() {
        return warnings().stream().filter(Diagnostic::comesFirst).toList();
    }

    /// Whether the warning on lost releases advises a change of this window.
    boolean hasRemedyFor(MaintenanceWindow window) {
        return alerts().stream().anyMatch(alert -> LostReleases.changes(alert, window));
    }

    /// The servers that some release does not reach before the next one.
    Set<String> losing() {
        return alerts().stream()
                .filter(alert -> alert.code() == DiagnosticCode.RINGS_LOSE_RELEASES)
                .flatMap(alert -> alert.machines().stream())
                .collect(Collectors.toSet());
    }

    List<PatchNight> nights() {
        return month(0).map(first -> PatchNight.byWindowDate(first.plan(), entry -> true))
                .orElse(List.of());
    }
}
