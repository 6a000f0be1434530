package io.hotfleet.planner.ahead;

import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.apply.Changes;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.CumulativeSteering;
import io.hotfleet.planner.action.MissingFix;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.action.Steering;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.registry.FleetDifference;
import io.hotfleet.planner.registry.FleetSettings;
import io.hotfleet.planner.registry.LostProtections;
import io.hotfleet.planner.registry.RingChanges;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.rollout.FreezeStatus;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.Topology;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Previews a change: it copies a live fleet twice, makes the change in one copy, and compares their plans. It has no
/// scheduling rule, and only reads the original.
///
/// The two steps are separate so that the caller's transaction can end before the planning begins.
public final class ChangeTrial {
    private final FleetChange change;
    private final InMemoryLiveFleet unchanged;
    private final InMemoryLiveFleet changed;
    private final FleetSettings before;
    private final FleetSettings after;
    private final List<Text> risks;
    private final boolean wasPaused;
    private final boolean changesHolds;
    private final ProtectionTimes protection;
    private final List<Message> undoFreeze;
    private final Optional<UndoOutlook> undoOutlook;
    private final List<Change> changes;
    private final @Nullable String fingerprint;

    private ChangeTrial(FleetChange change, InMemoryLiveFleet unchanged, InMemoryLiveFleet changed) {
        this.change = change;
        this.unchanged = unchanged;
        this.changed = changed;
        this.wasPaused = changed.holds().pause().isPresent();
        this.before = FleetSettings.of(changed);
        this.protection = new ProtectionTimes(
                changed.model().plan(),
                change instanceof FleetChange.ExpediteFix urgent
                        ? MissingFix.of(changed.context(), urgent.fix()).machines()
                        : Map.of());
        FleetChange first = change.steps().isEmpty() ? change : change.steps().getFirst();
        // The page of an undo lists its risks itself, so its freeze leads the summary.
        this.undoFreeze = first instanceof FleetChange.Steer steer
                        && steer.action() instanceof RolloutAction.Undo undo
                        && !undo.passFreeze()
                ? FreezeStatus.notice(changed.model().plan(), changed.minute(), 0, 0).stream()
                        .toList()
                : List.of();
        this.undoOutlook = first instanceof FleetChange.Steer(RolloutId id, RolloutAction.Undo undo)
                ? Optional.of(outlook(undo, changed.steer(id, FleetChange.REMARK)))
                : Optional.empty();
        FleetDefinition definition = changed.model().plan().definition();
        List<FleetHold> holds = List.copyOf(changed.holds().all());
        Set<Rollout.Key> earlier = rollouts(changed).map(Rollout::key).collect(Collectors.toSet());
        List<Message> accepted = new ArrayList<>(change.applyTo(changed));
        rollouts(changed)
                .filter(one -> !earlier.contains(one.key()) && one.state() instanceof RolloutState.Paused)
                .map(one -> ExposureText.CUMULATIVE_HALTED.of(one.key().kb()))
                .filter(paused -> !accepted.contains(paused))
                .forEach(accepted::add);

        this.changesHolds = !holds.equals(changed.holds().all());
        this.after = FleetSettings.of(changed);
        this.risks = texts(Stream.of(
                        new LostProtections(before, after, changed.holds().all()).all(),
                        new RingChanges(before, after)
                                .byOrder(changed.model().plan().definition()),
                        accepted)
                .flatMap(List::stream));
        this.changes = FleetDifference.between(
                definition, before.roster(), changed.model().plan().definition(), after.roster());
        this.fingerprint = change instanceof FleetChange.Edit
                ? FleetDifference.fingerprint(changes, risks)
                : fingerprint(change, changed);
    }

    private static Stream<Rollout> rollouts(InMemoryLiveFleet fleet) {
        return fleet.context().state().rollouts().all().get().stream();
    }

    private static UndoOutlook outlook(RolloutAction.Undo undo, Steering steering) {
        String kb = steering.updateToUndo(undo.kb());
        return new UndoOutlook(kb, steering.previewUndo(kb));
    }

    /// The machines that are offered a cumulative update include those for which it has just been chosen.
    private static @Nullable String fingerprint(FleetChange change, InMemoryLiveFleet changed) {
        for (FleetChange.Steer step : change.steps()) {
            if (step.action() instanceof RolloutAction.Cumulative chosen) {
                return new CumulativeSteering(changed.steer(step.rollout(), FleetChange.REMARK))
                        .preview(chosen.machines())
                        .fingerprint();
            }
        }
        return null;
    }

    /// Throws whatever the change itself would throw.
    ///
    /// @param state of the same fleet, at the same moment
    public static ChangeTrial of(FleetTransaction fleet, LiveContext state, FleetChange change) {
        return new ChangeTrial(change, StateCopy.of(state), StateCopy.editable(fleet, state));
    }

    /// Only the risks, which need one copy and no plan.
    public static ChangePreview unplanned(FleetTransaction fleet, LiveContext state, FleetChange change) {
        return withOneCopy(fleet, state, change).risksOnly();
    }

    /// For [#outcome], which compares nothing.
    public static ChangeTrial withOneCopy(FleetTransaction fleet, LiveContext state, FleetChange change) {
        InMemoryLiveFleet copy = StateCopy.editable(fleet, state);
        return new ChangeTrial(change, copy, copy);
    }

    /// Only the risks and the outcome of a [#preview], without the plan of the unchanged fleet. Call it once, and only
    /// for actions on rollouts, which name their month.
    public ChangePreview outcome(BooleanSupplier outOfTime) {
        MonthProtection protectedAfter = MonthProtection.atStart(changed);
        UpdatePlan with = RunAhead.schedule(changed, throughNextMonth(), outOfTime);
        if (outOfTime.getAsBoolean()) {
            return risksOnly();
        }
        return ChangePreview.onlyOutcome(risks, protectedAfter.in(with, concernedMonth(List.of(), with)))
                .of(Changes.shortened(changes), fingerprint);
    }

    private ChangePreview risksOnly() {
        List<Message> known = Stream.concat(pastFreezes().stream(), new RingChanges(before, after).all().stream())
                .toList();
        return ChangePreview.unplanned(risks, known).of(Changes.shortened(changes), fingerprint);
    }

    /// Compares the plans for the releases up to next month's. It uses the copies up, so call it once.
    public ChangePreview preview(BooleanSupplier outOfTime) {
        return preview(throughNextMonth(), outOfTime);
    }

    private PlanScope throughNextMonth() {
        YearMonth now = YearMonth.from(Minutes.instant(changed.minute()).atZone(ZoneOffset.UTC));
        return new PlanScope.Through(now.plusMonths(1));
    }

    /// @param outOfTime stays true once it is; a plan that has ended early is not compared
    public ChangePreview preview(PlanScope scope, BooleanSupplier outOfTime) {
        List<String> unknown = after.topology()
                .machines()
                .filter(member -> changed.node(member.number()).kb() == null)
                .map(Member::name)
                .sorted()
                .toList();
        List<Message> holdEnds = endsOfNewHolds();
        List<Message> pastFreezes = pastFreezes();
        List<Message> harmOfRetired =
                rollouts(changed).flatMap(this::harmOfRetired).toList();
        MonthProtection protectedBefore = MonthProtection.atStart(unchanged);
        MonthProtection protectedAfter = MonthProtection.atStart(changed);
        UpdatePlan without = change instanceof FleetChange.ResumeFleet
                ? RunAhead.scheduleWithPause(unchanged, scope, outOfTime)
                : RunAhead.schedule(unchanged, scope, outOfTime);
        UpdatePlan with = RunAhead.schedule(changed, scope, outOfTime);
        if (outOfTime.getAsBoolean()) {
            return risksOnly();
        }
        PlanDifference difference = new PlanDifference(without, with);
        List<ChangePreview.Move> moves = difference.moves();
        YearMonth month = concernedMonth(moves, with);
        return new ChangePreview(
                true,
                risks,
                texts(Stream.of(
                                pastFreezes,
                                ServiceEffects.between(before, after),
                                holdEnds,
                                harmOfRetired,
                                undoFreeze,
                                protection.in(with),
                                undoOutlook.map(outlook -> outlook.in(with)).orElse(List.of()),
                                PreviewSummary.of(difference, moves, causes(with, moves, unknown)))
                        .flatMap(List::stream)),
                moves,
                difference.restartsSoon(),
                PlanDifference.lastEnd(without),
                PlanDifference.lastEnd(with),
                protectedBefore.in(without, month),
                protectedAfter.in(with, month),
                fingerprint,
                Changes.shortened(changes));
    }

    /// That of the rollout on which the change acts, or else the first one whose work it moves.
    private YearMonth concernedMonth(List<ChangePreview.Move> moves, UpdatePlan plan) {
        if (!change.steps().isEmpty()) {
            return changed.steer(change.steps().getFirst().rollout(), FleetChange.REMARK)
                    .before()
                    .key()
                    .month();
        }
        return moves.stream()
                .flatMap(move -> Stream.ofNullable(move.month()))
                .min(Comparator.naturalOrder())
                .orElse(plan.month());
    }

    /// Why the change does less, or more, than one might expect.
    ///
    /// @param unknown the machines whose installed update was unknown when the plans began
    private List<Message> causes(UpdatePlan plan, List<ChangePreview.Move> moves, List<String> unknown) {
        List<Message> causes = new ArrayList<>(guestsOfMovedHosts(plan, moves));
        if (change instanceof FleetChange.Edit && moves.isEmpty() && before.isSameAs(after) && !changesHolds) {
            causes.add(ChangeText.EFFECT_SAME_SETTINGS.of());
        }
        if (change instanceof FleetChange.ResumeFleet && !wasPaused && risks.isEmpty()) {
            causes.add(ChangeText.EFFECT_NOT_PAUSED.of());
        }
        if (change instanceof FleetChange.Steer(RolloutId id, Urgency urgency)
                && urgency.restartMinutes() == 0
                && plan.timed().stream()
                        .anyMatch(entry -> entry.restart() && id.value().equals(entry.rollout()))) {
            causes.add(ChangeText.EFFECT_RESTARTS_IN_WINDOWS.of());
        }
        causes.addAll(new RingChanges(before, after).all());
        List<String> ownWindow = ignoringNewRingWindow();
        if (!ownWindow.isEmpty()) {
            causes.add(ChangeText.EFFECT_OWN_WINDOW.of(ownWindow.size(), ChangeWords.names(ownWindow)));
        }
        if (!unknown.isEmpty()) {
            causes.add(ChangeText.EFFECT_INSTALLED_UNKNOWN.of(unknown.size(), ChangeWords.names(unknown)));
        }
        if (after.policy().installer() == Policy.Installer.EXTERNAL) {
            causes.add(ChangeText.EFFECT_EXTERNAL.of());
        }
        return causes;
    }

    private List<Message> guestsOfMovedHosts(UpdatePlan plan, List<ChangePreview.Move> moves) {
        Set<String> moved = moves.stream()
                .filter(ChangePreview.Move::restart)
                .flatMap(move -> move.machines().stream())
                .collect(Collectors.toSet());
        return new HostEffects(
                        after.topology(),
                        plan.timed().stream()
                                .filter(entry -> moved.contains(entry.name()))
                                .toList())
                .sentences();
    }

    private Stream<Message> harmOfRetired(Rollout rollout) {
        Topology now = after.topology();
        return new TreeMap<>(rollout.clearance().harmed())
                .entrySet().stream()
                        .filter(entry -> before.topology().unitNumberOf(entry.getKey()) != 0
                                && now.unitNumberOf(entry.getKey()) == 0)
                        .map(Map.Entry::getValue)
                        .flatMap(harmed -> {
                            List<String> partners = harmed.partners().stream()
                                    .filter(machine -> now.unitNumberOf(machine) != 0)
                                    .map(machine -> now.machine(machine).name())
                                    .sorted()
                                    .toList();
                            return partners.isEmpty()
                                    ? Stream.empty()
                                    : Stream.of(ChangeText.EFFECT_HARM_STAYS.of(
                                            harmed.name(),
                                            harmed.what(),
                                            rollout.key().id().value(),
                                            ChangeWords.names(partners)));
                        });
    }

    /// A new freeze whose last day has passed probably has last year's dates.
    private List<Message> pastFreezes() {
        return FreezeCalendar.of(after.policy()).periods().stream()
                .filter(period -> period.end() <= changed.minute())
                .map(FreezeCalendar.Period::freeze)
                .filter(freeze -> !before.policy().allFreezes().contains(freeze))
                .map(freeze -> ChangeText.EFFECT_FREEZE_PAST.of(freeze.name(), freeze.to()))
                .toList();
    }

    private List<Message> endsOfNewHolds() {
        Set<FleetHold> earlier = Set.copyOf(unchanged.holds().all());
        Map<Instant, List<String>> machines = new TreeMap<>();
        for (FleetHold hold : changed.holds().all()) {
            if (hold.until() != null && hold.machine() != null && !earlier.contains(hold)) {
                machines.computeIfAbsent(hold.until(), unused -> new ArrayList<>())
                        .add(hold.machine());
            }
        }
        return machines.entrySet().stream()
                .map(end -> ChangeText.EFFECT_HELD_UNTIL.of(end.getKey(), ChangeWords.names(end.getValue())))
                .toList();
    }

    /// The machines whose ring, or whose ring's window, has changed, but which have a window of their own.
    private List<String> ignoringNewRingWindow() {
        List<MaintenanceWindow> earlier = before.policy().windowsOfRings();
        List<MaintenanceWindow> present = after.policy().windowsOfRings();
        return after.topology()
                .units()
                .filter(unit -> {
                    MaintenanceWindow ofRing = present.get(unit.ring());
                    return ofRing != null
                            && !ofRing.equals(unit.regularWindow())
                            && before.topology().hasUnit(unit.number())
                            && !ofRing.equals(earlier.get(before.topology().ring(unit.number())));
                })
                .flatMap(unit -> unit.members().stream())
                .map(Member::name)
                .sorted()
                .toList();
    }

    private static List<Text> texts(Stream<Message> messages) {
        return messages.map(Text::of).toList();
    }
}
