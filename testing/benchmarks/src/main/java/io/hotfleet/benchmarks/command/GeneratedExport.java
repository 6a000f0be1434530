package io.hotfleet.benchmarks.command;

import io.hotfleet.stack.Failure;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// What Resource Graph tells of a large estate: some 4 KiB for each Arc machine, of which hotpatching concerns a few
/// fields. Each tenth machine has no licence; what the export does not tell leaves the others unknown.
record GeneratedExport(int machines) {
    static final int UNLICENSED_EVERY = 10;

    /// As many as stay below what one file may have.
    private static final int ROWS_A_FILE = 100_000;

    private static final String ID = "/subscriptions/11111111-2222-3333-4444-555555555555/resourceGroups/rg-hybrid"
            + "/providers/Microsoft.HybridCompute/machines/srv-%06d";
    private static final String EXTENSION = """
            {"name": "Extension%d", "type": "AzureMonitorWindowsAgent", "typeHandlerVersion": "1.30.0.0", "status": \
            {"code": "success", "level": "Information", "time": "2025-10-14T08:00:00Z", "message": "Extension Message: \
            the agent is installed and reports to its data collection rules, the last heartbeat was received in time"}}""";
    private static final String ROW = """
            {"id": "%1$s", "name": "srv-%2$06d", "type": "microsoft.hybridcompute/machines", "kind": "", "location": \
            "westeurope", "properties": {"status": "Connected", "agentVersion": "1.47.02923.1796", "osType": "windows", \
            "osSku": "Windows Server 2025 Datacenter", "osEdition": "serverdatacenter", "osVersion": "10.0.26100.6899", \
            "dnsFqdn": "srv-%2$06d.contoso.example", "detectedProperties": {"coreCount": "16", "cloudprovider": "N/A"}, \
            "osProfile": {"computerName": "srv-%2$06d", "windowsConfiguration": {"patchSettings": {"enableHotpatching": \
            true, "status": {"hotpatchEnablementStatus": "Enabled"}}}}, "licenseProfile": {"licenseStatus": "Licensed", \
            "productProfile": {"productFeatures": [{"name": "Hotpatch", "subscriptionStatus": "%3$s"}]}}, \
            "resources": [%4$s]}}""";

    private static final int EXTENSIONS = 8;

    List<Path> write() {
        List<Path> files = new ArrayList<>();
        for (int from = 0; from < machines; from += ROWS_A_FILE) {
            files.add(write(from, Math.min(machines, from + ROWS_A_FILE)));
        }
        return files;
    }

    private static Path write(int from, int to) {
        try {
            Path file = Files.createTempFile("hotfleet-bench", ".json");
            String extensions = extensions();
            try (BufferedWriter out = Files.newBufferedWriter(file)) {
                out.write("{\"data\": [\n");
                for (int i = from; i < to; i++) {
                    String licence = i % UNLICENSED_EVERY == 0 ? "Disabled" : "Enabled";
                    out.write(ROW.formatted(ID.formatted(i), i, licence, extensions));
                    out.write(i + 1 < to ? ",\n" : "\n");
                }
                out.write("]}\n");
            }
            return file;
        } catch (IOException e) {
            throw Failure.of("cannot write the export", e);
        }
    }

    private static String extensions() {
        List<String> all = new ArrayList<>();
        for (int i = 0; i < EXTENSIONS; i++) {
            all.add(EXTENSION.formatted(i));
        }
        return String.join(", ", all);
    }
}
