package io.hotfleet.domain.track;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.calendar.Cadence;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Release.TrackEffect;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.TrackText;
import io.hotfleet.domain.track.Standing.Told;
import io.hotfleet.domain.track.Track.OffTrack;
import io.hotfleet.domain.track.Track.OnTrack;
import io.hotfleet.domain.track.Track.Unknown;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;

/// Where one machine stands, in figures and in a sentence.
///
/// @param kb what decides, as told or as guessed; null where nothing known does
/// @param known false where KBs were told, and the catalogue holds none of them for the product
/// @param onTrack true only where that is certain
/// @param backOnTrack month of the next baseline, for a machine off track; null where no hotpatch follows any
/// @param wayBack how a machine that missed a baseline gets back before that; null where there is no way
/// @param reason null where nothing is to be explained
public record TrackAnswer(
        String machine,
        String kb,
        boolean known,
        Track.Answer track,
        boolean onTrack,
        String baseline,
        YearMonth backOnTrack,
        WayBack wayBack,
        String reason,
        @JsonIgnore Message message) {
    public TrackAnswer(
            String machine,
            String kb,
            boolean known,
            Track.Answer track,
            boolean onTrack,
            String baseline,
            YearMonth backOnTrack,
            WayBack wayBack,
            Message message) {
        this(
                machine,
                kb,
                known,
                track,
                onTrack,
                baseline,
                backOnTrack,
                wayBack,
                Objects.toString(message, null),
                message);
    }

    /// @param kb the baseline to install; null for one that the catalogue does not hold yet
    /// @param month of that baseline
    /// @param itself whether the machine does so by itself in the next hotpatch month
    /// @param restartsInstead restarts by cumulative updates before the next baseline
    public record WayBack(String kb, YearMonth month, boolean itself, int restartsInstead) {}

    public static TrackAnswer of(String machine, Told told, Instant at, MissedBaseline rule, Horizon horizon) {
        return new Answering(machine, told, at, rule, horizon).answer();
    }

    private record Answering(String machine, Told told, Instant at, MissedBaseline rule, Horizon horizon) {
        TrackAnswer answer() {
            Standing standing = Standing.of(told, at, horizon.catalogue());
            Release last = standing.last();
            boolean known = !told.tells() || last != null;
            String kb = last == null ? told.kb() : horizon.kb(last);
            if (Product.predatesHotpatching(told.product())) {
                return new TrackAnswer(machine, kb, known, Track.Answer.OFF, false, null, null, null, null);
            }
            YearMonth end = Cadence.hotpatchesEnd(told.product()).orElse(null);
            if (end != null && YearMonth.from(at.atZone(ZoneOffset.UTC)).isAfter(end)) {
                Message reason = TrackText.HOTPATCHES_ENDED.of(told.product(), end);
                return new TrackAnswer(machine, kb, known, Track.Answer.OFF, false, null, null, null, reason);
            }
            return switch (standing.track()) {
                case OnTrack(String baseline) -> on(kb, known, last, baseline);
                case OffTrack() -> off(kb, standing);
                case Unknown() ->
                    new TrackAnswer(machine, kb, known, Track.Answer.UNKNOWN, false, null, null, null, unknown());
            };
        }

        private TrackAnswer on(String kb, boolean known, Release last, String baseline) {
            Message reason = null;
            if (last == null) {
                reason = TrackText.NO_EARLIER_RELEASE.of(told.product());
            } else if (horizon.isForecast(last)) {
                reason = TrackText.PLANNED_BASELINE_ASSUMED.of(horizon.end(told.product()), last.month());
            } else if (baseline == null) {
                reason = TrackText.BASELINE_UNKNOWN.of(kb);
            }
            String shown = last != null && horizon.isForecast(last) ? null : baseline;
            return new TrackAnswer(machine, kb, known, Track.Answer.ON, true, shown, null, null, reason);
        }

        private TrackAnswer off(String kb, Standing standing) {
            Catalogue catalogue = horizon.catalogue();
            YearMonth next = Cadence.nextBaseline(told.product(), at, catalogue);
            Optional<Release> missed = standing.missed(told.product(), at, catalogue);
            WayBack way = missed.filter(baseline -> !standing.contains(baseline, catalogue))
                    .map(baseline -> new WayBack(
                            horizon.kb(baseline),
                            baseline.month(),
                            rule == MissedBaseline.CATCH_UP,
                            horizon.restarts(told.product(), standing, at, next)))
                    .orElse(null);
            return new TrackAnswer(machine, kb, true, Track.Answer.OFF, false, null, next, way, why(standing, missed));
        }

        private Message why(Standing standing, Optional<Release> missed) {
            Release last = standing.last();
            String has = last == null ? "Build " + told.build() : last.kb();
            boolean broken = last != null && last.track() == TrackEffect.BREAKS && last.baseline() != null;
            if (missed.isEmpty() || broken && standing.contains(missed.get(), horizon.catalogue())) {
                return last != null && !told.tells()
                        ? TrackText.CUMULATIVE_ASSUMED.of(has)
                        : TrackText.BREAKS_TRACK.of(has);
            }
            Optional<Release> published = standing.missed(told.product(), at, horizon.published());
            return published
                    .map(baseline -> TrackText.BASELINE_MISSED.of(has, baseline.kb(), baseline.month()))
                    .orElseGet(() -> TrackText.PLANNED_BASELINE_MISSED.of(
                            has, missed.get().month(), horizon.end(told.product())));
        }

        private Message unknown() {
            Message what;
            if (Told.UNKNOWN.equals(told.kb())) {
                what = TrackText.UPDATE_UNKNOWN.of();
            } else if (told.tells()) {
                what = TrackText.UPDATE_UNLISTED.of(Message.joined(CommonText.AND.of(), told.kbs()), told.product());
            } else {
                what = TrackText.UPDATE_UNSPECIFIED.of();
            }
            return TrackText.UNKNOWN_UNTIL_BASELINE.of(what);
        }
    }
}
