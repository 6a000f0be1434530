package io.hotfleet.node.batch;

import io.hotfleet.node.workflow.Phase;
import io.hotfleet.node.workflow.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The states that an update passes through where nothing goes wrong, and the step that each of them takes.
public enum UpdatePath {
    HOTPATCH(
            new Part(Phase.DOWNLOADING, Step.DOWNLOAD),
            new Part(Phase.ANALYSING, Step.ANALYSE),
            new Part(Phase.VALIDATING, Step.VALIDATE),
            new Part(Phase.LOADING, Step.LOAD),
            new Part(Phase.HOOKING, Step.HOOK),
            new Part(Phase.VERIFYING, Step.VERIFY)),
    /// A baseline or a cumulative update.
    FILES(
            new Part(Phase.DOWNLOADING, Step.DOWNLOAD),
            new Part(Phase.ANALYSING, Step.ANALYSE),
            new Part(Phase.VALIDATING, Step.VALIDATE),
            new Part(Phase.LOADING, Step.STAGE));

    private final List<Part> parts;
    private final int medianSeconds;

    UpdatePath(Part... parts) {
        this.parts = List.of(parts);
        this.medianSeconds = Arrays.stream(parts)
                .mapToInt(part -> part.step().medianSeconds())
                .sum();
    }

    private record Part(Phase phase, Step step) {}

    /// @param afterSeconds the begin of the work
    public record Entered(Phase phase, int afterSeconds) {}

    /// The states of a whole installation of which only the time of the whole is drawn: it is divided among the steps
    /// as their medians are.
    ///
    /// @param drainSeconds between the offer and the download
    public List<Entered> entered(int drainSeconds, int installSeconds) {
        List<Entered> entered = new ArrayList<>();
        entered.add(new Entered(Phase.OFFERED, 0));
        int before = 0;
        for (Part part : parts) {
            long share = (long) installSeconds * before / medianSeconds;
            entered.add(new Entered(part.phase(), drainSeconds + (int) share));
            before += part.step().medianSeconds();
        }
        return entered;
    }
}
