package io.hotfleet.clusternode.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.hotpatch.manifest.Manifest;
import io.hotfleet.hotpatch.manifest.ManifestJson;
import io.hotfleet.hotpatch.manifest.SyntheticManifests;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimulatedWindowsTest {
    private static final InstalledSoftware BASELINE = InstalledSoftware.fresh("windows-server-2025", "KB1");
    private static final Manifest MADE_UP = new SyntheticManifests(SyntheticManifests.PUBLISHED_SEED)
            .hotpatch("windows-server-2025", "KB1", List.of("KB2"))
            .manifest();
    private static final Manifest SMALLER =
            MADE_UP.withImages(List.of(MADE_UP.images().getFirst()));

    @Test
    void aMachineThatStartsAgainHooksWhatWasInThePackage() {
        SimulatedWindows before = boot(BASELINE);
        before.hotpatch(SMALLER);

        SimulatedWindows after = boot(BASELINE.hotpatched("KB2", ManifestJson.write(SMALLER)));

        assertThat(after.hooks()).isPositive().isEqualTo(before.hooks());
        assertThat(boot(BASELINE.hotpatched("KB2", null)).hooks())
                .as("without a package it is made up")
                .isGreaterThan(after.hooks());
    }

    @Test
    void thePastIsPlayedAgainAsItWas() {
        SimulatedWindows machine = boot(BASELINE);
        String image = SMALLER.images().getFirst().name();
        machine.hotpatch(SMALLER);
        Instant then = machine.past().now();
        var seen = machine.snapshot(then, image).orElseThrow();

        machine.hotpatch(MADE_UP);

        assertThat(seen.hooks()).isNotEmpty();
        assertThat(machine.snapshot(then, image)).contains(seen);
        assertThat(machine.snapshot(machine.past().from(), image).orElseThrow().hooks())
                .isEmpty();
        assertThat(machine.snapshot(Instant.EPOCH, image)).isEmpty();
    }

    private static SimulatedWindows boot(InstalledSoftware software) {
        return new SimulatedWindows("sql-0", software, Instant.parse("2025-02-01T00:00:00Z"));
    }
}
