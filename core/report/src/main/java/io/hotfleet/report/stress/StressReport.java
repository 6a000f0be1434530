package io.hotfleet.report.stress;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.message.Message;
import io.hotfleet.report.scenario.ClusterTimeline;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// Which single failure on patch night stops which cluster or group, and what prevents that.
public record StressReport(
        @Schema(description = "The fleet's name.") String fleet,

        @Schema(description = "The month that was tested.", examples = "2026-10")
        String month,

        @Schema(description = "The clusters and groups, the most endangered first.")
        List<Subject> subjects,

        @Schema(description = "The risk of a year with the planned baselines.")
        Year year,

        @Schema(description = "What was wrong with the files.")
        List<String> warnings) {

    @Schema(name = "StressSubject")
    @JsonInclude(JsonInclude.Include.ALWAYS)
    public record Subject(
            @Schema(description = "The name of the cluster or group.")
            String name,

            @Schema(description = "cluster, availability-group or group.")
            String kind,

            @Schema(description = "Whether it survives all failures at all moments; null if it was not tested.")
            @Nullable
            Boolean survives,

            @Schema(description = "Whether one failure stops it even at a quiet moment.")
            boolean failsWithoutPatching,

            @Schema(description = "Whether patching stops it without any failure.")
            boolean stoppedByPatching,

            @Schema(description = "Whether it has two members, and fails only while one of them restarts.")
            boolean pair,

            @Schema(description = "Whether it survives every faulty update that was tried; null if none was.") @Nullable
            Boolean survivesFaultyUpdate,

            @Schema(description = "The number of failures times the number of moments.")
            int cases,

            @Schema(description = "The cases that stop it.") int failedCases,

            @Schema(
                    description =
                            "The minutes of the month in which a failure stops it that otherwise would not; null if it was not tested, or one node stops it at any time.")
            @Nullable
            Long minutesAtRisk,

            @Schema(description = "The remedies of its weaknesses, in English; null if there is none.") @Nullable
            String remedy,

            @Schema(description = "Why it was not tested.") @Nullable
            Message notTested,

            @Schema(description = "The worst single failure that stops it.") @Nullable
            Weakness failure,

            @Schema(description = "The first faulty update that stops it.") @Nullable
            Weakness faultyUpdate,

            @Schema(description = "Its cases and timeline; only the first 50 subjects have them.") @Nullable
            Picture picture) {}

    @Schema(name = "StressWeakness")
    public record Weakness(
            @Schema(description = "When the subject stops, in English.")
            String text,

            @Schema(description = "The same as a code with arguments.")
            Message message,

            @Schema(description = "The change that helped when the cases were run again.") @Nullable
            Message remedy,

            @Schema(description = "The worst case that is left with the remedy.") @Nullable
            Message remaining,

            @Schema(description = "A scenario file that replays the failure.")
            String scenario,

            @Schema(description = "The same with the remedy, if that passes.") @Nullable
            String fixedScenario) {}

    @Schema(name = "StressPicture")
    public record Picture(
            @Schema(description = "The rows of the grid.") List<Message> failures,

            @Schema(description = "Its columns.") List<Message> moments,

            @Schema(description = "By row and column, whether the subject stops.")
            List<List<Boolean>> stops,

            @Schema(description = "The worst case, or the night without a failure.")
            ClusterTimeline timeline,

            @Schema(description = "The beginning of the timeline.")
            Instant from,

            @Schema(description = "Its end.") Instant to,

            @Schema(description = "The time zone in which to show it.")
            String zone) {}

    @Schema(name = "StressYear")
    public record Year(
            @Schema(description = "The minutes at risk of all subjects, if their eligible members hotpatch.")
            long minutesWithHotpatching,

            @Schema(description = "The same with a restart in every month.")
            long minutesWithoutHotpatching,

            @Schema(description = "The subjects that a faulty baseline or hotpatch stops.")
            int faultyWithHotpatching,

            @Schema(description = "The subjects that a faulty update with a restart stops.")
            int faultyWithoutHotpatching) {}

    /// Whether every subject survives, or fails only as any pair does.
    public boolean passes() {
        return subjects.stream().allMatch(subject -> subject.pair() || Boolean.TRUE.equals(subject.survives()));
    }
}
