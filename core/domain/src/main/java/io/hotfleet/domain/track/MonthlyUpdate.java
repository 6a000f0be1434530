package io.hotfleet.domain.track;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.catalog.RegularOffer;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.track.Track.OffTrack;
import io.hotfleet.domain.track.Track.Unknown;
import java.util.Optional;

/// What one machine takes of what a month offers.
public sealed interface MonthlyUpdate {
    record Baseline(Release release) implements MonthlyUpdate {}

    record Hotpatch(Release release) implements MonthlyUpdate {}

    /// The month's baseline, missed so far, with a restart; the hotpatch follows it without one.
    record CatchUp(Release baseline) implements MonthlyUpdate {}

    record Cumulative(Release release) implements MonthlyUpdate {}

    record Nothing() implements MonthlyUpdate {}

    /// @param hotpatches whether all other gates let it
    static MonthlyUpdate of(
            Standing machine, RegularOffer month, boolean hotpatches, MissedBaseline missed, Catalogue catalogue) {
        if (month.baseline() != null) {
            return new Baseline(month.baseline());
        }
        if (hotpatches && month.hotpatch() != null) {
            if (machine.track().takes(month.hotpatch(), catalogue)) {
                return new Hotpatch(month.hotpatch());
            }
            Optional<Release> lacking = lacking(machine, month.hotpatch(), catalogue);
            if (missed == MissedBaseline.CATCH_UP && lacking.isPresent()) {
                return new CatchUp(lacking.get());
            }
        }
        return month.cumulative() == null ? new Nothing() : new Cumulative(month.cumulative());
    }

    /// The hotpatch's baseline, where it can still be installed: nothing newer holds it.
    private static Optional<Release> lacking(Standing machine, Release hotpatch, Catalogue catalogue) {
        boolean known = machine.last() != null || machine.track() instanceof OffTrack;
        return machine.track() instanceof Unknown || !known || hotpatch.baseline() == null
                ? Optional.empty()
                : catalogue
                        .find(hotpatch.product(), hotpatch.baseline())
                        .filter(baseline -> baseline.releaseDate() != null && !machine.contains(baseline, catalogue));
    }
}
