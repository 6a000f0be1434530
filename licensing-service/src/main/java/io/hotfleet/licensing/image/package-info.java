/// The Azure images that can be hotpatched. Inventory readers use the list to determine the fact `image`.
@NullMarked
package io.hotfleet.licensing.image;

import org.jspecify.annotations.NullMarked;
