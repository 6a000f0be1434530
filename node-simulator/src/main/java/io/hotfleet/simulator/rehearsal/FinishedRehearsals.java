package io.hotfleet.simulator.rehearsal;

import io.hotfleet.hotpatch.manifest.SyntheticManifests;
import io.hotfleet.inventory.Source;
import io.hotfleet.rehearsal.RehearsalParameters;
import io.hotfleet.report.CsvReport;
import io.hotfleet.report.HtmlReport;
import io.hotfleet.report.JsonReport;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.simulator.rehearsal.recovery.StoredRequests;
import io.hotfleet.simulator.rehearsal.request.RehearsalRequest;
import io.hotfleet.simulator.upload.Uploads;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Stores the reports of rehearsals that ran in another process, so that they are listed with those that ran here.
@NullMarked
@ApplicationScoped
class FinishedRehearsals {
    static final int REPORT_MIB_MAX = 64;

    private final RehearsalStore store;
    private final StoredRequests requests;
    private final Clock clock;

    FinishedRehearsals(RehearsalStore store, StoredRequests requests, Clock clock) {
        this.requests = requests;
        this.store = store;
        this.clock = clock;
    }

    /// @param files may be empty
    /// @param key if a rehearsal with this idempotency key has the same report, nothing is stored
    /// @return the id of the rehearsal
    String add(Path json, List<Source> files, @Nullable String key) {
        Report report = Uploads.reading(() -> read(json));
        byte[] bytes = JsonReport.render(report);
        Instant now = clock.instant();
        StoredRehearsal done = new StoredRehearsal(
                store.newId(),
                now,
                now,
                new RehearsalState.Done(),
                report.fleet(),
                report.servers(),
                report.from(),
                report.to(),
                SyntheticManifests.sha256(bytes),
                1,
                0,
                0);
        if (store.insertFinished(done, key, bytes)) {
            if (!files.isEmpty()) {
                // Of the parameters, only the seed matters to a live fleet.
                RehearsalParameters terms = RehearsalParameters.parse("", "", Long.toString(report.seed()), "", "", "");
                requests.keepInput(done.id(), new RehearsalRequest(files, List.of(), terms, null));
            }
            return done.id();
        }
        StoredRehearsal earlier = store.findByKey(key).orElseThrow();
        if (!earlier.requestHash().equals(done.requestHash())) {
            throw new ProblemException(
                    ProblemType.IDEMPOTENCY_KEY_REUSED,
                    "The Idempotency-Key belongs to rehearsal " + earlier.id() + ", which another request created.");
        }
        return earlier.id();
    }

    /// Renders the report once, so that an incomplete one is rejected now and not when its page is opened.
    private static Report read(Path json) {
        try {
            if (Files.size(json) > (long) REPORT_MIB_MAX << 20) {
                throw ProblemException.invalid("/report", "is larger than " + REPORT_MIB_MAX + " MiB");
            }
            Report report = JsonReport.read(Files.readAllBytes(json));
            HtmlReport.render(report);
            CsvReport.render(report);
            if (report.fleet().chars().anyMatch(Character::isISOControl)
                    || YearMonth.parse(report.to()).isBefore(YearMonth.parse(report.from()))) {
                throw notAReport();
            }
            return report;
        } catch (ProblemException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw notAReport();
        }
    }

    private static ProblemException notAReport() {
        return ProblemException.invalid(
                "/report", "is not the report of a rehearsal; use the file that `hotfleet rehearse --json` writes");
    }
}
