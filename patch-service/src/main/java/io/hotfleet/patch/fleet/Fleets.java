package io.hotfleet.patch.fleet;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.patch.catalog.Catalogues;
import io.hotfleet.patch.entitlement.EntitlementTables;
import io.hotfleet.patch.packaging.PackageDigests;
import io.hotfleet.patch.packaging.PackagePublisher;
import io.hotfleet.patch.planner.store.BlockTables;
import io.hotfleet.planner.entitlement.Entitlements;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.postgres.StoredJson;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/// Finds fleets, locks them, and remembers of those in use what no report changes.
@ApplicationScoped
public class Fleets {
    private static final Duration CATALOGUE_WAIT_MAX = Duration.ofSeconds(10);
    /// The leader learns from the count that the fleet needs a round.
    static final String LOCK = "update fleet set changes = changes + 1 where id = $1 returning " + FleetRow.COLUMNS;

    static final String LOCK_FOR_ROUND = "select " + FleetRow.COLUMNS + " from fleet where id = $1 for no key update";
    static final String KEEP = "select " + FleetRow.COLUMNS + " from fleet where id = $1 for key share";
    static final String READ = "select " + FleetRow.COLUMNS + " from fleet where id = $1";
    private static final String SIZE = "select count(*) from machine where fleet = $1";
    private static final String TOLD = "select version, coalesce(edited, definition) from fleet where fleet = $1";

    private final ObjectMapper json;
    private final Catalogues catalogues;
    private final PackagePublisher packages;
    private final FleetConfig config;
    private final Clock clock;
    private final LiveContexts contexts;
    private final KnownFleets remembered;
    private final FleetTurns locking = new FleetTurns(1);
    private final FleetTurns keeping = new FleetTurns(2);

    /// Of the latest report in any fleet; null before the first.
    private volatile ExpectedTopology expected;

    Fleets(
            ObjectMapper json,
            Catalogues catalogues,
            PackagePublisher packages,
            FleetConfig config,
            Clock clock,
            LiveContexts contexts) {
        this.contexts = contexts;
        this.config = config;
        this.clock = clock;
        this.remembered = new KnownFleets(config.knownMax());
        this.json = json;
        this.catalogues = catalogues;
        this.packages = packages;
    }

    LiveContexts contexts() {
        return contexts;
    }

    /// A plan, and how many edits of the fleet are in it.
    private record Edition(FleetPlan plan, int edits) {}

    /// Runs a transaction that will [#lock] the fleet, after those of this instance that came first.
    public <T> T inTurn(FleetId id, Supplier<T> transaction) {
        return locking.take(id, transaction);
    }

    /// The same for one that will [#keep] it, and therefore waits while the fleet is being removed.
    <T> T inTurnToKeep(FleetId id, Supplier<T> transaction) {
        return keeping.take(id, transaction);
    }

    /// Until the transaction ends, nobody else changes anything of the fleet.
    public FleetRow lock(Transaction transaction, FleetId id) {
        return one(transaction.rows(LOCK, id.value()), id);
    }

    /// Until the transaction ends, nobody removes the fleet; others may change it.
    public FleetRow keep(Transaction transaction, FleetId id) {
        return one(transaction.rows(KEEP, id.value()), id);
    }

    /// For a snapshot: elsewhere the fleet may be gone with the next statement.
    public FleetRow read(Transaction transaction, FleetId id) {
        return one(transaction.rows(READ, id.value()), id);
    }

    /// What is known of a fleet, as of its row.
    public KnownFleet known(Transaction transaction, FleetRow row) {
        KnownFleet before = remembered(row.number());
        return known(transaction, row, before, told(transaction, row.number(), before));
    }

    /// The same, but reads only the blocks as long as nothing else has changed.
    KnownFleet known(Transaction transaction, FleetRow row, LiveFleetTables.Versioned live) {
        KnownFleet before = remembered(row.number());
        return before != null
                        && before.edits() == live.edits()
                        && catalogues.isOf(before.plan().published(), live.catalogue())
                ? known(
                        transaction,
                        row,
                        before,
                        new Edition(
                                before.plan()
                                        .with(new BlockTables(transaction)
                                                .inEffect(row.number())
                                                .get()),
                                before.edits()))
                : known(transaction, row);
    }

    private KnownFleet known(Transaction transaction, FleetRow row, KnownFleet before, Edition edition) {
        Topology topology =
                topology(transaction, row, before == null ? Topology.NONE : before.topology(), edition.plan());
        Entitlements held = before == null ? Entitlements.NONE : before.entitlements();
        Entitlements entitlements = held.revision() == row.entitlements()
                ? held
                : EntitlementTables.newer(transaction, row.number(), held, row.entitlements());
        KnownFleet now = new KnownFleet(
                edition.plan(),
                edition.edits(),
                topology,
                entitlements,
                packages.digests(edition.plan().catalogue()));
        remember(row.number(), now, row.machines());
        return now;
    }

    /// Within a revision, it reads only the machines that have reported since.
    private Topology topology(Transaction transaction, FleetRow row, Topology before, FleetPlan plan) {
        if (before.revision() != row.topology() || before.reports() > row.reports()) {
            return read(transaction, row, plan);
        }
        if (before.reports() == row.reports()) {
            return before;
        }
        // Without the lock or a snapshot, a machine may have joined since the row was read.
        List<RegisteredMachine> changed = new MemberTables(transaction, row, this)
                .reportedSince(before.reports()).stream()
                        .filter(machine -> before.unitNumberOf(machine.number()) != 0)
                        .toList();
        ExpectedTopology built = expected;
        return built != null && built.follows(before, row, changed)
                ? built.topology()
                : before.withReports(row.reports(), changed);
    }

    void expect(ExpectedTopology topology) {
        expected = topology;
    }

    /// What is read is no one's yet: where reading fails, its room is free again.
    private Topology read(Transaction transaction, FleetRow row, FleetPlan plan) {
        remembered.reserve(row.number(), row.machines(), clock.millis());
        try {
            return TopologyTables.load(transaction, row, plan.definition());
        } catch (RuntimeException e) {
            remembered.forget(row.number());
            throw e;
        }
    }

    /// Refuses machines that have just been entered where the fleet has more than it may. Numbers of machines that have
    /// left are not given again, so that the last number alone does not tell.
    public void requireSize(Transaction transaction, FleetRow row, int created) {
        if (row.machines() + created <= config.machinesMax()) {
            return;
        }
        long machines = transaction.rows(SIZE, row.number()).iterator().next().getLong(0);
        if (machines > config.machinesMax()) {
            throw new ProblemException(
                    ProblemType.MACHINE_REFUSED,
                    "Fleet '%s' would have %,d machines; the limit is %,d (hotfleet.fleets.machines-max)."
                            .formatted(row.id(), machines, config.machinesMax()));
        }
    }

    /// The plan alone, for requests that enter machines.
    public FleetPlan plan(Transaction transaction, FleetRow row) {
        KnownFleet before = remembered(row.number());
        Edition edition = told(transaction, row.number(), before);
        if (before == null) {
            rememberPlan(row.number(), null, edition);
        }
        return edition.plan();
    }

    /// A live fleet's plan for who knows its row's number and how often it was edited, and needs nothing else of it.
    /// Its blocks may be out of date.
    public FleetPlan plan(Transaction transaction, int fleet, int edits) {
        KnownFleet before = remembered(fleet);
        if (before != null && before.edits() == edits && before.plan().published() == catalogue()) {
            return before.plan();
        }
        Edition now = told(transaction, fleet, null);
        rememberPlan(fleet, before, now);
        return now.plan();
    }

    /// What the offers of a live fleet's hotpatches carry; parameters as above.
    public PackageDigests digests(Transaction transaction, int fleet, int edits) {
        return packages.digests(plan(transaction, fleet, edits).catalogue());
    }

    /// The catalogue as it is now.
    public Catalogue catalogue() {
        return catalogues.current().await().atMost(CATALOGUE_WAIT_MAX);
    }

    /// @param before what is known of it already; null if nothing
    private Edition told(Transaction transaction, int fleet, KnownFleet before) {
        Supplier<Blocks> blocks = new BlockTables(transaction).inEffect(fleet);
        Row told = transaction.rows(TOLD, fleet).iterator().next();
        int edits = told.getInteger(0);
        boolean same = before != null && before.edits() == edits;
        FleetDefinition definition = same ? before.plan().definition() : read(told.getString(1), FleetDefinition.class);
        Catalogue now = catalogue();
        FleetPlan plan = same && before.plan().published() == now
                ? before.plan()
                : new FleetPlan(definition, now.overlaid(definition.releases()), now);
        return new Edition(plan.with(blocks.get()), edits);
    }

    public String text(Object value) {
        return StoredJson.write(json, value);
    }

    <T> T read(String text, Class<T> type) {
        return StoredJson.read(json, text, type);
    }

    private static FleetRow one(RowSet<Row> rows, FleetId id) {
        Iterator<Row> found = rows.iterator();
        if (!found.hasNext()) {
            throw new FleetNotFound(id);
        }
        return FleetRow.of(found.next());
    }

    private KnownFleet remembered(int fleet) {
        return remembered.get(fleet, clock.millis());
    }

    private void remember(int fleet, KnownFleet known, int machines) {
        remembered.put(fleet, known, machines, clock.millis());
    }

    private void rememberPlan(int fleet, KnownFleet before, Edition edition) {
        KnownFleet now = new KnownFleet(
                edition.plan(),
                edition.edits(),
                before == null ? Topology.NONE : before.topology(),
                before == null ? Entitlements.NONE : before.entitlements(),
                PackageDigests.NONE);
        remembered.replace(fleet, before, now, clock.millis());
    }

    public void forget(int fleet) {
        expected = null;
        remembered.forget(fleet);
    }
}
