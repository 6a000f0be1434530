package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.ShippedReleases;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.topology.MachineSpec;
import java.time.Duration;
import java.time.YearMonth;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A cluster goes through the releases of 2025, with a round every other day.
class YearTest extends FleetStory {
    /// There are rollouts for 13 months, and with hotpatching for two out-of-band hotpatches.
    @ParameterizedTest
    @CsvSource({
        "CUMULATIVE, none, tuesday 22:00 6 UTC, 12, 3",
        "CUMULATIVE, cluster, , 12, 1",
        "HOTPATCH, cluster, , 4, 1"
    })
    void theStrategyDecidesHowOftenNodesRestart(
            Strategy chosen, String coordination, String weekly, int restarts, int atOnce) {
        strategy = chosen;
        heartbeatSeconds = null;
        window = weekly == null ? null : MaintenanceWindow.parse(weekly);
        createWithShippedReleases("2025-01-01", "'coordination': '%s'".formatted(coordination));
        cluster("sql", 3);
        int most = 0;

        for (int round = 0; round < 182; round++) {
            settle(Duration.ofDays(2));
            most = Math.max(most, open().size());
            fleet.feed(0).forEach(command -> finish(name(command)));
        }

        assertThat(names("sql", 3)).extracting(name -> node(name).restarts()).containsOnly(restarts);
        assertThat(most).isEqualTo(atOnce);
        assertThat(fleet.rollouts())
                .hasSize(chosen == Strategy.HOTPATCH ? 15 : 13)
                .extracting(rollout -> rollout.state().name().toString())
                .containsOnly("FINISHED");
    }

    @ParameterizedTest
    @CsvSource({"windows-server-2019", "windows-server-2022-azure-edition", "windows-server-2025"})
    void dotNetSharesTheRestartsOf2026(String product) {
        List<UpdatePlan.Entry> restarts = restartsOf2026(product, "with-restart");

        assertThat(restarts).hasSameSizeAs(restartsOf2026(product, "report")).anyMatch(entry -> !entry.others()
                .isEmpty());
        Set<String> had = new HashSet<>();
        for (UpdatePlan.Entry restart : restarts) {
            restart.others().forEach(kb -> had.add(restart.name() + kb));
            ShippedReleases.catalogue().dotNetUpdates(product).reversed().stream()
                    .filter(update ->
                            update.appears().isAfter(now) && !update.appears().isAfter(restart.start()))
                    .findFirst()
                    .ifPresent(newest -> assertThat(had).contains(restart.name() + newest.kb()));
        }
    }

    private List<UpdatePlan.Entry> restartsOf2026(String product, String otherUpdates) {
        heartbeatSeconds = null;
        createWithShippedReleases("2026-01-01", RINGS, "'otherUpdates': '%s'".formatted(otherUpdates));
        for (String name : names("s", 2)) {
            fleet.register(List.of(
                    new MachineSpec(name, new Standing.Told(product, null, null, null), roles, null, null, null)));
            entitle(name);
            fleet.offer(number(name), List.of());
        }
        return RunAhead.plan(fleet, new PlanScope.Through(YearMonth.of(2026, 12)), () -> false).timed().stream()
                .filter(UpdatePlan.Entry::restart)
                .toList();
    }
}
