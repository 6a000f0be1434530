package io.hotfleet.patch.fleet;

import io.hotfleet.patch.planner.store.NodeTallies;
import io.hotfleet.patch.planner.store.StateTables;
import io.hotfleet.patch.planner.store.StateWriter;
import io.hotfleet.patch.planner.store.WithdrawnCommands;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.postgres.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Updates the nodes and units of machines whose rows already have another cluster or product.
@NullMarked
record ConversionTables(Transaction sql, FleetRow fleet) {

    private static final String PRODUCT = "update node set changed_product = $3 where fleet = $1 and machine = $2";

    /// The machine brings the start of its soak along.
    private static final String JOIN = """
            insert into unit as u (fleet, unit, ring, at, due, rested_from)
            select fleet, $3, 0, 0, $4, rested_from from unit where fleet = $1 and unit = $2
            on conflict (fleet, unit) do update set rested_from = greatest(u.rested_from, excluded.rested_from)""";

    private static final String EMPTIED = """
            delete from %s where fleet = $1 and unit in (
                select unnest($2::int[]) except select unit from machine where fleet = $1)""";
    private static final String DELETE_UNITS = EMPTIED.formatted("unit");
    private static final String DELETE_HOLDS = EMPTIED.formatted("unit_hold");

    void save(List<Roster.Conversion> conversions) {
        int number = fleet.number();
        StateTables states = new StateTables(sql, number);
        Map<Integer, Node> nodes = new TreeMap<>(states.byMachine(states.lockedNodes(
                conversions.stream().map(one -> one.after().number()).toList())));
        NodeTallies tallies = new NodeTallies();
        for (Roster.Conversion one : conversions) {
            int machine = one.after().number();
            if (one.changesUnit()) {
                sql.write(JOIN, number, one.before().unit(), one.after().unit(), Math.toIntExact(fleet.clock()));
                new WithdrawnCommands(sql, number).forgetMachine(one.before().unit(), machine);
            } else {
                Node before = Objects.requireNonNull(nodes.get(machine));
                Node after = one.node().apply(before);
                tallies.leave(number, one.before().product(), before);
                tallies.enter(number, one.after().product(), after);
                new StateWriter(sql, number).nodes(List.of(after));
                sql.write(PRODUCT, number, machine, one.after().product());
            }
        }
        tallies.writeUnderLock(sql);
        Integer[] former = conversions.stream().map(one -> one.before().unit()).toArray(Integer[]::new);
        sql.write(DELETE_UNITS, number, former);
        sql.write(DELETE_HOLDS, number, former);
    }
}
