package io.hotfleet.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;

/// A fleet in real time, whose three hosts each carry a domain controller. All six need a restart.
///
/// This class acts as their agents, by the protocol of `testing/contract/README.md`: a report stays in an outbox until
/// it is acknowledged. A host stays down until the test lets it return. A seventh machine only sends reports.
final class PatchNight implements AutoCloseable {
    static final String FLEET = "http://patch-service/api/v1/fleets/night";

    private static final String JANUARY = "KB5050009";
    private static final String FEBRUARY = "KB5051987";
    private static final int HOSTS = 3;

    private final Inside inside;
    private final Map<String, Machine> machines = new TreeMap<>();
    private final Machine reporter = new Machine("web-1", FEBRUARY);
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> work;
    private volatile Optional<String> hostDown = Optional.empty();
    private volatile boolean hostMayReturn;
    private volatile boolean ending;
    private long lastCommand;
    private String restoreMark = "";

    private static final class Machine {
        final String name;
        final Deque<String> outbox = new ArrayDeque<>();
        final List<Long> restarts = new ArrayList<>();
        String kb;
        int seq;
        boolean isDown;
        boolean isRestarting;
        boolean hasSlot;
        String statedFor = "";

        Machine(String name, String kb) {
            this.name = name;
            this.kb = kb;
        }

        void report(String fields) {
            seq++;
            outbox.add("{'machine': '%s', 'seq': %d, %s}".formatted(name, seq, fields));
        }
    }

    PatchNight(Inside inside) {
        this.inside = inside;
        String clock = "'clock': {'at': '2025-02-11T19:00:00Z', 'factor': 1}";
        inside.require("PUT", FLEET, """
                {'strategy': 'CUMULATIVE', %s, 'heartbeatSeconds': 900, 'rebootTimeoutSeconds': 3600,
                 'policy': {'clusterSoakMinutes': 1, 'rings': [{'name': 'night', 'sharePercent': 100}]}}""".formatted(clock));
        inside.require("PUT", FLEET + "/holds/setup", "{'reason': 'setup'}");
        register(reporter, "web-server");
        for (int number = 1; number <= HOSTS; number++) {
            register(new Machine("hv-" + number, JANUARY), "hyper-v");
            register(new Machine("dc-" + number, JANUARY), "domain-controller");
            inside.require(
                    "PUT",
                    FLEET + "/machines/hv-%d/agent/guests".formatted(number),
                    "{'vms': [{'name': 'dc-%d', 'running': true, 'clustered': false}]}".formatted(number));
        }
        inside.require(
                "PUT",
                FLEET + "/groups",
                "[{'group': 'domain', 'kind': 'domain-controllers', 'machines': ['dc-1', 'dc-2', 'dc-3']}]");
        inside.require("DELETE", FLEET + "/holds/setup", "");
        work = thread.scheduleWithFixedDelay(this::step, 0, 2, TimeUnit.SECONDS);
    }

    private void register(Machine machine, String role) {
        machines.put(machine.name, machine);
        inside.require(
                "PUT",
                FLEET + "/machines",
                "[{'machine': '%s', 'product': 'windows-server-2025', 'kb': '%s', 'roles': ['%s']}]"
                        .formatted(machine.name, machine.kb, role));
    }

    void awaitHostDown() {
        whileAgentsWork().until(() -> hostDown.isPresent() && !hostMayReturn);
    }

    void letHostReturn() {
        hostMayReturn = true;
    }

    /// Lets the remaining hosts return, and verifies that the rollout finishes with one restart of each machine.
    void finish() {
        ending = true;
        whileAgentsWork().untilAsserted(() -> assertThat(
                        inside.require("GET", FLEET + "/rollouts/2025-02-windows-server-2025", "")
                                .path("state")
                                .asText())
                .isEqualTo("FINISHED"));
        whileAgentsWork().until(() -> unacknowledged() == 0);
        close();
        assertThat(machines.values())
                .allSatisfy(machine ->
                        assertThat(machine.restarts).as(machine.name).hasSize(machine.equals(reporter) ? 0 : 1));
        assertThat(inside.require("GET", FLEET + "/machines", "").findValuesAsText("kb"))
                .containsOnly(FEBRUARY);
    }

    synchronized int acknowledged() {
        return machines.values().stream().mapToInt(machine -> machine.seq).sum() - unacknowledged();
    }

    private synchronized int unacknowledged() {
        return machines.values().stream()
                .mapToInt(machine -> machine.outbox.size())
                .sum();
    }

    ConditionFactory whileAgentsWork() {
        return Cluster.patiently().failFast(() -> {
            if (work.isDone()) {
                throw new IllegalStateException("The agents have failed", work.exceptionNow());
            }
        });
    }

    private synchronized void step() {
        machines.values().forEach(this::endRestart);
        if (!ending) {
            reporter.report(
                    "'outcome': 'PROGRESS', 'state': 'reporting', 'vbs': 'running', 'hooks': 11, 'patchKiB': 268");
        }
        if (machines.values().stream().allMatch(this::sendReports) && sendHeartbeats()) {
            call("GET", "/changes", "")
                    .ifPresent(changes -> changes.path("items").forEach(this::carryOut));
        }
    }

    private void carryOut(JsonNode command) {
        Machine machine = machines.get(command.path("machine").asText());
        long id = command.path("id").asLong();
        lastCommand = Math.max(lastCommand, id);
        if (machine.isDown || machine.restarts.contains(id) || !takeSlot(machine)) {
            return;
        }
        assertThat(machines.values().stream().filter(other -> other.isDown).map(other -> other.name))
                .as("down when %s restarts", machine.name)
                .isEmpty();
        machine.restarts.add(id);
        machine.hasSlot = true;
        machine.isRestarting = true;
        machine.isDown = true;
        machine.report("'outcome': 'OFFLINE', 'cause': 'CLEAN'");
        guestOf(machine).ifPresent(guest -> {
            guest.isDown = true;
            hostDown = Optional.of(machine.name);
        });
    }

    private boolean takeSlot(Machine machine) {
        return inside.send("PUT", FLEET + "/slots/" + machine.name, "{'holder': 'agent'}", lastCommand)
                .isOk();
    }

    private void endRestart(Machine machine) {
        boolean isHeld = guestOf(machine).isPresent() && !hostMayReturn && !ending;
        if (!machine.isRestarting || isHeld) {
            return;
        }
        machine.isRestarting = false;
        machine.isDown = false;
        machine.kb = FEBRUARY;
        machine.report(
                "'outcome': 'RESTARTED', 'command': %d, 'kb': '%s'".formatted(machine.restarts.getLast(), FEBRUARY));
        guestOf(machine).ifPresent(guest -> {
            guest.isDown = false;
            guest.report("'outcome': 'RESTARTED', 'state': 'restarted without a command', 'cause': 'CLEAN', 'kb': '%s'"
                    .formatted(guest.kb));
            hostDown = Optional.empty();
            hostMayReturn = false;
        });
    }

    private Optional<Machine> guestOf(Machine host) {
        return host.name.startsWith("hv-")
                ? Optional.of(machines.get(host.name.replace("hv-", "dc-")))
                : Optional.empty();
    }

    /// @return false during an outage
    private boolean sendReports(Machine machine) {
        if (!machine.isDown && !machine.statedFor.equals(restoreMark)) {
            machine.statedFor = restoreMark;
            machine.report("'outcome': 'ONLINE', 'state': 'present', 'kb': '%s'".formatted(machine.kb));
        }
        if (!machine.outbox.isEmpty()
                && call("POST", "/reports", machine.outbox.toString()).isEmpty()) {
            return false;
        }
        machine.outbox.clear();
        if (machine.hasSlot && !machine.isDown) {
            machine.hasSlot = call("DELETE", "/slots/" + machine.name, "").isEmpty();
            return !machine.hasSlot;
        }
        return true;
    }

    private boolean sendHeartbeats() {
        List<String> running = machines.values().stream()
                .filter(machine -> !machine.isDown)
                .map(machine -> "{'machine': '%s'}".formatted(machine.name))
                .toList();
        Optional<JsonNode> response = call("POST", "/heartbeats", running.toString());
        response.ifPresent(body -> restoreMark = body.path("restore").asText(""));
        return response.isPresent();
    }

    /// @return empty if the agent has to repeat it; [Inside] records the server errors
    private Optional<JsonNode> call(String method, String path, String body) {
        Inside.Response response = inside.send(method, FLEET + path, body, lastCommand);
        return response.status() == 0 || response.status() >= 500 ? Optional.empty() : Optional.of(response.json());
    }

    @Override
    public void close() {
        thread.close();
    }
}
