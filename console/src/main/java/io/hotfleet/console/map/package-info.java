/// The live map of a fleet, and what needs a person.
@NullMarked
package io.hotfleet.console.map;

import org.jspecify.annotations.NullMarked;
