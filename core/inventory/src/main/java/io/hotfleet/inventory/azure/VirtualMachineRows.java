package io.hotfleet.inventory.azure;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.fact.FactSheet;
import io.hotfleet.inventory.fact.HotpatchStatus;
import io.hotfleet.inventory.fact.SourceField;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.Resource;
import io.hotfleet.inventory.windows.WindowsVersion;
import io.hotfleet.windows.HostName;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Virtual machines of Azure: image, security profile, patch settings and what the instance view tells of Windows.
public final class VirtualMachineRows {
    private static final String[] WINDOWS = {"osProfile", "windowsConfiguration"};
    private static final String[] PATCHING = ResourceRow.path(WINDOWS, "patchSettings");
    private static final String[] BYPASS =
            ResourceRow.path(PATCHING, "automaticByPlatformSettings", "bypassPlatformSafetyChecksOnUserSchedule");
    private final InventoryFile inventory;
    private final ResourceFacts facts = new ResourceFacts();

    public VirtualMachineRows(InventoryFile inventory) {
        this.inventory = inventory;
    }

    public void machine(Row plain) {
        ResourceRow row = ResourceRow.of(plain);
        String name = name(row);
        String sku = image(row, "sku");
        String osName = row.text("extended", "instanceView", "osName");
        osName = osName == null ? row.text("instanceView", "osName") : osName;
        String version = row.text("extended", "instanceView", "osVersion");
        version = version == null ? row.text("instanceView", "osVersion") : version;
        WindowsVersion windows = WindowsVersion.of(
                version == null ? build(sku) : version,
                null,
                osName == null ? ImageName.windows(image(row, "offer"), sku) : osName,
                null,
                null);
        Map<Fact, Object> known = facts.of(windows);
        SourceField.VM_NAME.put(known, Fact.PLATFORM, "azure");
        SourceField.VM_NAME.put(known, Fact.SUBSCRIPTION, "active");
        SourceField.VM_IMAGE.put(known, Fact.IMAGE, listed(row, sku));
        SourceField.VM_IMAGE.put(
                known,
                Fact.INSTALL_OPTION,
                inventory.images().isListed(sku) ? sku.contains("-core") ? "core" : "desktop" : null);
        SourceField.VM_FIRMWARE.put(known, Fact.FIRMWARE, firmware(row));
        SourceField.VM_PATCHING.put(known, Fact.OPT_IN, optIn(row));
        SourceField.VM_PATCHING.put(known, Fact.PATCH_MODE, patchMode(row));
        HotpatchStatus.facts(plain.cell("hotpatchStatus"), false).forEach(known::putIfAbsent);
        String hardware = ResourceFacts.identifiesNothing(row.text("vmId")) ? null : row.text("vmId");
        Resource resource = Resource.of(plain.text("name"), row.id(), isRunning(row), 0, hardware);
        inventory.resource(name, resource, FactSheet.of(known), plain.place());
        row.tell(inventory.tally());
        warn(row, name, sku, osName);
        if ("linux".equalsIgnoreCase(row.text("storageProfile", "osDisk", "osType"))) {
            inventory.leaveOut(name, Diagnostic.of(DiagnosticCode.NOT_WINDOWS));
        } else if (facts.unsupported(windows) != null) {
            inventory.leaveOut(name, facts.unsupported(windows));
        }
    }

    public static String name(ResourceRow row) {
        String host = row.text("osProfile", "computerName");
        host = host == null ? row.text("extended", "instanceView", "computerName") : host;
        String resource = row.row().text("name");
        return host == null || resource != null && HostName.isCutOff(host, resource) ? resource : host;
    }

    /// Null where the row does not tell it.
    private static Boolean isRunning(ResourceRow row) {
        String state = row.text("extended", "instanceView", "powerState", "code");
        return state == null ? null : state.equalsIgnoreCase("PowerState/running");
    }

    private static String image(ResourceRow row, String field) {
        String text = row.text("storageProfile", "imageReference", field);
        return text == null ? "" : text.toLowerCase(Locale.ROOT);
    }

    /// Null where no image is told, or not all of it: a disk that was brought along has none.
    private String listed(ResourceRow row, String sku) {
        for (String own : List.of("id", "sharedGalleryImageId", "communityGalleryImageId")) {
            if (!image(row, own).isEmpty()) {
                return "other";
            }
        }
        String publisher = image(row, "publisher");
        String offer = image(row, "offer");
        if (publisher.isEmpty() || offer.isEmpty() || sku.isEmpty()) {
            return null;
        }
        return inventory.images().isListed(publisher, offer, sku) ? "listed" : "other";
    }

    private static String build(String sku) {
        return sku.startsWith("2025-") ? "26100" : sku.startsWith("2022-") ? "20348" : null;
    }

    /// Whether a machine of generation 2 boots securely only its security profile tells.
    private static String firmware(ResourceRow row) {
        Boolean secure = row.flag("securityProfile", "uefiSettings", "secureBootEnabled");
        if (secure != null) {
            return secure ? "uefi-secure-boot" : "uefi";
        }
        String generation = row.text("extended", "instanceView", "hyperVGeneration");
        generation = generation == null ? row.text("instanceView", "hyperVGeneration") : generation;
        return "V1".equalsIgnoreCase(generation) ? "bios" : null;
    }

    /// `az vm show` writes null for a setting that was never enabled. A query may simply have omitted it.
    private static Boolean optIn(ResourceRow row) {
        boolean neverSet = row.rows(PATCHING).stream()
                .anyMatch(settings -> settings.has("enableHotpatching") && settings.value("enableHotpatching") == null);
        return neverSet ? Boolean.FALSE : row.flag(ResourceRow.path(PATCHING, "enableHotpatching"));
    }

    /// The platform patches a machine only through its agent.
    private static String patchMode(ResourceRow row) {
        String mode = row.text(ResourceRow.path(PATCHING, "patchMode"));
        Boolean agent = row.flag(ResourceRow.path(WINDOWS, "provisionVMAgent"));
        if (mode != null && !mode.equalsIgnoreCase("AutomaticByPlatform") || Boolean.FALSE.equals(agent)) {
            return "other";
        }
        return mode == null || agent == null ? null : "automatic-by-platform";
    }

    private void warn(ResourceRow row, String name, String sku, String osName) {
        boolean optIn = Boolean.TRUE.equals(row.flag(ResourceRow.path(PATCHING, "enableHotpatching")));
        if (optIn && Boolean.TRUE.equals(row.flag(BYPASS))) {
            inventory.note(
                    Diagnostic.of(DiagnosticCode.SAFETY_CHECKS_BYPASSED),
                    name,
                    row.row().place());
        }
        List<String> years = List.of("2022", "2025");
        for (String year : years) {
            if (sku.startsWith(year + "-") && osName != null && !osName.contains(year)) {
                inventory.note(
                        Diagnostic.of(DiagnosticCode.IMAGE_VERSION_DIFFERS, sku, osName),
                        name,
                        row.row().place());
            }
        }
    }
}
