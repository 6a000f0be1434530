/// The control plane of a rehearsal that runs through licensing-service and patch-service.
@NullMarked
package io.hotfleet.simulator.remote;

import org.jspecify.annotations.NullMarked;
