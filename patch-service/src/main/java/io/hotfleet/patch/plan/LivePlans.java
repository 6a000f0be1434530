package io.hotfleet.patch.plan;

import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.apply.PaceOption;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.Refusals;
import io.hotfleet.patch.fleet.declaration.DeclarationPlanner;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.planner.ahead.ChangeTrial;
import io.hotfleet.planner.ahead.FleetChange;
import io.hotfleet.planner.ahead.PaceComparison;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.Turns;
import io.quarkus.logging.Log;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Plans live fleets. The state is copied in one snapshot, and the engine runs after that transaction has ended. One
/// plan is computed at a time, which bounds the heap. All methods block.
@Singleton
public final class LivePlans implements DeclarationPlanner {

    public static final int MONTHS_AHEAD_MAX = 12;

    private static final Duration OPTIONAL_WAIT = Duration.ofSeconds(3);

    /// As many as `apply` takes.
    private static final int COPIED_MACHINES_MAX = 100_000;

    private final Turns unplanned = new Turns(1, "Other previews are being computed. Try again later.");
    private final Turns turns = new Turns(1, "Other plans are being computed. Try again later.");
    private final LiveFleets fleets;
    private final PlanConfig config;

    LivePlans(LiveFleets fleets, PlanConfig config) {
        this.fleets = fleets;
        this.config = config;
    }

    @Override
    public int machinesMax() {
        return config.machinesMax();
    }

    /// @throws ProblemException if the plan would exceed a limit
    public UpdatePlan plan(FleetId fleet, PlanScope scope) {
        return inTurn(
                config.timeMax().multipliedBy(2),
                () -> run(
                        fleets.read(fleet, in -> {
                            LiveContext live = PostgresLiveState.context(in, in.known());
                            requireWithinLimits(live, scope);
                            return StateCopy.of(live);
                        }),
                        scope));
    }

    /// @throws ProblemException if the plans would exceed a limit
    List<PaceOption> paces(FleetId fleet, BooleanSupplier abandoned) {
        record Copies(PaceComparison comparison, InMemoryLiveFleet careful, InMemoryLiveFleet prompt) {}
        return inTurn(config.timeMax().multipliedBy(2), () -> {
            Copies copies = fleets.read(fleet, in -> {
                LiveContext live = PostgresLiveState.context(in, in.known());
                PaceComparison comparison = new PaceComparison(
                        live.policy(), live.topology(), PatchTuesday.nextMonth(Minutes.instant(live.minute())));
                requireWithinLimits(live, comparison.scope());
                return new Copies(comparison, StateCopy.editable(in, live), StateCopy.editable(in, live));
            });
            BiFunction<InMemoryLiveFleet, PlanScope, UpdatePlan> planner = (copy, scope) -> run(copy, scope, abandoned);
            return List.of(
                    copies.comparison().option(Pace.CAREFUL, copies.careful(), planner),
                    copies.comparison().option(Pace.PROMPT, copies.prompt(), planner));
        });
    }

    /// For a caller that can do without: empty if the plan exceeds a limit, ends early or fails.
    public Optional<UpdatePlan> complete(FleetId fleet, PlanScope scope) {
        return attempt(fleet, () -> plan(fleet, scope)).filter(plan -> !plan.endedEarly());
    }

    @Override
    public LiveContext context(Transaction sql, FleetRow row, LiveFleet live, KnownFleet known, Instant real) {
        return PostgresLiveState.context(sql, row, live, known, real);
    }

    @Override
    public <T> Optional<T> ifFree(FleetId fleet, Supplier<T> work) {
        return attempt(fleet, () -> inTurn(OPTIONAL_WAIT, work));
    }

    private static <T> Optional<T> attempt(FleetId fleet, Supplier<T> work) {
        try {
            return Optional.of(work.get());
        } catch (ProblemException refused) {
            return Optional.empty();
        } catch (RuntimeException e) {
            Log.warnf(e, "Fleet %s could not be planned", fleet);
            return Optional.empty();
        }
    }

    <T> T inTurn(Duration patience, Supplier<T> work) {
        return turns.take(patience, work);
    }

    /// For a plan that no single caller waits for.
    public UpdatePlan run(InMemoryLiveFleet copy, PlanScope scope) {
        return run(copy, scope, () -> false);
    }

    @Override
    public UpdatePlan run(InMemoryLiveFleet copy, PlanScope scope, BooleanSupplier abandoned) {
        return RunAhead.plan(copy, scope, deadline(abandoned));
    }

    @Override
    public Optional<ChangePreview> planned(FleetId fleet, FleetChange change, BooleanSupplier abandoned) {
        return ifFree(fleet, () -> trial(fleet, (in, live) -> ChangeTrial.of(in, live, change))
                .preview(deadline(abandoned)));
    }

    @Override
    public ChangePreview outcome(FleetId fleet, FleetChange change, BooleanSupplier abandoned) {
        return ifFree(fleet, () -> trial(fleet, (in, live) -> ChangeTrial.withOneCopy(in, live, change))
                        .outcome(deadline(abandoned)))
                .orElseGet(() -> unplanned(fleet, change));
    }

    private ChangeTrial trial(FleetId fleet, BiFunction<LiveTransaction, LiveContext, ChangeTrial> copying) {
        return fleets.read(fleet, in -> {
            LiveContext live = PostgresLiveState.context(in, in.known());
            requireWithinLimits(live, new PlanScope.Next(true));
            return Refusals.translating(() -> copying.apply(in, live));
        });
    }

    @Override
    public ChangePreview preview(FleetId fleet, FleetChange change, BooleanSupplier abandoned) {
        // A refusal of the change also ends the first attempt. The second one reports it.
        return planned(fleet, change, abandoned).orElseGet(() -> unplanned(fleet, change));
    }

    @Override
    public ChangePreview unplanned(FleetId fleet, FleetChange change) {
        return unplanned.take(OPTIONAL_WAIT, () -> fleets.read(fleet, in -> risks(in, change)));
    }

    private static ChangePreview risks(LiveTransaction in, FleetChange change) {
        LiveContext live = PostgresLiveState.context(in, in.known());
        if (live.topology().machines().count() > COPIED_MACHINES_MAX) {
            throw new ProblemException(
                    ProblemType.TOO_LARGE,
                    "A change can be previewed for at most %,d machines. You can still make it."
                            .formatted(COPIED_MACHINES_MAX));
        }
        return Refusals.translating(() -> ChangeTrial.unplanned(in, live, change));
    }

    @SuppressWarnings(
            "ThreadPriorityCheck") // virtual threads are not time-sliced, and the leader's rounds need their carrier
    @Override
    public BooleanSupplier deadline(BooleanSupplier abandoned) {
        long began = System.nanoTime();
        return () -> {
            Thread.yield();
            return abandoned.getAsBoolean()
                    || System.nanoTime() - began > config.timeMax().toNanos();
        };
    }

    private void requireWithinLimits(LiveContext live, PlanScope scope) {
        YearMonth now = YearMonth.from(Minutes.instant(live.minute()).atZone(ZoneOffset.UTC));
        long months = scope instanceof PlanScope.Through(YearMonth last) ? now.until(last, ChronoUnit.MONTHS) : 0;
        if (months > MONTHS_AHEAD_MAX) {
            throw ProblemException.invalid("month", "must not be after " + now.plusMonths(MONTHS_AHEAD_MAX));
        }
        long machines = live.topology().machines().count();
        if (machines * Math.max(1, months) > config.machinesMax()) {
            throw new ProblemException(
                    ProblemType.TOO_LARGE,
                    "Fleet '%s' has %,d machines, and the limit for this plan is %,d (hotfleet.plan.machines-max). Run hotfleet plan on its files."
                            .formatted(live.name(), machines, config.machinesMax() / Math.max(1, months)));
        }
    }
}
