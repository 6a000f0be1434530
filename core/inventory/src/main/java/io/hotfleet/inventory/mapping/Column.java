package io.hotfleet.inventory.mapping;

import io.hotfleet.domain.eligibility.Fact;
import java.util.List;
import java.util.stream.Stream;

/// The meanings that only one column of a table can have: the name, a fact, or a part of the schedule.
public sealed interface Column extends Meaning {
    Column PRODUCT = new OfFact(Fact.PRODUCT);

    record OfFact(Fact fact) implements Column {
        @Override
        public String label() {
            return fact.json();
        }
    }

    enum Other implements Column {
        NAME("name"),
        CLUSTER("cluster"),
        WINDOW("window"),
        /// The first of the parts of a window.
        WINDOW_DAY("windowDay"),
        /// How the window repeats, such as "monthly", or its days in the words of Azure or Configuration Manager.
        WINDOW_RECURRENCE("windowRecurrence"),
        /// The week of the month.
        WINDOW_WEEK("windowWeek"),
        /// Days to add to the day.
        WINDOW_OFFSET("windowOffset"),
        WINDOW_START("windowStart"),
        /// Beside a column that has only the hour.
        WINDOW_START_MINUTE("windowStartMinute"),
        WINDOW_END("windowEnd"),
        WINDOW_LENGTH("windowLength"),
        /// Beside a column that has whole hours.
        WINDOW_LENGTH_MINUTES("windowLengthMinutes"),
        ZONE("zone"),
        /// No heading selects it, because a table's rings may be those of another tool.
        RING("ring"),
        /// Yes or no; completes the firmware.
        SECURE_BOOT("secureBoot"),
        /// Completes the build.
        REVISION("revision"),
        /// Whether Azure or Intune reports hotpatching as enabled.
        HOTPATCH_STATUS("hotpatchStatus"),
        /// All installed updates in one cell.
        UPDATES("updates");

        private final String label;

        Other(String label) {
            this.label = label;
        }

        @Override
        public String label() {
            return label;
        }

        /// Whether it is one of the columns that together give a window.
        public boolean isPartOfWindow() {
            return compareTo(WINDOW_DAY) >= 0 && compareTo(ZONE) <= 0;
        }
    }

    static List<Column> all() {
        return Stream.<Column>concat(
                        Stream.of(Other.values()), Fact.OF_COLUMNS.stream().map(OfFact::new))
                .toList();
    }
}
