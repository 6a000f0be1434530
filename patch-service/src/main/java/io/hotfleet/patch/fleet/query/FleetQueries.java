package io.hotfleet.patch.fleet.query;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.FleetView;
import io.hotfleet.api.MachineView;
import io.hotfleet.api.WitnessState;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Horizon;
import io.hotfleet.domain.track.Track;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.registry.NeverSeen;
import io.hotfleet.patch.planner.store.PauseTables;
import io.hotfleet.patch.planner.store.RestoreTables;
import io.hotfleet.patch.planner.store.StateTables;
import io.hotfleet.patch.track.TrackColumns;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.Versioned;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.vertx.sqlclient.Row;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Lists what was entered, each list as of one moment.
@ApplicationScoped
@RegisterForReflection(targets = FleetDefinition.class, registerFullHierarchy = true) // FleetView has it as an Object
public class FleetQueries {
    /// Numbers of machines are given once: those that left are counted apart.
    private static final String FLEETS = """
            select f.id, f.definition::json ->> 'strategy',
              (select count(*) from cluster c where c.fleet = f.fleet),
              f.machines - (select count(*) from departed_machine d where d.fleet = f.fleet),
              l.real_ms, l.fleet_ms, l.factor, f.version, l.paused_by, l.paused_reason, l.paused_since,
              l.simulated, l.steps_until is not null
            from fleet f join live_fleet l using (fleet)
            where ($1::text is null or f.id > $1) and ($3::text is null or f.id = $3)
              and ($4::text[] is null or f.id = any($4))
            order by f.id limit $2""";
    private static final String CLUSTERS = """
            select name, witness, roles, window_text, nodes, unit, version,
              (select m.name from machine m where m.fleet = $1 and m.machine =
                (select u.command_machine from unit u where u.fleet = $1 and u.unit = c.unit and u.command is not null))
                as updating,
              (select u.command_restart from unit u where u.fleet = $1 and u.unit = c.unit),
              (select s.machine from slot s where s.fleet = $1 and s.unit = c.unit), witness_host
            from cluster c
            where fleet = $1 and ($2::text is null or name > $2) and ($4::text[] is null or name = any($4))
            order by name limit $3""";
    /// One name or any is a range of the index, also in a plan that is made before the parameters are known.
    private static final String ANY_MACHINES = """
            select m.name, m.machine, m.product, n.kb, n.baseline, n.on_track, n.online, n.seq, n.restarts, n.hotpatches,
              n.down_seconds, n.vbs, n.hooks, n.patch_kib, n.retained_kib,
              (select simulated from live_fleet where fleet = $1) as simulated
            from machine m join node n using (fleet, machine)
            where m.fleet = $1 and m.name > $2 and m.name between coalesce($4, '') and coalesce($4, chr(1114111))
            """;
    private static final String MACHINES = ANY_MACHINES + "order by m.name limit $3";
    private static final String SOME_MACHINES = ANY_MACHINES + """
            and ($5::text is null or n.kb = $5)
            and ($6::text is null or case n.on_track when true then 'on' when false then 'off' else 'unknown' end = $6)
            order by m.name limit $3""";
    private static final String NAMES = """
            select name, machine from machine where fleet = $1 and ($2::text is null or name > $2)
            order by name limit $3""";

    private final Database database;
    private final Fleets fleets;
    private final Clock clock;

    FleetQueries(Database database, Fleets fleets, Clock clock) {
        this.database = database;
        this.fleets = fleets;
        this.clock = clock;
    }

    /// @param only names of those that may be seen, where not all may
    Page<FleetView> fleets(PageRequest page, Optional<Set<String>> only) {
        String[] names = only.map(several -> several.toArray(String[]::new)).orElse(null);
        Instant now = clock.instant();
        return database.snapshot(transaction -> {
            List<FleetView> views = new ArrayList<>();
            transaction
                    .rows(FLEETS, page.after(), page.fetch(), null, names)
                    .forEach(row -> views.add(fleet(row, now)));
            return Page.of(views, page.limit(), FleetView::fleet);
        });
    }

    public Versioned<FleetView> fleet(FleetId id) {
        Instant now = clock.instant();
        return database.snapshot(transaction -> {
            FleetRow fleet = fleets.read(transaction, id);
            Row row = transaction
                    .rows(FLEETS, null, 1, id.value(), null)
                    .iterator()
                    .next();
            FleetView view = fleet(row, now)
                    .with(
                            fleets.plan(transaction, fleet).definition(),
                            new RestoreTables(transaction, fleet.number()).missing());
            return new Versioned<>(view, row.getInteger(7));
        });
    }

    public Page<ClusterView> clusters(FleetId id, PageRequest page) {
        return database.snapshot(transaction -> {
            FleetRow fleet = fleets.read(transaction, id);
            List<ClusterView> views = clusters(transaction, fleet, page.after(), page.fetch(), null).stream()
                    .map(Versioned::value)
                    .toList();
            return Page.of(views, page.limit(), ClusterView::cluster);
        });
    }

    public Versioned<ClusterView> cluster(FleetId id, String name) {
        return database
                .snapshot(transaction ->
                        clusters(transaction, fleets.read(transaction, id), null, 1, new String[] {name}))
                .stream()
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        ProblemType.CLUSTER_NOT_FOUND, "Fleet '%s' has no cluster '%s'.".formatted(id, name)));
    }

    List<ClusterView> clusters(Transaction transaction, FleetRow fleet, List<String> names) {
        return clusters(transaction, fleet, null, names.size(), names.toArray(String[]::new)).stream()
                .map(Versioned::value)
                .toList();
    }

    /// @param name of the only one that is asked for; null for all, as `kb` and `track`
    public Page<MachineView> machines(FleetId id, String name, String kb, String track, PageRequest page) {
        return database.snapshot(transaction -> {
            FleetRow fleet = fleets.read(transaction, id);
            KnownFleet known = fleets.known(transaction, fleet);
            List<MachineView> views = new ArrayList<>();
            Map<String, Catalogue> catalogues = new HashMap<>();
            Iterable<Row> rows = kb == null && track == null
                    ? transaction.rows(MACHINES, fleet.number(), page.after(), page.fetch(), name)
                    : transaction.rows(SOME_MACHINES, fleet.number(), page.after(), page.fetch(), name, kb, track);
            for (Row row : rows) {
                views.add(machine(row, known, fleet.clock(), catalogues));
            }
            return Page.of(views, page.limit(), MachineView::machine);
        });
    }

    MachineView machine(FleetId id, String name) {
        return machines(id, name, null, null, PageRequest.of("", 1)).items().stream()
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        ProblemType.MACHINE_NOT_FOUND, "Fleet '%s' has no machine '%s'.".formatted(id, name)));
    }

    public Page<EntitlementView> entitlements(FleetId id, PageRequest page) {
        return database.snapshot(transaction -> {
            FleetRow fleet = fleets.read(transaction, id);
            KnownFleet known = fleets.known(transaction, fleet);
            List<EntitlementView> views = new ArrayList<>();
            for (Row row : transaction.rows(NAMES, fleet.number(), page.after(), page.fetch())) {
                views.add(EntitlementView.of(
                        row.getString(0), known.entitlements().of(row.getInteger(1))));
            }
            return Page.of(views, page.limit(), EntitlementView::machine);
        });
    }

    private static FleetView fleet(Row row, Instant now) {
        return new FleetView(
                row.getString(0),
                row.getString(1),
                LiveFleetTables.clock(row, 4).at(now),
                row.getInteger(2),
                row.getInteger(3),
                PauseTables.of(row, 8),
                null,
                row.getBoolean(11),
                row.getBoolean(12),
                null);
    }

    private List<Versioned<ClusterView>> clusters(
            Transaction transaction, FleetRow fleetRow, String after, int limit, String[] names) {
        int fleet = fleetRow.number();
        Map<Integer, Row> byUnit = new HashMap<>();
        List<Row> rows = new ArrayList<>();
        for (Row row : transaction.rows(CLUSTERS, fleet, after, limit, names)) {
            rows.add(row);
        }
        List<Integer> units = rows.stream().map(row -> row.getInteger(5)).toList();
        Transaction.await(new StateTables(transaction, fleet).clusters(units))
                .forEach(state -> byUnit.put(state.getInteger(0), state));
        Set<String> neverSeen =
                NeverSeen.among(transaction, fleet, rows.stream().flatMap(ClusterViews::machines));
        Map<Integer, WitnessState> byHost = new HashMap<>();
        List<Versioned<ClusterView>> views = new ArrayList<>();
        for (Row row : rows) {
            int unit = row.getInteger(5);
            WitnessState witness = null;
            if (row.getString(10) != null) {
                Topology topology = fleets.known(transaction, fleetRow).topology();
                witness = byHost.computeIfAbsent(
                        topology.dependencies().witnessHost(unit),
                        host -> ClusterViews.witness(transaction, fleet, topology, host));
            }
            views.add(new Versioned<>(
                    ClusterViews.of(row, StateTables.cluster(byUnit.get(unit)), witness, neverSeen),
                    row.getInteger(6)));
        }
        return views;
    }

    /// @param catalogues up to the clock, by product
    private static MachineView machine(Row row, KnownFleet known, long clock, Map<String, Catalogue> catalogues) {
        String product = row.getString(2);
        List<Gate> gates = known.entitlements().gates(row.getInteger(1), clock);
        Track track = new TrackColumns(row.getBoolean(5), row.getString(4)).track();
        Instant now = Minutes.instant(clock);
        Catalogue catalogue = catalogues.computeIfAbsent(
                product, one -> Horizon.until(known.plan().catalogue(), one, now));
        // The Windows agent cannot measure memory, and what a report omits is stored as 0.
        boolean hasMemory = row.getString(11) != null
                && (row.getBoolean("simulated") || row.getInteger(12) + row.getInteger(13) + row.getInteger(14) > 0);
        return new MachineView(
                row.getString(0),
                product,
                row.getString(3),
                row.getString(4),
                track.answer().name().toLowerCase(Locale.ROOT),
                track.answer() == Track.Answer.ON,
                gates.isEmpty() && Track.current(track, product, now, catalogue),
                gates,
                row.getBoolean(6),
                row.getInteger(7),
                row.getInteger(8),
                row.getInteger(9),
                row.getInteger(10),
                row.getString(11),
                hasMemory ? row.getInteger(12) : null,
                hasMemory ? row.getInteger(13) : null,
                hasMemory ? row.getInteger(14) : null);
    }
}
