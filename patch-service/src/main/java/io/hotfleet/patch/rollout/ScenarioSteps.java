package io.hotfleet.patch.rollout;

import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.StepTables;
import io.hotfleet.patch.fleet.renewal.FleetRenewal;
import io.hotfleet.patch.planner.store.MonthExposures;
import io.hotfleet.planner.round.FleetMemory;
import io.hotfleet.planner.round.FleetRound;
import io.hotfleet.planner.round.NextChange;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.rest.FleetId;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/// Ends the steps of scenarios. When all nodes have reported in the current minute, a step
///
/// 1. renews the entitlements and judges the signals,
/// 2. runs rounds until nothing more happens, and
/// 3. moves the clock to the next minute in which the scheduler or a node has something to do.
///
/// Nothing else runs rounds for a scenario, so its result depends neither on real time nor on the leader. A step can be
/// repeated: once the clock has moved, the request is for an earlier minute and changes nothing.
@NullMarked
@Singleton
final class ScenarioSteps {

    private static final int REMEMBERED_MAX = 16;

    private static final String HAS_SIGNALS = "select from signal_backlog where fleet = $1 limit 1";

    /// The nodes fetch a new command in the next minute.
    private static final String HAS_NEW_COMMAND =
            "select from unit where fleet = $1 and command is not null and command_at >= $2 - 1 limit 1";

    private final LiveFleets fleets;
    private final FleetRenewal renewal;
    private final SignalJudge verdicts;
    private final RolloutController.Tools tools;
    private final Map<Integer, Remembered> memories = new ConcurrentHashMap<>();

    /// @param round the number of the round that left it
    private record Remembered(long round, FleetMemory memory) {}

    private record Round(long number, FleetRound.Turn turn) {}

    ScenarioSteps(LiveFleets fleets, FleetRenewal renewal, SignalJudge verdicts, RolloutController.Tools tools) {
        this.fleets = fleets;
        this.renewal = renewal;
        this.verdicts = verdicts;
        this.tools = tools;
    }

    /// Returns false if the step has to be repeated.
    ///
    /// @param minute the one that the nodes have reported in
    /// @param latest the next minute in which a node has something to do, or the scenario's end
    boolean end(FleetId id, int fleet, long minute, long latest) {
        if (renewal.renewNow(fleet).isFailure()) {
            return false;
        }
        if (fleets.read(id, in -> in.sql().rows(HAS_SIGNALS, fleet).size() > 0)) {
            verdicts.judgeNow(id);
        }
        FleetRound.settle(() -> round(id, fleet, minute));
        fleets.run(id, in -> {
            if (in.fleet() == fleet && in.minute() == minute && latest > minute) {
                Instant next = Minutes.instant(Math.clamp(nextWork(in), minute + 1, latest));
                LiveFleetTables.pace(in.sql(), fleet, FleetClock.of(in.real(), next, 0));
            }
        });
        return true;
    }

    /// Empty if the step has ended meanwhile.
    private Optional<FleetRound.Turn> round(FleetId id, int fleet, long minute) {
        Optional<Round> done = fleets.change(
                id, in -> in.fleet() == fleet && in.minute() == minute ? Optional.of(round(in)) : Optional.empty());
        if (done.isEmpty()) {
            return Optional.empty();
        }
        FleetRound.Turn turn = done.get().turn();
        tools.changedUnits().add(id, turn.memory().counts().uncounted());
        tools.roundMeters().decided(id, turn.result());
        tools.publisher().publish(turn.events());
        if (memories.size() >= REMEMBERED_MAX) {
            memories.clear();
        }
        memories.put(fleet, new Remembered(done.get().number(), turn.memory()));
        return Optional.of(turn);
    }

    private Round round(LiveTransaction in) {
        long number = StepTables.countRound(in);
        Remembered last = memories.remove(in.fleet());
        FleetMemory memory = last != null && last.round() == number - 1 ? last.memory() : FleetMemory.withoutSweep();
        // On a clock at real speed, a node has as many of the fleet's minutes for its command as a real one has.
        LiveFleet atRealSpeed = new LiveFleet(
                in.fleet(),
                in.live().clock().paced(in.real(), 1),
                null,
                in.live().rebootTimeoutSeconds());
        LiveContext context = PostgresLiveState.context(in.sql(), in.row(), atRealSpeed, in.known(), in.real());
        new MonthExposures(in.sql(), in.fleet()).recordIfEnded(context, in.row().lastRound());
        return new Round(number, new FleetRound(context, memory).run(Duration.ZERO));
    }

    private static long nextWork(LiveTransaction in) {
        if (in.sql().rows(HAS_NEW_COMMAND, in.fleet(), (int) in.minute()).size() > 0) {
            return in.minute();
        }
        return Math.min(
                NextChange.dailyVerdict(in.minute()),
                NextChange.of(in.context()).minute());
    }
}
