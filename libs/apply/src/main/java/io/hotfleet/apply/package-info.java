/// `apply`: reads uploaded fleet files, hands their declaration to patch-service, and describes the result.
/// patch-service serves it for real machines; node-simulator also attaches simulated nodes.
///
/// `FleetApplier` reads the files into one `Declaration`. In patch-service, `JointDeclaration` then writes it to
/// licensing-service and to its own database, while it holds the fleet's `ApplyLock`. The engine's package `registry`
/// compares it with the fleet.
@NullMarked
package io.hotfleet.apply;

import org.jspecify.annotations.NullMarked;
