package io.hotfleet.inventory.fact;

import io.hotfleet.domain.Product;
import org.jspecify.annotations.NullMarked;

/// A value that a field only suggests. It counts if nothing proves or states the fact and if it fails no gate;
/// otherwise it gives way, or leaves the fact unknown. [SourceField#put] creates hints.
@NullMarked
public record Hint(Object value, SourceField field) {
    /// The oldest product that VMware's "2016 or later" can be.
    public static final Hint SERVER_2016_OR_LATER = new Hint(Product.SERVER_2016.id(), SourceField.RVTOOLS_OPEN_ENDED);
}
