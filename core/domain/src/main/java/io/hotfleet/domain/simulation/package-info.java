/// What the simulated agent and the model of a node's memory share: seeded draws, durations and downtimes.
@NullMarked
package io.hotfleet.domain.simulation;

import org.jspecify.annotations.NullMarked;
