package io.hotfleet.planner.ahead;

import io.hotfleet.domain.calendar.ExpectedReleases;
import io.hotfleet.domain.catalog.CatalogueAge;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.QuietMinutes;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.ring.LostReleases;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.Unit;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Makes a fleet's [UpdatePlan]. It has no scheduling rule: it grants what the plan assumes, runs the engine from one
/// event to the next, and records the commands that [PunctualAgents] carry out.
public final class RunAhead {

    /// How long the rollouts of the last month may take.
    private static final int MONTHS_AFTER_MAX = 12;

    private final InMemoryLiveFleet fleet;
    private final LiveContext start;
    private final Restraints restraints;
    private final PunctualAgents agents;
    private final ComingOffers others;
    private @Nullable QuietMinutes quiet;
    private final List<NodeReport> results = new ArrayList<>();
    private final Map<Integer, String> installed = new HashMap<>();
    private final NavigableSet<Long> holdEnds = new TreeSet<>();

    private Consumer<NodeReport> observer = result -> {};

    private RunAhead(InMemoryLiveFleet fleet, boolean isNew) {
        this.quiet = isNew ? new QuietMinutes(fleet, unused -> {}) : null;
        this.fleet = fleet;
        this.start = fleet.context();
        this.restraints = start.state()
                .restraints()
                .restraints(start.topology().units().map(Unit::number).toList())
                .get();
        this.others = new ComingOffers(fleet);
        this.agents = new PunctualAgents(fleet, this::report);
        start.topology()
                .machines()
                .forEach(member -> installed.put(
                        member.number(), fleet.node(member.number()).kb()));
        restraints.holds().stream()
                .map(FleetHold::until)
                .filter(Objects::nonNull)
                .map(Minutes::notBefore)
                .forEach(holdEnds::add);
    }

    /// @param fleet is used up: a [StateCopy], or a new fleet without heartbeats
    /// @param outOfTime ends the plan early, with a warning
    public static UpdatePlan plan(InMemoryLiveFleet fleet, PlanScope scope, BooleanSupplier outOfTime) {
        return new RunAhead(fleet, false).plan(scope, outOfTime);
    }

    /// The same for a paused fleet that stays paused.
    static UpdatePlan planWithPause(InMemoryLiveFleet fleet, PlanScope scope, BooleanSupplier outOfTime) {
        return new RunAhead(fleet, false).planAsItIs(scope, outOfTime);
    }

    /// The same plan in less time, for a fleet that has no holds, slots, requests, failures or unseen machines.
    public static UpdatePlan planNew(InMemoryLiveFleet fleet, PlanScope scope) {
        return new RunAhead(fleet, true).plan(scope, () -> false);
    }

    private UpdatePlan plan(PlanScope scope, BooleanSupplier outOfTime) {
        pause().ifPresent(hold -> fleet.lift(hold.hold()));
        return planAsItIs(scope, outOfTime);
    }

    private Optional<FleetHold> pause() {
        return restraints.holds().stream().filter(FleetHold::pausesFleet).findAny();
    }

    private UpdatePlan planAsItIs(PlanScope scope, BooleanSupplier outOfTime) {
        YearMonth month = begin(scope);
        long horizon = scope instanceof PlanScope.Within(Duration time)
                ? start.minute() + time.toMinutes()
                : patchTuesday(month.plusMonths(MONTHS_AFTER_MAX));
        DeadlineWatch deadlines = DeadlineWatch.ofPlan(fleet);
        observer = deadlines::reported;
        long until = run(horizon, outOfTime, deadlines);
        deadlines.passTo(until);

        LiveContext end = fleet.context();
        List<Entry> entries = new PlanEntries(end, restraints)
                .of(
                        agents.done(),
                        new Leftovers(end, nextEvent() < Minutes.NEVER),
                        notImported(end),
                        monthAt(start.minute()));
        List<Diagnostic> diagnostics = new PlanWarnings(end, installed).of(entries);
        diagnostics.addAll(0, deadlines.warnings());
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
        if (until < horizon) {
            diagnostics.addFirst(Diagnostic.of(DiagnosticCode.PLAN_INCOMPLETE, Minutes.instant(until)));
        }
        LostReleases.of(end.topology(), start.plan().definition())
                .ifPresent(lost -> diagnostics.addFirst(lost.diagnostic(end.topology())));
        UpdatePlan.Totals totals = new UpdatePlan.Totals(
                (int) end.topology().machines().count(),
                agents.done().size(),
                (int) agents.done().stream()
                        .filter(work -> work.command().restart())
                        .count(),
                (int) entries.stream().filter(entry -> entry.held() != null).count());
        return new UpdatePlan(
                start.name(),
                month,
                Minutes.instant(start.minute()),
                Minutes.instant(until),
                pause().isPresent(),
                IntStream.range(0, start.policy().rings().size())
                        .mapToObj(start.policy()::ringName)
                        .toList(),
                totals,
                entries,
                diagnostics,
                Diagnostic.messages(diagnostics),
                deadlines.late(),
                new PlanPace(end, entries).days(start.minute(), month));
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
                    case PlanScope.Within(Duration time) -> monthAt(start.minute() + time.toMinutes());
                };
        offer(month, month.isAfter(current));
        long lastIssued = start.state().position().cursor();
        // These rounds withdraw the open commands that are no longer wanted.
        fleet.settle();
        agents.takeOver(restraints.slots().values(), lastIssued);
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
                                                : null)),
                forecast ? plan.published().overlaid(expected(last)) : plan.published());
        others.expect(last);
        if (others.next() < Minutes.NEVER) {
            // Only whole rounds decide about other updates.
            quiet = null;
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
    private long run(long horizon, BooleanSupplier outOfTime, DeadlineWatch deadlines) {
        for (long minute = nextEvent(); minute < horizon; minute = nextEvent()) {
            if (outOfTime.getAsBoolean()) {
                return minute;
            }
            deadlines.passTo(minute);
            fleet.setTime(Minutes.instant(minute));
            agents.finish(minute);
            others.publish(minute);
            List<Command> commands = quiet == null ? fleet.settle() : quiet.settle(minute, results, () -> {});
            results.clear();
            for (Command command : commands) {
                agents.begin(command, minute, minute);
            }
        }
        return horizon;
    }

    private void report(NodeReport result) {
        observer.accept(result);
        if (quiet == null) {
            fleet.report(result, fleet.node(result.machine()).uninstalls());
        } else {
            results.add(result);
        }
    }

    private long nextEvent() {
        long now = fleet.context().minute();
        long holdEnd = Objects.requireNonNullElse(holdEnds.higher(now), Minutes.NEVER);
        return Math.max(
                now + 1, Math.min(Math.min(holdEnd, others.next()), Math.min(fleet.nextDue(), agents.nextEnd())));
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
