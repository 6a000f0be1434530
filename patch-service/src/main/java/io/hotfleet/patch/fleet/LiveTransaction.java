package io.hotfleet.patch.fleet;

import io.hotfleet.patch.planner.store.HoldTables;
import io.hotfleet.patch.planner.store.SlotTables;
import io.hotfleet.patch.planner.store.StepRunTables;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.registry.MachineConversions;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.postgres.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A transaction in one live fleet.
///
/// @param real when it began
public record LiveTransaction(
        Transaction sql, FleetRow row, LiveFleetTables.Versioned versioned, Instant real, Fleets fleets)
        implements FleetTransaction {

    /// For a fleet that the transaction has locked; empty unless it is live.
    public static Optional<LiveTransaction> of(Transaction sql, FleetRow row, Instant real, Fleets fleets) {
        return LiveFleetTables.current(sql, row.id()).get().stream()
                .findFirst()
                .map(live -> new LiveTransaction(sql, row, live, real, fleets));
    }

    public int fleet() {
        return row.number();
    }

    @Override
    public LiveFleet live() {
        return versioned.fleet();
    }

    @Override
    public long minute() {
        return live().minute(real, row.clock());
    }

    public KnownFleet known() {
        return fleets.known(sql, row, versioned);
    }

    /// Stores what the machines' facts say. Returns those for which [MachineConversions#mayReplaceGuess] holds.
    ///
    /// @param facts by the machine's name
    public List<String> report(Map<String, Membership.Reported> facts) {
        List<String> clusters = facts.values().stream()
                .flatMap(one -> Stream.ofNullable(one.cluster()))
                .distinct()
                .toList();
        Membership membership =
                new Membership(plan(), members().extent(), members().clusters(clusters));
        List<String> guessed = new ArrayList<>();
        members().machines(List.copyOf(facts.keySet())).forEach((name, machine) -> {
            Membership.Reported reported = facts.get(name);
            membership.report(machine, reported);
            if (MachineConversions.mayReplaceGuess(machine, reported.product())) {
                guessed.add(name);
            }
        });
        membership.saveReports(this);
        return guessed;
    }

    @Override
    public String name() {
        return row.id().value();
    }

    @Override
    public FleetPlan plan() {
        return fleets.plan(sql, row);
    }

    @Override
    public FleetModel model() {
        return known().model();
    }

    @Override
    public LiveContext context() {
        return fleets.contexts().of(this);
    }

    @Override
    public HoldTables holds() {
        return new HoldTables(sql, fleet());
    }

    @Override
    public MemberTables members() {
        return new MemberTables(sql, row, fleets);
    }

    @Override
    public StepRunTables steps() {
        return new StepRunTables(sql, fleet());
    }

    @Override
    public SlotTables slots() {
        return new SlotTables(sql, fleet());
    }
}
