package io.hotfleet.report.stress;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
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

        @Schema(
                description =
                        "The risk of a year with the planned baselines; null unless all faulty updates were tested.")
        @Nullable
        Year year,

        @Schema(description = "What was wrong with the files.")
        List<String> warnings,

        @Schema(description = "Those of the warnings that are more than information, in each language.")
        List<Message> notes,

        @Schema(description = "Whether eligible machines need no restart in the tested month.")
        boolean hotpatchMonth,

        @Schema(description = "The groups that Hotfleet guessed. They are not among the subjects.")
        List<ProposedGroup> proposedGroups,

        @Schema(description = "How many machines are in no service and no proposed group.")
        int serversWithoutService,

        @Schema(description = "The moves of all free remedies, which were tested together.")
        List<Move> moves,

        @Schema(
                description =
                        "The services, other than pairs, that can still be stopped after all free remedies; empty without moves.")
        List<String> endangeredAfterMoves,

        @Schema(description = "What the report lacks; absent if it is whole.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable
        StressOmission omitted) {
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

            @Schema(
                    description =
                            "Whether it has two members, and fails only while a member, the witness or the host of either restarts.")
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
            Picture picture,

            @Schema(description = "Its nodes, replicas or members.")
            List<String> members,

            @Schema(description = "Whether it is a cluster that only its nodes' agents report.")
            boolean claimed,

            @Schema(description = "What the verdict rests on, although nothing states it.")
            List<Assumption> assumes,

            @Schema(description = "The minutes of the month for which patching alone stops it.")
            long outageMinutes,

            @Schema(description = "The same as crashMinutes; null unless survivesFaultyUpdate is true.") @Nullable
            Long faultyUpdateMinutes,

            @Schema(description = "What helps against single failures without a further machine.") @Nullable
            Advice freeRemedy,

            @Schema(description = "The further machines that help, on top of the free remedy.") @Nullable
            Advice addedMachines,

            @Schema(description = "The hosts, racks and sites of its members and witness, as far as they are known.")
            List<Place> places,

            @Schema(description = "The hosts that may not restart, because that would stop it.")
            List<String> heldHosts,

            @Schema(
                    description =
                            "It survives a stop error or boot loop that shows within this many minutes of an installation; null if one that was tried stops it.")
            @Nullable
            Long crashMinutes,

            @Schema(
                    description =
                            "Whether it only repeats a cluster, or keeps doubtful names or a doubtful cluster apart. It is no service then, and counts nowhere.")
            boolean auxiliary) {
        public static Subject untested(
                String name, String kind, List<String> members, boolean claimed, boolean auxiliary, Message why) {
            return new Subject(
                    name, kind, null, false, false, false, null, 0, 0, null, null, why, null, null, null, members,
                    claimed, List.of(), 0, null, null, null, List.of(), List.of(), null, auxiliary);
        }

        static Subject singlePoint(String machine, Message why) {
            return new Subject(
                    machine,
                    "group",
                    null,
                    true,
                    false,
                    false,
                    null,
                    0,
                    0,
                    null,
                    null,
                    why,
                    null,
                    null,
                    null,
                    List.of(machine),
                    false,
                    List.of(),
                    0,
                    null,
                    null,
                    null,
                    List.of(),
                    List.of(),
                    null,
                    false);
        }

        public Subject with(Picture drawn) {
            return new Subject(
                    name,
                    kind,
                    survives,
                    failsWithoutPatching,
                    stoppedByPatching,
                    pair,
                    survivesFaultyUpdate,
                    cases,
                    failedCases,
                    minutesAtRisk,
                    remedy,
                    notTested,
                    failure,
                    faultyUpdate,
                    drawn,
                    members,
                    claimed,
                    assumes,
                    outageMinutes,
                    faultyUpdateMinutes,
                    freeRemedy,
                    addedMachines,
                    places,
                    heldHosts,
                    crashMinutes,
                    auxiliary);
        }

        /// A claimed cluster that could not be tested passes, unless a failure is known to stop it.
        public boolean passes() {
            return survives == null
                    ? (claimed && StressVerdict.of(this) == StressVerdict.NOT_TESTED)
                    : survives || pair;
        }
    }

    @Schema(name = "StressAssumption")
    public record Assumption(
            @Schema(
                    description =
                            "one-member, separate-hosts, one-domain, anti-affinity, one-location, no-witness, independent-witness or running.")
            String kind,

            @Schema(description = "What is assumed, in English.")
            String text,

            @Schema(description = "The same as a code with arguments.")
            Message message) {
        public static Assumption of(String kind, Message message) {
            return new Assumption(kind, message.toString(), message);
        }
    }

    @Schema(name = "StressAdvice")
    public record Advice(
            @Schema(description = "The change, in English.") String text,

            @Schema(description = "The same as a code with arguments.")
            Message message,

            @Schema(description = "Whether the subject then survives.")
            boolean survives,

            @Schema(description = "Whether it then is a pair.")
            boolean pair,

            @Schema(description = "Whether one failure then still stops it at a quiet moment.")
            boolean failsWithoutPatching,

            @Schema(description = "Its minutes at risk with the change.") @Nullable
            Long minutesAtRisk,

            @Schema(description = "The worst case that is left.") @Nullable
            Message remaining,

            @Schema(description = "Whether one of its moves may be undone unless there is an anti-affinity rule.")
            boolean antiAffinity) {
        /// The change, with the rule that it needs.
        public Message withRule() {
            return antiAffinity ? StressText.STRESS_WITH_RULE.of(message) : message;
        }
    }

    @Schema(name = "StressMove")
    @JsonInclude(JsonInclude.Include.ALWAYS)
    public record Move(
            @Schema(description = "The machine to move.") String guest,

            @Schema(description = "The host or place that it leaves.")
            String from,

            @Schema(description = "Its new host; null if no other is known.") @Nullable
            String to,

            @Schema(description = "The subjects whose free remedy has this move.")
            List<String> services,

            @Schema(description = "The move, in English.") String text,

            @Schema(description = "The same as a code with arguments.")
            Message message,

            @Schema(description = "Whether it may be undone unless there is an anti-affinity rule.")
            boolean antiAffinity) {}

    @Schema(name = "StressProposedGroup")
    public record ProposedGroup(
            @Schema(description = "Its name.") String name,
            @Schema(description = "Its machines.") List<String> members,

            @Schema(description = "The hosts whose failure would stop it.")
            List<String> stoppingHosts) {}

    @Schema(name = "StressPlace")
    public record Place(
            @Schema(description = "Its name.") String name,

            @Schema(description = "Whether it is a host or a cluster of hosts.")
            boolean host,

            @Schema(description = "The members that are there.")
            List<String> members,

            @Schema(description = "Whether the witness is there.")
            boolean witness,

            @Schema(description = "Whether its failure stops the subject even at a quiet moment.")
            boolean stops) {}

    @Schema(name = "StressWeakness")
    public record Weakness(
            @Schema(description = "When the subject stops, in English.")
            String text,

            @Schema(description = "The same as a code with arguments.")
            Message message,

            @Schema(
                    description =
                            "The change that helped when the cases were run again. It adds machines only if no free change helps.")
            @Nullable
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

    /// The subjects that get a line.
    public List<Subject> services() {
        return subjects.stream().filter(subject -> !subject.auxiliary()).toList();
    }

    /// Whether the report has all of a part, and of those before it.
    public boolean contains(StressOmission.Part part) {
        return omitted == null || part.compareTo(omitted.from()) < 0;
    }

    /// Whether every service survives, or fails only as any pair does.
    public boolean passes() {
        return services().stream().allMatch(Subject::passes);
    }
}
