package io.hotfleet.inventory;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// A scenario with drains, pools, groups, witness hosts, guests, roles, an order, rings, freezes, faulty updates and
/// events, all chosen by a seed. Most events fall into the first hours of the first patch night.
public final class RandomScenario {
    private static final List<String> WITNESSES = List.of("none", "cloud", "disk", "file-share, witnessHost: files");

    private final int seed;
    private final SplittableRandom random;
    private final boolean isBaseline;
    private final List<String> events = new ArrayList<>();

    public RandomScenario(int seed) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        this.isBaseline = random.nextInt(4) > 0;
    }

    /// Whether it has fixed durations, no faults and no guests, so that a plan and a rehearsal have its nights too.
    public boolean isCalm() {
        return seed % 4 == 0;
    }

    public String month() {
        return isBaseline ? "2026-10" : "2026-11";
    }

    /// Call it once.
    public String file() {
        String clusters = cluster("a") + "\n  - " + cluster("b");
        List<String> placements = placements();
        if (!isCalm() && random.nextBoolean()) {
            events.add(relatedFailure());
        }
        String faulty = isCalm() || random.nextInt(3) > 0
                ? ""
                : (isBaseline ? "KB5126646" : "KB5131077")
                        + pick("", "", "+40m", ":boot-loop", ":cluster-service", ":service+2h", ":leak");
        String span = isCalm() ? "{fixed: %dm}" : "%dm";
        return """
                fleet: generated
                defaults: {kb: up-to-date, window: "saturday 20:00-%s UTC"}
                servers: [files, host-1, host-2, web-1, {name: web-2, vbs: "%s"}, {name: [dc-1, dc-2], roles: [%s]}]
                clusters:
                  - %s
                neverTogether: [{name: web, machines: [%s]}]
                failsTogether: [%s]
                order: [%s]
                assumptions: {hotpatchInstall: %s, cumulativeInstall: %s, restart: %s, drainPerRole: %s, storageResync: %dm}
                policy: {%s%s}
                events: [
                  %s]
                scenario: {from: %s, seed: %d, faulty: [%s], expect: {notUpdated: 0, serviceDownMinutes: 0}}
                """.formatted(
                        pick("23:00", "02:00"),
                        pick("running", "off"),
                        pick("domain-controller", "domain-controller", ""),
                        clusters,
                        pick("web-1, web-2", "web-1, web-2", "web-2, b-1"),
                        String.join(", ", placements),
                        pick("", "", "{first: ['web-*'], then: ['dc-*']}", "{first: ['a-*'], then: ['host-*']}"),
                        span.formatted(random.nextInt(1, 5)),
                        span.formatted(random.nextInt(15, 40)),
                        span.formatted(random.nextInt(4, 12)),
                        span.formatted(1),
                        random.nextInt(4) * 30,
                        pick(
                                "outOfBand: none",
                                "clusterSoak: 20m",
                                "otherUpdates: install",
                                "failureGate: auto, healthFindings: hold, clusterSoak: 30m",
                                "rings: [{name: pilot, machines: [web-1], soak: 1h}, {name: broad, share: 100%}], failureGate: {number: 0}, onFailure: undo",
                                "rings: [{name: pilot, share: 30%, soak: 24h}, {name: broad, share: 100%}], failureGate: auto"),
                        random.nextInt(4) == 0
                                ? ", freezes: [{name: audit, from: %1$s-18, to: %1$s-26}]".formatted(month())
                                : "",
                        String.join(",\n  ", events),
                        month(),
                        seed,
                        faulty.isEmpty() ? "" : '"' + faulty + '"');
    }

    private List<String> placements() {
        List<String> placements = new ArrayList<>();
        if (random.nextInt(3) > 0) {
            placements.add("{name: one, machines: [b-2, web-1, dc-1], host: %s}".formatted(pick("host-1", "a-1")));
            placements.add("{name: two, machines: [dc-2%s], host: %s}"
                    .formatted(pick("", ", files"), pick("host-1", "host-2", "host-2", "a-2")));
            if (random.nextInt(4) == 0) {
                placements.add("{name: outer, machines: [host-1], host: %s}".formatted(pick("host-2", "a", "a-2")));
            }
        }
        return placements;
    }

    private String relatedFailure() {
        return "{whenInstalling: %s, for: %dm, machine: %s, %s: true}"
                .formatted(
                        pick("dc-1", "host-1", "b-1"),
                        random.nextInt(2, 120),
                        pick("dc-2", "web-2", "host-1", "host-2"),
                        pick("offline", "shutdown"));
    }

    private String cluster(String name) {
        int nodes = random.nextInt(2, 5);
        String witness = WITNESSES.get(random.nextInt(WITNESSES.size()));
        for (int i = isCalm() ? 0 : random.nextInt(4); i > 0; i--) {
            events.add(event(name, nodes, !witness.equals("none")));
        }
        return "{name: %s, nodes: %d, witness: %s, dynamicQuorum: %b%s}"
                .formatted(
                        name,
                        nodes,
                        witness,
                        random.nextInt(4) > 0,
                        pick(
                                "",
                                ", storageSpacesDirect: true",
                                ", clusteredRoles: [{type: hyper-v, count: 60}]",
                                ", availabilityGroups: [{name: sales, replicas: [%1$s-1, %1$s-2]}]".formatted(name)));
    }

    private String event(String cluster, int nodes, boolean hasWitness) {
        String machine = cluster + "-" + random.nextInt(1, nodes + 1);
        String peer = cluster + "-" + random.nextInt(1, nodes + 1);
        Instant from = Instant.parse(isBaseline ? "2026-10-17T20:00:00Z" : "2026-11-14T20:00:00Z")
                .plus(Duration.ofMinutes(random.nextInt(-10, isBaseline ? 120 : 20)));
        String length = "for: %dm".formatted(random.nextInt(2, 120));
        String period = "from: %s, %s".formatted(from, length);
        return switch (random.nextInt(hasWitness ? 12 : 10)) {
            case 0, 1 -> "{whenRestarting: %s, machine: %s, fault: power-loss}".formatted(peer, machine);
            case 2 ->
                "{at: %s, machine: %s, fault: power-loss%s}"
                        .formatted(from, machine, pick("", "", ", step: load", ", step: restart"));
            case 3 -> "{at: %s, machine: %s, restart: true}".formatted(from, machine);
            case 4 -> "{%s, machine: %s, offline: true}".formatted(period, machine);
            case 5 -> "{%s, machine: %s, shutdown: true}".formatted(period, machine);
            case 6, 7 ->
                "{%s: %s, %s, machine: %s, offline: true}"
                        .formatted(pick("whenInstalling", "whenRestarting"), peer, length, machine);
            case 8 ->
                "{%s, machine: %s, fault: %s}"
                        .formatted(
                                period,
                                machine,
                                pick(
                                        "disk-full",
                                        "vbs-lost",
                                        "slow-node, value: 150",
                                        "arc-disconnected",
                                        "partition"));
            case 9 ->
                "{at: %s, machine: %s, %s}"
                        .formatted(
                                from,
                                machine,
                                pick(
                                        "set: {licence: disabled}",
                                        "set: {vbs: \"off\"}",
                                        "install: " + (isBaseline ? "KB5126646" : "KB5131077")));
            case 10 -> "{%s, cluster: %s, witness: offline}".formatted(period, cluster);
            default -> "{%s, machine: files, offline: true}".formatted(period);
        };
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
