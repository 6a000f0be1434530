package io.hotfleet.system.simulate;

import static io.hotfleet.system.live.LiveStack.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The guests of a practice fleet follow its present placements.
@ExtendWith(Simulation.class)
@BesideSharedStack
class PracticeHostsTest {
    private static final String FLEET = "fleets/practice-hosts/";

    @TempDir
    Path folder;

    @Test
    void guestsGoDownWithTheirHostOrItsClusterUntilItReturnsOrTheyAreMoved() {
        Api patch = Simulation.api("patch-service");
        apply("outer");
        patch.change("PUT", FLEET + "clock", "{\"factor\": 0}");

        losePower("outer");
        awaitOffline("outer", "inner", "ad-1", "ad-2", "web");
        apply("hv");
        awaitOffline("outer", "inner", "ad-1", "ad-2");
        losePower("hv-1");
        losePower("hv-2");
        patch.change("PUT", FLEET + "clock", "{\"factor\": 600}");

        eventually(
                () -> assertThat(patch.get(FLEET + "summary").path("restarts").asInt())
                        .isEqualTo(3));
        awaitOffline();
        eventually(() -> assertThat(patch.get(FLEET + "summary").path("groups"))
                .extracting(group -> group.path("name").asText() + " " + group.path("outages"))
                .containsExactly("domain-controllers 1", "shop 1"));
    }

    private void apply(String hostOfWeb) {
        Path file = Simulation.write(folder, """
                fleet: practice-hosts
                defaults: {kb: KB5062553}
                clusters: [{name: hv, nodes: 2, witness: disk}]
                servers:
                  - outer
                  - {name: inner, runsOn: outer}
                  - {name: [ad-1, ad-2], roles: [domain-controller], runsOn: inner}
                  - {name: [shop-1, shop-2], runsOn: hv}
                  - {name: web, runsOn: %s}
                neverTogether: [{name: shop, machines: [shop-1, shop-2]}]
                policy: {failureGate: auto}
                """.formatted(hostOfWeb));
        Cli.Result result = Simulation.CLI.run("apply", "--simulate", "--any-time", "--from=2025-08", file.toString());
        assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
    }

    private static void losePower(String node) {
        Simulation.api("node-simulator")
                .change("POST", FLEET + "nodes/" + node + "/faults", "{\"fault\": \"power-loss\"}");
    }

    private static void awaitOffline(String... machines) {
        eventually(() -> assertThat(
                        Simulation.api("patch-service").get(FLEET + "machines").path("items"))
                .filteredOn(machine -> !machine.required("online").asBoolean())
                .extracting(machine -> machine.path("machine").asText())
                .containsExactlyInAnyOrder(machines));
    }
}
