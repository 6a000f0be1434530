package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.apply.Registry;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.apply.NextUpdate;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.FleetNotFound;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.Refusals;
import io.hotfleet.patch.fleet.StepTables;
import io.hotfleet.patch.fleet.registry.FleetService;
import io.hotfleet.patch.fleet.registry.FleetTables;
import io.hotfleet.patch.fleet.registry.NewMachineWindows;
import io.hotfleet.patch.planner.store.BlockTables;
import io.hotfleet.patch.planner.store.FleetRecords;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.ahead.FleetChange;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Entitlements;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.registry.AppliedValues;
import io.hotfleet.planner.registry.FleetDeclaration;
import io.hotfleet.planner.registry.Reconciliation;
import io.hotfleet.planner.registry.ResultingFleet;
import io.hotfleet.planner.ring.LostReleases;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Gives a [Reconciliation] its transactions, and creates the fleet if necessary. The transaction that creates a fleet
/// also pauses it, so the leader never sees it running. Only a scenario starts at once.
@NullMarked
@ApplicationScoped
class DeclarationService {
    /// No fleet has this number, so only the blocks for all fleets apply to it.
    private static final int NO_FLEET = 0;

    private final LiveFleets live;
    private final Fleets fleets;
    private final FleetService membership;

    private final DeclarationPlanner plans;

    DeclarationService(LiveFleets live, FleetService membership, DeclarationPlanner plans) {
        this.live = live;
        this.fleets = live.fleets();
        this.membership = membership;

        this.plans = plans;
    }

    private record Comparison(Reconciliation difference, AppliedValues applied, DeclarationResult result) {}

    /// @param copy null if the fleet is not planned
    private record Unplanned(
            Comparison comparison,
            DeclarationResult result,
            @Nullable InMemoryLiveFleet copy) {}

    Optional<Registry.Registered> find(FleetId id) {
        return live.database().snapshotByKeys(transaction -> {
            try {
                FleetRow fleet = fleets.read(transaction, id);
                FleetDefinition definition = fleets.plan(transaction, fleet).definition();
                return Optional.of(new Registry.Registered(
                        LiveFleetTables.isSimulated(transaction, fleet.number()),
                        new Registry.Definition(definition.seed(), null, definition.releases(), definition.policy())));
            } catch (FleetNotFound absent) {
                return Optional.empty();
            }
        });
    }

    List<String> machines(FleetId id) {
        return live.read(
                id, in -> in.model().topology().machines().map(Member::name).toList());
    }

    /// `apply` has a check of its own, which can name the lines of the files.
    void requireWindows(FleetId id, DeclarationBody body, boolean anyTime) {
        if (body.simulation() != null) {
            return;
        }
        Optional<Policy> before = find(id).map(found -> found.definition().policy());
        Set<String> registered = before.isPresent() ? Set.copyOf(machines(id)) : Set.of();
        boolean addsMachines =
                body.members().machines().stream().anyMatch(group -> !registered.containsAll(group.names()));
        if (addsMachines) {
            NewMachineWindows.require(
                    body.policy().appliedTo(before.orElse(Policy.DEFAULT), DeclaredPolicy.NONE),
                    anyTime
                            ? List.of()
                            : body.withoutWindow().stream()
                                    .filter(name -> !registered.contains(name))
                                    .toList());
        }
    }

    DeclarationCall withoutRetired(DeclarationCall call) {
        DeclarationBody body = call.body();
        try {
            return call.without(live.read(call.fleet(), in -> new AppliedValuesTable(in)
                    .read()
                    .retired(body.machineNames(), in.model().topology(), body.choices())));
        } catch (FleetNotFound absent) {
            return call;
        }
    }

    /// Only a preview has the next updates, because planning must not hold the fleet's lock.
    /// Without a plan it has the earliest possible times, so that no plan can keep a change from being applied.
    DeclarationResult preview(DeclarationCall call) {
        Function<Boolean, Unplanned> read = withPlan -> Refusals.translating(() -> read(call, withPlan));
        Optional<Unplanned> planned = call.withoutPlans()
                ? Optional.empty()
                : plans.ifFree(call.fleet(), () -> withNext(read.apply(true), call.abandoned()))
                        .flatMap(Function.identity());
        Unplanned previewed = planned.orElseGet(() -> read.apply(false));
        DeclarationResult result = previewed.result();
        if (result.created() || !previewed.comparison().difference().changesFleet()) {
            return result;
        }
        boolean plannable = !call.withoutPlans()
                && result.ringWarnings().stream()
                        .map(Diagnostic::code)
                        .noneMatch(DiagnosticCode.PLAN_UNAVAILABLE::equals);
        FleetChange change = new FleetChange.Edit(
                copy -> applyTo(copy, call.declaration(), previewed.comparison().applied()));
        ChangePreview effect = (plannable
                        ? plans.planned(call.fleet(), change, call.abandoned())
                        : Optional.<ChangePreview>empty())
                .orElseGet(() -> ChangePreview.unplanned(
                        result.review().risks(),
                        previewed.comparison().difference().ringMoves()));
        // The result has the difference and its fingerprint itself.
        return result.with(result.review().with(effect.of(List.of(), null)));
    }

    /// A preview without any next updates.
    DeclarationResult compare(DeclarationCall call) {
        return Refusals.translating(() -> {
            try {
                return live.read(call.fleet(), in -> compare(in, call)).result();
            } catch (FleetNotFound absent) {
                return ofAbsentFleet(call).result();
            }
        });
    }

    /// A machine gets the entitlement that its declared facts will earn it, unless it still waits for one.
    private void applyTo(InMemoryLiveFleet copy, FleetDeclaration declaration, AppliedValues applied) {
        int lastMachine = copy.members().extent().machines();
        Reconciliation difference = Reconciliation.of(copy, declaration, applied);
        difference.apply(copy);
        difference.prune(batch -> batch.apply(copy));
        FleetModel declared = difference.afterwards().model();
        Entitlements held = copy.model().entitlements();
        long minute = copy.minute();
        for (Member member : declared.topology().machines().toList()) {
            Entitlement earned = declared.entitlements().latest(member.number(), minute);
            Entitlement present = held.latest(member.number(), minute);
            if (member.number() > lastMachine) {
                copy.entitle(member.number(), earned);
            } else if (declaration.statuses().containsKey(member.name())
                    && present != null
                    && present.until() > minute
                    && (present.hotpatch() != earned.hotpatch() || present.unknown() != earned.unknown())) {
                copy.entitle(member.number(), earned.startingAt(minute));
            }
        }
    }

    DeclarationResult apply(DeclarationCall call) {
        FleetId id = call.fleet();
        DeclarationBody body = call.body();
        Comparison done = live.fleets().inTurn(id, () -> live.database().byKeys(transaction -> {
            boolean created = create(transaction, id, body);
            return live.in(transaction, id, in -> {
                Comparison comparison = created
                        ? ofNewFleet(
                                transaction,
                                id,
                                body,
                                body.stepsUntil() == null
                                        ? new Holds(in).pause(call.caller(), FleetPause.NEW_FLEET)
                                        : null,
                                in.row().clock())
                        : compare(in, call);
                call.requireConsent(comparison.result());
                comparison.difference().apply(in);
                new AppliedValuesTable(in).write(comparison.difference().written());
                return comparison;
            });
        }));
        membership.prune(id, done.difference());
        return done.result();
    }

    /// Empty if the plan has ended early, because the machines that it has not reached would seem to get no update.
    private Optional<Unplanned> withNext(Unplanned read, BooleanSupplier abandoned) {
        if (read.copy() == null) {
            return Optional.of(read);
        }
        UpdatePlan plan = plans.run(read.copy(), new PlanScope.Next(false), abandoned);
        if (plan.endedEarly()) {
            return Optional.empty();
        }
        // `apply` has its own warnings for these.
        DeclarationResult planned = read.result()
                .planned(
                        NextUpdate.of(plan),
                        plan.diagnostics().stream()
                                .filter(warning -> warning.code() != DiagnosticCode.PLAN_ONE_RING
                                        && warning.code() != DiagnosticCode.LATEST_UPDATE_NOT_IMPORTED
                                        && warning.code() != DiagnosticCode.PLAN_EXTERNAL_INSTALLER)
                                .toList());
        return Optional.of(new Unplanned(read.comparison(), planned, null));
    }

    private Unplanned read(DeclarationCall call, boolean withPlan) {
        FleetId id = call.fleet();
        try {
            return live.read(
                    id,
                    in -> copied(
                            call,
                            withPlan,
                            compare(in, call),
                            plans.context(in.sql(), in.row(), in.live(), in.known(), in.real())));
        } catch (FleetNotFound absent) {
            return copied(call, withPlan, ofAbsentFleet(call), null);
        }
    }

    private Comparison ofAbsentFleet(DeclarationCall call) {
        Instant now = live.clock().instant().truncatedTo(ChronoUnit.MILLIS);
        FleetPause pause = new FleetPause(call.caller(), FleetPause.NEW_FLEET, now);
        long minute = clock(call.body(), now).minute(now);
        return live.database().snapshotByKeys(sql -> ofNewFleet(sql, call.fleet(), call.body(), pause, minute));
    }

    private Unplanned copied(
            DeclarationCall call, boolean withPlan, Comparison comparison, @Nullable LiveContext original) {
        ResultingFleet fleet = comparison.difference().afterwards();
        DeclarationResult result = comparison.result();
        long minute = Minutes.of(result.at());
        if (withPlan && fleet.roster().machines.size() <= plans.machinesMax()) {
            return new Unplanned(
                    comparison, result, InMemoryLiveFleet.of(call.fleet().value(), fleet, original, minute));
        }
        Topology topology = fleet.model().topology();
        List<Diagnostic> warnings = new ArrayList<>();
        LostReleases.of(topology, fleet.plan().definition())
                .ifPresent(lost -> warnings.add(lost.from(minute).diagnostic(topology)));
        if (!call.withoutPlans()) {
            warnings.add(Diagnostic.of(DiagnosticCode.PLAN_UNAVAILABLE, plans.machinesMax()));
        }
        return new Unplanned(comparison, result.planned(fleet.nextUpdates(minute), warnings), null);
    }

    /// Returns false if the fleet exists.
    private boolean create(Transaction transaction, FleetId id, DeclarationBody body) {
        FleetDefinition definition = body.ofNewFleet();
        Instant now = live.clock().instant();
        FleetClock clock = clock(body, now);
        Optional<Integer> created = FleetTables.createIfAbsent(
                transaction, new FleetTables.Told(id, fleets.text(definition), clock.minute(now)));
        created.ifPresent(number -> {
            LiveFleetTables.add(transaction, LiveFleet.of(number, clock, definition));
            new FleetRecords(transaction, number).freezes(definition.policy());
            if (body.simulation() != null) {
                LiveFleetTables.markSimulated(transaction, number);
            }
            Optional.ofNullable(body.stepsUntil()).ifPresent(until -> StepTables.begin(transaction, number, until));
        });
        return created.isPresent();
    }

    private static FleetClock clock(DeclarationBody body, Instant now) {
        DeclarationBody.Simulation simulation = body.simulation();
        return simulation == null
                ? FleetClock.of(now, now, 1)
                : FleetClock.of(now, simulation.at(), simulation.factor());
    }

    private Comparison ofNewFleet(
            Transaction sql, FleetId id, DeclarationBody body, @Nullable FleetPause pause, long minute) {
        FleetDefinition definition = body.ofNewFleet();
        Catalogue published = fleets.catalogue();
        FleetPlan plan = new FleetPlan(definition, published.overlaid(definition.releases()), published)
                .with(new BlockTables(sql).inEffect(NO_FLEET).get());
        Reconciliation difference =
                Reconciliation.ofNewFleet(id.value(), plan, minute, body.declaration(false, Set.of()));
        return new Comparison(difference, AppliedValues.NONE, difference.result(true, pause));
    }

    private static Comparison compare(LiveTransaction in, DeclarationCall call) {
        requireSameKind(in, call.body());
        AppliedValues applied = new AppliedValuesTable(in).read();
        Reconciliation difference = Reconciliation.of(in, call.declaration(), applied);
        return new Comparison(
                difference, applied, difference.result(false, in.holds().pause().orElse(null)));
    }

    private static void requireSameKind(LiveTransaction in, DeclarationBody body) {
        boolean simulated = LiveFleetTables.isSimulated(in.sql(), in.fleet());
        if (simulated != (body.simulation() != null)) {
            throw new ProblemException(
                    ProblemType.FLEET_DIFFERS,
                    simulated
                            ? "Fleet '%s' is simulated. Apply it with --simulate, or delete it first."
                                    .formatted(in.name())
                            : ("Fleet '%s' is not simulated, and simulated nodes would report in place of its machines."
                                            + " Give the simulation another name with --fleet.")
                                    .formatted(in.name()));
        }
    }
}
