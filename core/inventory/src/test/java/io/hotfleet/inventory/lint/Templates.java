package io.hotfleet.inventory.lint;

import io.hotfleet.inventory.Sources;
import java.util.List;

/// Files to lint, and what is found in them.
public final class Templates {
    private static final String IMAGE = """
            "storageProfile": {"imageReference": {"publisher": "MicrosoftWindowsServer", "offer": "WindowsServer",
              "sku": "2025-datacenter-azure-edition-core"}}""";
    public static final String SECURE = """
            "securityProfile": {"securityType": "TrustedLaunch", "uefiSettings": {"secureBootEnabled": true}}""";
    private static final String PATCHED = """
            "osProfile": {"windowsConfiguration": {"provisionVMAgent": true, "enableAutomaticUpdates": true,
              "patchSettings": {"enableHotpatching": true, "patchMode": "AutomaticByPlatform"}}}""";
    /// Properties of a machine that hotpatches.
    public static final String GOOD = IMAGE + "," + SECURE + "," + PATCHED;

    private Templates() {}

    public static String template(String properties) {
        return """
                {"$schema": "https://schema.management.azure.com/schemas/2019-04-01/deploymentTemplate.json#",
                 "resources": [%s]}""".formatted(vm(properties));
    }

    public static String vm(String properties) {
        return """
                {"type": "Microsoft.Compute/virtualMachines", "name": "web-1", "properties": {%s}}""".formatted(properties);
    }

    public static List<String> rules(LintReport report) {
        return report.findings().stream().map(Finding::rule).distinct().toList();
    }

    public static LintReport lint(String name, String content) {
        return LintReport.of(List.of(Sources.text(name, content)), Sources.IMAGES);
    }
}
