package io.hotfleet.simulator.assessment;

import io.hotfleet.apply.ApplyRequest;
import io.hotfleet.assessment.Assessments;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import io.hotfleet.rehearsal.RehearsalParameters;
import io.hotfleet.rehearsal.stress.FleetStress;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressSections;
import io.hotfleet.report.wording.Language;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.StrictForm;
import io.hotfleet.simulator.upload.Documents;
import io.hotfleet.simulator.upload.Uploads;
import io.hotfleet.simulator.vendor.ServedVendorData;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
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
    /// Less than the time for which the console waits.
    private static final Duration LONGEST = Duration.ofSeconds(100);

    private final ServedVendorData vendor;
    private final Clock clock;
    private final Semaphore turn = new Semaphore(1);

    StressResource(ServedVendorData vendor, Clock clock) {
        this.vendor = vendor;
        this.clock = clock;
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
                    "Tries every single failure at every distinct moment of the patch night. Nothing is stored. One test runs at a time, for at most 100 seconds.")
    @APIResponse(
            responseCode = "200",
            description = "Which failure stops which cluster or group, and the remedy",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(implementation = StressReport.class)),
                @Content(mediaType = MediaType.TEXT_PLAIN),
                @Content(mediaType = MediaType.TEXT_HTML)
            })
    public Response run(@BeanParam StressForm form, @Context Request request) {
        Language language = Documents.language(form.lang);
        Optional<YearMonth> month = Optional.ofNullable(ApplyRequest.given(form.month))
                .map(text -> RehearsalParameters.month("month", text));
        List<Source> sources = Uploads.sources(form.files, form.columns);
        VendorData data = vendor.current().withReleases(Uploads.releases(form.releases));
        Fleet files = Uploads.reading(() -> new Assessments(data).fleet(sources, false));
        if (!turn.tryAcquire()) {
            throw new ProblemException(
                    ProblemType.OVERLOADED, "Another stress test is running. Retry later.", Duration.ofSeconds(2));
        }
        try {
            Instant deadline = clock.instant().plus(LONGEST);
            StressReport report = FleetStress.run(files, month, data, (percent, _) -> {
                if (clock.instant().isAfter(deadline)) {
                    throw new ProblemException(
                            ProblemType.TOO_LARGE,
                            "Only %d%% of the fleet could be tested in %d seconds. Run 'hotfleet stress', which has no time limit."
                                    .formatted(percent, LONGEST.toSeconds()));
                }
                // Virtual threads are not time-sliced.
                LockSupport.parkNanos(1);
            });
            return Documents.response(new StressSections(report).document(language), request);
        } catch (FleetInvalid e) {
            throw new ProblemException(ProblemType.FLEET_INVALID, String.valueOf(e.getMessage()));
        } finally {
            turn.release();
        }
    }
}
