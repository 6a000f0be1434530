/// Keeps what programs and deployments written for an earlier release rely on.
@NullMarked
package io.hotfleet.simulator.compatibility;

import org.jspecify.annotations.NullMarked;
