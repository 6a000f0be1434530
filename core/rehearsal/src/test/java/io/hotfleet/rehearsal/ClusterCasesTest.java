package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Outages that real clusters have had, each with a second one of its kind. In October 2026, Hotfleet restarts the
/// first node on the 17th from 22:26 to 22:34, and an installation by hand restarts a node 25 minutes after it begins.
class ClusterCasesTest {
    private static final String FLEET = """
            defaults: {kb: up-to-date, window: "saturday 22:00-04:00 UTC"}
            assumptions: {cumulativeInstall: {fixed: 25m}, restart: {fixed: 8m}, drainPerRole: {fixed: 20s}%s}
            policy: {rings: [{name: all, share: 100%%}], clusterSoak: 0m, otherUpdates: report}
            clusters:
              - {name: c, %s}
              - {name: files, nodes: 2, witness: cloud}
            servers: [share]
            events: [%s]
            """;
    private static final String RESYNC = ", storageResync: {fixed: 30m}";

    /// An event is a machine or `witness`, a day of October with two times, and `shutdown`; or with one time, an
    /// installation. The figures are the losses of quorum and of the pool, and the minutes without service.
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a crash in the peer's restart  | nodes: 2, witness: cloud | c-2 17 22:27 23:27 | 1 0 60
            the same with a disk           | nodes: 2, witness: disk | c-2 17 22:30 23:30 | 1 0 4
            the same with three nodes      | nodes: 3, witness: none | c-3 17 22:28 22:48 | 1 0 20
            a crash after that restart     | nodes: 2, witness: cloud | c-2 17 22:34 23:27 | 0 0 0
            a crash that the agent sees    | nodes: 2, witness: cloud | c-2 17 22:10 23:10 | 0 0 0
            three restarts by another tool | nodes: 5, dynamicQuorum: false | c-1 15 20:00; c-2 15 20:02; c-3 15 20:04 | 1 0 4
            two restarts by another tool   | nodes: 3, dynamicQuorum: false | c-3 15 20:00; c-1 15 20:05 | 1 0 3
            three with dynamic quorum      | nodes: 5 | c-1 15 20:00; c-2 15 20:02; c-3 15 20:04 | 0 0 0
            a crash while installing       | nodes: 2, witness: cloud | c-1 15 20:00; c-2 15 19:00 20:22; c-1 15 20:05 20:20 | 1 0 15
            a crash in Hotfleet's install  | nodes: 2, dynamicQuorum: false, witness: disk | c-1 17 22:05 22:15; witness 17 22:10 22:20 | 1 0 5
            a crash in its own restart     | nodes: 2, witness: disk | c-1 17 22:28 22:50; c-2 17 22:40 22:45 | 1 0 5
            the witness's cluster is down  | nodes: 2, witnessHost: files | files-1 28 08:00 14:00; files-2 28 08:00 14:00; c-2 28 10:00 11:00 | 1 0 60
            it goes down second            | nodes: 2, witnessHost: files | c-1 28 08:00 14:00; files-1 28 09:00 09:40; files-2 28 09:10 09:30 | 1 0 20
            it loses only one node         | nodes: 2, witnessHost: files | files-1 28 08:00 14:00; c-2 28 10:00 11:00 | 0 0 0
            a stale node and a disk        | nodes: 2, witness: disk | c-2 28 08:00 11:00; c-1 28 10:00 16:00 | 1 0 60
            a stale node and a failed disk | nodes: 2, witness: disk | c-1 28 08:00 11:00; c-2 28 10:00 16:00; witness 28 10:30 12:00 | 1 0 120
            a stale node and a share       | nodes: 2, witnessHost: share, dynamicQuorum: false | c-2 28 08:00 11:00; c-1 28 10:00 16:00 | 1 0 360
            a stale node and the cloud     | nodes: 2, witness: cloud, dynamicQuorum: false | c-1 28 08:00 09:30; c-2 28 09:00 12:00 | 1 0 180
            the last node by name fails    | nodes: 3 | c-1 28 08:00 14:00; c-3 28 10:00 11:00 | 1 0 60
            the first node by name fails   | nodes: 3 | c-3 28 08:00 14:00; c-1 28 10:00 11:00 | 1 0 60
            half of four nodes fail        | nodes: 4 | c-3 28 08:00 09:00; c-4 28 08:00 09:00 | 1 0 60
            a pool's only copy fails       | nodes: 2, witness: cloud, storageSpacesDirect: true | c-1 28 00:00 10:00; c-2 28 10:01 11:01 | 0 1 60
            a pool of three resynchronises | nodes: 3, witness: cloud, storageSpacesDirect: true | c-1 28 00:00 10:00; c-2 28 10:10 11:00 | 0 1 20
            the pool has resynchronised    | nodes: 2, witness: cloud, storageSpacesDirect: true | c-1 28 00:00 10:00; c-2 28 10:30 11:01 | 0 0 0
            the current copy returns early | nodes: 2, witness: cloud, storageSpacesDirect: true | c-1 28 10:00 10:10; c-2 28 10:15 10:20 | 0 1 5
            a power cut needs no resync    | nodes: 2, witness: cloud, storageSpacesDirect: true | c-1 28 10:00 10:07; c-2 28 10:00 10:07 | 1 1 7
            nor does its last node         | nodes: 3, witness: cloud, storageSpacesDirect: true | c-1 28 10:00 10:05; c-2 28 10:00 10:09; c-3 28 10:00 10:09 | 1 1 9
            a restart waits for the pool   | nodes: 2, witness: cloud, storageSpacesDirect: true | c-2 17 22:05 22:15 | 0 0 0
            four shutdowns in turn         | nodes: 5 | c-2 28 08:00 16:00 shutdown; c-3 28 09:00 16:00 shutdown; c-4 28 10:00 16:00 shutdown; c-1 28 11:00 16:00 shutdown | 0 0 0
            shutdowns with static votes    | nodes: 3, dynamicQuorum: false | c-2 28 08:00 16:00 shutdown; c-3 28 09:00 10:00 shutdown | 1 0 60
            a failed witness, then a node  | nodes: 2, witness: cloud | witness 28 08:00 14:00; c-1 28 10:00 11:00 | 1 0 60
            a node, then the witness       | nodes: 2, witness: cloud | c-2 28 08:00 14:00; witness 28 10:00 10:45 | 1 0 45
            a failed witness in the window | nodes: 2, witness: cloud | witness 17 22:10 23:50 | 0 0 0
            a node without a vote          | nodes: [c-1, {name: c-2, nodeWeight: 0}, c-3, c-4], dynamicQuorum: false | c-2 28 08:00 11:00; c-3 28 10:00 10:10 | 0 0 0
            """)
    void hasItsFigures(String name, String cluster, String events, String figures) {
        JsonNode line = rehearse(RESYNC, cluster, events).at("/clustersInDetail/0");

        assertThat("%d %d %d"
                        .formatted(
                                line.at("/quorumLosses/CUMULATIVE").asInt(),
                                line.at("/poolQuorumLosses/CUMULATIVE").asInt(),
                                line.at("/serviceDowntimeMinutes/CUMULATIVE").asInt()))
                .as(name)
                .isEqualTo(figures);
        assertThat(line.at("/restarts/CUMULATIVE").asInt())
                .as("every node is updated in the end")
                .isEqualTo(line.get("nodes").asInt());
    }

    @Test
    void theHeadlineExplainsTheFirstLoss() {
        assertThat(rehearse(
                                "",
                                "nodes: 2, witness: cloud",
                                "witness 28 08:00 14:00; c-1 28 10:00 11:00; c-2 28 12:00 13:00")
                        .toString())
                .contains(
                        "The first loss: c lost its quorum at 28 Oct 2026, 10:00 UTC, for 1 hour; nodes down: c-1; the witness was down.");
        assertThat(rehearse("", "nodes: 2", "c-2 28 10:00 11:00").toString())
                .contains(
                        "nodes down: c-2; whether it survives this depends on which node Windows left without a vote");
    }

    @Test
    void anOutageOutsideThePeriodIsNotDroppedSilently() {
        JsonNode report = Rehearsal.of(FLEET.formatted(
                        "",
                        "nodes: 2, witness: cloud",
                        event("c-1 28 08:00 09:00") + ", " + event("witness 28 08:00 09:00")))
                .from("2026-01")
                .to("2026-01")
                .run();

        assertThat(report.get("warnings")
                        .valueStream()
                        .map(JsonNode::asText)
                        .filter(text -> text.contains("outside the period")))
                .hasSize(2);
    }

    private static JsonNode rehearse(String assumptions, String cluster, String events) {
        String written = Arrays.stream(events.split("; ", -1))
                .map(ClusterCasesTest::event)
                .collect(Collectors.joining(", "));
        return Rehearsal.of(FLEET.formatted(assumptions, cluster, written))
                .from("2026-10")
                .to("2026-10")
                .run();
    }

    private static String event(String text) {
        String[] words = text.split(" ", -1);
        String from = "'2026-10-%sT%sZ'".formatted(words[1], words[2]);
        if (words.length == 3) {
            return "{at: %s, machine: %s, install: KB5126646}".formatted(from, words[0]);
        }
        String what = words[0].equals("witness")
                ? "cluster: c, witness: offline"
                : "machine: %s, %s: true".formatted(words[0], words.length == 5 ? words[4] : "offline");
        return "{from: %s, to: '2026-10-%sT%sZ', %s}".formatted(from, words[1], words[3], what);
    }
}
