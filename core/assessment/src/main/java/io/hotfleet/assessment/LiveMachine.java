package io.hotfleet.assessment;

import io.hotfleet.domain.track.Track;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What the services have stored about one machine of a live fleet.
///
/// @param facts from licensing-service, spelled as in a fleet file, including any that a later version has added
/// @param since when the facts last changed
/// @param kb the installed release, from patch-service
/// @param online whether patch-service receives its heartbeats
@NullMarked
public record LiveMachine(
        String name,
        @Nullable String cluster,
        String product,
        Map<String, Object> facts,
        Instant since,
        @Nullable String kb,
        Track.Answer track,
        boolean online) {}
