package io.hotfleet.console.decision;

import io.hotfleet.api.RolloutView;
import io.hotfleet.planner.action.PreviewRequest;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One way out of a [Decision].
///
/// @param kb the update that it removes or installs, if it names one
/// @param steps empty for waiting
/// @param covered the rollouts of other products that continue with it
/// @param left those that do not
public record Option(Choice choice, @Nullable String kb, List<Step> steps, List<RolloutView> covered, List<Left> left) {

    public enum Choice {
        WAIT,
        UNDO,
        CUMULATIVE,
        RESUME,
        /// Of rollouts that are only suspected.
        RELEASE
    }

    public enum Reason {
        OWN_TROUBLE,
        /// A resume would also set aside what counts against a third product.
        THIRD_PRODUCT,
        /// A resume ends a suspicion only once it keeps the update from a machine.
        NOT_HELD_YET,
        BY_CHOICE
    }

    public record Left(RolloutView rollout, Reason reason) {}

    static final Option WAIT = new Option(Choice.WAIT, null, List.of(), List.of(), List.of());

    /// The last segment of its address.
    public String segment() {
        return choice.name().toLowerCase(Locale.ROOT);
    }

    /// Whether it can do without the other products.
    public boolean isSeparable() {
        return choice != Choice.RELEASE && steps.stream().anyMatch(Step.Release.class::isInstance);
    }

    /// The same for its own product alone.
    Option alone() {
        if (!isSeparable()) {
            return this;
        }
        return new Option(
                choice,
                kb,
                steps.stream().filter(step -> !(step instanceof Step.Release)).toList(),
                List.of(),
                Stream.concat(covered.stream().map(one -> new Left(one, Reason.BY_CHOICE)), left.stream())
                        .toList());
    }

    PreviewRequest preview() {
        return PreviewRequest.sequence(steps.stream().map(Step::preview).toList());
    }
}
