/// Rehearsals: from dropped files over their progress to their reports, alone or side by side.
package io.hotfleet.console.rehearsal;
