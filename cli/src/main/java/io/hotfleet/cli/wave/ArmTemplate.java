package io.hotfleet.cli.wave;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.cli.azure.AzureMachine;
import java.util.List;

/// The schedules of one subscription as a template that is deployed to it (Microsoft.Maintenance 2023-04-01).
final class ArmTemplate {
    private static final String SCHEMAS = "https://schema.management.azure.com/schemas/";
    private static final String RESOURCES_VERSION = "2022-09-01";
    private static final String MAINTENANCE_VERSION = "2023-04-01";
    private static final String CONFIGURATIONS = "Microsoft.Maintenance/maintenanceConfigurations";
    private static final String GROUP = "hotfleet-waves";
    private static final String DEPLOYMENT = "hotfleet-schedules";
    private static final String LOCATION = "[parameters('location')]";

    private ArmTemplate() {}

    static ObjectNode of(List<Schedule> schedules, Timetable timetable) {
        ObjectNode template = template("2018-05-01/subscriptionDeploymentTemplate.json#");
        template.withObject("/parameters/location")
                .put("type", "string")
                .put("defaultValue", "[deployment().location]");
        resource(template, "Microsoft.Resources/resourceGroups", RESOURCES_VERSION, GROUP)
                .put("location", LOCATION);
        // Configurations lie in a resource group, dynamic scopes in the subscription.
        ObjectNode nested = template("2019-04-01/deploymentTemplate.json#");
        ObjectNode deployment = resource(template, "Microsoft.Resources/deployments", RESOURCES_VERSION, DEPLOYMENT);
        deployment.put("resourceGroup", GROUP).putArray("dependsOn").add(GROUP);
        deployment.putObject("properties").put("mode", "Incremental").set("template", nested);
        for (Schedule schedule : schedules) {
            addConfiguration(nested, schedule, timetable);
            addScope(template, schedule);
        }
        return template;
    }

    static String configurationId(Schedule schedule) {
        return "/subscriptions/%s/resourceGroups/%s/providers/%s/%s"
                .formatted(schedule.subscription(), GROUP, CONFIGURATIONS, schedule.name());
    }

    private static void addConfiguration(ObjectNode template, Schedule schedule, Timetable timetable) {
        ObjectNode properties = resource(template, CONFIGURATIONS, MAINTENANCE_VERSION, schedule.name())
                .put("location", LOCATION)
                .putObject("properties")
                .put("maintenanceScope", "InGuestPatch");
        properties.putObject("extensionProperties").put("InGuestPatchMode", "User");
        properties.set("maintenanceWindow", timetable.window(schedule.wave()));
        ObjectNode patches = properties.putObject("installPatches").put("rebootSetting", "IfRequired");
        patches.withArray("/windowsParameters/classificationsToInclude")
                .add("Critical")
                .add("Security");
    }

    private static void addScope(ObjectNode template, Schedule schedule) {
        ObjectNode scope = resource(
                template, "Microsoft.Maintenance/configurationAssignments", MAINTENANCE_VERSION, schedule.name());
        scope.putArray("dependsOn").add(DEPLOYMENT);
        ObjectNode filter = scope.putObject("properties")
                .put("maintenanceConfigurationId", configurationId(schedule))
                .putObject("filter");
        filter.putArray("resourceTypes")
                .add("Microsoft.HybridCompute/machines")
                .add("Microsoft.Compute/virtualMachines");
        filter.putArray("osTypes").add("Windows");
        filter.putObject("tagSettings")
                .put("filterOperator", "All")
                .withArray("/tags/" + AzureMachine.WAVE_TAG)
                .add(schedule.tag());
    }

    private static ObjectNode template(String schema) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("$schema", SCHEMAS + schema)
                .put("contentVersion", "1.0.0.0");
    }

    private static ObjectNode resource(ObjectNode template, String type, String version, String name) {
        return template.withArrayProperty("resources")
                .addObject()
                .put("type", type)
                .put("apiVersion", version)
                .put("name", name);
    }
}
