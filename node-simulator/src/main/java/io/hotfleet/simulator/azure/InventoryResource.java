package io.hotfleet.simulator.azure;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.inventory.AzureFleet;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.LeftOut;
import io.hotfleet.inventory.Window;
import io.hotfleet.simulator.upload.Uploads;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/inventories")
@Tag(name = "checks")
class InventoryResource {
    /// @param leftOut names of machines that cannot be judged, and of files that cannot be read
    record InventoryView(List<InventoryMachine> machines, List<String> leftOut, List<String> warnings) {}

    /// @param cluster and `window`: absent where it has none
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record InventoryMachine(String name, String cluster, Window window, List<String> resourceIds, Facts facts) {}

    @POST
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.APPLICATION_JSON)
    @RunOnVirtualThread
    @Operation(
            summary = "Merges fleet files into one list of machines, each with its facts and its resources in Azure",
            description = "Parts: files (one or more), optionally strict. Nothing is judged or stored.")
    public InventoryView merge(@BeanParam InventoryForm form) {
        AzureFleet read = Uploads.azureFleet(Uploads.sources(form.files), form.strict);
        Fleet fleet = read.fleet();
        List<InventoryMachine> machines = fleet.machines().stream()
                .map(one -> new InventoryMachine(
                        one.name(),
                        one.cluster(),
                        one.window(),
                        read.resourceIds().get(one.name()),
                        one.facts()))
                .toList();
        return new InventoryView(
                machines, fleet.leftOut().stream().map(LeftOut::machine).toList(), fleet.conflicts());
    }
}
