package io.hotfleet.patch.testing;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.cluster.LimitsBody;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.planner.registry.FleetDeclaration;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.topology.StatedCluster;
import java.util.List;

/// The request bodies that register clusters, groups and machines.
public final class SpecBodies {
    private SpecBodies() {}

    public static ObjectNode body(FleetDeclaration declaration) {
        ObjectNode body = Api.JSON
                .createObjectNode()
                .put("partial", declaration.isPartial())
                .putPOJO("policy", declaration.policy());
        ArrayNode machines = body.putObject("members")
                .putPOJO(
                        "clusters",
                        declaration.clusters().keySet().stream()
                                .map(SpecBodies::body)
                                .toList())
                .putPOJO(
                        "groups",
                        declaration.groups().stream().map(SpecBodies::body).toList())
                .putArray("machines");
        for (FleetDeclaration.Machine machine : declaration.machines()) {
            machines.add(body(machine.spec())
                    .remove(List.of("machine", "eligible", "cluster"))
                    .put("status", "UNKNOWN")
                    .putPOJO("names", List.of(machine.spec().name())));
        }
        return body;
    }

    public static ObjectNode body(ClusterSpec cluster) {
        return body(StatedCluster.of(cluster));
    }

    private static ObjectNode body(StatedCluster cluster) {
        return Api.JSON
                .createObjectNode()
                .put("cluster", cluster.name())
                .put("witness", cluster.witness())
                .put("witnessHost", cluster.witnessHost())
                .put("storageSpacesDirect", cluster.storageSpacesDirect())
                .put("dynamicQuorum", cluster.dynamicQuorum())
                .putPOJO("clusteredRoles", cluster.clusteredRoles())
                .putPOJO("window", body(cluster.window()))
                .putPOJO("nodes", cluster.nodes())
                .putPOJO("withoutVote", cluster.withoutVote());
    }

    public static ObjectNode body(MachineGroup group) {
        LimitsBody limits = LimitsBody.of(group.limits());
        return Api.JSON
                .createObjectNode()
                .put("group", group.name())
                .put("kind", group.kind().word())
                .putPOJO("machines", group.machines())
                .putPOJO("maxUnavailable", limits.maxUnavailable())
                .putPOJO("minAvailable", limits.minAvailable())
                .put("proposed", limits.proposed());
    }

    public static ObjectNode body(MachineSpec machine) {
        return Api.JSON
                .createObjectNode()
                .put("machine", machine.name())
                .put("product", machine.told().product())
                .put("kb", machine.told().kb())
                .put("eligible", machine.told().eligible())
                .put("cluster", machine.cluster())
                .putPOJO("roles", machine.roles())
                .putPOJO("window", body(machine.window()))
                .putPOJO("updateSource", machine.source());
    }

    public static ObjectNode body(MaintenanceWindow window) {
        if (window == null) {
            return null;
        }
        return Api.JSON.valueToTree(Window.of(window));
    }
}
