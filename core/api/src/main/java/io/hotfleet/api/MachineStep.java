package io.hotfleet.api;

import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepRun;
import java.time.Instant;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One attempt of a step for a machine. Times are those of the fleet's clock.
///
/// @param kb absent for a restart without an update
/// @param before absent while the step has no answer
/// @param delivered whether its command reached the machine
/// @param afterwardsDue absent until its command has ended, and if no script has fetched the step
/// @param afterwards the last answer; absent before the first
@NullMarked
public record MachineStep(
        String id,
        String step,
        StepState state,
        @Nullable String kb,
        Instant offered,
        @Nullable Answer before,
        boolean delivered,
        @Nullable Instant afterwardsDue,
        @Nullable Answer afterwards) {

    public enum StepState {
        /// Its "before" waits for an answer.
        OFFERED,
        /// Its command has not ended.
        WAITING,
        /// Its "afterwards" is not due yet, or waits while the machine is harmed.
        KEPT,
        /// Its "afterwards" is due.
        OWED,
        CLOSED
    }

    public boolean awaitsAnswer() {
        return state == StepState.OFFERED;
    }

    public boolean owesAfterwards() {
        return state == StepState.OWED;
    }

    /// @param result `done`, `failed`, `not-yet`, `unanswered`, `skipped`, or `lost` after a restore
    /// @param note of a skip, who asked for it
    @Schema(name = "MachineStepAnswer")
    public record Answer(String result, String note, Instant at) {
        static @Nullable Answer of(@Nullable StepAnswer answer) {
            return answer == null
                    ? null
                    : new Answer(PolicySetting.word(answer.result()), answer.note(), Minutes.instant(answer.at()));
        }
    }

    private static StepState state(StepRun run, long minute) {
        return switch (run.state()) {
            case OFFERED -> StepState.OFFERED;
            case WAITING -> StepState.WAITING;
            case OWED -> Objects.requireNonNull(run.cleanUp()).due() > minute ? StepState.KEPT : StepState.OWED;
            case CLOSED -> StepState.CLOSED;
        };
    }

    public static MachineStep of(StepRun run, long minute) {
        StepRun.Offer offer = run.offer();
        StepRun.CleanUp cleanUp = run.cleanUp();
        return new MachineStep(
                offer.id(),
                offer.step(),
                state(run, minute),
                offer.kb(),
                Minutes.instant(offer.at()),
                Answer.of(run.before()),
                run.delivered() != 0,
                cleanUp == null ? null : Minutes.instant(cleanUp.due()),
                cleanUp == null ? null : Answer.of(cleanUp.answer()));
    }
}
