package io.hotfleet.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.report.check.CheckReport.MachineLine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Removing evidence never turns unknown into eligible, or into a prescribed change. `-Dinventory.seed=17` replays one.
///
/// Each seed describes machines truthfully, with the misleading fields that real outputs have. Their fields and files
/// are then removed one by one, and each result is compared with the one before.
@Tag("seeds")
@Tag("thorough")
class EvidencePropertiesTest {
    private static final Assessments ASSESSMENTS = new Assessments(VendorFiles.shipped());
    private static final Instant AT = Instant.parse("2026-11-30T00:00:00Z");
    private static final int MACHINES_PER_SEED = 4;
    private static final Set<String> NO_CHANGE = Set.of("WAIT_FOR_BASELINE", "UPDATE_CATALOGUE");

    /// These identify a row or a feature. Azure omits `productProfile` if a machine was never enrolled, so its absence
    /// is evidence too.
    private static final List<String> STAY = List.of(
            "id",
            "name",
            "type",
            "properties",
            "productProfile",
            "productFeatures",
            "ComputerName",
            "PSComputerName",
            "CsDNSHostName",
            "CSName",
            "HotFixID");

    /// The revision, and the updates that lead to it; the catalogue lacks KB5139990.
    private static final List<String> HISTORIES = List.of(
            "33650 KB5126646",
            "33730 KB5126646 KB5131077",
            "33730 KB5126646 KB5131077 KB5139990",
            "33822 KB5126646 KB5131080",
            "33990 KB5126646 KB5131077 KB5139990");

    static LongStream seeds() {
        return InventoryPropertiesTest.seeds();
    }

    static boolean changesNoMachine(String remedy) {
        return remedy.startsWith("FIND_OUT_") || NO_CHANGE.contains(remedy);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void removingEvidenceNeverMakesAMachineEligibleOrPrescribesAChange(long seed) {
        Random random = new Random(seed);
        for (int machine = 0; machine < MACHINES_PER_SEED; machine++) {
            List<List<ObjectNode>> files = exports(random);
            List<Runnable> removals = new ArrayList<>();
            for (List<ObjectNode> file : files) {
                removals.add(file::clear);
                file.forEach(row -> removals.addAll(RandomInventory.removals(row, STAY)));
            }
            Collections.shuffle(removals, random);
            MachineLine before = check(files);
            for (Runnable removal : removals) {
                String was = files.toString();
                removal.run();
                MachineLine after = check(files);
                if (!before.status().equals("ELIGIBLE")) {
                    assertThat(after.status()).as("%s%nbecame%n%s", was, files).isNotEqualTo("ELIGIBLE");
                }
                assertThat(after.remedies())
                        .as("%s%nbecame%n%s", was, files)
                        .filteredOn(remedy -> !changesNoMachine(remedy))
                        .isSubsetOf(before.remedies());
                before = after;
            }
        }
    }

    private static MachineLine check(List<List<ObjectNode>> files) {
        List<Source> sources = new ArrayList<>(List.of(Sources.text("names.csv", "name;vbs\nA;\n")));
        for (int i = 0; i < files.size(); i++) {
            // A row with nothing but its name is not recognised, which is not the subject here.
            List<ObjectNode> rows =
                    files.get(i).stream().filter(row -> row.size() > 1).toList();
            if (!rows.isEmpty()) {
                sources.add(Sources.text(i + ".json", rows.toString()));
            }
        }
        // Confirm-SecureBootUEFI has a single value, and the firmware is sound on every machine here.
        sources.add(Sources.text("A.secureboot.txt", "True"));
        return ASSESSMENTS.check(sources, false, AT).machines().getFirst();
    }

    /// Mostly the first choice, so that many machines are one step away from eligible.
    @SafeVarargs
    private static <T> T pick(Random random, T... choices) {
        return choices[random.nextInt(4) > 0 ? 0 : random.nextInt(choices.length)];
    }

    private static List<List<ObjectNode>> exports(Random random) {
        String edition = pick(random, "ServerStandard", "ServerDatacenter", "ServerTurbine");
        List<String> history =
                List.of(HISTORIES.get(random.nextInt(HISTORIES.size())).split(" "));
        int vbs = pick(random, 2, 1, 0);
        String services = vbs == 2 && random.nextBoolean() ? "[2]" : "[0]";
        String enablement = pick(random, "Enabled", "Disabled", "PendingEvaluation", "ActionRequired");
        String error = enablement.equals("ActionRequired") && vbs != 2 ? "{\"code\": \"VbsNotRunning\"}" : "null";
        List<ObjectNode> updates = new ArrayList<>();
        for (int i = 1; i < history.size(); i++) {
            updates.addAll(rows("""
                    {"CSName": "A", "HotFixID": "%s", "InstalledOn": "2026-11-2%d"}""", history.get(i), i));
        }
        return List.of(
                rows(
                        """
                        {"id": "/s/providers/Microsoft.HybridCompute/machines/A", "name": "A", "kind": "",
                         "type": "microsoft.hybridcompute/machines", "properties": {"status": "%s", "osEdition": "%s",
                          "osVersion": "10.0.26100.%s", "detectedProperties": {"cloudprovider": "%s"},
                          "licenseProfile": {"licenseStatus": "Licensed", "productProfile": {"productFeatures":
                           [{"name": "Hotpatch", "subscriptionStatus": "%s"}]}},
                          "osProfile": {"windowsConfiguration": {"patchSettings": {"enableHotpatching": %s,
                           "status": {"hotpatchEnablementStatus": "%s", "error": %s}}}}}}""",
                        pick(random, "Connected", "Disconnected"),
                        edition,
                        history.getFirst(),
                        pick(random, "N/A", "AzSHCI", "AWS"),
                        pick(random, "Enabled", "Disabled", "Enabling", "Failed"),
                        !enablement.equals("Disabled"),
                        enablement,
                        error),
                rows(
                        """
                        {"ComputerName": "A", "CurrentBuild": "26100", "UBR": %s, "EditionID": "%s",
                         "PROCESSOR_ARCHITECTURE": "AMD64", "HotPatchTableSize": %s, "UseWUServer": %s,
                         "UseUpdateClassPolicySource": %s, "SetPolicyDrivenUpdateSourceForQualityUpdates": %s}""",
                        history.getFirst(),
                        edition,
                        pick(random, "4096", "2000", "0", "null"),
                        random.nextBoolean() ? "1" : "null",
                        pick(random, "1", "0", "null"),
                        pick(random, "0", "1", "null")),
                rows("""
                        {"CsDNSHostName": "A", "WindowsEditionId": "%s", "OsBuildNumber": "26100",
                         "DeviceGuardSmartStatus": %d, "DeviceGuardSecurityServicesRunning": %s}""", edition, random.nextBoolean() ? 0 : vbs, services),
                rows("""
                        {"PSComputerName": "A", "VirtualizationBasedSecurityStatus": %d, "SecurityServicesRunning": %s}""", vbs, services),
                updates);
    }

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not on the class path.
    private static List<ObjectNode> rows(String template, Object... values) {
        return new ArrayList<>(List.of((ObjectNode) RandomInventory.tree(template.formatted(values))));
    }
}
