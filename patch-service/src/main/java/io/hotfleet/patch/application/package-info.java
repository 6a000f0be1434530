/// The applications of a live fleet: their tiers, and the machines whose updates concern each.
@NullMarked
package io.hotfleet.patch.application;

import org.jspecify.annotations.NullMarked;
