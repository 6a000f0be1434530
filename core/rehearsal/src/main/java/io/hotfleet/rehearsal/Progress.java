package io.hotfleet.rehearsal;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.hotfleet.rehearsal.simulation.RunProgress;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// How far a running rehearsal is.
///
/// @param strategy of the run that is farthest behind
/// @param month that this run has reached
/// @param reports acknowledged so far, of all runs
/// @param rounds exchanges so far, of all runs
public record Progress(int percent, String strategy, String month, long reports, long rounds, List<OfRun> runs) {
    private static final int PERCENT_BEFORE_THE_REPORT = 99;

    record OfRun(String strategy, String month, int percent, long reports, long rounds) {}

    @JsonProperty("plays")
    @Schema(name = "plays", deprecated = true, readOnly = true, description = "Deprecated name of `runs`")
    public List<OfRun> plays() {
        return runs;
    }

    public static Progress of(List<RunProgress> runs) {
        RunProgress last = runs.stream()
                .min(Comparator.comparingDouble(RunProgress::share))
                .orElseThrow();
        double share = runs.stream().mapToDouble(RunProgress::share).average().orElseThrow();
        return new Progress(
                (int) (share * PERCENT_BEFORE_THE_REPORT),
                last.strategy().name(),
                month(last),
                runs.stream().mapToLong(RunProgress::reports).sum(),
                runs.stream().mapToLong(RunProgress::rounds).sum(),
                runs.stream()
                        .map(run -> new OfRun(
                                run.strategy().name(),
                                month(run),
                                (int) (run.share() * 100),
                                run.reports(),
                                run.rounds()))
                        .toList());
    }

    private static String month(RunProgress run) {
        return YearMonth.from(Instant.ofEpochSecond(run.minute() * 60).atZone(ZoneOffset.UTC))
                .toString();
    }
}
