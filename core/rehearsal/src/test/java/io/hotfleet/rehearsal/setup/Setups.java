package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.MonthPlan;
import io.hotfleet.rehearsal.scenario.CheckedScenario;
import io.hotfleet.rehearsal.scenario.EndedScenario;
import io.hotfleet.rehearsal.scenario.InMemoryScenario;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;

/// Runs the set-up on 30 December 2026, and reads its result as `plan` does.
final class Setups {
    private Setups() {}

    static FleetSetup.Context context(Optional<Policy> live) {
        return new FleetSetup.Context(VendorFiles.shipped(), Instant.parse("2026-12-30T12:00:00Z"), name -> live);
    }

    static SetupProposal propose(FleetSetup answers, String table, String... choices) {
        return answers.propose(List.of(source("servers.csv", table, choices)), context(Optional.empty()));
    }

    /// As `init --accept-proposals` does.
    static SetupProposal accepting(FleetSetup answers, Source... files) {
        return answers.propose(List.of(files), context(Optional.empty()), question -> !question.proposed()
                .isEmpty());
    }

    static Fleet fleet(SetupProposal proposal, Source table) {
        assertThat(proposal.problem()).isNull();
        return FleetReader.read(
                List.of(table, source("fleet.yaml", proposal.fleetFile())),
                true,
                VendorFiles.shipped().images());
    }

    static FleetSetup in(String zone, String... rings) {
        return new FleetSetup("f", zone, List.of(), List.of(rings), null, null, false);
    }

    /// The table is read first and without any option, because the fleet file must be enough.
    static Fleet fleet(SetupProposal proposal, String table) {
        return fleet(proposal, source("servers.csv", table));
    }

    static Fleet read(String file) {
        return FleetReader.read(List.of(source("fleet.yaml", file)));
    }

    static EndedScenario run(Fleet fleet) {
        Catalogue catalogue = VendorFiles.shipped().catalogue();
        return new InMemoryScenario(CheckedScenario.of(fleet, catalogue), catalogue).run();
    }

    static UpdatePlan plan(Fleet fleet, YearMonth month) {
        return MonthPlan.of(fleet, month, 1, VendorFiles.shipped(), List.of());
    }

    static Source source(String name, String text, String... choices) {
        return new Source(
                name, () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), List.of(choices));
    }
}
