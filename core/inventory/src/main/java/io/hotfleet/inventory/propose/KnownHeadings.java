package io.hotfleet.inventory.propose;

import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.fact.FactNames;
import io.hotfleet.inventory.imported.Dialect;
import io.hotfleet.inventory.imported.RowKind;
import io.hotfleet.inventory.imported.WindowsUpdateRow;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.Column.Other;
import io.hotfleet.inventory.mapping.ToolExport;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The headings that say what a column is, or which tool has written a table, as [Headings#key] returns them.
public final class KnownHeadings {
    /// Columns by the [Headings#key] of their heading, in order of preference.
    static final Map<String, Column> BY_HEADING = byHeading();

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
        FactNames.BY_KEY.forEach((key, fact) -> all.put(key, new Column.OfFact(fact)));
        return Collections.unmodifiableMap(all);
    }

    /// The headings that only this tool writes.
    private static final Map<ToolExport, List<String>> MARKS = new EnumMap<>(Map.of(
            ToolExport.RVTOOLS,
            words("osaccordingtothevmwaretools osaccordingtotheconfigurationfile"),
            ToolExport.UPDATE_MANAGER,
            words("patchorchestration periodicassessment patchorchestrierung regelmaessigebewertung"),
            ToolExport.WSUS,
            words("fulldomainname laststatusreport letzterstatusbericht lastreportedstatustime"),
            ToolExport.INTUNE,
            words(
                    "skufamily lastcheckin letztercheckin letzteseinchecken lastsyncdatetime azureaddeviceid primaryuserupn"),
            ToolExport.CONFIGURATION_MANAGER,
            words(
                    "deviceos deviceosbuild operatingsystemnameandversion operatingsystemnameand0 netbiosname0 clientactivity"
                            + " clientaktivitaet"),
            ToolExport.ACTIVE_DIRECTORY,
            words("distinguishedname samaccountname dnshostname")));

    private KnownHeadings() {}

    public static Optional<ToolExport> tool(Collection<String> keys) {
        return MARKS.entrySet().stream()
                .filter(tool -> !Collections.disjoint(tool.getValue(), keys))
                .map(Map.Entry::getKey)
                .filter(tool -> !Collections.disjoint(tool.names(), keys))
                .findFirst();
    }

    private static List<String> words(String keys) {
        return List.of(keys.split(" ", -1));
    }

    /// Whether a known command or tool writes objects with these fields.
    ///
    /// @param fields each with its first value
    static boolean areOfTool(Map<String, String> fields) {
        List<String> written = List.copyOf(fields.keySet());
        Set<String> lower =
                written.stream().map(field -> field.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
        return RowKind.ofKeys(lower) != null
                || WindowsUpdateRow.hasFields(lower)
                || Dialect.of(written).isPresent()
                || tool(written.stream().map(Headings::key).toList()).isPresent()
                || !ToolColumns.in(written).isEmpty()
                || !Collections.disjoint(lower, PlainRows.OF_VIRTUAL_MACHINES)
                || Header.hasResources(new Line(1, written), List.of(new Line(2, List.copyOf(fields.values()))));
    }
}
