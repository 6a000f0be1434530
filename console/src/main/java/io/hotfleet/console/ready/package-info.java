/// The last page of the set-up: next month's plan, what a fleet still lacks, and the checklist for its first server.
@NullMarked
package io.hotfleet.console.ready;

import org.jspecify.annotations.NullMarked;
