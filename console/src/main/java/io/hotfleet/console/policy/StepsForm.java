package io.hotfleet.console.policy;

import io.hotfleet.console.page.Address;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdateStep;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The steps in the policy form, as text, in their order.
@NullMarked
record StepsForm(List<StepRow> rows) {
    private static final StepRow SPARE = new StepRow("", "", "", "", false);

    record StepRow(String name, String roles, String takes, String keep, boolean continues) {
        public boolean used() {
            return !(name + roles + takes + keep).isBlank();
        }
    }

    static StepsForm of(Policy policy) {
        Stream<StepRow> stated = policy.allSteps().stream()
                .map(step -> new StepRow(
                        step.name(),
                        String.join(", ", step.roles()),
                        step.takesMinutes() == UpdateStep.TAKES_MINUTES_DEFAULT
                                ? ""
                                : Fields.duration(step.takesMinutes()),
                        step.keepMinutes() == 0 ? "" : Fields.duration(step.keepMinutes()),
                        step.continuesUnanswered()));
        return new StepsForm(Stream.concat(stated, Stream.of(SPARE))
                .limit(UpdateStep.STEPS_MAX)
                .toList());
    }

    static StepsForm of(Fields fields) {
        return new StepsForm(IntStream.iterate(0, n -> fields.has("step" + n), n -> n + 1)
                .mapToObj(n -> new StepRow(
                        fields.text("step" + n),
                        fields.text("stepRoles" + n),
                        fields.text("stepTakes" + n),
                        fields.text("stepKeep" + n),
                        fields.has("stepContinues" + n)))
                .toList());
    }

    /// A request without these fields keeps the present steps. The service checks the limits.
    List<UpdateStep> entered(Policy current) {
        return rows.isEmpty()
                ? current.allSteps()
                : IntStream.range(0, rows.size())
                        .filter(n -> rows.get(n).used())
                        .mapToObj(this::step)
                        .toList();
    }

    private UpdateStep step(int n) {
        StepRow row = rows.get(n);
        return new UpdateStep(
                Address.required("/step" + n, row.name()),
                Stream.of(row.roles().split(",", -1))
                        .map(String::strip)
                        .filter(role -> !role.isEmpty())
                        .toList(),
                Fields.minutes("/stepTakes" + n, row.takes()).orElse(null),
                Fields.minutes("/stepKeep" + n, row.keep()).orElse(null),
                row.continues() ? UpdateStep.IfUnanswered.CONTINUE : null);
    }
}
