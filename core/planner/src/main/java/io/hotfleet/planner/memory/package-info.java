/// A fleet in the memory of one process, and `VirtualTime`, the loop that moves every such fleet on.
@NullMarked
package io.hotfleet.planner.memory;

import org.jspecify.annotations.NullMarked;
