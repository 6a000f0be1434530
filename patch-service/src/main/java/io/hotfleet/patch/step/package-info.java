/// The routes of steps: their scripts fetch and answer items, and people read and skip a machine's steps. The rules are
/// in the engine's package `step`.
@NullMarked
package io.hotfleet.patch.step;

import org.jspecify.annotations.NullMarked;
