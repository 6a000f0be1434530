package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.calendar.Cadence;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.report.stress.StressReport;
import java.time.Month;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Adds up the risks of a year.
final class StressYear {
    private StressYear() {}

    /// With hotpatching, machines restart for the planned baselines, and for .NET if the policy gives it own restarts.
    static StressReport.Year of(List<SubjectResult> results, Policy policy, YearMonth last, Catalogue catalogue) {
        Set<YearMonth> dotNet = catalogue.dotNetUpdates(Product.SERVER_2025.id()).stream()
                .filter(update -> policy.otherUpdates() == Policy.OtherUpdates.INSTALL)
                .map(update -> YearMonth.from(update.appears().atZone(ZoneOffset.UTC)))
                .collect(Collectors.toSet());
        int all = Month.values().length;
        long restarting = IntStream.range(0, all)
                .mapToObj(last::minusMonths)
                .filter(month -> Cadence.planned(month) == Release.Kind.BASELINE || dotNet.contains(month))
                .count();
        return new StressReport.Year(
                minutes(results, restarting),
                minutes(results, all),
                (int) results.stream()
                        .filter(result -> result.written().faultyUpdate() != null)
                        .count(),
                (int) results.stream().filter(SubjectResult::faultyBaseline).count());
    }

    /// An availability group is at risk whenever its cluster is, so it adds only its further minutes, and those on the
    /// same nodes add them once.
    private static long minutes(List<SubjectResult> results, long restartMonths) {
        Map<String, Long> ofCluster = new HashMap<>();
        for (SubjectResult result : results) {
            if (result.subject().bed().kind() == TestBed.Kind.CLUSTER) {
                ofCluster.put(result.written().name(), result.risk().inYear(restartMonths));
            }
        }
        Set<Set<String>> replicas = new HashSet<>();
        long sum = 0;
        for (SubjectResult result : results) {
            TestBed bed = result.subject().bed();
            long minutes = result.risk().inYear(restartMonths);
            if (bed.kind() != TestBed.Kind.AVAILABILITY_GROUP) {
                sum += minutes;
            } else if (replicas.add(Set.copyOf(bed.members()))) {
                long counted = bed.ownClusters().stream()
                        .mapToLong(own -> ofCluster.getOrDefault(own.name(), 0L))
                        .sum();
                sum += Math.max(0, minutes - counted);
            }
        }
        return sum;
    }
}
