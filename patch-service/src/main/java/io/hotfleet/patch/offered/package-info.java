/// Receives and stores what each machine's update source offers, and passes the installable updates to the engine.
@NullMarked
package io.hotfleet.patch.offered;

import org.jspecify.annotations.NullMarked;
