/// The daily edits of a live fleet: its machines, groups, witnesses and hosts, its export, and the import of releases.
@NullMarked
package io.hotfleet.console.chore;

import org.jspecify.annotations.NullMarked;
