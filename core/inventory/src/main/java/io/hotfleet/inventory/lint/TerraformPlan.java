package io.hotfleet.inventory.lint;

import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.document.ValueReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Resources as `terraform show -json` tells them of a plan or a state: with the provider's defaults filled in. What is
/// known only after the plan is applied is not there.
final class TerraformPlan {
    private static final int MODULES_DEEP_MAX = 20;
    private static final Map<String, LintedResource.Kind> KINDS = Map.of(
            "azurerm_windows_virtual_machine", LintedResource.Kind.VIRTUAL_MACHINE,
            "azurerm_windows_virtual_machine_scale_set", LintedResource.Kind.SCALE_SET,
            "azurerm_orchestrated_virtual_machine_scale_set", LintedResource.Kind.SCALE_SET);
    private static final Map<Setting, List<String>> ATTRIBUTES = Map.ofEntries(
            Map.entry(Setting.OPT_IN, List.of("hotpatching_enabled")),
            Map.entry(Setting.PATCH_MODE, List.of("patch_mode")),
            Map.entry(Setting.BYPASS, List.of("bypass_platform_safety_checks_on_user_schedule_enabled")),
            Map.entry(Setting.REBOOT, List.of("reboot_setting")),
            Map.entry(Setting.AGENT, List.of("provision_vm_agent")),
            Map.entry(Setting.AUTOMATIC_UPDATES, List.of("automatic_updates_enabled", "enable_automatic_updates")),
            Map.entry(Setting.IMAGE_ID, List.of("source_image_id")),
            Map.entry(Setting.PUBLISHER, List.of("publisher")),
            Map.entry(Setting.OFFER, List.of("offer")),
            Map.entry(Setting.SKU, List.of("sku")),
            Map.entry(Setting.SECURE_BOOT, List.of("secure_boot_enabled")));
    private static final Set<Setting> OF_IMAGE = Set.of(Setting.PUBLISHER, Setting.OFFER, Setting.SKU);
    private static final Set<String> AZAPI = Set.of("azapi_resource", "azapi_update_resource");
    private static final String UNIFORM = "azurerm_windows_virtual_machine_scale_set";

    private final LintedResources resources;

    TerraformPlan(LintedResources resources) {
        this.resources = resources;
    }

    /// @param values `planned_values` of a plan, `values` of a state
    void read(Row values) {
        values.rows("root_module").forEach(module -> module(module, 0));
    }

    private void module(Row module, int depth) {
        if (depth > MODULES_DEEP_MAX) {
            throw module.place().invalid("lies more than " + MODULES_DEEP_MAX + " modules deep");
        }
        module.rows("resources").forEach(this::resource);
        module.rows("child_modules").forEach(child -> module(child, depth + 1));
    }

    private void resource(Row resource) {
        String type = resource.text("type");
        Row values = resource.rows("values").stream().findFirst().orElse(null);
        if (type == null || values == null || "data".equals(resource.text("mode"))) {
            resources.passOver(type == null ? "without type" : type);
            return;
        }
        if (AZAPI.contains(type)) {
            azapi(resource, values, type.equals("azapi_resource"));
            return;
        }
        LintedResource.Kind kind = KINDS.get(type);
        if (kind == null) {
            resources.passOver(type);
            return;
        }
        LintedResourceBuilder builder = new LintedResourceBuilder(kind, resource.text("address"), resource.place());
        ATTRIBUTES.forEach((setting, names) -> builder.tell(setting, attribute(values, setting, names), ""));
        if (type.equals(UNIFORM)) {
            builder.tell(Setting.ORCHESTRATION, new Value.Scalar(resource.place(), "Uniform"), type);
        }
        resources.add(builder.build(false));
    }

    private static Value attribute(Row values, Setting setting, List<String> names) {
        List<Row> blocks = new ArrayList<>();
        if (OF_IMAGE.contains(setting)) {
            blocks.addAll(values.rows("source_image_reference"));
        } else {
            blocks.add(values);
            values.rows("os_profile").forEach(profile -> blocks.addAll(profile.rows("windows_configuration")));
        }
        for (Row block : blocks) {
            for (String name : names) {
                Value value = block.value(name);
                if (value != null) {
                    return value;
                }
            }
        }
        return null;
    }

    /// A resource in Azure's own form, as an object or as its JSON.
    private void azapi(Row resource, Row values, boolean whole) {
        String type = values.text("type");
        Value body = values.value("body");
        if (body instanceof Value.Scalar(Location place, String json)) {
            body = ValueReader.json(place, json);
        }
        if (type == null || !(body instanceof Value.Mapping mapping)) {
            resources.note(
                    resource.text("address") + ": its body is known after the plan is applied, it is not checked");
            return;
        }
        int version = type.indexOf('@');
        resources.body(
                version < 0 ? type : type.substring(0, version),
                resource.text("address"),
                mapping,
                whole,
                new Expressions(new Row(mapping)));
    }
}
