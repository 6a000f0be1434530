/// The facts of a machine, the gates that it must pass before it can hotpatch, the remedies for those that it fails,
/// and its facts over time. The decisions are pure: facts in, verdict out, with no clock and no database.
@NullMarked
package io.hotfleet.domain.eligibility;

import org.jspecify.annotations.NullMarked;
