package io.hotfleet.simulator.azure;

import io.hotfleet.assessment.InventoryView;
import io.hotfleet.inventory.Source;
import io.hotfleet.rest.StrictForm;
import io.hotfleet.simulator.upload.UploadAssessments;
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
    private final UploadAssessments assessments;

    InventoryResource(UploadAssessments assessments) {
        this.assessments = assessments;
    }

    @POST
    @StrictForm
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.APPLICATION_JSON)
    @RunOnVirtualThread
    @Operation(
            summary = "Merge fleet files into a list of machines with their facts and Azure resources",
            description = "Parts: files (one or more), and optionally columns (such as name=Server ID) and strict."
                    + " Eligibility is not evaluated, and nothing is stored.")
    public InventoryView merge(@BeanParam InventoryForm form) {
        List<Source> files = Uploads.sources(form.files, form.columns);
        return assessments.run(rules -> rules.inventory(files, form.strict));
    }
}
