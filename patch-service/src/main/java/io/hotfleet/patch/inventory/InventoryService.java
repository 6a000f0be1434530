package io.hotfleet.patch.inventory;

import io.hotfleet.api.FleetOverview;
import io.hotfleet.api.MachineDetails;
import io.hotfleet.api.MachinePage;
import io.hotfleet.api.MachineRow;
import io.hotfleet.patch.catalog.ImportFailures;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.NaturalPage;
import io.hotfleet.patch.rollout.Concerns;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.Turns;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// Answers questions about the machines of a live fleet. A list or a count reads the fleet once; nothing is stored for
/// it, so it costs report ingestion nothing.
@Singleton
final class InventoryService {

    /// Leaves database connections and memory for the scheduler.
    private static final int READERS_MAX = 2;

    private static final Duration WAIT_MAX = Duration.ofSeconds(20);

    private final LiveFleets fleets;
    private final FactCache facts;
    private final ImportFailures imports;
    private final Turns readers = new Turns(READERS_MAX, "Too many machine lists are being read at once; try again.");

    InventoryService(LiveFleets fleets, FactCache facts, ImportFailures imports) {
        this.imports = imports;
        this.fleets = fleets;
        this.facts = facts;
    }

    /// With the reason of each machine that lacks a Windows update.
    MachinePage explainedPage(FleetId fleet, MachineQuery query, PageRequest request) {
        MachinePage page = page(fleet, query, request);
        return new MachinePage(
                page.at(),
                page.factsState(),
                page.total(),
                fleets.read(fleet, in -> MachineReader.explained(in, page.items())),
                page.next(),
                page.uncertain());
    }

    MachinePage page(FleetId fleet, MachineQuery query, PageRequest request) {
        Predicate<MachineRow> filter = query.filter();
        return scan(fleet, reader -> {
            NaturalPage<MachineRow> found = new NaturalPage<>(request, query.descending());
            FixFilter fix = query.lacks == null ? null : reader.lacking(query.lacks);
            Set<String> inState = query.state == null ? null : reader.namesIn(query.state);
            Predicate<MachineRow> wanted = query.search == null ? filter : filter.and(reader.search(query.search));
            reader.forEach((row, _, _) -> {
                boolean hasState = inState == null || inState.contains(row.machine());
                if (hasState && (fix == null || fix.mayLack(row)) && wanted.test(row)) {
                    found.add(query.key(row), row.machine(), row);
                }
            });
            if (fix != null) {
                fix.requireKnown();
            }
            Page<MachineRow> page = found.page();
            List<String> uncertain = page.items().stream()
                    .filter(row -> fix != null && !fix.certainlyLacks(row))
                    .map(MachineRow::machine)
                    .toList();
            return new MachinePage(
                    reader.at(), reader.factsState().name(), found.total(), page.items(), page.next(), uncertain);
        });
    }

    FleetOverview overview(FleetId fleet) {
        return scan(fleet, reader -> OverviewCounter.count(fleet, reader, imports.isScheduled()));
    }

    MachineDetails machine(FleetId fleet, String name) {
        return withFacts(
                        fleet,
                        known -> fleets.read(
                                fleet, in -> new MachineReader(in, known, Concerns.recent(in, name)).find(name)))
                .orElseThrow(() -> new ProblemException(
                        ProblemType.MACHINE_NOT_FOUND, "Fleet '%s' has no machine '%s'.".formatted(fleet, name)));
    }

    private <T> T scan(FleetId fleet, Function<MachineReader, T> work) {
        return withFacts(fleet, known -> {
            Concerns concerns = fleets.read(fleet, in -> Concerns.recent(in, null));
            return fleets.scan(fleet, in -> work.apply(new MachineReader(in, known, concerns)));
        });
    }

    private <T> T withFacts(FleetId fleet, Function<FleetFacts, T> work) {
        // An unknown fleet is refused before licensing-service is called.
        fleets.read(fleet, LiveTransaction::fleet);
        return readers.take(WAIT_MAX, () -> work.apply(facts.of(fleet)));
    }
}
