/// Warnings as data. Rules report a code, the machines concerned and named arguments; text is made from them only
/// for display, and no logic reads it.
@NullMarked
package io.hotfleet.domain.diagnostic;

import org.jspecify.annotations.NullMarked;
