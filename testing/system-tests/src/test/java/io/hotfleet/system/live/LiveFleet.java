package io.hotfleet.system.live;

import static io.hotfleet.system.live.LiveStack.LICENSING;
import static io.hotfleet.system.live.LiveStack.PATCH;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/// One live fleet in patch-service and licensing-service, through their public API. Bodies are JSON with single quotes.
record LiveFleet(LiveStack stack, String name) {
    static final String PRODUCT = "windows-server-2025";

    private static final String ELIGIBLE = """
            'product': 'windows-server-2025', 'edition': 'standard', 'platform': 'on-premises', 'osBuild': 'released',
            'installOption': 'desktop', 'image': 'listed', 'firmware': 'uefi-secure-boot', 'hotPatchTable': 'on',
            'arc': 'connected', 'subscription': 'active', 'licence': 'enabled', 'optIn': true, 'extension': 'healthy',
            'patchMode': 'automatic-by-platform', 'updateSource': 'windows-update', 'policy': 'allow', 'chpe': 'off',
            'cores': 8, 'architecture': 'x64'""";

    private static final long FACTOR_MIN = 20_000;
    private static final long FACTOR_MAX = 1_000_000;
    private static final Duration APPROACH = Duration.ofMillis(400);

    JsonNode get(String service, String below) {
        return call(service, "GET", below, null);
    }

    JsonNode call(String service, String method, String below, String body) {
        return stack.api(service).change(method, path(below), body == null ? null : body.replace('\'', '"'));
    }

    String path(String below) {
        return "fleets/" + name + below;
    }

    /// @param cluster null for stand-alone servers
    void register(List<String> machines, String cluster, String kb) {
        String of = cluster == null ? "" : ", 'cluster': '%s'".formatted(cluster);
        call(PATCH, "PUT", "/machines", each(machines, machine -> "{'machine': '%s', 'product': '%s', 'kb': '%s'%s}"
                .formatted(machine, PRODUCT, kb, of)));
    }

    void cluster(String cluster, String witness, List<String> nodes, String kb) {
        call(
                PATCH,
                "PUT",
                "/clusters",
                "[{'cluster': '%s', 'witness': '%s', 'nodes': %s}]"
                        .formatted(cluster, witness, each(nodes, "'%s'"::formatted)));
        register(nodes, cluster, kb);
    }

    /// Tells licensing-service of machines that pass every gate if VBS is `running`.
    void facts(List<String> machines, String vbs) {
        call(LICENSING, "PUT", "/machines", each(machines, machine -> "{'machine': '%s', 'facts': {%s, 'vbs': '%s'}}"
                .formatted(machine, ELIGIBLE, vbs)));
    }

    void heartbeats(List<String> machines) {
        call(PATCH, "POST", "/heartbeats", each(machines, "{'machine': '%s'}"::formatted));
    }

    /// Those that have not been answered.
    List<JsonNode> commands() {
        return get(PATCH, "/changes").path("items").valueStream().toList();
    }

    JsonNode renewal() {
        return get(PATCH, "/entitlements/renewal");
    }

    Instant now(String service) {
        return Instant.parse(get(service, "/clock").path("at").asText());
    }

    Instant pace(String service, long factor) {
        return Instant.parse(call(service, "PUT", "/clock", "{'factor': %d}".formatted(factor))
                .path("at")
                .asText());
    }

    /// Runs the clocks of some services up to a time, more slowly the closer they get, and stops them there. On a
    /// loaded machine a clock may stop well after it.
    void advance(Instant to, String... services) {
        advance(to, APPROACH, services);
    }

    /// @param approach the real time in which a clock would arrive at its present pace. A call that takes twice as long
    ///     lets the clock overshoot by the distance that was left
    void advance(Instant to, Duration approach, String... services) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .pollInSameThread()
                .until(() -> {
                    boolean arrived = true;
                    for (String service : services) {
                        Duration left = Duration.between(now(service), to);
                        pace(
                                service,
                                left.isPositive() ? Math.clamp(left.dividedBy(approach), FACTOR_MIN, FACTOR_MAX) : 0);
                        arrived &= !left.isPositive();
                    }
                    return arrived;
                });
    }

    void delete() {
        stack.api(PATCH).ask("DELETE", path(""), null);
        stack.api(LICENSING).ask("DELETE", path(""), null);
    }

    static String each(List<String> names, Function<String, String> item) {
        return names.stream().map(item).collect(Collectors.joining(", ", "[", "]"));
    }

    static JsonNode json(String singleQuoted) {
        return Json.parse(singleQuoted.replace('\'', '"'));
    }
}
