package io.hotfleet.assessment.actuals;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Pattern;

/// What one row of a history tells of one update on one machine.
///
/// @param kb empty where the update has none
/// @param run null where the source knows no runs
record HistoryEntry(String kb, Subject subject, Result result, Optional<Moment> at, Run run) {
    enum Result {
        INSTALLED,
        FAILED,
        REMOVED,
        /// An assessment found that the machine lacks it.
        MISSING,
        /// The row is that of a run which needed a restart, whatever it installed.
        RESTARTED
    }

    /// What is updated, as far as a title in English or German tells.
    enum Subject {
        WINDOWS,
        DOT_NET,
        OTHER;

        private static final Pattern OF_WINDOWS =
                Pattern.compile("[ck]umulatives? update (for|für) (microsoft server|windows)|\\([0-9]{5}[.][0-9]+\\)");

        static Subject of(String lowerTitle) {
            if (lowerTitle.contains(".net")) {
                return DOT_NET;
            }
            return OF_WINDOWS.matcher(lowerTitle).find() ? WINDOWS : OTHER;
        }
    }

    /// Updates that were installed together. A restart is the run's; no source tells which update asked for it.
    ///
    /// @param restart whether one was needed; null where that is not told
    record Run(String id, Boolean restart) {}

    /// @param exact false where only the day is told, in a zone that is not: `instant` is its noon in UTC then
    record Moment(Instant instant, boolean exact) {
        static Moment of(LocalDate day) {
            return new Moment(day.atTime(LocalTime.NOON).toInstant(ZoneOffset.UTC), false);
        }

        Duration uncertainty() {
            return exact ? Duration.ZERO : Duration.ofDays(1);
        }

        @Override
        public String toString() {
            return (exact ? instant.truncatedTo(ChronoUnit.SECONDS) : LocalDate.ofInstant(instant, ZoneOffset.UTC))
                    .toString();
        }
    }

    Optional<Boolean> restart() {
        return Optional.ofNullable(run).map(Run::restart);
    }

    boolean isAfter(Instant instant) {
        return at.filter(moment -> moment.instant.isAfter(instant)).isPresent();
    }
}
