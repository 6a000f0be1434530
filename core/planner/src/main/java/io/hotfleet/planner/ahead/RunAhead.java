package io.hotfleet.planner.ahead;

import io.hotfleet.domain.calendar.ExpectedReleases;
import io.hotfleet.domain.catalog.CatalogueAge;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.ProtectionDays;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.ring.LostReleases;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.simulation.SimulatedSite;
import io.hotfleet.planner.simulation.WorkDurations;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.Unit;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// Makes a fleet's [UpdatePlan]. It has no scheduling rule: it grants what the plan assumes, runs the engine from one
/// event to the next, and records the commands that the agents carry out in the usual time.
public final class RunAhead {

    /// How long the rollouts of the last month may take.
    private static final int MONTHS_AFTER_MAX = 12;

    private final InMemoryLiveFleet fleet;
    private final LiveContext start;
    private final Restraints restraints;
    private final VirtualTime time;
    private final PlannedWork agents;
    private final SimulatedSite site;
    private final ComingOffers others;
    private final ComingSearches searches;
    private final Map<Integer, String> installed = new HashMap<>();

    /// @param month the last one that is planned
    /// @param until the minute before which everything is decided
    private record Run(
            YearMonth month,
            long until,
            boolean endedEarly,
            LiveContext end,
            List<Entry> entries,
            PlannedOutages outages,
            DeadlineWatch deadlines) {}

    private RunAhead(InMemoryLiveFleet fleet, Set<String> restartingSoftly) {
        this.time = new VirtualTime(fleet);
        this.fleet = fleet;
        this.start = fleet.context();
        this.restraints = start.state()
                .restraints()
                .restraints(start.topology().units().map(Unit::number).toList())
                .get();
        this.others = new ComingOffers(fleet);
        this.searches = new ComingSearches(fleet);
        this.agents = new PlannedWork(time);
        WorkDurations usual =
                new WorkDurations(start.plan().definition().assumptions(), OptionalLong.empty(), restartingSoftly);
        this.site = new SimulatedSite(time, usual, SimulatedSite.Reporting.RESULTS, agents);
        start.topology()
                .machines()
                .forEach(member -> installed.put(
                        member.number(), fleet.node(member.number()).kb()));
    }

    /// @param fleet is used up: a [StateCopy], or a new fleet without heartbeats
    /// @param outOfTime ends the plan early, with a warning
    public static UpdatePlan plan(InMemoryLiveFleet fleet, PlanScope scope, BooleanSupplier outOfTime) {
        return plan(fleet, scope, Set.of(), outOfTime);
    }

    /// @param restartingSoftly see [WorkDurations]
    public static UpdatePlan plan(
            InMemoryLiveFleet fleet, PlanScope scope, Set<String> restartingSoftly, BooleanSupplier outOfTime) {
        return new RunAhead(fleet, restartingSoftly).plan(scope, outOfTime);
    }

    /// The same without the warnings and the pace, which a comparison of two plans does not read.
    static UpdatePlan schedule(InMemoryLiveFleet fleet, PlanScope scope, BooleanSupplier outOfTime) {
        RunAhead ahead = new RunAhead(fleet, Set.of());
        ahead.resume();
        return ahead.toPlan(ahead.run(scope, outOfTime), List.of(), List.of());
    }

    /// A [#schedule] of a paused fleet that stays paused.
    static UpdatePlan scheduleWithPause(InMemoryLiveFleet fleet, PlanScope scope, BooleanSupplier outOfTime) {
        RunAhead ahead = new RunAhead(fleet, Set.of());
        return ahead.toPlan(ahead.run(scope, outOfTime), List.of(), List.of());
    }

    private UpdatePlan plan(PlanScope scope, BooleanSupplier outOfTime) {
        resume();
        Run run = run(scope, outOfTime);
        return toPlan(run, warnings(run), new PlanPace(run.end(), run.entries()).days(start.minute(), run.month()));
    }

    private void resume() {
        pause().ifPresent(hold -> fleet.lift(hold.hold()));
    }

    private Optional<FleetHold> pause() {
        return restraints.holds().stream().filter(FleetHold::pausesFleet).findAny();
    }

    private Run run(PlanScope scope, BooleanSupplier outOfTime) {
        fleet.stopRoundsWhen(outOfTime);
        YearMonth month = begin(scope);
        long horizon = scope instanceof PlanScope.Within(Duration span)
                ? start.minute() + span.toMinutes()
                : patchTuesday(month.plusMonths(MONTHS_AFTER_MAX));
        DeadlineWatch deadlines = DeadlineWatch.ofPlan(fleet);
        agents.observe(deadlines::reported);
        long until = runUntil(horizon, outOfTime, deadlines);
        deadlines.approaching(until);

        LiveContext end = fleet.context();
        List<Entry> entries = new PlanEntries(end, restraints)
                .of(
                        agents.done(),
                        new Leftovers(end, time.next() < Minutes.NEVER),
                        notImported(end),
                        monthAt(start.minute()));
        PlannedOutages outages = new PlannedOutages(fleet, agents, start.minute(), until);
        return new Run(month, until, until < horizon, end, entries, outages, deadlines);
    }

    private List<Diagnostic> warnings(Run run) {
        LiveContext end = run.end();
        List<Diagnostic> diagnostics = new PlanWarnings(end, installed).of(run.entries());
        diagnostics.addAll(0, run.outages().warnings());
        diagnostics.addAll(0, run.deadlines().warnings());
        searches.warning(run.entries()).ifPresent(diagnostics::add);
        for (String product : notImported(start).reversed()) {
            diagnostics.addFirst(Diagnostic.of(DiagnosticCode.LATEST_UPDATE_NOT_IMPORTED, product)
                    .about(start.topology()
                            .machinesLike(member -> member.product().equals(product))
                            .map(Member::name)
                            .toList()));
        }
        if (start.policy().installer() == Policy.Installer.EXTERNAL) {
            diagnostics.add(Diagnostic.of(DiagnosticCode.PLAN_EXTERNAL_INSTALLER));
        }
        if (run.endedEarly()) {
            diagnostics.addFirst(Diagnostic.of(DiagnosticCode.PLAN_INCOMPLETE, Minutes.instant(run.until())));
        }
        LostReleases.of(end.topology(), start.plan().definition())
                .ifPresent(
                        lost -> diagnostics.addFirst(lost.from(start.minute()).diagnostic(end.topology())));
        return diagnostics;
    }

    private UpdatePlan toPlan(Run run, List<Diagnostic> diagnostics, List<ProtectionDays> days) {
        List<Entry> entries = run.entries();
        UpdatePlan.Totals totals = new UpdatePlan.Totals(
                (int) run.end().topology().machines().count(),
                agents.done().size(),
                (int) agents.done().stream()
                        .filter(work -> work.command().restart())
                        .count(),
                (int) entries.stream().filter(entry -> entry.held() != null).count());
        return new UpdatePlan(
                start.name(),
                run.month(),
                Minutes.instant(start.minute()),
                Minutes.instant(run.until()),
                pause().isPresent(),
                IntStream.range(0, start.policy().rings().size())
                        .mapToObj(start.policy()::ringName)
                        .toList(),
                totals,
                entries,
                diagnostics,
                Diagnostic.messages(diagnostics),
                run.deadlines().late(),
                days,
                run.outages().outages());
    }

    /// The products whose last Patch Tuesday before the plan is missing from a catalogue.
    private List<String> notImported(LiveContext in) {
        return CatalogueAge.lacking(in.plan().catalogue(), in.topology().products(), Minutes.instant(start.minute()));
    }

    /// Decides the present minute, and returns the last month of the plan.
    private YearMonth begin(PlanScope scope) {
        YearMonth current = monthAt(start.minute());
        YearMonth month =
                switch (scope) {
                    case PlanScope.Next unused -> current;
                    case PlanScope.Through(YearMonth last) -> last.isBefore(current) ? current : last;
                    case PlanScope.Within(Duration span) -> monthAt(start.minute() + span.toMinutes());
                };
        offer(month, month.isAfter(current));
        long lastIssued = start.state().position().cursor();
        // These rounds withdraw the open commands that are no longer wanted.
        fleet.settle();
        agents.takeOver(site, restraints.slots().values(), lastIssued);
        if (scope instanceof PlanScope.Next(boolean forecast)
                && agents.done().isEmpty()
                && new Leftovers(fleet.context(), true).areSettled()) {
            month = month.plusMonths(1);
            offer(month, forecast);
        }
        return month;
    }

    /// Offers the releases up to a month, and approves them.
    private void offer(YearMonth last, boolean forecast) {
        FleetPlan plan = start.plan();
        List<String> products = start.topology().products();
        fleet.redefine(
                plan.definition()
                        .through(last)
                        .with(start.policy()
                                .with(PolicySetting.INSTALLER, Policy.Installer.HOTFLEET)
                                .with(
                                        PolicySetting.OTHER_UPDATES,
                                        start.policy().installsOtherUpdates()
                                                ? start.policy().otherUpdates()
                                                : Policy.OtherUpdates.REPORT)),
                forecast ? plan.published().overlaid(expected(last)) : plan.published());
        others.expect(last);
        if (!others.minutes().isEmpty()) {
            others.publish(start.minute());
        }
        if (start.policy().needsApproval()) {
            products.forEach(product -> fleet.context()
                    .plan()
                    .rolloutOffers(product)
                    .forEach(offer -> fleet.approve(new RolloutId(offer.rollout()))));
        }
    }

    /// A release that has appeared without being imported gets no rollout, and so must delay no other product. It is
    /// kept only as the baseline of a later hotpatch.
    private List<Release> expected(YearMonth last) {
        List<Release> all = ExpectedReleases.through(
                last, start.topology().products(), start.plan().catalogue());
        List<Release> coming = all.stream()
                .filter(release -> Minutes.of(release.appears()) > start.minute())
                .toList();
        return all.stream()
                .filter(release -> coming.contains(release)
                        || coming.stream().anyMatch(later -> release.kb().equals(later.baseline())))
                .toList();
    }

    /// Returns the minute before which everything is decided.
    private long runUntil(long horizon, BooleanSupplier outOfTime, DeadlineWatch deadlines) {
        searches.schedule(time);
        others.minutes().forEach(minute -> time.changeAt(minute, () -> others.publish(minute)));
        time.observe(deadlines);
        time.runUntil(horizon, site::receive, outOfTime);
        return time.minute();
    }

    /// The month of the last Patch Tuesday, or of an out-of-band release that has appeared since.
    private YearMonth monthAt(long minute) {
        YearMonth month = YearMonth.from(Minutes.instant(minute).atZone(ZoneOffset.UTC));
        boolean begun = patchTuesday(month) <= minute
                || start.topology().products().stream()
                        .flatMap(product -> start.plan().offers(product).stream())
                        .anyMatch(offer -> offer.month().equals(month) && offer.appears() <= minute);
        return begun ? month : month.minusMonths(1);
    }

    static long patchTuesday(YearMonth month) {
        return Minutes.of(PatchTuesday.releaseInstant(PatchTuesday.of(month)));
    }
}
