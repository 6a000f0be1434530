package io.hotfleet.patch.track;

import io.hotfleet.domain.track.Track;
import io.hotfleet.domain.track.Track.OffTrack;
import io.hotfleet.domain.track.Track.OnTrack;
import io.hotfleet.domain.track.Track.Unknown;

/// A track as tables hold it.
///
/// @param onTrack null where nobody knows
/// @param baseline null off track, and where none is known
public record TrackColumns(Boolean onTrack, String baseline) {
    private static final Track OFF = new OffTrack();
    private static final Track UNKNOWN = new Unknown();

    public static TrackColumns of(Track track) {
        return switch (track) {
            case OnTrack(String baseline) -> new TrackColumns(true, baseline);
            case OffTrack() -> new TrackColumns(false, null);
            case Unknown() -> new TrackColumns(null, null);
        };
    }

    public Track track() {
        if (onTrack == null) {
            return UNKNOWN;
        }
        return onTrack ? new OnTrack(baseline) : OFF;
    }
}
