/// The responses of patch-service. The service writes them, and the console and the command read them.
///
/// A client may be older than the service. A choice that a later version may extend, such as a state, is
/// therefore text, and its `@Schema` names the enum that has the values. A client shows an unknown value as it is.
@NullMarked
package io.hotfleet.api;

import org.jspecify.annotations.NullMarked;
