package io.hotfleet.node.workflow;

import io.hotfleet.domain.Assumptions.Span;
import io.hotfleet.domain.simulation.Randoms;
import java.util.List;

/// The timed parts of an installation. Medians are assumptions; the six of a hotpatch make two minutes.
public enum Step {
    DOWNLOAD(60),
    ANALYSE(10),
    VALIDATE(10),
    LOAD(25),
    HOOK(5),
    VERIFY(10),
    /// Writing the files of a cumulative update beside the old ones.
    STAGE(1_500),
    UNDO(5),
    RESTART(480);

    private static final long PURPOSE = Randoms.key("step");

    private final int medianSeconds;

    Step(int medianSeconds) {
        this.medianSeconds = medianSeconds;
    }

    /// From 1.
    public int number() {
        return ordinal() + 1;
    }

    /// Files are staged where patch images would be loaded, so the number of either step names both.
    public boolean isNamedBy(int number) {
        return this == LOAD || this == STAGE ? number == LOAD.number() || number == STAGE.number() : number == number();
    }

    /// The steps of an installation, in their order.
    public static List<Step> ofInstallation(boolean files) {
        return files
                ? List.of(DOWNLOAD, ANALYSE, VALIDATE, STAGE)
                : List.of(DOWNLOAD, ANALYSE, VALIDATE, LOAD, HOOK, VERIFY);
    }

    /// How long after the beginning of an installation of this length the step ends.
    public long endWithin(long seconds, boolean files) {
        List<Step> steps = ofInstallation(files);
        return seconds * sum(steps.subList(0, steps.indexOf(this) + 1)) / sum(steps);
    }

    private static long sum(List<Step> steps) {
        return steps.stream().mapToLong(step -> step.medianSeconds).sum();
    }

    /// What is assumed of the whole that a step belongs to, and what its medians above come from.
    record Pace(Span assumed, Span usual) {
        double factor() {
            return (double) assumed.seconds() / usual.seconds();
        }
    }

    long seconds(long seed, String kb, int slowness, Pace pace) {
        double drawn = pace.assumed().fixed() ? 1 : factor(seed, Randoms.key(kb));
        return seconds(drawn * pace.factor(), slowness);
    }

    /// Half of the draws lie in 0.8 … 1.0 of the median, the other half in 1.0 … 1.5.
    private double factor(long seed, long kb) {
        return Randoms.factor(Randoms.uniform(seed, PURPOSE, kb, ordinal()));
    }

    private long seconds(double factor, int slowness) {
        return Math.max(1, (long) (medianSeconds * factor * slowness / 100 + 0.5));
    }
}
