/// A rehearsed fleet in the memory of one process. `InMemoryFleet` is the entry point.
@NullMarked
package io.hotfleet.planner.memory;

import org.jspecify.annotations.NullMarked;
