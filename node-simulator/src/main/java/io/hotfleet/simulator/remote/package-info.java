/// What a rehearsal needs of the other services besides vendor data: signed packages.
@NullMarked
package io.hotfleet.simulator.remote;

import org.jspecify.annotations.NullMarked;
