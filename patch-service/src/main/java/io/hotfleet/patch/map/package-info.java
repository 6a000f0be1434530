/// The map of a live fleet, and the counts that keep its cost independent of the size of the fleet.
@NullMarked
package io.hotfleet.patch.map;

import org.jspecify.annotations.NullMarked;
