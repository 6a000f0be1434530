package io.hotfleet.patch.rollout;

import io.hotfleet.planner.round.RoundResult;
import io.hotfleet.rest.FleetId;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.logging.Log;
import jakarta.inject.Singleton;
import org.jspecify.annotations.NullMarked;

/// Counts and logs what the committed rounds have decided.
@NullMarked
@Singleton
class RoundMeters {
    private final Counter commands;
    private final Counter withdrawn;
    private final Counter missed;

    RoundMeters(MeterRegistry metrics) {
        this.commands = Counter.builder("hotfleet_patch_commands")
                .description("Commands issued to machines")
                .register(metrics);
        this.withdrawn = Counter.builder("hotfleet_patch_commands_withdrawn")
                .description("Commands that were withdrawn before a result arrived")
                .register(metrics);
        this.missed = Counter.builder("hotfleet_patch_missed_wakeups")
                .description("Units whose work was found only by the periodic sweep; any value above 0 indicates a bug")
                .register(metrics);
    }

    void decided(FleetId fleet, RoundResult round) {
        commands.increment(round.commands().size());
        withdrawn.increment(round.withdrawn().size());
        missed.increment(round.missed().size());
        if (!round.withdrawn().isEmpty()) {
            Log.infof(
                    "Withdrew %d commands in fleet %s, such as that of %s",
                    round.withdrawn().size(), fleet, round.withdrawn().getFirst());
        }
        if (!round.missed().isEmpty()) {
            Log.warnf(
                    "The periodic sweep found pending work for %d units of fleet %s, such as %s, and has scheduled it. This indicates a bug",
                    round.missed().size(), fleet, round.missed().getFirst());
        }
    }
}
