package io.hotfleet.patch.rollout;

import io.hotfleet.api.Concern;
import io.hotfleet.api.DecisionLog;
import io.hotfleet.api.RingSchedule;
import io.hotfleet.api.RolloutFailure;
import io.hotfleet.api.RolloutView;
import io.hotfleet.api.UndoPreview;
import io.hotfleet.api.UnitView;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.patch.fleet.Audiences;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.Refusals;
import io.hotfleet.patch.planner.store.FleetRecords;
import io.hotfleet.patch.planner.store.OpenCommands;
import io.hotfleet.patch.planner.store.WithdrawnCommands;
import io.hotfleet.patch.rollout.RolloutTables.Filter;
import io.hotfleet.planner.action.CumulativeSteering;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.action.Steering;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.RolloutActions;
import io.hotfleet.planner.progress.RolloutCount;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.Suspicions;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutEvent;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.slot.StoppedWork;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.Versioned;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Rollouts as people see and steer them; any instance may, under the fleet's lock.
@ApplicationScoped
class RolloutService {
    /// A larger fleet's rollouts are told as the leader counted them last: a round ago, or when they ended.
    private static final int COUNTED_MACHINES_MAX = 2_000;

    private final Database database;
    private final Fleets fleets;
    private final Clock clock;

    private final RolloutEvents publisher;
    private final Audiences audiences;

    RolloutService(Database database, Fleets fleets, Clock clock, RolloutEvents publisher, Audiences audiences) {
        this.audiences = audiences;
        this.database = database;

        this.fleets = fleets;
        this.clock = clock;
        this.publisher = publisher;
    }

    private record Moved(boolean changedState, Rollout now, RolloutView view) {}

    /// A fleet and its rollouts as of one moment.
    private record Reading(Transaction transaction, FleetRow row, LiveFleet live, long minute, List<Rollout> all) {
        Rollout require(RolloutId id) {
            return all.stream()
                    .filter(rollout -> rollout.key().id().equals(id))
                    .findAny()
                    .orElseThrow(() -> notFound(row.id(), id));
        }

        RolloutTables tables() {
            return new RolloutTables(transaction, row.number());
        }
    }

    /// A rollout with what it waits for now, and its counts.
    private record Counted(Rollout rollout, RolloutProgress progress) {}

    Page<RolloutView> page(FleetId fleet, Filter filter, int limit) {
        return read(fleet, in -> {
            List<RolloutView> views = views(in, in.tables().page(filter, limit + 1));
            return Page.of(views, limit, RolloutView::id);
        });
    }

    Versioned<RolloutView> one(FleetId fleet, RolloutId id) {
        return read(fleet, in -> {
            Rollout rollout = in.require(id);
            return new Versioned<>(details(in, rollout, List.of()), rollout.version());
        });
    }

    /// In order of id.
    List<RolloutView> some(FleetId fleet, Set<RolloutId> ids) {
        return read(
                fleet,
                in -> views(
                        in,
                        in.all().stream()
                                .filter(rollout -> ids.contains(rollout.key().id()))
                                .toList()));
    }

    Page<RolloutFailure> failures(FleetId fleet, RolloutId id, PageRequest page) {
        Rollout rollout = read(fleet, in -> in.require(id));
        return new LiveFleets(database, fleets, clock).read(fleet, in -> RolloutFailures.page(in, rollout, page));
    }

    Page<Concern> concerns(FleetId fleet, RolloutId id, PageRequest page) {
        read(fleet, in -> in.require(id));
        return new LiveFleets(database, fleets, clock).read(fleet, in -> Concerns.page(in, id, page));
    }

    CumulativeSteering.CumulativePreview previewCumulative(FleetId fleet, RolloutId id, List<String> machines) {
        return new LiveFleets(database, fleets, clock)
                .read(
                        fleet,
                        in -> Refusals.translating(() ->
                                new CumulativeSteering(Steering.of(in.context(), id, Remark.NONE)).preview(machines)));
    }

    UndoPreview previewUndo(FleetId fleet, RolloutId id, String kb) {
        return new LiveFleets(database, fleets, clock)
                .read(
                        fleet,
                        in -> Refusals.translating(() -> UndoPreview.of(
                                Steering.of(PostgresLiveState.context(in, in.known()), id, Remark.NONE), kb)));
    }

    private List<RolloutView> views(Reading in, List<Rollout> listed) {
        FleetPlan plan = fleets.plan(in.transaction(), in.row());
        return count(in, listed).stream()
                .map(counted -> view(in, plan, counted, List.of(), List.of()))
                .toList();
    }

    /// Unlike a list, it names the machines that still finish after a stop.
    private RolloutView details(Reading in, Rollout rollout, List<String> released) {
        LiveContext context = context(in);
        List<String> finishing = new StoppedWork(context)
                .finishing(rollout, new OpenCommands(in.transaction(), in.row().number())::units);
        return view(in, context.plan(), count(in, List.of(rollout)).getFirst(), released, finishing);
    }

    private RolloutView view(
            Reading in, FleetPlan plan, Counted counted, List<String> released, List<String> finishing) {
        return RolloutViews.of(
                audiences.ofCaller(in.row().id()),
                new RolloutActions(counted.rollout(), counted.progress(), plan, in.all()),
                DecisionTables.latest(
                        in.transaction(),
                        in.row().number(),
                        counted.rollout().key().id()),
                in.minute(),
                released,
                finishing);
    }

    Page<UnitView> units(FleetId fleet, RolloutId id, PageRequest page) {
        return read(fleet, in -> {
            Rollout rollout = in.require(id);
            UnitReader reader = reader(in);
            Offer offer = rollout.offer(reader.plan()).orElse(null);
            List<ListedUnit> listed = ListedUnit.page(
                    in.transaction(), in.row().number(), rollout.key().product(), page);
            Set<Integer> started = new WithdrawnCommands(
                            in.transaction(), in.row().number())
                    .started(listed.stream().map(ListedUnit::number).toList());
            List<UnitReader.Facts> facts = reader.read(listed.stream().mapToInt(ListedUnit::number));
            Map<String, String> patchGroups = TableFindings.of(
                            reader.in().policy().tables())
                    .groupByMachine(facts.stream()
                            .flatMap(unit -> unit.snapshot().unit().members().stream())
                            .map(Member::name));
            List<UnitView> units = facts.stream()
                    .map(unit -> UnitViews.of(new UnitProgress(reader, unit, rollout, offer), started, patchGroups))
                    .toList();
            return Page.of(units, page.limit(), UnitView::unit);
        });
    }

    RingSchedule rings(FleetId fleet, RolloutId id) {
        return read(fleet, in -> {
            Counted counted = count(in, id);
            return RingSchedules.of(
                    counted.rollout(), counted.progress(), fleets.plan(in.transaction(), in.row()), in.minute());
        });
    }

    DecisionLog decisions(FleetId fleet, RolloutId id) {
        return read(
                fleet,
                in -> DecisionTables.read(
                        in.transaction(),
                        in.row().number(),
                        in.require(id).key().id()));
    }

    Versioned<RolloutView> steer(SteeredRollout target, RolloutAction action, String caller) {
        FleetId fleet = target.fleet;
        Moved moved = new LiveFleets(database, fleets, clock).change(fleet, in -> {
            LiveContext context = PostgresLiveState.context(in, in.known());
            Steering steering = Steering.of(context, target.rollout, new Remark(caller, action.note(target.reason)));
            Versioned.require(target.ifMatch, steering.before().version());
            List<Rollout> earlier = context.state().rollouts().all().get();
            Rollout now = action.applyTo(steering);
            if (action instanceof RolloutAction.ForMachines(ActionKind kind, List<String> names)
                    && kind != ActionKind.ACCEPT) {
                List<Integer> machines = names.stream()
                        .map(name -> context.topology().find(name).orElseThrow().number())
                        .toList();
                new FleetRecords(in.sql(), in.fleet())
                        .skips(target.rollout, machines, new Remark(caller, target.reason));
            }
            Reading after = new Reading(
                    in.sql(),
                    in.row(),
                    in.live(),
                    in.minute(),
                    context.state().rollouts().all().get());
            return new Moved(
                    earlier.stream()
                            .noneMatch(one ->
                                    one.key().equals(now.key()) && one.state().equals(now.state())),
                    now,
                    details(after, now, new Suspicions(context, earlier).releasedBy(now)));
        });
        if (moved.changedState()) {
            publisher.publish(List.of(RolloutEvent.changed(fleet.value(), moved.now())));
        }
        return new Versioned<>(moved.view(), moved.now().version());
    }

    private <T> T read(FleetId fleet, Function<Reading, T> work) {
        return database.snapshotByKeys(transaction -> {
            FleetRow row = fleets.read(transaction, fleet);
            LiveFleet live = LiveFleetTables.read(transaction, row.number());
            List<Rollout> all =
                    new RolloutTables(transaction, row.number()).all().get();
            return work.apply(new Reading(transaction, row, live, live.minute(clock.instant(), row.clock()), all));
        });
    }

    private UnitReader reader(Reading in) {
        LiveContext context = context(in);
        return new UnitReader(context, context.gates(in.all()));
    }

    private LiveContext context(Reading in) {
        KnownFleet known = fleets.known(in.transaction(), in.row());
        return PostgresLiveState.context(in.transaction(), in.row(), in.live(), known, clock.instant());
    }

    private Counted count(Reading in, RolloutId id) {
        return count(in, List.of(in.require(id))).getFirst();
    }

    private List<Counted> count(Reading in, List<Rollout> listed) {
        Map<RolloutId, Counted> found = new HashMap<>();
        if (in.row().machines() > COUNTED_MACHINES_MAX) {
            listed.forEach(rollout -> in.tables()
                    .kept(rollout.key().id())
                    .ifPresent(kept -> found.put(rollout.key().id(), new Counted(rollout, kept))));
        }
        List<Rollout> others = listed.stream()
                .filter(rollout -> !found.containsKey(rollout.key().id()))
                .toList();
        if (!others.isEmpty()) {
            UnitReader reader = reader(in);
            RolloutCounts counts = new RolloutCounts();
            counts.count(reader, others);
            for (Rollout rollout : others) {
                RolloutCount count = counts.of(rollout);
                Rollout now = rollout.state().ended()
                        ? rollout
                        : rollout.waitingFor(count.verdict(reader, rollout).waiting());
                found.put(rollout.key().id(), new Counted(now, count.progress()));
            }
        }
        return listed.stream().map(rollout -> found.get(rollout.key().id())).toList();
    }

    private static ProblemException notFound(FleetId fleet, RolloutId id) {
        return new ProblemException(
                ProblemType.ROLLOUT_NOT_FOUND, "Fleet '%s' has no rollout '%s'.".formatted(fleet, id));
    }
}
