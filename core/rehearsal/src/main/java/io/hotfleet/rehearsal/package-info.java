/// Plans a rehearsal, runs its strategies and composes the report. [LocalRehearsal] does so in one process;
/// node-simulator uses the same classes with the services as the control plane.
@NullMarked
package io.hotfleet.rehearsal;

import org.jspecify.annotations.NullMarked;
