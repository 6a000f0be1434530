/// Turns the rows of a table into machines, as its mapping says. It parses cells, but never looks at a heading
/// and never
/// chooses a column, so what a user is shown is what is read. `TablePackagesTest` enforces that.
@NullMarked
package io.hotfleet.inventory.read;

import org.jspecify.annotations.NullMarked;
