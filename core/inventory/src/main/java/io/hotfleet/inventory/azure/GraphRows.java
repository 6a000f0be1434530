package io.hotfleet.inventory.azure;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Installed.Update;
import io.hotfleet.domain.message.InputText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.fact.FactSheet;
import io.hotfleet.inventory.fact.FactValues;
import io.hotfleet.inventory.fact.HotpatchStatus;
import io.hotfleet.inventory.fact.SourceField;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.Resource;
import io.hotfleet.inventory.windows.HotFixRows;
import io.hotfleet.inventory.windows.WindowsVersion;
import io.hotfleet.windows.HostName;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Reads Arc machines and the child resources of machines. [SourceField] lists what each field proves.
public final class GraphRows {
    private static final String HOTPATCH_EXTENSION = "windowshotpatch";
    private static final int DAY_CHARS = "2025-10-14".length();

    private final InventoryFile inventory;
    private final ResourceFacts facts = new ResourceFacts();
    private boolean lacksKind;

    public GraphRows(InventoryFile inventory) {
        this.inventory = inventory;
    }

    public void machine(Row plain) {
        ResourceRow row = ResourceRow.of(plain);
        String name = name(row);
        WindowsVersion version = WindowsVersion.of(
                row.text("osVersion"),
                row.text("osEdition"),
                row.text("osSku"),
                row.number("detectedProperties", "productType"),
                null);
        Map<Fact, Object> known = facts.of(version);
        SourceField.ARC_STATUS.put(known, Fact.ARC, arc(row, name));
        platform(row, known);
        SourceField.ARC_RESOURCE.put(known, Fact.SUBSCRIPTION, "active");
        new ArcEnrolment(known, note -> inventory.note(note, name, plain.place())).machine(row);
        HotpatchStatus.facts(plain.cell("hotpatchStatus"), true).forEach(known::putIfAbsent);
        SourceField.ARC_CORES.put(known, Fact.CORES, cores(row));
        SourceField.ARC_FIRMWARE.put(
                known, Fact.FIRMWARE, "bios".equalsIgnoreCase(row.text("firmwareProfile", "type")) ? "bios" : null);
        inventory.resource(name, resource(row, name), FactSheet.of(known), plain.place());
        row.tell(inventory.tally());
        if ("linux".equalsIgnoreCase(row.text("osType")) || "linux".equalsIgnoreCase(row.text("osName"))) {
            inventory.leaveOut(name, Diagnostic.of(DiagnosticCode.NOT_WINDOWS));
        } else if (facts.unsupported(version) != null) {
            inventory.leaveOut(name, facts.unsupported(version));
        }
    }

    /// The host's name and domain; the resource's own name only where the agent told neither, or cut it off.
    public static String name(ResourceRow row) {
        String host = row.text("osProfile", "computerName");
        for (String field : List.of("dnsFqdn", "machineFqdn", "adFqdn")) {
            String full = row.text(field);
            if (full != null && full.indexOf('.') > 0 && !InventoryFile.isAddress(full)) {
                String label = full.substring(0, full.indexOf('.'));
                return label.equalsIgnoreCase(host) ? host + full.substring(full.indexOf('.')) : full;
            }
        }
        String resource = row.row().text("name");
        if (host == null || InventoryFile.isAddress(host)) {
            return resource;
        }
        return resource != null && HostName.isCutOff(host, resource) ? resource : host;
    }

    private Resource resource(ResourceRow row, String name) {
        String hardware = row.text("vmUuid") == null ? row.text("vmId") : row.text("vmUuid");
        if (ResourceFacts.identifiesNothing(hardware)) {
            inventory.note(
                    Diagnostic.of(DiagnosticCode.HARDWARE_ID_PLACEHOLDER, hardware),
                    name,
                    row.row().place());
            hardware = null;
        }
        return Resource.of(
                row.row().text("name"),
                row.id(),
                row.text("status") == null ? null : "connected".equalsIgnoreCase(row.text("status")),
                seconds(row.text("lastStatusChange")),
                hardware);
    }

    private static long seconds(String moment) {
        try {
            return moment == null ? 0 : OffsetDateTime.parse(moment).toEpochSecond();
        } catch (DateTimeParseException e) {
            return 0;
        }
    }

    private String arc(ResourceRow row, String name) {
        String status = row.text("status");
        if (status == null) {
            return null;
        }
        return switch (status.toLowerCase(Locale.ROOT)) {
            case "connected" -> "connected";
            case "disconnected", "error", "awaitingconnection", "expired" -> "disconnected";
            default -> {
                inventory.note(
                        Diagnostic.of(DiagnosticCode.STATUS_UNRECOGNISED, "status", status, Fact.ARC.json()),
                        name,
                        row.row().place());
                yield null;
            }
        };
    }

    /// A guest on Azure Local has the kind HCI, or the provider AzSHCI if its agent was installed manually. A row
    /// without the column `kind` may be such a guest.
    private void platform(ResourceRow row, Map<Fact, Object> known) {
        List<String> clouds = Stream.of(
                        row.text("detectedProperties", "cloudprovider"), row.text("cloudMetadata", "provider"))
                .filter(Objects::nonNull)
                .map(cloud -> cloud.toLowerCase(Locale.ROOT))
                .toList();
        if ("HCI".equalsIgnoreCase(row.row().text("kind")) || clouds.contains("azshci")) {
            SourceField.ARC_CLOUD.put(known, Fact.PLATFORM, "azure-local");
            return;
        }
        for (String cloud : clouds) {
            switch (cloud) {
                case "azure" -> SourceField.ARC_CLOUD.put(known, Fact.PLATFORM, "azure");
                case "aws", "gcp", "oci" -> SourceField.ARC_CLOUD.put(known, Fact.PLATFORM, "other-cloud");
                default -> {
                    if (row.row().has("kind")) {
                        String platform = cloud.equals("n/a") ? "on-premises" : "other-cloud";
                        SourceField.ARC_NO_CLOUD.put(known, Fact.PLATFORM, platform);
                    } else if (!lacksKind) {
                        lacksKind = true;
                        inventory.note(Diagnostic.of(DiagnosticCode.KIND_COLUMN_MISSING));
                    }
                }
            }
        }
    }

    private static Integer cores(ResourceRow row) {
        Integer detected = row.number("detectedProperties", "coreCount");
        if (detected != null) {
            return FactValues.plausibleCores(detected);
        }
        int cores = 0;
        for (Row processor : row.rows("hardwareProfile", "processors")) {
            Integer number = processor.number("numberOfCores");
            cores += number == null ? 0 : number;
        }
        return FactValues.plausibleCores(cores);
    }

    /// A licence profile as a resource of its own.
    public void licence(Row row) {
        String machine = machineId(row);
        String name = machine.substring(machine.lastIndexOf('/') + 1);
        Map<Fact, Object> known = new EnumMap<>(Fact.class);
        new ArcEnrolment(known, note -> inventory.note(note, name, row.place())).licenceProfile(row);
        inventory.joined(machine, FactSheet.of(known), row.place());
    }

    /// An update of one of Update Manager's runs; what it only assessed or could not install tells nothing.
    public void patch(Row row) {
        String kb = row.text("properties", "kbId");
        String number = kb == null ? "" : kb.toUpperCase(Locale.ROOT).replaceFirst("^KB", "");
        if (!"Installed".equalsIgnoreCase(row.text("properties", "installationState"))
                || !number.matches("[0-9]{6,8}")) {
            inventory.tally().passedOver(InputText.RESOURCES_NOT_INSTALLED.of(ResourceType.name(row)));
            return;
        }
        String title = row.text("properties", "patchName");
        if (title != null && HotFixRows.isOfOtherProduct(title)) {
            inventory.tally().passedOver(InputText.UPDATES_OF_OTHER_PRODUCTS.of());
            return;
        }
        LocalDate on = day(row.text("properties", "lastModifiedDateTime"));
        Update update = new Update("KB" + number, true, on);
        inventory.joined(machineId(row), FactSheet.of(Map.of(Fact.UPDATES, List.of(update))), row.place());
    }

    private static LocalDate day(String moment) {
        try {
            return moment == null || moment.length() < DAY_CHARS
                    ? null
                    : LocalDate.parse(moment.substring(0, DAY_CHARS));
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    /// The extension that hotpatches a virtual machine; every other one tells nothing.
    public void extension(Row row) {
        String kind = String.valueOf(row.text("properties", "publisher")) + "." + row.text("properties", "type");
        if (!kind.toLowerCase(Locale.ROOT).startsWith("microsoft.cplat.core." + HOTPATCH_EXTENSION)) {
            inventory.tally().passedOver(Message.verbatim(ResourceType.name(row)));
            return;
        }
        String state =
                String.valueOf(row.text("properties", "provisioningState")).toLowerCase(Locale.ROOT);
        Map<Fact, Object> known = new EnumMap<>(Fact.class);
        SourceField.VM_EXTENSION.put(
                known,
                Fact.EXTENSION,
                state.equals("succeeded") ? "healthy" : state.equals("failed") ? "missing" : null);
        inventory.joined(machineId(row), FactSheet.of(known), row.place());
    }

    /// The id of the machine below which a row lies.
    public static String machineId(Row row) {
        String id = row.text("id");
        String lower = id == null ? "" : id.toLowerCase(Locale.ROOT);
        for (String machines : List.of("/machines/", "/virtualmachines/")) {
            int name = lower.lastIndexOf(machines);
            int end = name < 0 ? -1 : lower.indexOf('/', name + machines.length());
            if (end > 0) {
                return id.substring(0, end);
            }
        }
        throw row.place().invalid("has no id; a child resource needs the id that contains its machine");
    }
}
