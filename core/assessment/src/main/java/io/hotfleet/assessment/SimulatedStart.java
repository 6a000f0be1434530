package io.hotfleet.assessment;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// A fleet as its simulated machines begin: as in a rehearsal from that month.
///
/// @param at the first of that month
/// @param guessed the machines whose installed update the files leave unknown
@NullMarked
public record SimulatedStart(Fleet fleet, Assessment assessment, Instant at, Set<String> guessed) {
    public static final String NO_COMMANDS =
            "With `installer: external`, Hotfleet issues no commands, so the simulated nodes install nothing. Set `installer: hotfleet` to watch a rollout.";

    public static SimulatedStart of(Fleet files, Catalogue catalogue, YearMonth from) {
        Instant start = from.atDay(1).atStartOfDay(ZoneOffset.UTC).toInstant();
        Fleet read = InstalledBuilds.atStart(files, catalogue, start);
        Assessment assessment = Assessor.assess(read, catalogue, start);
        Set<String> assumed = new HashSet<>();
        Map<Facts, Facts> guessed = new HashMap<>();
        List<Machine> machines = new ArrayList<>();
        for (Machine machine : read.machines()) {
            // A simulated node has some update, and no agent that could report an unknown one.
            boolean unknown = machine.facts().isUnknown(Fact.KB);
            if (unknown) {
                assumed.add(machine.name());
            }
            boolean eligible =
                    !Boolean.FALSE.equals(assessment.of(machines.size()).licensed());
            machines.add(machine.with(guessed.computeIfAbsent(
                    machine.facts(),
                    facts -> unknown
                            ? guess(facts.product(), eligible, start, catalogue)
                                    .map(kb -> facts.recognised(kb, null))
                                    .orElse(facts)
                            : facts)));
        }
        return new SimulatedStart(read.with(machines, List.of()), assessment, start, assumed);
    }

    /// The update that a simulated node runs at first, even if the services are told that it is unknown.
    public static Optional<String> firstUpdate(Facts facts, Instant at, Catalogue catalogue) {
        return Optional.ofNullable(facts.kb())
                .filter(kb -> catalogue
                        .find(facts.product(), kb)
                        .filter(row -> row.releaseDate() != null)
                        .isPresent())
                .or(() -> guess(facts.product(), true, at, catalogue));
    }

    /// Whether the machine begins with an update, or with a later one.
    public static boolean has(Facts facts, String kb, Catalogue catalogue) {
        return Optional.ofNullable(facts.kb())
                .flatMap(installed -> catalogue.find(facts.product(), installed))
                .filter(installed -> installed.kb().equals(kb)
                        || catalogue
                                .find(facts.product(), kb)
                                .filter(installed::carries)
                                .isPresent())
                .isPresent();
    }

    /// For the machines that a faulty update spares because they begin with it.
    public static String sparedWarning(String kb, String machines) {
        return "The faulty update %s has no effect on %s: this update or a later one is already installed when the simulation begins. Name a later update, or an earlier `kb` in the files."
                .formatted(kb, machines);
    }

    private static Optional<String> guess(String product, boolean eligible, Instant at, Catalogue catalogue) {
        Release last = Standing.of(new Standing.Told(product, null, null, eligible), at, catalogue)
                .last();
        return Optional.ofNullable(last).map(Release::kb);
    }
}
