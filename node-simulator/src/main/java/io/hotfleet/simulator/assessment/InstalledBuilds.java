package io.hotfleet.simulator.assessment;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.inventory.DefaultPolicy;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.simulator.client.KnownReleases;
import io.hotfleet.simulator.client.Patch;
import io.hotfleet.simulator.client.Release;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// Finds the KB of machines of which files tell measured updates or a build, but not what they make of it. Where that
/// leaves it open, the KB is unknown, and a line says so.
///
/// What appeared after the month that is asked about tells nothing of that month: files of today beside a year that has
/// passed. Then the KB is unknown; a rehearsal, which has to begin somewhere, takes it as left out of a fleet file.
@ApplicationScoped
public class InstalledBuilds {
    private final Patch patch;

    InstalledBuilds(@RestClient Patch patch) {
        this.patch = patch;
    }

    /// The fleet with the KBs found, and with the update policy that holds by default.
    ///
    /// @param overlay releases that count beside the catalogue
    /// @param at the moment that is asked about
    public Fleet recognised(Fleet read, List<Release> overlay, Instant at) {
        return recognised(read, overlay, at, Facts.UNKNOWN_KB);
    }

    /// The same at the start of a rehearsal.
    public Fleet atStart(Fleet read, List<Release> overlay, Instant start) {
        return recognised(read, overlay, start, null);
    }

    /// @param earlierKb what counts in place of a KB that appeared later
    private Fleet recognised(Fleet read, List<Release> overlay, Instant at, String earlierKb) {
        Fleet fleet = DefaultPolicy.at(read, at);
        Set<String> products = fleet.machines().stream()
                .map(Machine::facts)
                .filter(InstalledBuilds::tellsUpdates)
                .map(Facts::product)
                .collect(Collectors.toSet());
        return products.isEmpty()
                ? fleet
                : recognised(fleet, KnownReleases.ask(patch, products, overlay), month(at), earlierKb);
    }

    private static YearMonth month(Instant at) {
        return YearMonth.from(at.atZone(ZoneOffset.UTC));
    }

    private static boolean tellsUpdates(Facts facts) {
        return facts.installed() != null || facts.kb() != null;
    }

    /// @param kb null where it appeared after the month that is asked about
    private record Found(String kb, String build, String remark) {
        static Found of(Facts facts, KnownReleases known, YearMonth asked) {
            InstalledRelease release = facts.installed() == null
                    ? new InstalledRelease(facts.kb(), null, null)
                    : InstalledRelease.of(facts, known);
            String kb = release.kb() == null ? Facts.UNKNOWN_KB : release.kb();
            return known.find(facts.product(), kb)
                    .filter(row -> row.releaseDate() != null)
                    .map(row -> YearMonth.from(row.releaseDate()))
                    .filter(appeared -> appeared.isAfter(asked))
                    .map(appeared -> new Found(null, release.build(), later(kb, appeared, asked)))
                    .orElseGet(() -> new Found(kb, release.build(), release.remark()));
        }

        private static String later(String kb, YearMonth appeared, YearMonth asked) {
            return "%s appeared in %s, so no file tells what was installed in %s".formatted(kb, appeared, asked);
        }
    }

    private static Fleet recognised(Fleet fleet, KnownReleases known, YearMonth asked, String earlierKb) {
        Map<Facts, Found> releases = new HashMap<>();
        Map<Facts, Facts> settled = new HashMap<>();
        DiagnosticGroups remarks = new DiagnosticGroups();
        List<Machine> machines = new ArrayList<>(fleet.machines().size());
        for (Machine machine : fleet.machines()) {
            Facts facts = machine.facts();
            if (!tellsUpdates(facts)) {
                machines.add(machine);
                continue;
            }
            Found found = releases.computeIfAbsent(facts, one -> Found.of(one, known, asked));
            if (found.remark() != null) {
                remarks.add(
                        Diagnostic.of(DiagnosticCode.KB_UNDECIDED, facts.product(), found.remark()), machine.name());
            }
            Facts recognised = facts.recognised(found.kb() == null ? earlierKb : found.kb(), found.build());
            machines.add(machine.with(settled.computeIfAbsent(recognised, one -> one)));
        }
        return fleet.with(machines, remarks.toList());
    }
}
