package io.hotfleet.benchmarks.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.stack.client.ServiceClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import org.jspecify.annotations.NullMarked;

/// The agents of a [HostedEstate], whose commands all succeed within one step. Heartbeats and reports go in batches.
///
/// Hosts and cluster nodes take a slot, and a host sends its list before that. A clustered host then lists no guests,
/// and has them again after its restart. A stand-alone one returns with its guests stopped, and then lists them as
/// running.
@NullMarked
final class NightAgents {
    private static final int BATCH = 1_000;

    private final LiveFleet fleet;
    private final HostedEstate estate;

    /// The number of each machine's latest report.
    private final Map<String, Integer> seqs = new HashMap<>();

    private final List<JsonNode> working = new ArrayList<>();
    private String cursor = "0";
    private int slots;
    private int changedLists;

    NightAgents(LiveFleet fleet, HostedEstate estate) {
        this.fleet = fleet;
        this.estate = estate;
    }

    int reports() {
        return seqs.values().stream().mapToInt(Integer::intValue).sum();
    }

    int slots() {
        return slots;
    }

    int changedLists() {
        return changedLists;
    }

    void sendHeartbeats() {
        post(
                "heartbeats",
                estate.machines().stream()
                        .map(machine -> "{\"machine\": \"%s\"}".formatted(machine))
                        .toList());
    }

    /// A refused slot fails the benchmark, because the scheduler has given the command.
    void beginCommands() {
        JsonNode page;
        do {
            page = fleet.ask("changes?limit=%d&after=%s".formatted(BATCH, cursor));
            cursor = page.path("next").asText();
            page.path("items").forEach(this::begin);
        } while (!page.path("items").isEmpty());
    }

    private void begin(JsonNode command) {
        String machine = command.path("machine").asText();
        working.add(command);
        if (restartsHost(command)) {
            list(machine, guests(machine), _ -> true);
        }
        if (needsSlot(machine)) {
            LiveFleet.put(fleet.patch(), path("slots/" + machine), "{\"holder\": \"agent\", \"seconds\": 14400}");
            slots++;
        }
        if (restartsHost(command) && estate.isNode(machine)) {
            changeList(machine, List.of(), _ -> true);
        }
    }

    void finishCommands() {
        post("reports", working.stream().map(this::success).toList());
        for (JsonNode command : working) {
            String machine = command.path("machine").asText();
            if (restartsHost(command) && !estate.isNode(machine)) {
                changeList(machine, guests(machine), _ -> false);
            }
            if (needsSlot(machine)) {
                ServiceClient client = fleet.patch();
                client.send(client.request(path("slots/" + machine + "?holder=agent"))
                        .DELETE()
                        .build());
            }
            if (restartsHost(command)) {
                changeList(machine, guests(machine), _ -> true);
            }
        }
        working.clear();
    }

    /// The host reports that its first guest has started or stopped.
    void switchGuest(String host, boolean running) {
        changeList(
                host,
                guests(host),
                guest -> running || !guest.equals(guests(host).getFirst()));
    }

    private String success(JsonNode command) {
        String machine = command.path("machine").asText();
        return """
                {"machine": "%s", "seq": %d, "command": %s, "kb": %s, "outcome": "%s"}""".formatted(
                        machine,
                        seqs.merge(machine, 1, Integer::sum),
                        command.path("id"),
                        command.path("kb"),
                        command.path("restart").asBoolean() ? "RESTARTED" : "INSTALLED");
    }

    private boolean restartsHost(JsonNode command) {
        return command.path("restart").asBoolean()
                && !guests(command.path("machine").asText()).isEmpty();
    }

    private boolean needsSlot(String machine) {
        return estate.isNode(machine) || !guests(machine).isEmpty();
    }

    private List<String> guests(String machine) {
        return estate.guestsByHost().getOrDefault(machine, List.of());
    }

    private void changeList(String host, List<String> guests, Predicate<String> runs) {
        list(host, guests, runs);
        changedLists++;
    }

    private void list(String host, List<String> guests, Predicate<String> runs) {
        LiveFleet.put(fleet.patch(), path("machines/" + host + "/agent/guests"), body(host, guests, runs));
    }

    /// The list with all of the host's guests running.
    String usualList(String host) {
        return body(host, guests(host), _ -> true);
    }

    private String body(String host, List<String> guests, Predicate<String> runs) {
        return "{\"vms\": %s}"
                .formatted(guests.stream()
                        .map(guest -> "{\"name\": \"%s\", \"running\": %s, \"clustered\": %s}"
                                .formatted(guest, runs.test(guest), estate.isNode(host)))
                        .toList());
    }

    private void post(String path, List<String> items) {
        items.stream().gather(Gatherers.windowFixed(BATCH)).forEach(batch -> fleet.post(path, batch.toString()));
    }

    private String path(String below) {
        return "api/v1/fleets/" + fleet.id() + "/" + below;
    }
}
