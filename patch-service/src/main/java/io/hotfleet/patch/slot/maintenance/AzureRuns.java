package io.hotfleet.patch.slot.maintenance;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.azure.ArmClient;
import io.hotfleet.azure.AzureFailure;
import io.hotfleet.azure.ResourceGraph;
import io.hotfleet.patch.slot.maintenance.MaintenanceRun.RunState;
import io.quarkus.logging.Log;
import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The two things that the gate asks of Azure. Neither throws.
record AzureRuns(ArmClient arm, ResourceGraph graph) {

    /// ApplyUpdates_CreateOrUpdateOrCancel; no stable version has it.
    private static final String VERSION = "?api-version=2023-10-01-preview";

    private static final String MACHINES = """
            maintenanceresources
            | where type =~ 'microsoft.maintenance/applyupdates'
            | project id, run = tolower(properties.correlationId), machine = tolower(properties.resourceId)
            | where run in (%s)
            | order by id asc""";

    AzureRuns(ArmClient arm) {
        this(arm, new ResourceGraph(arm));
    }

    /// One query for all, as queries have a quota.
    RunMachines machines(List<MaintenanceRun> runs) {
        Map<String, Set<String>> found = new HashMap<>();
        try {
            if (!runs.isEmpty()) {
                String ids = runs.stream()
                        .map(run -> ResourceGraph.literal(run.run()))
                        .collect(Collectors.joining(", "));
                graph.query(MACHINES.formatted(ids), List.of())
                        .forEach(row -> found.computeIfAbsent(row.path("run").asText(), _ -> new HashSet<>())
                                .add(row.path("machine").asText()));
            }
            return new RunMachines(found, null);
        } catch (RuntimeException e) {
            return new RunMachines(Map.of(), "Resource Graph: " + e.getMessage());
        }
    }

    MaintenanceRun cancel(MaintenanceRun run, Instant now) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.putObject("properties").put("status", "Cancel");
        try {
            String status = arm.put(URI.create(run.run()).toASCIIString() + VERSION, body)
                    .body()
                    .at("/properties/status")
                    .asText("");
            if (!status.isEmpty() && !MaintenanceRun.isCancellation(status)) {
                throw new AzureFailure("Azure has taken the request, but does not call the run cancelled");
            }
            Log.infof("%s is cancelled: %s", run.run(), run.reason());
            return run.with(RunState.CANCELLED, run.reason());
        } catch (RuntimeException e) {
            Log.errorf(
                    "%s has to be cancelled before %s (%s), and could not be: %s",
                    run.run(), run.cutOff(), run.reason(), e.getMessage());
            return run.notCancelled(e.getMessage(), now);
        }
    }
}
