package io.hotfleet.patch.step;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.machine.StepSubject;
import io.hotfleet.planner.step.StepItems;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One half of a step, as its script gets it.
@JsonInclude(JsonInclude.Include.NON_NULL)
record StepItem(
        String id,
        String step,
        String phase,
        String machine,
        @Nullable String hardwareId,
        List<String> roles,
        @Nullable String cluster,
        @Nullable String application,
        @Nullable String action,
        @Nullable String kb,
        boolean restart,
        List<String> guests,
        List<String> interrupts,
        List<String> applications,
        @Nullable Instant deadline,
        @Nullable StepItemAnswer before,
        boolean restored) {

    record StepItemAnswer(String result, String note) {}

    static StepItem of(StepItems.Item item) {
        StepRun.Offer offer = item.run().offer();
        StepSubject subject = Objects.requireNonNull(item.run().subject());
        StepAnswer before = item.run().before();
        return new StepItem(
                offer.id(),
                offer.step(),
                PolicySetting.word(item.phase()),
                subject.machine(),
                subject.hardwareId(),
                subject.roles(),
                subject.cluster(),
                subject.application(),
                item.run().isLost() ? null : action(offer.action()),
                offer.kb(),
                offer.restart(),
                subject.guests(),
                subject.interrupts(),
                subject.applications(),
                item.phase() == StepItems.Phase.BEFORE ? Minutes.instant(offer.deadline()) : null,
                before != null && before.result().isOfScript()
                        ? new StepItemAnswer(PolicySetting.word(before.result()), before.note())
                        : null,
                item.run().isLost());
    }

    private static String action(Command.Action action) {
        return switch (action) {
            case INSTALL -> "install";
            case UNINSTALL -> "remove";
            case FIX -> "restart";
            case RECONNECT -> throw new IllegalArgumentException("A command to reconnect has no steps");
        };
    }
}
