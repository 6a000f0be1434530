package io.hotfleet.console.administration;

import io.hotfleet.domain.audit.AuditHead;
import io.hotfleet.rest.AuditEntry;
import io.hotfleet.rest.Page;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/// An audit trail's hashes, worked out here: a service cannot vouch for its own.
///
/// @param reached the last entry up to which all hashes are right
record Verification(Outcome outcome, AuditHead reached) {
    /// A person waits; longer trails are for the command line.
    private static final int PAGES_MAX = 100;

    enum Outcome {
        INTACT,
        BROKEN,
        TOO_LONG
    }

    public boolean intact() {
        return outcome == Outcome.INTACT;
    }

    /// The trail is followed to its end, wherever its head is said to be. It may grow meanwhile, so it has to pass
    /// through the head as it was before, and must not end behind the head as it is afterwards.
    ///
    /// @param entries the page after a number
    static Verification of(Supplier<AuditHead> head, LongFunction<Page<AuditEntry>> entries) {
        AuditHead before = head.get();
        AuditHead reached = AuditHead.START;
        boolean passed = reached.equals(before);
        for (int pages = 0; pages < PAGES_MAX; pages++) {
            Page<AuditEntry> page = entries.apply(reached.number());
            for (AuditEntry entry : page.items()) {
                AuditHead due = reached.next(entry.event().toString());
                if (!due.equals(new AuditHead(entry.number(), entry.hash()))) {
                    return new Verification(Outcome.BROKEN, reached);
                }
                reached = due;
                passed |= reached.equals(before);
            }
            if (page.next() == null) {
                boolean intact = passed && reached.number() <= head.get().number();
                return new Verification(intact ? Outcome.INTACT : Outcome.BROKEN, reached);
            }
        }
        return new Verification(Outcome.TOO_LONG, reached);
    }
}
