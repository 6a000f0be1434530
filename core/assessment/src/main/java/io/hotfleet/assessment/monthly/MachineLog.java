package io.hotfleet.assessment.monthly;

import io.hotfleet.report.monthly.MonthlyReport.MonthlyEvent;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What is on record about one machine.
///
/// @param kb its Windows update now, or when it left
/// @param events those of the month
/// @param changes of its Windows update, from the start of the month until now, in the order of their reports
/// @param others the other security updates that its source has offered, also in earlier months
/// @param searched whether it has reported a search since the month began
/// @param held whether a hold covers it
public record MachineLog(
        String name,
        @Nullable String cluster,
        @Nullable String ring,
        @Nullable String patchGroup,
        String product,
        @Nullable String kb,
        boolean confirmed,
        @Nullable Instant joined,
        @Nullable Instant left,
        List<MonthlyEvent> events,
        List<Change> changes,
        List<Offered> others,
        boolean searched,
        Predicate<MonthlyRecord> held) {

    /// A null KB is unknown.
    ///
    /// @param observed false if the change was only noticed at that time
    public record Change(
            Instant at, @Nullable String before, @Nullable String after, boolean observed) {}

    /// @param name the KB, or else the title
    /// @param since the first search that found it, and `gone` the first that no longer did
    /// @param installed when Hotfleet installed it; null if it has not, or if the source has offered it again
    public record Offered(
            String name,
            Instant since,
            @Nullable Instant gone,
            @Nullable Instant installed) {}

    /// The changes before a time, ending with the update that the machine then had.
    List<Change> changesBefore(Instant end, Instant now) {
        List<Change> within = new ArrayList<>(
                changes.stream().takeWhile(change -> change.at().isBefore(end)).toList());
        String last =
                within.size() < changes.size() ? changes.get(within.size()).before() : kb;
        if (!within.isEmpty() && !Objects.equals(within.getLast().after(), last)) {
            // An import has identified an unknown build, or a report had a time before the month.
            Change previous = within.getLast();
            within.add(new Change(previous.after() == null ? previous.at() : now, previous.after(), last, false));
        }
        return within;
    }

    @Nullable
    String firstKb() {
        return changes.isEmpty() ? kb : changes.getFirst().before();
    }
}
