/// The control plane of a rehearsal that runs in one process: the scheduler on an in-memory fleet, and entitlements and
/// costs computed from the machines' fact timelines. It uses the rules of the services and must give the same report.
@NullMarked
package io.hotfleet.rehearsal.memory;

import org.jspecify.annotations.NullMarked;
