package io.hotfleet.report;

import static io.hotfleet.report.Language.tr;

import java.util.Map;

/// What nobody knows where the answer of a gate is unknown: no failure, and not said like one.
final class UnknownGate {
    private static final Map<String, String> ASKED = Map.ofEntries(
            Map.entry("EDITION", "the edition"),
            Map.entry("BUILD", "the build"),
            Map.entry("INSTALL_OPTION", "whether it is Core or Desktop"),
            Map.entry("PLATFORM", "the platform"),
            Map.entry("IMAGE", "the image"),
            Map.entry("FIRMWARE", "the firmware"),
            Map.entry("VBS_NOT_RUNNING", "whether virtualization-based security is running"),
            Map.entry("TABLE_SIZE", "whether the hotpatch table is switched on"),
            Map.entry("ARC", "whether the Azure Arc agent is connected"),
            Map.entry("SUBSCRIPTION", "whether the subscription is active"),
            Map.entry("LICENCE", "whether the hotpatch licence is enabled"),
            Map.entry("OPT_IN", "whether it has opted in"),
            Map.entry("PATCH_MODE", "the patch mode"),
            Map.entry("EXTENSION", "whether the hotpatch extension is healthy"),
            Map.entry("BASELINE", "whether the installed update is on the hotpatch track"),
            Map.entry("UPDATE_SOURCE", "the update source"),
            Map.entry("POLICY", "whether the update policy allows hotpatches"),
            Map.entry("CHPE", "whether CHPE is switched on (Arm64)"));

    private UnknownGate() {}

    static String words(String gate) {
        return tr("nobody knows %s", tr(ASKED.getOrDefault(gate, "what it asks for")));
    }
}
