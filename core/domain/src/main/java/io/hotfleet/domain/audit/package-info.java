/// The hash chain of an audit trail, which the services write and the console and the command verify.
@NullMarked
package io.hotfleet.domain.audit;

import org.jspecify.annotations.NullMarked;
