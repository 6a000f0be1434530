package io.hotfleet.assessment;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.inventory.DefaultPolicy;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds the KB of machines of which files tell measured updates or a build, but not what they make of it. Where that
/// leaves it open, the KB is unknown, and a line says so.
///
/// What appeared after the month that is asked about tells nothing of that month: files of today beside a year that has
/// passed. Then the KB is unknown; a rehearsal, which has to begin somewhere, takes it as left out of a fleet file.
public final class InstalledBuilds {
    private InstalledBuilds() {}

    /// The fleet with the KBs found, and with the update policy that holds by default.
    ///
    /// @param at the moment that is asked about
    public static Fleet recognised(Fleet read, Catalogue catalogue, Instant at) {
        return recognised(read, catalogue, at, Facts.UNKNOWN_KB);
    }

    /// The same at the start of a rehearsal.
    public static Fleet atStart(Fleet read, Catalogue catalogue, Instant start) {
        return recognised(read, catalogue, start, null);
    }

    /// @param earlierKb what counts in place of a KB that appeared later
    private static Fleet recognised(Fleet read, Catalogue catalogue, Instant at, String earlierKb) {
        Fleet fleet = DefaultPolicy.at(read, at);
        boolean measured = fleet.machines().stream().map(Machine::facts).anyMatch(InstalledBuilds::tellsUpdates);
        return measured ? recognised(fleet, catalogue, month(at), earlierKb) : fleet;
    }

    private static YearMonth month(Instant at) {
        return YearMonth.from(at.atZone(ZoneOffset.UTC));
    }

    private static boolean tellsUpdates(Facts facts) {
        return facts.installed() != null || facts.kb() != null;
    }

    /// @param kb null where it appeared after the month that is asked about
    private record Found(String kb, String build, Diagnostic remark) {
        static Found of(Facts facts, Catalogue known, YearMonth asked) {
            InstalledRelease release = facts.installed() == null
                    ? new InstalledRelease(facts.kb(), null, null)
                    : InstalledRelease.of(facts, known);
            String kb = release.kb() == null ? Facts.UNKNOWN_KB : release.kb();
            return known.find(facts.product(), kb)
                    .filter(row -> row.releaseDate() != null)
                    .map(row -> YearMonth.from(row.releaseDate()))
                    .filter(appeared -> appeared.isAfter(asked))
                    .map(appeared -> new Found(
                            null,
                            release.build(),
                            Diagnostic.of(DiagnosticCode.KB_RELEASED_LATER, facts.product(), kb, appeared, asked)))
                    .orElseGet(() -> new Found(kb, release.build(), release.remark()));
        }
    }

    private static Fleet recognised(Fleet fleet, Catalogue known, YearMonth asked, String earlierKb) {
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
                remarks.add(found.remark(), machine.name());
            }
            Facts recognised = facts.recognised(found.kb() == null ? earlierKb : found.kb(), found.build());
            machines.add(machine.with(settled.computeIfAbsent(recognised, one -> one)));
        }
        return fleet.with(machines, remarks.toList());
    }
}
