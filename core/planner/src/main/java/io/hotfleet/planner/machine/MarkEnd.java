package io.hotfleet.planner.machine;

import org.jspecify.annotations.NullMarked;

/// What ends a [Mark]. Every mark declares at least one, and [Marks#ended] removes those that an occurrence ends, so a
/// new kind cannot be forgotten there. The model test checks after each round that no mark has outlived its end.
@NullMarked
public enum MarkEnd {
    /// The machine's next answer to a command, or an operator who gives up on that command.
    ANSWER,
    /// The machine is up and has no open command any more, as after a restore.
    COMMAND,
    /// The request has ended, and so has its command.
    REQUEST,
    /// The machine is seen again.
    CONTACT,
    /// The machine reports that it is an active node of its cluster.
    MEMBERSHIP,
    /// The machine has no cluster any more, and claims none.
    NO_CLUSTER,
    PASSED_CHECK,
    /// The machine has another Windows update, whichever that is.
    NEXT_UPDATE,
    /// The machine has the update that the mark names.
    ITS_UPDATE,
    /// An operator offers the update that the mark names again.
    OFFER,
    /// A later report of the machine says otherwise, which only that report's reader can judge.
    REPORT,
    /// The review that has set it finds its cause gone, or its time up.
    REVIEW,
    /// It is history, and stays. An operator's decision or a later update ends its effect.
    DECISION
}
