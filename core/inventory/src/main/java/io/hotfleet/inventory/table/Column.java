package io.hotfleet.inventory.table;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.fact.FactNames;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// What a column of a table of machines contains.
public sealed interface Column {
    /// Columns by the [Headings#key] of their heading, in order of preference.
    Map<String, Column> BY_HEADING = byHeading();

    Column PRODUCT = new OfFact(Fact.PRODUCT);

    /// The name that `--column` and messages use.
    String label();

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
        /// [WindowColumns] finds the parts of a window.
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
    }

    static List<Column> all() {
        return Stream.<Column>concat(
                        Stream.of(Other.values()), Fact.OF_COLUMNS.stream().map(OfFact::new))
                .toList();
    }

    private static Map<String, Column> byHeading() {
        Map<String, Column> all = new LinkedHashMap<>();
        Headings.MACHINE.forEach(key -> all.put(key, Other.NAME));
        Stream.of("cluster", "failovercluster", "clustername", "wsfc").forEach(key -> all.put(key, Other.CLUSTER));
        Stream.of("window", "maintenancewindow", "wartungsfenster", "patchwindow", "patchfenster")
                .forEach(key -> all.put(key, Other.WINDOW));
        Stream.of("secureboot", "sichererstart", "efisecureboot", "securebootstate", "sichererstartzustand")
                .forEach(key -> all.put(key, Other.SECURE_BOOT));
        Stream.of("ubr", "osbuildrevision", "buildrevision", "updatebuildrevision", "osrevision")
                .forEach(key -> all.put(key, Other.REVISION));
        Stream.of(
                        "hotpatch",
                        "hotpatching",
                        "hotpatchstatus",
                        "hotpatchingstatus",
                        "hotpatchenablementstatus",
                        "hotpatchenabled",
                        "hotpatchaktiviert",
                        "enablehotpatching",
                        "hotpatchenrollment",
                        "hotpatchenrolment",
                        "hotpatchenrollmentstatus")
                .forEach(key -> all.put(key, Other.HOTPATCH_STATUS));
        Stream.of("hotfixs", "hotfixes", "installedhotfixes", "installedkbs")
                .forEach(key -> all.put(key, Other.UPDATES));
        FactNames.BY_KEY.forEach((key, fact) -> all.put(key, new OfFact(fact)));
        return Collections.unmodifiableMap(all);
    }
}
