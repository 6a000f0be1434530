package io.hotfleet.simulator.fleet;

import io.hotfleet.domain.fleet.HotpatchModel;
import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.node.view.FleetView.EventForm;
import io.hotfleet.node.view.FleetView.GroupForm;
import io.hotfleet.node.view.FleetView.PolicyForm;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.postgres.Statements;
import io.hotfleet.rehearsal.scenario.ScenarioScript;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.vertx.sqlclient.Row;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The fleets of simulated nodes that `apply --simulate` attaches to the live fleets of the same names.
///
/// A node's state is replayed from its definition and its log. So applying again adds and removes nodes and adds
/// releases. An existing node's definition changes only if the files switch its hotpatch table on. Without the table a
/// node has run no hotpatch, so its log can be replayed as if it had always had one. All methods block.
@NullMarked
@ApplicationScoped
public class AttachedFleets {

    private static final String FORGET = """
            with inputs as (delete from live_input where fleet = $1 and node = any($2))
            delete from live_link where fleet = $1 and node = any($2)""";

    private static final String REINSTALL = """
            with inputs as (delete from live_input where fleet = $1 and node = any($2))
            update live_link set away = false, transitions = 0, vbs = null where fleet = $1 and node = any($2)""";
    private static final String REPORT_AGAIN = "update live_link set told = '' where fleet = $1 and node = any($2)";

    private static final String FOLLOW =
            "update live_fleet set now_seconds = $2, version = version + 1 where number = $1 and now_seconds < $2";

    private static final String REVISIONS = """
            select name, number, request_hash, exists (select from live_input where fleet = f.number and unreported)
            from live_fleet f""";

    private final FleetStore store;
    private final FleetService fleets;
    private final Statements sql;
    private final FleetConfig config;
    private final Clock clock;

    AttachedFleets(FleetStore store, FleetService fleets, Statements sql, FleetConfig config, Clock clock) {
        this.store = store;
        this.fleets = fleets;
        this.sql = sql;
        this.config = config;
        this.clock = clock;
    }

    /// What decides whether a fleet's nodes can be left alone.
    ///
    /// @param hasInputs whether something has happened to a node that it has yet to report
    public record Revision(long number, String definitionHash, boolean hasInputs) {
        private static Revision of(Row row) {
            return new Revision(row.getLong(1), row.getString(2), row.getBoolean(3));
        }
    }

    /// Of all attached fleets.
    public Map<FleetId, Revision> revisions() {
        Map<FleetId, Revision> revisions = new HashMap<>();
        sql.query(REVISIONS + " where attached")
                .forEach(row -> revisions.put(new FleetId(row.getString(0)), Revision.of(row)));
        return revisions;
    }

    public Optional<Revision> revision(FleetId id) {
        return sql.query(REVISIONS + " where name = $1", id.value()).stream()
                .findFirst()
                .map(Revision::of);
    }

    public Optional<Present> find(FleetId id) {
        return stored(id).map(fleets::present);
    }

    /// Creates the fleet, or brings its nodes in line with `nodes`.
    ///
    /// @param settings of a new fleet; its groups are ignored
    /// @param nodes how each node begins; the names in the groups are ignored
    /// @param fixes what is switched on in the nodes that exist
    /// @param fresh whether an attached fleet of this name is left over, and is to be ignored
    /// @return the write that does it; empty if the fleet is up to date. Nothing is written before it runs.
    public Optional<Runnable> plan(
            FleetId id,
            FleetForm settings,
            Map<String, GroupForm> nodes,
            Map<String, GroupForm> fixes,
            boolean prune,
            boolean fresh) {
        return plan(id, settings, nodes, fixes, prune, fresh, null);
    }

    /// @param script makes a new fleet a scenario
    public Optional<Runnable> plan(
            FleetId id,
            FleetForm settings,
            Map<String, GroupForm> nodes,
            Map<String, GroupForm> fixes,
            boolean prune,
            boolean fresh,
            @Nullable ScenarioScript script) {
        Optional<LiveFleet> found = store.find(id);
        if (found.filter(stored -> !stored.attached).isPresent()) {
            throw new ProblemException(
                    ProblemType.FLEET_DIFFERS,
                    "node-simulator already has a fleet '%s' that apply did not create. Delete it, or choose another name with --fleet."
                            .formatted(id));
        }
        if (found.isEmpty() || fresh) {
            LiveFleet row = row(id, with(settings, nodes), Optional.ofNullable(script));
            return Optional.of(() -> insert(id, row));
        }
        LiveFleet before = found.get();
        FleetForm form = FleetService.form(before);
        if (!form.faultyReleases().containsAll(settings.faultyReleases())) {
            throw new ProblemException(
                    ProblemType.FLEET_DIFFERS,
                    "The faulty releases of simulated fleet '%s' cannot change. Delete it to start again."
                            .formatted(id));
        }
        Map<String, GroupForm> existing = new HashMap<>();
        form.nodes()
                .forEach(group ->
                        NodeNames.of(group.names(), "nodes").listed().forEach(name -> existing.put(name, group)));
        Map<String, GroupForm> after = new HashMap<>(nodes);
        // An upgrade of Windows begins a new log. The numbers of the node's reports go on.
        String[] upgraded = nodes.entrySet().stream()
                .filter(node -> !existing.getOrDefault(node.getKey(), node.getValue())
                        .product()
                        .equals(node.getValue().product()))
                .map(Map.Entry::getKey)
                .toArray(String[]::new);
        existing.forEach((name, node) -> after.put(name, withTableOf(node, fixes.getOrDefault(name, node))));
        Stream.of(upgraded).forEach(name -> after.put(name, nodes.get(name)));
        String[] fixed = existing.keySet().stream()
                .filter(name -> !Objects.equals(after.get(name), existing.get(name)))
                .toArray(String[]::new);
        if (prune) {
            after.keySet().retainAll(nodes.keySet());
        }
        if (after.equals(existing)) {
            return Optional.empty();
        }
        LiveFleet row = row(id, with(form, after), Optional.empty());
        String[] added = after.keySet().stream()
                .filter(name -> !existing.containsKey(name))
                .toArray(String[]::new);
        return Optional.of(() -> {
            // An earlier node of the same name may have left a log.
            sql.query(FORGET, before.number, added);
            sql.query(REINSTALL, before.number, upgraded);
            sql.query(REPORT_AGAIN, before.number, fixed);
            if (!store.redefine(before, row)) {
                throw editedAtOnce(id);
            }
        });
    }

    /// The model cannot change, because the nodes' logs would be replayed with another result.
    public void requireModel(FleetId id, HotpatchModel model) {
        if (stored(id)
                .filter(fleet -> !FleetService.form(fleet)
                        .policies()
                        .folding()
                        .equals(PolicyForm.of(model).folding()))
                .isPresent()) {
            throw new ProblemException(
                    ProblemType.FLEET_DIFFERS,
                    "The model of simulated fleet '%s' cannot change. Delete it to start again.".formatted(id));
        }
    }

    /// Gives the fleet the releases that were imported since it was created.
    ///
    /// @return false if there are none, or if the fleet is not attached
    public boolean addNewReleases(FleetId id) {
        return stored(id)
                .map(before -> {
                    FleetForm known = FleetService.form(before);
                    LiveFleet after = row(id, known, Optional.empty());
                    boolean more = FleetService.form(after).releases().size()
                            > known.releases().size();
                    if (more) {
                        store.redefine(before, after);
                    }
                    return more;
                })
                .orElse(false);
    }

    /// Puts the fleet's clock forward to that of patch-service.
    public void follow(long number, Instant at) {
        sql.query(FOLLOW, number, at.getEpochSecond());
    }

    public void detach(FleetId id) {
        stored(id).ifPresent(stored -> detach(stored.number));
    }

    /// By number, because the name may already belong to a new fleet.
    public void detach(long number) {
        sql.query("delete from live_fleet where number = $1 and attached", number);
    }

    private Optional<LiveFleet> stored(FleetId id) {
        return store.find(id).filter(stored -> stored.attached);
    }

    private void insert(FleetId id, LiveFleet row) {
        if (!store.insert(row, config.fleetsMax())) {
            throw store.find(id).isPresent()
                    ? editedAtOnce(id)
                    : new ProblemException(
                            ProblemType.TOO_MANY_FLEETS,
                            config.fleetsMax()
                                    + " simulated fleets already exist, which is the limit. Delete one first.");
        }
    }

    private LiveFleet row(FleetId id, FleetForm wanted, Optional<ScenarioScript> script) {
        Instant now = clock.instant();
        // The form's releases count as an overlay on the catalogue, so those that the fleet knows stay as they are.
        FleetForm form = FleetDefinition.filled(wanted, now, fleets::releases);
        LiveFleet row =
                FleetService.fresh(FleetDefinition.fleet(form, 0, id, now, script), form, FleetService.hash(form));
        row.attached = true;
        return row;
    }

    private static GroupForm withTableOf(GroupForm node, GroupForm wanted) {
        return node.tableBytes() == 0 ? node.withTable(wanted.tableBytes()) : node;
    }

    /// As in a rehearsal, VBS that is configured but not running does not start with the next restart either.
    private static FleetForm with(FleetForm form, Map<String, GroupForm> nodes) {
        List<GroupForm> groups = groups(nodes, FleetDefinition.faulty(form));
        return form.with(
                groups,
                groups.stream()
                        .filter(group -> !group.vbs().running())
                        .map(group -> new EventForm(
                                form.from(),
                                group.names(),
                                null,
                                Spelling.of(Fault.VBS_LOST),
                                null,
                                null,
                                null,
                                null,
                                null))
                        .toList());
    }

    private static List<GroupForm> groups(Map<String, GroupForm> nodes, List<UpdateFault> faults) {
        Map<GroupForm, List<String>> alike = new LinkedHashMap<>();
        new TreeMap<>(nodes).forEach((name, group) -> alike.computeIfAbsent(
                        group.named("").withRolesOf(faults), _ -> new ArrayList<>())
                .add(name));
        if (alike.size() > SimulatedFleet.GROUPS_MAX) {
            throw ProblemException.invalid(
                    "/simulate",
                    "the machines have %d combinations of product, installed update, role and VBS state; at most %d can be simulated"
                            .formatted(alike.size(), SimulatedFleet.GROUPS_MAX));
        }
        return alike.entrySet().stream()
                .map(group -> group.getKey().named(NodeNames.list(group.getValue())))
                .toList();
    }

    private static ProblemException editedAtOnce(FleetId id) {
        return new ProblemException(
                ProblemType.EDITED_AT_ONCE, "Fleet '%s' was changed at the same time. Apply it again.".formatted(id));
    }
}
