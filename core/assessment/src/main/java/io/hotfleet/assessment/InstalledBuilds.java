package io.hotfleet.assessment;

import io.hotfleet.assessment.installed.ServicingWarnings;
import io.hotfleet.assessment.installed.UncertainReleases;
import io.hotfleet.assessment.installed.UnlistedUpdates;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Release.TrackEffect;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Installed.Update;
import io.hotfleet.domain.eligibility.Servicing;
import io.hotfleet.inventory.DefaultPolicy;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.windows.WindowsBuild;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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
        return UncertainReleases.noted(recognised(read, catalogue, at, Facts.UNKNOWN_KB), catalogue, at);
    }

    /// The same at the start of a rehearsal.
    public static Fleet atStart(Fleet read, Catalogue catalogue, Instant start) {
        Fleet fleet = recognised(read, catalogue, start, null);
        // A simulation decides by the facts alone, without a date.
        Map<Facts, Facts> dated = new HashMap<>();
        return fleet.with(
                fleet.machines().stream()
                        .map(machine -> machine.facts().build() == null
                                ? machine
                                : machine.with(dated.computeIfAbsent(
                                        machine.facts(),
                                        facts -> Servicing.ended(facts, start).isPresent()
                                                ? facts.with(Fact.OS_BUILD, WindowsBuild.TOO_OLD)
                                                : facts)))
                        .toList(),
                List.of());
    }

    /// @param earlierKb what counts in place of a KB that appeared later
    private static Fleet recognised(Fleet read, Catalogue catalogue, Instant at, String earlierKb) {
        Fleet fleet = ServicingWarnings.noted(PatchLevels.at(DefaultPolicy.at(read, at), catalogue, at), at);
        boolean measured = fleet.machines().stream().map(Machine::facts).anyMatch(InstalledBuilds::tellsUpdates);
        return measured ? withKbs(fleet, catalogue, at, earlierKb) : fleet;
    }

    private static YearMonth month(Instant at) {
        return YearMonth.from(at.atZone(ZoneOffset.UTC));
    }

    private static boolean tellsUpdates(Facts facts) {
        return facts.installed() != null || facts.kb() != null;
    }

    /// @param kb null where it appeared after the month that is asked about
    private record Found(String kb, String build, List<Diagnostic> remarks) {
        static Found of(Facts facts, Catalogue known, YearMonth asked) {
            InstalledRelease release = facts.installed() == null
                    ? new InstalledRelease(facts.kb(), null, null)
                    : InstalledRelease.of(facts, known);
            String kb = release.kb() == null ? Facts.UNKNOWN_KB : release.kb();
            Release deciding = known.find(facts.product(), kb).orElse(null);
            if (deciding != null
                    && deciding.releaseDate() != null
                    && YearMonth.from(deciding.releaseDate()).isAfter(asked)) {
                YearMonth appeared = YearMonth.from(deciding.releaseDate());
                Diagnostic later =
                        Diagnostic.of(DiagnosticCode.KB_RELEASED_LATER, facts.product(), kb, appeared, asked);
                return new Found(null, release.build(), List.of(later));
            }
            Found found = new Found(
                    kb, release.build(), Stream.ofNullable(release.remark()).toList());
            return deciding == null ? found.naming(facts, known) : found.checked(deciding, facts, known, asked);
        }

        /// The KB is unknown already; the updates that the catalogue lacks show what to import.
        private Found naming(Facts facts, Catalogue known) {
            Release newest = known.releasesAndPreviews(facts.product()).stream()
                    .filter(row -> row.releaseDate() != null && has(facts, row))
                    .reduce((unused, later) -> later)
                    .orElse(null);
            // A build below every known release is older than the catalogue, and so are its updates.
            return newest == null && build != null
                    ? this
                    : with(missing(UnlistedUpdates.newerThan(newest, facts, known), kb, facts));
        }

        private boolean has(Facts facts, Release row) {
            boolean listed = facts.installed() != null
                    && facts.installed().updates().stream()
                            .anyMatch(update -> update.kb().equals(row.kb()));
            return listed
                    || build != null
                            && row.revision() != null
                            && row.revision() <= Integer.parseInt(build.substring(build.indexOf('.') + 1));
        }

        /// An unlisted update that may be newer than the deciding release takes its place, which makes the track
        /// unknown. Two things prevent that: a full build number, or a track that is broken already while the
        /// catalogue has every baseline that could have repaired it.
        private Found checked(Release deciding, Facts facts, Catalogue known, YearMonth asked) {
            List<Update> unlisted = UnlistedUpdates.newerThan(deciding, facts, known);
            if (unlisted.isEmpty()) {
                return this;
            }
            boolean byBuild = UnlistedUpdates.areClearedByBuild(facts, known);
            boolean staysBroken = deciding.track() == TrackEffect.BREAKS
                    && unlisted.stream()
                            .map(update -> update.on() == null ? asked : YearMonth.from(update.on()))
                            .allMatch(month -> known.covers(facts.product(), month));
            if (byBuild || staysBroken) {
                String evidence = byBuild ? facts.build() : kb;
                return with(unlisted.stream()
                        .map(update -> Diagnostic.of(
                                DiagnosticCode.KB_NOT_IN_CATALOGUE_IGNORED, facts.product(), update.kb(), evidence)));
            }
            String newest = unlisted.getFirst().kb();
            return new Found(newest, build, missing(unlisted, newest, facts).toList());
        }

        /// @param named the machine's KB, which [Assessment#diagnostics] reports
        private static Stream<Diagnostic> missing(List<Update> unlisted, String named, Facts facts) {
            return unlisted.stream()
                    .filter(update -> !update.kb().equals(named))
                    .map(update ->
                            Diagnostic.of(DiagnosticCode.KB_NOT_IN_CATALOGUE, facts.shownProduct(), update.kb()));
        }

        /// All versions of Windows 11 share their KBs, so a KB does not show that the machine's is still serviced.
        Found serviced(Facts facts, Instant at) {
            return facts.build() == null && Servicing.mayHaveEnded(facts, at) ? new Found(kb, null, remarks) : this;
        }

        private Found with(Stream<Diagnostic> more) {
            return new Found(kb, build, Stream.concat(remarks.stream(), more).toList());
        }
    }

    private static Fleet withKbs(Fleet fleet, Catalogue known, Instant at, String earlierKb) {
        YearMonth asked = month(at);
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
            Found found = releases.computeIfAbsent(
                    facts, one -> Found.of(one, known, asked).serviced(one, at));
            found.remarks().forEach(remark -> remarks.add(remark, machine.name()));
            Facts recognised = facts.recognised(found.kb() == null ? earlierKb : found.kb(), found.build());
            machines.add(machine.with(settled.computeIfAbsent(recognised, one -> withProvenBuild(one, known))));
        }
        return fleet.with(machines, remarks.toList());
    }

    /// An installed hotpatch proves that the build takes hotpatches, even if the catalogue lacks its revision.
    private static Facts withProvenBuild(Facts facts, Catalogue known) {
        boolean proven = facts.build() != null
                && facts.isUnknown(Fact.OS_BUILD)
                && !facts.isProductOpen()
                && known.find(facts.product(), facts.value(Fact.KB))
                        .filter(release -> release.kind() == Release.Kind.HOTPATCH && release.revision() == null)
                        .isPresent();
        return proven ? facts.with(Fact.OS_BUILD, WindowsBuild.RELEASED) : facts;
    }
}
