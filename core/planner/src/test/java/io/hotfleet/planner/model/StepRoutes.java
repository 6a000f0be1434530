package io.hotfleet.planner.model;

import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.step.StepItems.Phase;
import java.util.List;

/// The steps of a [FleetUnderTest], as scripts and operators use them.
public interface StepRoutes {
    /// @param before the note of the answer to "before", as an "afterwards" repeats it; null without an answer
    record Item(
            String id, String step, Phase phase, String machine, boolean removes, String before, boolean restored) {}

    List<Item> fetch(String step, int limit);

    /// Throws if the answer is refused.
    void answer(Item item, StepAnswer.Result result, String note);

    void skip(String machine, String step, Phase phase);
}
