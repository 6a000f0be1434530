package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.rehearsal.scenario.EndedScenario;
import io.hotfleet.rehearsal.scenario.ScenarioTerms;
import io.hotfleet.report.scenario.ClusterTimeline;
import io.hotfleet.report.scenario.ClusterTimeline.Loss;
import io.hotfleet.report.stress.StressReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A subject's grid, and the timeline of a whole run of its worst case.
///
/// @param grid of a bed of the same shape
record SubjectPicture(TestBed bed, FailureGrid grid, VendorData vendor) {
    private static final int GRID_SIDE_MAX = 40;

    /// @param wholeNight of the fleet, which has the true date of an outage that patching alone causes
    StressReport.Picture draw(Optional<EndedScenario> wholeNight) {
        BedNames names = new BedNames(grid.night.bed, bed);
        Optional<FailureGrid.Case> worst = grid.worst();
        List<SingleFailure> rows =
                shown(grid.failures, worst.map(FailureGrid.Case::failure), row -> grid.moments.stream()
                        .anyMatch(moment -> grid.stops(row, moment)));
        List<Moment> columns = shown(
                grid.moments,
                worst.map(FailureGrid.Case::moment),
                column -> column.isQuiet() || differsFromQuiet(column));
        PatchNight night = grid.night.of(bed, vendor);
        EndedScenario run = worst.map(one -> night.with(
                        one.failure().renamed(names),
                        one.moment().renamed(names),
                        SubjectEvidence.minuteOf(night, one)))
                .or(() -> wholeNight.filter(whole ->
                        grid.isStoppedByPatching() && !night.losses(whole).isEmpty()))
                .orElse(night.calm);
        ScenarioTerms terms = night.scenario.terms();
        Instant end = night.hosts.machines.stream()
                .flatMap(machine -> periods(run, machine).stream())
                .map(ClusterTimeline.Period::to)
                .filter(time ->
                        time.isAfter(terms.end()) && time.isBefore(run.terms().end()))
                .max(Comparator.naturalOrder())
                .orElse(terms.end());
        return new StressReport.Picture(
                rows.stream().map(names::words).toList(),
                columns.stream().map(column -> column.words(names)).toList(),
                rows.stream()
                        .map(row -> columns.stream()
                                .map(column -> grid.stops(row, column))
                                .toList())
                        .toList(),
                timeline(night, run, end),
                terms.start(),
                end,
                terms.zone());
    }

    /// @param end cuts short what is down for good
    private ClusterTimeline timeline(PatchNight night, EndedScenario run, Instant end) {
        List<ClusterTimeline.Lane> lanes = new ArrayList<>();
        for (String machine : night.hosts.machines) {
            lanes.add(new ClusterTimeline.Lane(machine, until(end, periods(run, machine))));
        }
        Optional<ClusterTimeline> cluster =
                bed.ownClusters().stream().findFirst().map(run.outages()::timeline);
        List<Loss> losses = night.losses(run).stream()
                .map(loss -> new Loss(
                        loss.from(),
                        earlier(loss.to(), end),
                        loss.quorum(),
                        loss.machines(),
                        loss.witnessDown(),
                        loss.group()))
                .toList();
        return new ClusterTimeline(
                bed.name(),
                cluster.map(ClusterTimeline::witness).orElse("none"),
                lanes,
                until(end, cluster.map(ClusterTimeline::witnessDown).orElse(List.of())),
                losses);
    }

    private static List<ClusterTimeline.Period> until(Instant end, List<ClusterTimeline.Period> periods) {
        return periods.stream()
                .map(period -> new ClusterTimeline.Period(
                        period.activity(), period.from(), earlier(period.to(), end), period.kb()))
                .toList();
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private static List<ClusterTimeline.Period> periods(EndedScenario run, String machine) {
        return Objects.requireNonNull(run.logs().get(machine)).periods();
    }

    private boolean differsFromQuiet(Moment moment) {
        return grid.failures.stream()
                .anyMatch(failure ->
                        grid.stops(failure, moment) != grid.whenQuiet().contains(failure));
    }

    /// If there are too many, those that matter go first. The order stays.
    private static <T> List<T> shown(List<T> all, Optional<T> worst, Predicate<T> matters) {
        Set<T> kept = new HashSet<>(Stream.concat(all.stream().filter(matters), all.stream())
                .distinct()
                .limit(GRID_SIDE_MAX)
                .toList());
        worst.ifPresent(kept::add);
        return all.stream().filter(kept::contains).toList();
    }
}
