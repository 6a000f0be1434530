package io.hotfleet.inventory;

import io.hotfleet.domain.diagnostic.Diagnostic.FileLocation;
import io.hotfleet.domain.fleet.HotpatchModel;
import io.hotfleet.domain.fleet.ScenarioFigure;
import io.hotfleet.domain.time.PatchTuesday;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The `scenario` section of a fleet file. What only the catalogue can confirm is checked when the scenario starts.
///
/// @param expect upper limits
/// @param events all events of the files, also those that a rehearsal runs
@NullMarked
public record Scenario(
        FileLocation place,
        YearMonth from,
        YearMonth to,
        long seed,
        List<Faulty> faulty,
        HotpatchModel model,
        Map<ScenarioFigure, Long> expect,
        Reconnecting reconnecting,
        List<FileEvent> events) {

    /// @param text a valid `KB[:FAULT][@ROLE][+DELAY]`
    public record Faulty(FileLocation place, String text) {}

    /// @param doesNotReconnect applications
    /// @param scripts the machines that have a reconnect script
    public record Reconnecting(List<Named> doesNotReconnect, List<Named> scripts) {
        public static final Reconnecting NONE = new Reconnecting(List.of(), List.of());
    }

    /// A name as the file spells it.
    public record Named(FileLocation place, String name) {}

    /// @throws FleetInvalid if the files have none
    public static Scenario of(Fleet files) {
        if (files.scenario() == null) {
            throw new FleetInvalid(
                    "the files have no `scenario` section; add one, such as `scenario: {from: 2026-10}`");
        }
        return files.scenario();
    }

    /// The release of the first month.
    public Instant start() {
        return PatchTuesday.releaseInstant(PatchTuesday.of(from));
    }

    /// The release that follows the last month. It is no part of the scenario.
    public Instant end() {
        return PatchTuesday.releaseInstant(PatchTuesday.of(to.plusMonths(1)));
    }

    /// Where the fleet's clock stops, so that the next month's updates do not appear.
    public Instant lastMinute() {
        return end().minus(Duration.ofMinutes(1));
    }

    public Scenario with(List<FileEvent> others) {
        return new Scenario(place, from, to, seed, faulty, model, expect, reconnecting, others);
    }

    /// @param what completes "the scenario section …"
    public FleetInvalid invalid(String what) {
        return new FleetInvalid(place + ": the `scenario` section " + what);
    }

    /// The error of a command that would change a live fleet or its machines with this file.
    public FleetInvalid refusal() {
        return invalid("makes this file a scenario, which never changes a live fleet; run it with"
                + " 'hotfleet simulate', or remove the section");
    }
}
