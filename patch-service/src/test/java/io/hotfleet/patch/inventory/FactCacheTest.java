package io.hotfleet.patch.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.entitlement.LicensingApi;
import io.hotfleet.patch.entitlement.LicensingApi.FactGroups;
import io.hotfleet.rest.FleetId;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// How often fleets that are read in turns have their facts fetched.
class FactCacheTest {
    private List<String> machines = List.of();
    private String revision = "1";
    private int fetches;

    private final FactCache cache = new FactCache(licensing(), Clock.systemUTC());

    @Test
    void manySmallFleetsAreFetchedOnceForEachRevision() {
        machines = names(50);

        assertThat(fetchesInAPassOver(1_000)).isEqualTo(1_000);
        assertThat(fetchesInAPassOver(1_000)).isZero();
        revision = "2";
        assertThat(fetchesInAPassOver(1_000)).isEqualTo(1_000);
    }

    /// The cache holds 247 such fleets. If it evicted the least recently used, each pass would fetch all of them.
    @Test
    void mostFleetsStayWhenOneMoreIsReadThanFits() {
        machines = names(1_000);
        fetchesInAPassOver(248);

        assertThat(fetchesInAPassOver(248)).isBetween(1, 30);
    }

    private int fetchesInAPassOver(int fleets) {
        fetches = 0;
        for (int fleet = 0; fleet < fleets; fleet++) {
            assertThat(cache.of(new FleetId("fleet-" + fleet)).byMachine()).hasSameSizeAs(machines);
        }
        return fetches;
    }

    private static List<String> names(int count) {
        return IntStream.range(0, count).mapToObj(machine -> "web-" + machine).toList();
    }

    private LicensingApi licensing() {
        return (LicensingApi) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {LicensingApi.class}, (_, method, _) -> {
                    if (method.getName().equals("revision")) {
                        return new LicensingApi.Revision(revision, Instant.EPOCH, Instant.MAX);
                    }
                    fetches++;
                    return new FactGroups(
                            List.of(new FactGroups.Group(Map.of(), Instant.EPOCH, machines, null, null)), null);
                });
    }
}
