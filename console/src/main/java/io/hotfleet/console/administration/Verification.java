package io.hotfleet.console.administration;

import io.hotfleet.console.administration.Administered.Entry;
import io.hotfleet.console.administration.Administered.Head;
import io.hotfleet.console.session.Sha256;
import java.util.List;
import java.util.function.LongFunction;

/// An audit trail's hashes, worked out here: a service cannot vouch for its own.
///
/// @param reached the last entry up to which all hashes are right
record Verification(Outcome outcome, Head reached) {
    /// A person waits; longer trails are for the command line.
    private static final int PAGES_MAX = 100;

    enum Outcome {
        INTACT,
        BROKEN,
        TOO_LONG
    }

    /// @param entries the page after a number
    static Verification of(Head head, LongFunction<List<Entry>> entries) {
        Head reached = new Head(0, "");
        for (int pages = 0; reached.number() < head.number(); pages++) {
            if (pages == PAGES_MAX) {
                return new Verification(Outcome.TOO_LONG, reached);
            }
            Head further = follow(reached, entries.apply(reached.number()), head.number());
            if (further.equals(reached)) {
                break;
            }
            reached = further;
        }
        return new Verification(reached.equals(head) ? Outcome.INTACT : Outcome.BROKEN, reached);
    }

    private static Head follow(Head start, List<Entry> entries, long last) {
        Head reached = start;
        for (Entry entry : entries) {
            Head due = new Head(reached.number() + 1, Sha256.of(reached.hash() + entry.event()));
            if (due.number() > last || !due.equals(new Head(entry.number(), entry.hash()))) {
                break;
            }
            reached = due;
        }
        return reached;
    }
}
