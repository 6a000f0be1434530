package io.hotfleet.simulator.upload;

import io.hotfleet.assessment.Assessments;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.simulator.vendor.ServedVendorData;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Runs the core library on uploaded files, with the vendor data that the other services currently have.
@NullMarked
@ApplicationScoped
public class UploadAssessments {
    private final ServedVendorData vendor;

    UploadAssessments(ServedVendorData vendor) {
        this.vendor = vendor;
    }

    /// Uploads are evaluated one at a time, and rejected input becomes a problem: see [Uploads#reading].
    ///
    /// @param overlay releases that extend the catalogue for this request
    public <T> T run(List<Release> overlay, Function<Assessments, T> question) {
        Assessments assessments = new Assessments(vendor.current().withReleases(overlay));
        return Uploads.reading(() -> question.apply(assessments));
    }

    public <T> T run(Function<Assessments, T> question) {
        return run(List.of(), question);
    }
}
