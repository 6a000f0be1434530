/// The imported vendor data of a home folder, which local commands and the local stack share.
@NullMarked
package io.hotfleet.stack.imports;

import org.jspecify.annotations.NullMarked;
