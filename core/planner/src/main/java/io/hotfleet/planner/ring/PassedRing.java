package io.hotfleet.planner.ring;

import org.jspecify.annotations.NullMarked;

/// A production ring for whose late machines the next ring has stopped waiting. Its batches go on opening one by one.
///
/// @param batches how many of its batches are open
/// @param batchSoakFrom the minute in which those were complete; NEVER while they are not, or if none follows
/// @param hotpatchBatches with `hotpatchSoakFrom`, the same for hotpatches that have hours of their own
@NullMarked
public record PassedRing(int ring, int batches, long batchSoakFrom, int hotpatchBatches, long hotpatchSoakFrom) {}
