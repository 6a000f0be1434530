/// What the columns and values of one table mean, and who said so. `propose` makes a mapping, `read` follows it, and
/// the set-up shows it.
@NullMarked
package io.hotfleet.inventory.mapping;

import org.jspecify.annotations.NullMarked;
