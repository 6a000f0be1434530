package io.hotfleet.patch.monthly;

import io.hotfleet.assessment.monthly.MachineLog;
import io.hotfleet.domain.Names;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.planner.store.NodeSql;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyEvent;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyEventKind;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/// Reads what is on record about the machines that belonged to a fleet during a month.
@SuppressWarnings("EnumOrdinal") // the history stores the position of each outcome
final class MachineLogs {
    /// Only rows that history pruning keeps: outcomes up to FAILED, and changes of the update.
    private static final String HISTORY = """
            select machine, at, outcome, command is not null as commanded, kb, removed, down_seconds, kb_before, kb_after,
              cause, state
            from history where fleet = $1 and at >= $2 and (kb_after is not null or outcome <= $4 and at < $3)
            order by machine, seq""";
    private static final String OTHERS =
            "select machine, at, kb, installed from other_result where fleet = $1 and at >= $2 and at < $3 order by machine, seq, kb";
    /// While an installed update is still listed, the node's ledger shows whether it has returned.
    /// One of .NET that vanished before the month may have been superseded.
    private static final String OFFERS = """
            select o.machine, o.name, o.since, o.gone, coalesce(m.product, d.product) as product,
              case when o.gone is not null or %s then r.at end as installed
            from offered_update o left join machine m using (fleet, machine) left join node n using (fleet, machine)
            left join departed_machine d using (fleet, machine)
            left join (select machine, kb, max(at) as at from other_result where fleet = $1 and installed group by 1, 2) r
              on r.machine = o.machine and r.kb = o.kb
            where o.fleet = $1 and o.classification = 'SECURITY'
              and (o.gone is null or o.gone >= $2 or r.at is null and o.product = 'DOTNET')
            order by o.machine, o.since, o.name""".formatted(NodeSql.hasInstalledOther("o.kb"));
    /// Simulated nodes report a search only if its result has changed.
    private static final String MACHINES = """
            select m.machine, m.name, m.product, n.kb, n.seq > 0 as confirmed, m.registered, null::int as departed,
              coalesce(($4 or s.searched >= $2) and s.first_searched < $3, false) as searched, n.vbs
            from machine m join node n using (fleet, machine) left join update_search s using (fleet, machine)
            where m.fleet = $1 and m.registered < $3
            union all
            select machine, name, product, kb, exists (select from history h where h.fleet = $1 and h.machine = d.machine),
              registered, departed, coalesce(($4 or s.searched >= $2) and s.first_searched < $3, false), null
            from departed_machine d left join update_search s using (fleet, machine)
            where d.fleet = $1 and registered < $3 and departed >= $2
            order by 1""";

    private final LiveTransaction in;
    private final KnownFleet known;
    private final Map<String, String> patchGroups;
    private final int from;
    private final int to;
    private final Map<Integer, List<MonthlyEvent>> events = new HashMap<>();
    private final Map<Integer, List<MachineLog.Change>> changes = new HashMap<>();
    private final Map<Integer, List<MachineLog.Offered>> offers = new HashMap<>();

    /// @param from the month's first minute, and `to` the first after it
    MachineLogs(LiveTransaction in, KnownFleet known, int from, int to) {
        this.in = in;
        this.known = known;
        this.patchGroups =
                TableFindings.of(known.plan().definition().policy().tables()).groupByMachine();
        this.from = from;
        this.to = to;
    }

    /// Passes each log with the number of its machine.
    void forEach(ObjIntConsumer<MachineLog> reader) {
        in.sql().read(HISTORY, this::report, in.fleet(), from, to, Outcome.FAILED.ordinal());
        in.sql().read(OTHERS, this::otherUpdate, in.fleet(), from, to);
        in.sql().read(OFFERS, this::offer, in.fleet(), from);
        in.sql()
                .read(
                        MACHINES,
                        row -> reader.accept(log(row), row.getInteger("machine")),
                        in.fleet(),
                        from,
                        to,
                        LiveFleetTables.isSimulated(in.sql(), in.fleet()));
    }

    /// The installed release decides about those of Windows: a hotpatched machine may be offered the cumulative update.
    private void offer(Row row) {
        String name = row.getString("name").intern();
        Catalogue catalogue = known.plan().catalogue();
        if (catalogue.find(row.getString("product"), name).isEmpty() && !catalogue.isPreview(name)) {
            of(offers, row)
                    .add(new MachineLog.Offered(
                            name, Minutes.instant(row.getInteger("since")), time(row, "gone"), time(row, "installed")));
        }
    }

    private static @Nullable Instant time(Row row, String column) {
        Integer minute = row.getInteger(column);
        return minute == null ? null : Minutes.instant(minute);
    }

    private void report(Row row) {
        Instant at = Minutes.instant(row.getInteger("at"));
        Outcome outcome = Outcome.values()[row.getInteger("outcome")];
        boolean changed = row.getString("kb_after") != null;
        if (changed) {
            of(changes, row)
                    .add(new MachineLog.Change(at, text(row, "kb_before"), text(row, "kb_after"), outcome.installs()));
        }
        if (row.getInteger("at") >= to) {
            return;
        }
        boolean commanded = row.getBoolean("commanded");
        boolean restart =
                outcome == Outcome.RESTARTED || (outcome == Outcome.FAILED && row.getInteger("down_seconds") > 0);
        String kb = text(row, "kb");
        MonthlyEventKind kind = MonthlyEventKind.INSTALLED;
        if (outcome == Outcome.FAILED) {
            kind = MonthlyEventKind.FAILED;
        } else if (!outcome.installs()) {
            kind = MonthlyEventKind.FOUND;
            kb = text(row, "kb_after");
        } else if (row.getString("removed") != null) {
            kind = MonthlyEventKind.REMOVED;
            kb = text(row, "removed");
        } else if (kb == null || !(changed || commanded)) {
            if (!restart) {
                return;
            }
            kind = commanded ? MonthlyEventKind.RESTARTED : cause(row);
            kb = null;
        }
        of(events, row).add(new MonthlyEvent(at, kind, kb, restart, commanded));
    }

    private static MonthlyEventKind cause(Row row) {
        String stored = row.getString("cause");
        return switch (stored == null ? RestartCause.UNKNOWN : RestartCause.valueOf(stored)) {
            case STOP_ERROR -> MonthlyEventKind.STOP_ERROR;
            case POWER_LOSS -> MonthlyEventKind.POWER_LOSS;
            case CLEAN, UNKNOWN -> MonthlyEventKind.RESTARTED;
        };
    }

    /// One that had a command of its own is in the history too, with its restart.
    private void otherUpdate(Row row) {
        MonthlyEvent event = new MonthlyEvent(
                Minutes.instant(row.getInteger("at")),
                row.getBoolean("installed") ? MonthlyEventKind.INSTALLED : MonthlyEventKind.FAILED,
                text(row, "kb"),
                false,
                true);
        if (of(events, row).stream()
                .noneMatch(one -> one.at().equals(event.at()) && Objects.equals(one.kb(), event.kb()))) {
            of(events, row).add(event);
        }
    }

    private MachineLog log(Row row) {
        int machine = row.getInteger("machine");
        int registered = row.getInteger("registered");
        Integer departed = row.getInteger("departed");
        String product = row.getString("product").intern();
        Unit unit = departed == null ? known.topology().unitOf(machine) : null;
        Policy policy = known.plan().definition().policy();
        return new MachineLog(
                row.getString("name"),
                unit != null && unit.cluster() ? unit.name() : null,
                unit == null ? null : policy.ringName(unit.ring()),
                patchGroups.get(row.getString("name")),
                product,
                Node.Memory.ofVbs(row.getString("vbs")).inEffect(known.plan().catalogue(), product, text(row, "kb")),
                row.getBoolean("confirmed"),
                registered > from ? Minutes.instant(registered) : null,
                departed != null && departed < to ? Minutes.instant(departed) : null,
                take(events, machine).stream()
                        .sorted(Comparator.comparing(MonthlyEvent::at))
                        .toList(),
                take(changes, machine),
                take(offers, machine),
                row.getBoolean("searched"),
                hold -> unit != null
                        && (hold.application() == null
                                || Names.same(
                                        hold.application(), unit.member(machine).application()))
                        && new FleetHold(
                                        hold.subject(),
                                        hold.ring(),
                                        hold.cluster(),
                                        hold.role(),
                                        "",
                                        hold.since(),
                                        null)
                                .covers(unit, policy));
    }

    private static <T> List<T> of(Map<Integer, List<T>> byMachine, Row row) {
        return byMachine.computeIfAbsent(row.getInteger("machine"), _ -> new ArrayList<>(1));
    }

    private static <T> List<T> take(Map<Integer, List<T>> byMachine, int machine) {
        return Objects.requireNonNullElse(byMachine.remove(machine), List.of());
    }

    /// Interned, because a large fleet repeats a few KBs many times.
    private static @Nullable String text(Row row, String column) {
        String text = row.getString(column);
        return text == null || text.isEmpty() ? null : text.intern();
    }
}
