/// The monthly reports of live fleets: computed while a month is open, and stored once it has ended.
@NullMarked
package io.hotfleet.patch.monthly;

import org.jspecify.annotations.NullMarked;
