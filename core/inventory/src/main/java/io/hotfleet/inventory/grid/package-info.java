/// Reads CSV, workbooks, text tables and flat JSON lists into rows of cells. Nothing here knows what a cell means.
@NullMarked
package io.hotfleet.inventory.grid;

import org.jspecify.annotations.NullMarked;
