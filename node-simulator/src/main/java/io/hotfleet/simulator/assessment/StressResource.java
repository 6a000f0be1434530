package io.hotfleet.simulator.assessment;

import io.hotfleet.assessment.Assessments;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.rehearsal.stress.FleetStress.Detail;
import io.hotfleet.rehearsal.stress.StressedFleet;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressSections;
import io.hotfleet.report.wording.Language;
import io.hotfleet.rest.StrictForm;
import io.hotfleet.simulator.upload.Documents;
import io.hotfleet.simulator.upload.Uploads;
import io.hotfleet.simulator.vendor.ServedVendorData;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.multipart.FileUpload;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
@Path("/api/v1/stress-tests")
@Tag(name = "scenarios")
@RunOnVirtualThread
@RegisterForReflection(targets = StressReport.class, registerFullHierarchy = true)
class StressResource {
    private final ServedVendorData vendor;
    private final StressRunner runner;

    StressResource(ServedVendorData vendor, StressRunner runner) {
        this.vendor = vendor;
        this.runner = runner;
    }

    public static final class StressForm {
        @RestForm
        @Schema(description = "The files that describe the fleet.")
        public @Nullable List<FileUpload> files;

        @RestForm
        @Schema(description = "The headings of columns in tables, each such as `name=Server ID`.")
        public @Nullable List<String> columns;

        @RestForm
        @Schema(description = "Further releases, in the catalogue's JSON format.")
        public @Nullable FileUpload releases;

        @RestForm
        @Schema(
                description = "The month to test, with its freezes; by default the latest baseline month.",
                examples = "2026-10")
        public @Nullable String month;

        @RestForm
        @Schema(
                description =
                        "Whether to end after the verdicts, which take a fraction of the time. `omitted` then says what is missing.",
                enumeration = {"true", "false"})
        public @Nullable String onlyVerdicts;

        @RestForm
        @Schema(
                description = "The language of text and HTML.",
                enumeration = {"en", "de"})
        public @Nullable String lang;
    }

    @POST
    @StrictForm
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces({MediaType.APPLICATION_JSON, MediaType.TEXT_PLAIN, MediaType.TEXT_HTML})
    @Operation(
            summary = "Run a stress test of uploaded fleet files",
            description =
                    "Tries every single failure at every distinct moment of the patch night. Nothing is stored. One test runs at a time. After 100 seconds it returns what it has, and `omitted` says what is missing.")
    @APIResponse(
            responseCode = "200",
            description = "Which failure stops which cluster or group, and the remedy",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(implementation = StressReport.class)),
                @Content(mediaType = MediaType.TEXT_PLAIN),
                @Content(mediaType = MediaType.TEXT_HTML)
            })
    public Response run(@BeanParam StressForm form, @Context Request request, @Context RoutingContext call) {
        Language language = Documents.language(form.lang);
        Optional<YearMonth> month = StressRunner.month(form.month);
        Detail detail = StressRunner.detail(form.onlyVerdicts);
        List<Source> sources = Uploads.sources(form.files, form.columns);
        VendorData data = vendor.current().withReleases(Uploads.releases(form.releases));
        Fleet files = Uploads.reading(() -> new Assessments(data).fleet(sources, false));
        StressReport report = runner.run(() -> StressedFleet.of(files), month, data, detail, call.response()::closed);
        return Documents.response(new StressSections(report).document(language), request);
    }
}
