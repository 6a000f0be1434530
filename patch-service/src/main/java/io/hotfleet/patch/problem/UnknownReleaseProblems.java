package io.hotfleet.patch.problem;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.patch.catalog.ImportFailures;
import io.hotfleet.patch.catalog.UnknownOfferTables;
import io.hotfleet.patch.catalog.UnknownOfferTables.UnknownOffer;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The offered security releases that the catalogue still lacks after a scheduled import has looked for them.
@Singleton
record UnknownReleaseProblems(ImportFailures imports) implements ProblemSource {
    /// A triggered import begins within an hour. One that hangs must not hide the release.
    static final Duration IMPORT_AWAITED = Duration.ofMinutes(90);

    @Override
    public List<Problem> of(LiveTransaction in, LiveContext context, List<Rollout> rollouts) {
        UnknownOfferTables tables = new UnknownOfferTables(in.sql());
        return tables.of(in.fleet()).stream()
                .filter(offer -> offer.isStillUnknown(context.plan().catalogue()))
                .filter(offer -> offer.lookedUp()
                        || !imports.isScheduled()
                        || offer.noticed().plus(IMPORT_AWAITED).isBefore(in.real()))
                .collect(Collectors.groupingBy(UnknownOffer::kb, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(offers -> problem(
                        offers.getFirst(),
                        offers.stream()
                                .flatMap(offer -> tables.machines(offer).stream())
                                .toList()))
                .filter(problem -> problem.count() > 0)
                .toList();
    }

    private static Problem problem(UnknownOffer first, List<String> machines) {
        // On Patch Tuesday the usual import is still to come, so no message is sent for some hours.
        long tuesday = Minutes.of(Release.appears(
                PatchTuesday.of(YearMonth.from(Minutes.instant(first.since()).atZone(ZoneOffset.UTC)))));
        long quietUntil = first.since() < tuesday ? 0 : tuesday + ProblemKind.IMPORT_MINUTES;
        return Problem.of(
                        ProblemKind.UNKNOWN_RELEASE,
                        first.kb(),
                        ProblemText.CAUSE_UNKNOWN_RELEASE.of(first.kb()),
                        EmergencyText.DO_CONFIRM_RELEASE.of())
                .from(first.since())
                .on(
                        machines.size(),
                        machines.stream()
                                .limit(Problem.MACHINES_MAX)
                                .map(name -> new Problem.Affected(name, null, quietUntil))
                                .toList())
                .offering(ActionKind.CONFIRM_RELEASE.with("kb", first.kb()));
    }
}
