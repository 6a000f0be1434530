package io.hotfleet.patch.agent;

import io.hotfleet.patch.fleet.Heartbeats;
import io.hotfleet.patch.planner.store.Incidents;
import io.hotfleet.patch.planner.store.NodeTallies;
import io.hotfleet.patch.planner.store.PendingReports;
import io.hotfleet.patch.planner.store.RestoreTables;
import io.hotfleet.patch.planner.store.StateWriter;
import io.hotfleet.patch.planner.store.StateWriter.Columns;
import io.hotfleet.patch.planner.store.StateWriter.OfFleet;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.rollout.Incident;
import io.hotfleet.postgres.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What reports change in the database: of one call first, then of all that were taken. One statement for all, rows in
/// order of key.
final class ReportChanges {
    private static final String ANSWERED = """
            delete from open_command where ctid = any (array(
              select (select ctid from open_command o where o.fleet = n.fleet and o.command = n.command)
              from unnest($1::int[], $2::bigint[]) n (fleet, command)))""";
    private static final String COUNT = """
            insert into report_tally as t (fleet, slot, outcome, reports)
            select n.fleet, pg_backend_pid() % 16, n.outcome, n.reports
            from unnest($1::int[], $2::int[], $3::bigint[]) n (fleet, outcome, reports)
            on conflict (fleet, slot, outcome) do update set reports = t.reports + excluded.reports""";
    private static final Comparator<OfFleet> BY_KEY = Comparator.comparingLong(
            one -> (long) one.fleet() << Integer.SIZE | one.node().machine());

    private final Map<Machine, Node> nodes = new HashMap<>();

    /// What each said last, in fleets that listen for signs of life.
    private final Map<Machine, ReportHistory.Entry> last = new HashMap<>();

    /// The number of each one's last OFFLINE report, in the same fleets.
    private final Map<Machine, Integer> offline = new HashMap<>();

    private final NodeTallies tallies = new NodeTallies();
    private final List<ReportHistory.Entry> history = new ArrayList<>();
    private final List<ReportHistory.Entry> overtaken = new ArrayList<>();
    private final Set<Answer> answers = new HashSet<>();

    /// Machines that have shown their present state after a restore.
    private final Set<Machine> shown = new HashSet<>();

    /// The key of a node.
    record Machine(int fleet, int number) {}

    private record Answer(int fleet, long command) {}

    private record Tally(int fleet, int outcome) {}

    /// The machine's node with what was reported so far; null if that is nothing.
    Node node(int fleet, int machine) {
        return nodes.get(new Machine(fleet, machine));
    }

    /// @param listens whether the fleet takes it for a sign of life
    void add(ReportHistory.Entry entry, String product, boolean listens) {
        Machine machine = new Machine(entry.fleet(), entry.machine());
        nodes.put(machine, entry.applied().after());
        if (listens) {
            last.put(machine, entry);
            if (entry.report().outcome() == Outcome.OFFLINE) {
                offline.put(machine, entry.seq());
            }
        }
        if (entry.applied().answered() != null) {
            answers.add(new Answer(entry.fleet(), entry.applied().answered().id()));
        }
        if (entry.applied().concernsUnit()) {
            tallies.move(
                    entry.fleet(),
                    product,
                    entry.applied().before(),
                    entry.applied().after());
        }
        history.add(entry);
    }

    void addOvertaken(ReportHistory.Entry entry) {
        overtaken.add(entry);
    }

    void showedState(int fleet, int machine) {
        shown.add(new Machine(fleet, machine));
    }

    void add(ReportChanges call) {
        shown.addAll(call.shown);
        nodes.putAll(call.nodes);
        last.putAll(call.last);
        offline.putAll(call.offline);
        tallies.add(call.tallies);
        answers.addAll(call.answers);
        history.addAll(call.history);
        overtaken.addAll(call.overtaken);
    }

    boolean answered(int fleet, Command command) {
        return answers.contains(new Answer(fleet, command.id()));
    }

    int reports() {
        return history.size();
    }

    /// Nodes before commands, commands before heartbeats: everybody locks in this order.
    void write(Transaction transaction, Instant real) {
        if (!history.isEmpty()) {
            writeApplied(transaction, real);
        }
        ReportHistory.addOvertaken(transaction, overtaken);
    }

    private void writeApplied(Transaction transaction, Instant real) {
        List<OfFleet> changed = new ArrayList<>(nodes.size());
        nodes.forEach((machine, node) -> changed.add(new OfFleet(machine.fleet(), node)));
        changed.sort(BY_KEY);
        transaction.together(() -> {
            StateWriter.nodes(transaction, changed);
            answered(transaction);
            ReportHistory.add(transaction, history);
            OtherResults.add(transaction, history);
            incidents(transaction);
            pending(transaction);
            count(transaction);
            tallies.write(transaction);
        });
        signOff(transaction, real);
        shown.stream()
                .collect(
                        Collectors.groupingBy(Machine::fleet, Collectors.mapping(Machine::number, Collectors.toList())))
                .forEach((fleet, numbers) -> new RestoreTables(transaction, fleet).reported(numbers));
    }

    private void answered(Transaction transaction) {
        if (!answers.isEmpty()) {
            Columns<Answer> c = new Columns<>(answers.stream()
                    .sorted(Comparator.comparingInt(Answer::fleet).thenComparingLong(Answer::command))
                    .toList());
            transaction.write(ANSWERED, c.ints(Answer::fleet), c.of(Answer::command, Long[]::new));
        }
    }

    private void incidents(Transaction transaction) {
        Map<Integer, List<Incident>> byFleet = new TreeMap<>();
        for (ReportHistory.Entry entry : history) {
            Incident.of(entry.applied())
                    .ifPresent(incident -> byFleet.computeIfAbsent(entry.fleet(), _ -> new ArrayList<>())
                            .add(incident));
        }
        byFleet.forEach((fleet, incidents) -> new Incidents(transaction, fleet).add(incidents));
    }

    private void pending(Transaction transaction) {
        List<ReportHistory.Entry> told =
                history.stream().filter(entry -> entry.applied().concernsUnit()).toList();
        if (!told.isEmpty()) {
            Columns<ReportHistory.Entry> c = new Columns<>(told);
            PendingReports.add(
                    transaction,
                    c.ints(ReportHistory.Entry::fleet),
                    c.ints(ReportHistory.Entry::machine),
                    c.ints(ReportHistory.Entry::seq));
        }
    }

    private void count(Transaction transaction) {
        Map<Tally, Integer> counts =
                new TreeMap<>(Comparator.comparingInt(Tally::fleet).thenComparingInt(Tally::outcome));
        history.forEach(entry ->
                counts.merge(new Tally(entry.fleet(), entry.report().outcome().ordinal()), 1, Integer::sum));
        Columns<Map.Entry<Tally, Integer>> c = new Columns<>(List.copyOf(counts.entrySet()));
        transaction.write(
                COUNT,
                c.ints(entry -> entry.getKey().fleet()),
                c.ints(entry -> entry.getKey().outcome()),
                c.of(entry -> (long) entry.getValue(), Long[]::new));
    }

    /// Of those that said that they go, and have not said that they are online since.
    private void signOff(Transaction transaction, Instant real) {
        List<Machine> gone = offline.keySet().stream()
                .filter(machine -> !nodes.get(machine).online())
                .toList();
        if (!gone.isEmpty()) {
            Columns<Machine> c = new Columns<>(gone);
            Heartbeats.signedOff(
                    transaction, c.ints(Machine::fleet), c.ints(Machine::number), c.ints(offline::get), real);
        }
    }

    /// The last report of each machine that was heard of and stays.
    List<ReportHistory.Entry> heard() {
        return last.values().stream()
                .filter(entry -> entry.report().outcome() != Outcome.OFFLINE)
                .toList();
    }
}
