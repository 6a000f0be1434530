package io.hotfleet.planner;

import org.jspecify.annotations.NullMarked;

/// What blocks a unit's work.
///
/// @param reason the same for people, with the names of the machines concerned
@NullMarked
public record Obstacle(WaitCode code, String reason) {}
