/// The application to which each machine belongs, and the servers that it needs. Like placements, they are stored in
/// the policy and change machine by machine.
@NullMarked
package io.hotfleet.domain.application;

import org.jspecify.annotations.NullMarked;
