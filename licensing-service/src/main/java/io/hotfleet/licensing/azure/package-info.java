/// Stores what the scheduled refresh reads from Azure, and elects the replica that runs it.
@NullMarked
package io.hotfleet.licensing.azure;

import org.jspecify.annotations.NullMarked;
