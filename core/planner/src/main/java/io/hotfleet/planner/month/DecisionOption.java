package io.hotfleet.planner.month;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.planner.action.PreviewRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// One way out of an [AwaitedDecision].
///
/// @param kb the update that it removes or installs, if it names one
/// @param steps empty for waiting
/// @param covered the rollouts of other products that continue with it
/// @param left those that do not
/// @param digest changes with what the option does, and with the failures and harm that it accepts
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DecisionOption(
        Choice choice,
        @Nullable String kb,
        List<DecisionStep> steps,
        List<String> covered,
        List<Left> left,
        String digest) {

    @Schema(name = "DecisionChoice")
    public enum Choice {
        WAIT,
        UNDO,
        CUMULATIVE,
        RESUME,
        /// Of rollouts that are only suspected.
        RELEASE;

        /// As an address and a command spell it.
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Schema(name = "LeftRolloutReason")
    public enum Reason {
        OWN_TROUBLE,
        /// A resume would also set aside what counts against a third product.
        THIRD_PRODUCT,
        /// A resume ends a suspicion only once it keeps the update from a machine.
        NOT_HELD_YET,
        BY_CHOICE
    }

    @Schema(name = "LeftRollout")
    public record Left(String rollout, Reason reason) {}

    static final DecisionOption WAIT = new DecisionOption(Choice.WAIT, null, List.of(), List.of(), List.of());

    DecisionOption(
            Choice choice, @Nullable String kb, List<DecisionStep> steps, List<String> covered, List<Left> left) {
        this(choice, kb, steps, covered, left, "");
    }

    /// Whether it can do without the other products.
    public boolean separable() {
        return choice != Choice.RELEASE && steps.stream().anyMatch(DecisionOption::releases);
    }

    /// Not for waiting.
    public PreviewRequest preview() {
        return PreviewRequest.sequence(steps.stream().map(DecisionStep::preview).toList());
    }

    /// The same for its own product alone.
    DecisionOption alone() {
        if (!separable()) {
            return this;
        }
        return new DecisionOption(
                choice,
                kb,
                steps.stream().filter(step -> !releases(step)).toList(),
                List.of(),
                Stream.concat(covered.stream().map(one -> new Left(one, Reason.BY_CHOICE)), left.stream())
                        .toList());
    }

    /// @param concerned what else its effect depends on
    DecisionOption withDigest(Object concerned) {
        byte[] text = List.of(steps, concerned).toString().getBytes(StandardCharsets.UTF_8);
        return new DecisionOption(
                choice, kb, steps, covered, left, UUID.nameUUIDFromBytes(text).toString());
    }

    private static boolean releases(DecisionStep step) {
        return step.action() == DecisionStep.Action.RELEASE;
    }
}
