package io.hotfleet.planner;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The update that a machine installs next, or would install if more were known about it.
///
/// @param doubt the unknown fact on which the choice depends; null if the update may be installed
@NullMarked
public record Selection(SelectedUpdate update, @Nullable Obstacle doubt) {}
