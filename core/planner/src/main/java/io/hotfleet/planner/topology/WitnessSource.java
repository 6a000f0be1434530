package io.hotfleet.planner.topology;

import org.jspecify.annotations.NullMarked;

/// Where a cluster's witness comes from. The names are stored.

@NullMarked
public enum WitnessSource {
    /// From a file, a request or an operator; also if they have left it unknown.
    STATED,
    /// From a node's agent. No file or repeated request reverts it.
    REPORTED,
    /// The fleet is simulated, or had this value before unknown witnesses were stored as such. No node waits for it.
    ASSUMED
}
