package io.hotfleet.report;

import static io.hotfleet.report.Language.tr;

import io.hotfleet.report.Report.Eligibility;
import io.hotfleet.report.Report.MachineLine;
import io.hotfleet.report.Report.WorkItem;
import io.hotfleet.report.Section.Block;
import io.hotfleet.report.Section.Bullets;
import io.hotfleet.report.Section.Column;
import io.hotfleet.report.Section.Command;
import io.hotfleet.report.Section.Paragraph;
import io.hotfleet.report.Section.Row;
import io.hotfleet.report.Section.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// What is known of the fleet itself: gates, work list, machines, warnings, assumptions.
final class FleetSections {
    static final String WAIT_FOR_BASELINE = "WAIT_FOR_BASELINE";

    static final int MACHINES_MAX = 200;
    private static final int INPUTS_MAX = 50;
    private static final int NAMES_MAX = 10;
    /// What no command does: another edition, image or place, or other firmware.
    private static final Set<String> BY_HAND = Set.of(
            "USE_AN_ELIGIBLE_EDITION",
            "USE_A_RELEASED_BUILD",
            "USE_A_BUILD_THAT_HOTPATCHES",
            "INSTALL_A_NEWER_BUILD",
            "USE_A_CORE_OR_HOTPATCH_IMAGE",
            "USE_A_SUPPORTED_PLATFORM",
            "REDEPLOY_FROM_A_LISTED_IMAGE",
            "CONVERT_TO_UEFI");
    private static final Map<String, String> REMEDIES = Map.ofEntries(
            Map.entry("ENABLE_VBS", "Switch on VBS"),
            Map.entry("ENABLE_SECURE_BOOT", "Switch on Secure Boot"),
            Map.entry("SET_TABLE_SIZE", "Switch on the hotpatch table"),
            Map.entry("DISABLE_CHPE", "Switch off CHPE"),
            Map.entry("CONNECT_ARC", "Connect the Azure Arc agent"),
            Map.entry("ATTACH_SUBSCRIPTION", "Attach a subscription"),
            Map.entry("ENABLE_LICENCE", "Enable the hotpatch licence"),
            Map.entry("OPT_IN", "Opt in to hotpatches"),
            Map.entry("SET_PATCH_MODE", "Set the patch mode"),
            Map.entry("REPAIR_EXTENSION", "Repair the extension"),
            Map.entry("CHANGE_UPDATE_SOURCE", "Change the update source"),
            Map.entry("ALLOW_HOTPATCH_POLICY", "Allow hotpatches by policy"),
            Map.entry("USE_AN_ELIGIBLE_EDITION", "Use an edition that hotpatches"),
            Map.entry("USE_A_RELEASED_BUILD", "Use a released build"),
            Map.entry("USE_A_BUILD_THAT_HOTPATCHES", "Use a build that hotpatches"),
            Map.entry("INSTALL_A_NEWER_BUILD", "Install a newer build"),
            Map.entry("USE_A_CORE_OR_HOTPATCH_IMAGE", "Use a Core image"),
            Map.entry("USE_A_SUPPORTED_PLATFORM", "Use another platform"),
            Map.entry("REDEPLOY_FROM_A_LISTED_IMAGE", "Redeploy from a listed image"),
            Map.entry("CONVERT_TO_UEFI", "Convert to UEFI"),
            Map.entry("FIND_OUT_EDITION", "Find out the edition"),
            Map.entry("FIND_OUT_BUILD", "Find out the build"),
            Map.entry("FIND_OUT_INSTALL_OPTION", "Find out Core or Desktop"),
            Map.entry("FIND_OUT_PLATFORM", "Find out the platform"),
            Map.entry("FIND_OUT_IMAGE", "Find out the image"),
            Map.entry("FIND_OUT_FIRMWARE", "Find out the firmware"),
            Map.entry("FIND_OUT_VBS", "Find out whether VBS runs"),
            Map.entry("FIND_OUT_TABLE_SIZE", "Find out the hotpatch table"),
            Map.entry("FIND_OUT_ARC", "Find out about Azure Arc"),
            Map.entry("FIND_OUT_SUBSCRIPTION", "Find out the subscription"),
            Map.entry("FIND_OUT_LICENCE", "Find out the licence"),
            Map.entry("FIND_OUT_OPT_IN", "Find out the opt-in"),
            Map.entry("FIND_OUT_PATCH_MODE", "Find out the patch mode"),
            Map.entry("FIND_OUT_EXTENSION", "Find out the extension"),
            Map.entry("FIND_OUT_UPDATE_SOURCE", "Find out the update source"),
            Map.entry("FIND_OUT_POLICY", "Find out the update policy"),
            Map.entry("FIND_OUT_CHPE", "Find out about CHPE"),
            Map.entry("FIND_OUT_KB", "Find out which update is installed"),
            Map.entry("CATCH_UP", "Wait for the next hotpatch month"),
            Map.entry("INSTALL_BASELINE", "Install the missed baseline"),
            Map.entry(WAIT_FOR_BASELINE, "Wait for the next baseline"));

    private FleetSections() {}

    static Section gates(Eligibility eligibility, int servers) {
        Paragraph counts = new Paragraph(tr(
                "All gates passed: %s of %s. Blocked: %s. Unknown: %s.",
                Words.count(eligibility.eligible()),
                Words.counted(servers, "server"),
                Words.count(eligibility.blocked()),
                Words.count(eligibility.unknown())));
        Section section = Section.of("gates", tr("Who can hotpatch"), counts);
        if (eligibility.byGate().isEmpty()) {
            return section;
        }
        List<Row> rows = new ArrayList<>();
        eligibility.byGate().forEach((gate, count) -> {
            int unknown = eligibility.unknownByGate().getOrDefault(gate, 0);
            if (count > unknown) {
                rows.add(Row.of(gate, Words.gate(gate), Words.count(count - unknown)));
            }
            if (unknown > 0) {
                rows.add(Row.of(gate, UnknownGate.words(gate), Words.count(unknown)));
            }
        });
        List<Column> columns =
                List.of(Column.text(tr("Gate")), Column.wrapped(tr("Meaning")), Column.number(tr("Servers")));
        String caption = tr(
                "Each server counts once, under the first gate that it does not pass%s",
                (eligibility.unknown() > 0 ? tr(" or whose answer is unknown.") : "."));
        return section.with(List.of(new Table(caption, columns, rows)));
    }

    static Section workList(List<WorkItem> items) {
        if (items.isEmpty()) {
            return Section.of("work", tr("Work list"), new Paragraph(tr("Nothing to do.")));
        }
        List<Column> columns = List.of(
                Column.text(tr("Remedy")),
                Column.text(tr("Restart")),
                Column.number(tr("Servers")),
                Column.wrapped(tr("Names")));
        List<Row> rows = items.stream()
                .map(item -> Row.of(remedy(item.remedy()), restart(item), Words.count(item.machines()), names(item)))
                .toList();
        List<Block> commands = items.stream()
                .filter(item -> item.command() != null && !item.command().isBlank())
                .map(item -> (Block) new Command(remedy(item.remedy()) + ":", item.command()))
                .toList();
        return Section.of("work", tr("Work list"), new Table("", columns, rows)).with(commands);
    }

    /// Who waits for a baseline restarts with every update until then.
    private static String restart(WorkItem item) {
        return item.restart()
                ? tr("yes")
                : item.remedy().equals(WAIT_FOR_BASELINE)
                        ? tr("with each update")
                        : BY_HAND.contains(item.remedy()) ? tr("by hand") : tr("no");
    }

    /// Machines that need attention first.
    static Section machines(List<MachineLine> machines) {
        List<Column> columns = List.of(
                Column.wrapped(tr("Server")),
                Column.wrapped(tr("Cluster")),
                Column.text(tr("Product")),
                Column.text(tr("Status")),
                Column.wrapped(tr("Gates not passed")),
                Column.number(tr("Restarts")));
        List<Row> rows = machines.stream()
                .sorted(Comparator.comparing(machine -> machine.status().equals("ELIGIBLE")))
                .limit(MACHINES_MAX)
                .map(machine -> Row.of(
                        machine.name(),
                        machine.cluster() == null ? "" : machine.cluster(),
                        machine.product(),
                        tr(machine.status().toLowerCase(Locale.ROOT)),
                        String.join(", ", machine.gates()),
                        StrategySections.triple(machine.restarts())))
                .toList();
        Section section = Section.of("servers", tr("Servers"), new Paragraph(tr(StrategySections.TRIPLE)));
        List<Block> blocks = new ArrayList<>();
        if (machines.size() > MACHINES_MAX) {
            blocks.add(new Paragraph(tr(
                    "The first %s of %s servers, those that cannot hotpatch first; the JSON report has all.",
                    MACHINES_MAX, Words.count(machines.size()))));
        }
        blocks.add(new Table("", columns, rows));
        return section.with(blocks);
    }

    static Section warnings(List<String> warnings) {
        return Section.of(
                "warnings", tr("Warnings"), warnings.isEmpty() ? new Paragraph(tr("None.")) : new Bullets(warnings));
    }

    /// Every file, so that none is passed over in silence.
    static Section inputs(List<String> inputs) {
        List<String> shown = inputs.stream().limit(INPUTS_MAX).toList();
        Section section = Section.of("inputs", tr("What was read"), new Bullets(shown));
        int more = inputs.size() - shown.size();
        return more == 0
                ? section
                : section.with(List.of(new Paragraph(
                        tr("And %s more; the JSON report has a line for each.", Words.counted(more, "file")))));
    }

    static Section assumptions(Map<String, Object> assumptions) {
        List<Row> rows = assumptions.entrySet().stream()
                .map(assumption -> Row.of(assumption.getKey(), value(assumption.getValue())))
                .toList();
        return Section.of(
                "assumptions",
                tr("Assumptions"),
                new Paragraph(
                        tr("Assumed, not measured. A duration is a median that is drawn around, unless it is fixed. "
                                + "Change them in the fleet file under assumptions.")),
                new Table("", List.of(Column.text(tr("Assumption")), Column.wrapped(tr("Value"))), rows));
    }

    /// The code itself where it is not known here, so that a remedy of a newer service is still shown.
    static String remedy(String code) {
        return tr(REMEDIES.getOrDefault(code, code));
    }

    private static String names(WorkItem item) {
        List<String> shown = item.names().stream().limit(NAMES_MAX).toList();
        int rest = item.machines() - shown.size();
        return String.join(", ", shown) + (rest > 0 ? tr(" and %s more", Words.count(rest)) : "");
    }

    private static String value(Object value) {
        if (value instanceof Map<?, ?> parts) {
            List<String> texts = new ArrayList<>();
            parts.forEach((key, part) -> texts.add(key + " " + value(part)));
            return String.join(", ", texts);
        }
        return String.valueOf(value);
    }
}
