package io.hotfleet.simulator.rehearsal.request;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.rehearsal.RehearsalParameters;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The text of a request's releases and parameters that goes into its fingerprint.
///
/// Only the hash is stored, so the text must never change for a request that a release accepted. It is spelled out
/// here and does not follow the Java records. Append a new field only when it differs from its default.
@NullMarked
final class RequestText {
    private RequestText() {}

    static String of(List<Release> overlay, RehearsalParameters parameters) {
        return "%s\nRehearsalParameters[period=Period[from=%s, to=%s], seed=%s, pricePlan=%s, runs=%s, detail=%s]"
                .formatted(
                        overlay.stream()
                                .map(row -> "Release[" + fields(row) + ", channels=" + row.channels() + "]")
                                .toList(),
                        parameters.period().from(),
                        parameters.period().to(),
                        parameters.seed(),
                        parameters.pricePlan(),
                        parameters.runs(),
                        parameters.detail());
    }

    private static String fields(Release row) {
        return ("product=%s, month=%s, releaseDate=%s, kind=%s, kb=%s, build=%s, revision=%s, planned=%s,"
                        + " restart=%s, track=%s, baseline=%s, confidence=%s, source=%s, note=%s")
                .formatted(
                        row.product(),
                        row.month(),
                        row.releaseDate(),
                        row.kind(),
                        row.kb(),
                        row.build(),
                        row.revision(),
                        row.planned(),
                        row.restart(),
                        row.track(),
                        row.baseline(),
                        row.confidence(),
                        row.source(),
                        row.note());
    }
}
