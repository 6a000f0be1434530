/// Messages to people. The leader reads each fleet's [Situation], a target's `Announcements` decide when to
/// report what, and the [Composer] words one message for the outbox. Messages follow from the state rather than from
/// events, so a new target or a new leader misses nothing that still needs attention.
///
/// `Watcher` does this for every fleet that has targets. It stores the announcements in one transaction with the
/// outbox's row, which `Dispatcher` then delivers.
@NullMarked
package io.hotfleet.patch.webhook.message;

import org.jspecify.annotations.NullMarked;
