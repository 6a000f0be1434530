package io.hotfleet.patch.fleet;

import io.hotfleet.planner.state.LiveContext;
import org.jspecify.annotations.NullMarked;

/// Opens the engine's state of a live fleet. Its stores depend on this package.
@NullMarked
public interface LiveContexts {
    LiveContext of(LiveTransaction in);
}
