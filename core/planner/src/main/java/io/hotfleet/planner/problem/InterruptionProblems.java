package io.hotfleet.planner.problem;

import io.hotfleet.domain.message.InterruptionText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Interruption;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.progress.UnitReader;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Finds the servers whose application may be down because a server that they need has restarted.
@NullMarked
record InterruptionProblems(UnitReader reader) {

    /// Of several interruptions, it names the latest that has a problem.
    Optional<Problem> of(UnitReader.Facts unit, Member member) {
        Node node = unit.snapshot().node(member.number());
        for (Interruption mark : Interruption.among(node.marks()).reversed()) {
            Optional<Problem> found =
                    switch (mark.state()) {
                        case FAILED ->
                            Optional.of(
                                    problem("FAILED", member, mark, InterruptionText.DO_REPAIR_SCRIPT, failure(mark)));
                        case LEFT -> failingCheck(node, member, mark);
                        case OWED -> overdue(unit, member, mark);
                        // A needed server that is not back is a problem of its own.
                        case WAITING, ENDED -> Optional.<Problem>empty();
                    };
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<Problem> failingCheck(Node node, Member member, Interruption mark) {
        Mark.Event own = node.marks().failedCheck();
        if (mark.failure().isEmpty() && (own == null || own.at() < mark.since())) {
            return Optional.empty();
        }
        Message detail = mark.failure().isEmpty()
                ? InterruptionText.OWN_CHECK_FAILS.of()
                : InterruptionText.CHECK_FAILS.of(mark.failure());
        return Optional.of(problem("CHECK", member, mark, InterruptionText.DO_INSTALL_SCRIPT, detail));
    }

    private Optional<Problem> overdue(UnitReader.Facts unit, Member member, Interruption mark) {
        Command open = unit.snapshot().state().open();
        boolean isAtWork = open != null && reader.minute() < reader.deadline(open);
        boolean isOverdue = mark.at() + Interruption.OVERDUE_MINUTES <= reader.minute() && !isAtWork;
        if (!isOverdue || !unit.snapshot().node(member.number()).online()) {
            return Optional.empty();
        }
        Message detail = unit.restraints()
                .hold(unit.snapshot().unit(), member, reader.in().policy())
                .orElseGet(InterruptionText.SCRIPT_NOT_RUN::of);

        return Optional.of(problem("OWED", member, mark, InterruptionText.DO_LET_RECONNECT, detail));
    }

    private static Message failure(Interruption mark) {
        return mark.failure().isEmpty() ? WaitText.NO_REASON_REPORTED.of() : Message.english(mark.failure());
    }

    private Problem problem(String state, Member member, Interruption mark, InterruptionText remedy, Message detail) {
        String application = Objects.requireNonNullElse(
                reader.in().topology().applications().applicationOf(member.name()), member.name());
        Message cause = mark.cause() == mark.needed()
                ? InterruptionText.CAUSE_NOT_RECONNECTED.of(application, name(mark.cause()))
                : InterruptionText.CAUSE_NOT_RECONNECTED_THROUGH.of(
                        application, name(mark.cause()), name(mark.needed()));
        String id = state + "_" + application + "_" + mark.cause() + "_" + mark.needed();
        return Problem.of(ProblemKind.NOT_RECONNECTED, id, cause, remedy.of())
                .on(1, List.of(new Problem.Affected(member.name(), detail, 0)))
                .from(mark.at());
    }

    private Message name(int machine) {
        Member known = reader.in().topology().machine(machine);
        return known == null ? InterruptionText.REMOVED_SERVER.of() : Message.verbatim(known.name());
    }
}
