package io.hotfleet.domain.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.Message;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Which machine gets which update when, if every rollout is approved and nothing fails. All times are the fleet's.
///
/// @param month the last month whose releases are included
/// @param until nothing is planned from then on
/// @param paused whether the fleet is paused; the plan assumes that it is resumed at `from`
/// @param rings their names, in the order in which they open
/// @param machines at least one entry for each machine: first those with a time, the earliest first
/// @param warnings the diagnostics in English
/// @param late absent if the policy has no deadline
/// @param problems those that the fleet has now; absent if there are none
/// @param days for `month`, and for earlier months whose release is still to come
/// @param patchGroups by machine, of those whose ring has another name
/// @param outages of applications, the earliest first; absent if there are none
@NullMarked
public record UpdatePlan(
        String fleet,
        YearMonth month,
        Instant from,
        Instant until,
        boolean paused,
        List<String> rings,
        Totals totals,
        List<Entry> machines,
        List<Diagnostic> diagnostics,
        List<String> warnings,

        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET) @Nullable
        List<LateMachines> late,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FleetProblem> problems,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ProtectionDays> days,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> patchGroups,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ApplicationOutage> outages) {
    private static final int MORNING_HOUR = 6;

    public UpdatePlan {
        patchGroups = patchGroups == null ? Map.of() : patchGroups;
        outages = outages == null ? List.of() : outages;
        days = days == null ? List.of() : days;
        problems = problems == null ? List.of() : problems;
    }

    public UpdatePlan(
            String fleet,
            YearMonth month,
            Instant from,
            Instant until,
            boolean paused,
            List<String> rings,
            Totals totals,
            List<Entry> machines,
            List<Diagnostic> diagnostics,
            List<String> warnings,
            @Nullable List<LateMachines> late,
            List<ProtectionDays> days,
            List<ApplicationOutage> outages) {
        this(
                fleet,
                month,
                from,
                until,
                paused,
                rings,
                totals,
                machines,
                diagnostics,
                warnings,
                late,
                List.of(),
                days,
                Map.of(),
                outages);
    }

    @Schema(name = "PlannedAction")
    public enum Action {
        INSTALL,
        UNINSTALL,
        /// A restart without an update.
        RESTART,
        /// Nothing is due.
        NONE
    }

    /// @param planned the entries with a time, of which `restarts` restart their machine
    /// @param held the machines that are left without an update
    @Schema(name = "PlanTotals")
    public record Totals(int machines, int planned, int restarts, int held) {}

    /// One machine's update. It has either a time, or the reason why it has none, unless nothing is due.
    ///
    /// @param forecast whether the release is only expected; `kb` is then a placeholder
    /// @param zone that of the machine's maintenance window; the fleet's if it has none
    /// @param night the local date of the start, or the date before if the window opened that evening
    /// @param held a code for `reason`, as in a rollout's `waitingFor`
    /// @param others the other updates that are installed. `kb` is among them if there is no Windows update
    @Schema(name = "PlanEntry")
    public record Entry(
            String name,
            @Nullable String cluster,
            String ring,
            String product,
            Action action,
            @Nullable String kb,
            // Every service publishes this schema, and in node-simulator the name Kind belongs to another type.
            @Schema(implementation = String.class, description = "The release's kind, such as HOTPATCH")
            Release.@Nullable Kind kind,

            @Nullable YearMonth month,
            boolean forecast,
            boolean restart,
            @Nullable Instant start,
            @Nullable Instant end,
            String zone,
            @Nullable LocalDate night,
            @Nullable String rollout,
            boolean awaitsApproval,
            @Nullable String held,
            @Nullable String reason,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Message message,

            List<String> others) {

        public @Nullable Message why() {
            return Message.besideOptional(reason, message);
        }

        /// Whether it installs only other updates.
        public boolean onlyOthers() {
            return kb != null && others.contains(kb);
        }

        /// Only for an entry that has a time.
        public ZonedDateTime localStart() {
            return Objects.requireNonNull(start).atZone(ZoneId.of(zone));
        }

        /// Only for an entry that has a time.
        public ZonedDateTime localEnd() {
            return Objects.requireNonNull(end).atZone(ZoneId.of(zone));
        }

        /// The evening with which pages show it. Unlike `night`, it is the day before for every start before 06:00.
        /// Only for an entry that has a time.
        public LocalDate evening() {
            ZonedDateTime local = localStart();
            return local.getHour() < MORNING_HOUR ? local.toLocalDate().minusDays(1) : Objects.requireNonNull(night);
        }

        /// Whether it starts on the day after its [#evening].
        public boolean afterMidnight() {
            return localStart().toLocalDate().isAfter(evening());
        }
    }

    /// The entries that have a time, the earliest first.
    public List<Entry> timed() {
        return machines.subList(0, totals.planned());
    }

    /// The restarts that begin at `first` or later, and before `last`. A paused fleet has none.
    public List<Entry> restarts(Instant first, Instant last) {
        return machines.stream()
                .filter(entry -> !paused
                        && entry.restart()
                        && entry.start() != null
                        && !entry.start().isBefore(first)
                        && entry.start().isBefore(last))
                .toList();
    }

    public UpdatePlan with(List<Diagnostic> more) {
        List<Diagnostic> all =
                Stream.concat(diagnostics.stream(), more.stream()).distinct().toList();
        return with(all, Diagnostic.messages(all), problems);
    }

    /// A service's plan. A code of a later version is null, and is left out.
    public UpdatePlan received() {
        return with(diagnostics.stream().filter(one -> one.code() != null).toList(), warnings, problems);
    }

    public UpdatePlan withProblems(List<FleetProblem> present) {
        return with(diagnostics, warnings, present);
    }

    public UpdatePlan with(List<Diagnostic> known, List<String> english, List<FleetProblem> present) {
        return new UpdatePlan(
                fleet,
                month,
                from,
                until,
                paused,
                rings,
                totals,
                machines,
                known,
                english,
                late,
                present,
                days,
                patchGroups,
                outages);
    }

    public UpdatePlan withPatchGroups(TableFindings found) {
        return new UpdatePlan(
                fleet,
                month,
                from,
                until,
                paused,
                rings,
                totals,
                machines,
                diagnostics,
                warnings,
                late,
                problems,
                days,
                found.groupByMachine(),
                outages);
    }

    UpdatePlan withOutages(List<ApplicationOutage> selected) {
        return new UpdatePlan(
                fleet,
                month,
                from,
                until,
                paused,
                rings,
                totals,
                machines,
                diagnostics,
                warnings,
                late,
                problems,
                days,
                patchGroups,
                selected);
    }

    public String ringLabel(Entry entry) {
        return String.valueOf(TableFindings.label(patchGroups.get(entry.name()), entry.ring()));
    }

    /// Whether its computation was stopped, so that later updates are missing.
    public boolean endedEarly() {
        return diagnostics.stream().anyMatch(warning -> warning.code() == DiagnosticCode.PLAN_INCOMPLETE);
    }
}
