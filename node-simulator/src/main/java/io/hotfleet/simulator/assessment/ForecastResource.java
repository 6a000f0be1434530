package io.hotfleet.simulator.assessment;

import io.hotfleet.apply.FleetFiles;
import io.hotfleet.assessment.Assessments;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.ComingYear;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Source;
import io.hotfleet.rehearsal.LocalRehearsal;
import io.hotfleet.rehearsal.MonthPlan;
import io.hotfleet.rehearsal.RehearsalParameters;
import io.hotfleet.rehearsal.RehearsalPlan;
import io.hotfleet.rehearsal.RehearsalPlanner;
import io.hotfleet.report.JsonReport;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.StrictForm;
import io.hotfleet.rest.Turns;
import io.hotfleet.simulator.upload.Uploads;
import io.hotfleet.simulator.vendor.ServedVendorData;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.time.Duration;
import java.time.YearMonth;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.multipart.FileUpload;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What `rehearse --next` and `plan` say about files. Unlike a rehearsal or a live fleet, it leaves nothing behind.
@NullMarked
@Path("/api/v1/forecasts")
@Tag(name = "rehearsals")
@Consumes(MediaType.MULTIPART_FORM_DATA)
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
class ForecastResource {
    /// The caller waits for the result, and no heap is reserved as for a rehearsal.
    private static final int YEAR_MACHINES_MAX = 5_000;

    private static final int MONTH_MACHINES_MAX = 10_000;
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);
    private static final Duration MONTH_TIME_MAX = Duration.ofMinutes(1);

    private final ServedVendorData vendor;
    private final Clock clock;
    private final CurrentCaller caller;
    private final Semaphore turn = new Semaphore(1, true);
    private final Turns months = new Turns(2, "Other plans are being computed. Retry later.");

    ForecastResource(ServedVendorData vendor, Clock clock, CurrentCaller caller) {
        this.caller = caller;
        this.vendor = vendor;
        this.clock = clock;
    }

    public static final class ForecastForm {
        @RestForm
        @Schema(description = "The files that describe the fleet.")
        public @Nullable List<FileUpload> files;

        @RestForm
        @Schema(description = "The headings of columns in tables, each such as `name=Server ID`.")
        public @Nullable List<String> columns;
    }

    @POST
    @Path("year")
    @StrictForm
    @Operation(
            summary = "Rehearse the coming twelve months of uploaded fleet files",
            description = "Returns the report at once, for up to 5,000 machines. Nothing is stored.")
    @APIResponse(
            responseCode = "200",
            description = "The report",
            content = @Content(schema = @Schema(implementation = Report.class)))
    public Response year(@BeanParam ForecastForm form) {
        List<Source> files = Uploads.sources(form.files, form.columns);
        caller.whenLeft(Thread.currentThread()::interrupt);
        try {
            return Response.ok(JsonReport.render(rehearseYear(files))).build();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(ProblemType.OVERLOADED, "The forecast was interrupted. Retry later.");
        }
    }

    private Report rehearseYear(List<Source> files) throws InterruptedException {
        VendorData data = vendor.current();
        RehearsalParameters terms =
                RehearsalParameters.parse(ComingYear.from(clock.instant()).toString(), "", "", "", "", "");
        if (!turn.tryAcquire(WAIT_MAX.toSeconds(), TimeUnit.SECONDS)) {
            throw new ProblemException(ProblemType.OVERLOADED, "Another forecast is running. Retry later.", WAIT_MAX);
        }
        try {
            RehearsalPlan plan = Uploads.reading(() -> {
                Fleet fleet = new Assessments(data).fleet(files, false);
                requireAtMost(YEAR_MACHINES_MAX, fleet, "Start a rehearsal instead.");
                return RehearsalPlanner.prepare(fleet, terms, data, List.of());
            });
            return new LocalRehearsal(plan).run();
        } finally {
            turn.release();
        }
    }

    @POST
    @Path("month")
    @StrictForm
    @Operation(
            summary = "Plan the next Patch Tuesday's updates for uploaded fleet files",
            description = "For up to 10,000 machines. A row that cannot be read fails the request. Nothing is stored.")
    public UpdatePlan month(@BeanParam ForecastForm form) {
        List<Source> files = Uploads.sources(form.files, form.columns);
        VendorData data = vendor.current();
        YearMonth month = PatchTuesday.nextMonth(clock.instant());
        return months.take(
                WAIT_MAX,
                () -> Uploads.reading(() -> {
                    Fleet fleet = new Assessments(data).fleet(files, true);
                    requireAtMost(MONTH_MACHINES_MAX, fleet, "Create the paused fleet and open its plan instead.");
                    return FleetFiles.whileOthersRead(
                            () -> MonthPlan.of(fleet, month, FleetRings.DEFAULT_SEED, data, List.of(), deadline()));
                }));
    }

    private BooleanSupplier deadline() {
        BooleanSupplier abandoned = caller.hasLeft();
        long began = System.nanoTime();
        return () -> abandoned.getAsBoolean() || System.nanoTime() - began > MONTH_TIME_MAX.toNanos();
    }

    private static void requireAtMost(int limit, Fleet fleet, String advice) {
        if (fleet.machines().size() > limit) {
            throw new ProblemException(
                    ProblemType.TOO_LARGE,
                    "The files have %d machines, but this forecast is limited to %d. %s"
                            .formatted(fleet.machines().size(), limit, advice));
        }
    }
}
