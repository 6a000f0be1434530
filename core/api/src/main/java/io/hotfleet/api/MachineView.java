package io.hotfleet.api;

import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.entitlement.Gate;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// A machine according to its reports.
///
/// @param onTrack true only where that is certain
/// @param hotpatch whether it would take the next hotpatch, as of the fleet's clock
/// @param gates that keep it from it, the baseline apart
public record MachineView(
        String machine,
        String product,
        @Nullable String kb,
        @Nullable String baseline,
        @Schema(implementation = Track.Answer.class) String track,
        boolean onTrack,
        boolean hotpatch,
        List<Gate> gates,
        boolean online,
        int seq,
        int restarts,
        int hotpatches,
        int downSeconds,
        @Nullable String vbs,
        @Nullable Integer hooks,
        @Nullable Integer patchKiB,
        @Nullable Integer retainedKiB) {}
