package io.hotfleet.simulator.client;

import io.hotfleet.node.protocol.UpdateCommand;
import io.hotfleet.node.protocol.UpdateReport;
import io.hotfleet.node.protocol.UpdateReport.Outcome;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.CallRefused;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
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
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// The live half of patch-service in memory: one open command a machine, a failed one is asked for anew, reports
/// count by their number. As there, a batch is applied in order of time, and nothing of it where a new report is
/// about a command that is not open.
@Alternative
@Priority(1)
@ApplicationScoped
@RestClient
public class FakeFeed implements LiveFeed {
    private static final Comparator<UpdateReport> IN_TIME = Comparator.comparing(UpdateReport::at)
            .thenComparing(UpdateReport::machine)
            .thenComparingInt(UpdateReport::seq);

    private static final Set<String> HOTPATCHES = Set.of("KB2", "KB3");

    private final Map<String, UpdateCommand> open = new TreeMap<>();
    private final Map<String, Integer> heard = new TreeMap<>();
    private final Map<String, String> ended = new TreeMap<>();
    private final List<UpdateReport> received = new ArrayList<>();
    private final List<UpdateReport> applied = new ArrayList<>();
    private final Set<String> states = new HashSet<>();
    private final Set<Long> halted = new HashSet<>();
    private final Map<Long, List<String>> superseded = new HashMap<>();
    private final Map<Long, String> peersDown = new HashMap<>();
    private long id;

    /// Asks machines for a release.
    public synchronized void ask(Instant at, String kb, String... machines) {
        boolean hotpatch = HOTPATCHES.contains(kb);
        String digest = hotpatch ? FakePackages.digest("windows-server-2025", kb) : null;
        for (String machine : machines) {
            ask(new UpdateCommand(
                    0,
                    machine,
                    at,
                    UpdateCommand.Action.INSTALL,
                    kb,
                    hotpatch ? "HOTPATCH" : "CUMULATIVE",
                    digest,
                    !hotpatch,
                    "STRATEGY",
                    null));
        }
    }

    /// Asks a machine for a hotpatch in a certain package.
    public synchronized void offer(Instant at, String kb, String digest, String machine) {
        ask(new UpdateCommand(
                0, machine, at, UpdateCommand.Action.INSTALL, kb, "HOTPATCH", digest, false, "HOTPATCH", null));
    }

    private void ask(UpdateCommand order) {
        UpdateCommand numbered = new UpdateCommand(
                ++id,
                order.machine(),
                order.at(),
                order.action(),
                order.kb(),
                order.contents(),
                order.packageDigest(),
                order.restart(),
                order.reason(),
                order.others());
        open.put(order.machine(), numbered);
    }

    public synchronized void uninstall(Instant at, String kb, String machine) {
        ask(new UpdateCommand(0, machine, at, UpdateCommand.Action.UNINSTALL, kb, null, null, true, "UNDO", null));
    }

    /// How the last command of each machine ended.
    public synchronized Map<String, String> ended() {
        return new TreeMap<>(ended);
    }

    public synchronized List<UpdateReport> received() {
        return List.copyOf(received);
    }

    /// Those received that were not stale.
    public synchronized List<UpdateReport> applied() {
        return List.copyOf(applied);
    }

    public synchronized Set<String> states() {
        return new HashSet<>(states);
    }

    public synchronized void forget() {
        open.clear();
        heard.clear();
        ended.clear();
        received.clear();
        applied.clear();
        states.clear();
    }

    @Override
    public synchronized CommandPage open(FleetId fleet, String after) {
        return new CommandPage(List.copyOf(open.values()), null);
    }

    public synchronized void supersede(String machine, String by) {
        superseded.put(open.get(machine).id(), List.of(by));
    }

    public synchronized void losePeer(String machine, String peer) {
        peersDown.put(open.get(machine).id(), peer);
    }

    /// As after a block, hold or freeze.
    public synchronized void halt(String machine) {
        halted.add(open.get(machine).id());
    }

    @Override
    public synchronized Halted halted(FleetId fleet) {
        return new Halted(
                Set.copyOf(halted),
                Map.copyOf(superseded),
                Map.copyOf(peersDown),
                Map.of(),
                Set.of(),
                Set.of(),
                Set.of());
    }

    @Override
    public synchronized Taken report(FleetId fleet, List<UpdateReport> reports) {
        List<UpdateReport> fresh = fresh(reports);
        fresh.forEach(this::apply);
        received.addAll(reports);
        applied.addAll(fresh);
        return new Taken(reports.size(), fresh.size(), reports.size() - fresh.size());
    }

    /// @throws CallRefused where one is about a command that is not open, or will not be when its turn comes
    private List<UpdateReport> fresh(List<UpdateReport> reports) {
        Map<String, Integer> numbers = new HashMap<>(heard);
        Set<Long> answerable = open.values().stream().map(UpdateCommand::id).collect(Collectors.toSet());
        List<UpdateReport> fresh = new ArrayList<>();
        for (UpdateReport report : reports.stream().sorted(IN_TIME).toList()) {
            if (report.seq() > numbers.getOrDefault(report.machine(), 0)) {
                boolean ends = !report.outcome().equals(Outcome.PROGRESS);
                if (report.command() != 0
                        && (ends ? !answerable.remove(report.command()) : !answerable.contains(report.command()))) {
                    String detail = "Report %d of machine '%s': command %d is not open for it"
                            .formatted(report.seq(), report.machine(), report.command());
                    throw new CallRefused("patch-service", "POST reports", 422, detail);
                }
                numbers.put(report.machine(), report.seq());
                fresh.add(report);
            }
        }
        return fresh;
    }

    private void apply(UpdateReport report) {
        heard.put(report.machine(), report.seq());
        if (report.outcome().equals(Outcome.PROGRESS)) {
            states.add(report.state());
            return;
        }
        if (report.command() == 0) {
            return;
        }
        UpdateCommand order = open.remove(report.machine());
        ended.put(report.machine(), report.outcome().name());
        if (report.outcome().equals(Outcome.FAILED)) {
            ask(order);
        }
    }
}
