/// Finds contradictory settings in exports, templates and plans, before they are deployed and without a fleet.
@NullMarked
package io.hotfleet.inventory.lint;

import org.jspecify.annotations.NullMarked;
