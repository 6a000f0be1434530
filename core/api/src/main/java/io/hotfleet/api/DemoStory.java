package io.hotfleet.api;

import io.hotfleet.planner.rollout.RolloutState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// How far the fleet of `hotfleet demo` has come. Everything is read from its rollouts and reports, so the story ends
/// if a visitor steers the fleet elsewhere.
///
/// @param restarts as the machines reported them
/// @param usualRestarts without hotpatching: one a month for each machine
public record DemoStory(Chapter current, long restarts, long usualRestarts) {
    private static final String OCTOBER = "2026-10-windows-server-2025";
    private static final String NOVEMBER = "2026-11-windows-server-2025";
    private static final String CUMULATIVE = NOVEMBER + "-KB5131080";
    private static final String FIX = NOVEMBER + "-KB5138318";
    private static final String DECEMBER = "2026-12-windows-server-2025";
    private static final int MONTHS = 3;

    public enum Chapter {
        BASELINE,
        PILOT,
        UNDO,
        FIX,
        HOTPATCH,
        RESULT
    }

    /// The name alone does not suffice, because users call their own fleets `demo` too.
    public static boolean isAbout(FleetMap map) {
        return map.simulated()
                && map.fleet().equals("demo")
                && map.census() != null
                && map.census().rings().stream()
                        .limit(1)
                        .flatMap(ring -> ring.tiles().stream())
                        .map(FleetMap.Tile::machine)
                        .toList()
                        .equals(List.of("canary"));
    }

    /// @param rollouts all of the fleet
    public static Optional<DemoStory> of(List<RolloutView> rollouts, FleetMap map) {
        Chapter reached = Chapter.BASELINE;
        boolean undone = false;
        for (RolloutView rollout : rollouts) {
            Chapter chapter =
                    switch (rollout.id()) {
                        case OCTOBER -> Chapter.BASELINE;
                        case NOVEMBER -> rollout.undo() == null ? Chapter.PILOT : Chapter.UNDO;
                        case CUMULATIVE -> Chapter.UNDO;
                        case FIX -> Chapter.FIX;
                        case DECEMBER -> rollout.ended() ? Chapter.RESULT : Chapter.HOTPATCH;
                        default -> null;
                    };
            if (chapter == null || wasSteered(rollout)) {
                return Optional.empty();
            }
            undone |= chapter == Chapter.UNDO;
            reached = chapter.compareTo(reached) > 0 ? chapter : reached;
        }
        return reached.compareTo(Chapter.UNDO) > 0 && !undone
                ? Optional.empty()
                : Optional.of(new DemoStory(reached, map.restarts(), MONTHS * map.machines()));
    }

    private static boolean wasSteered(RolloutView rollout) {
        RolloutView.UndoView undo = rollout.undo();
        return rollout.in(RolloutState.Name.ABORTED)
                || rollout.skipped() > 0
                || (undo != null && (!rollout.id().equals(NOVEMBER) || undo.removed() + undo.remaining() > 1));
    }

    public List<Chapter> chapters() {
        return Stream.of(Chapter.values()).filter(one -> one != Chapter.RESULT).toList();
    }

    public boolean hasReached(Chapter chapter) {
        return chapter.compareTo(current) <= 0;
    }

    public boolean ended() {
        return current == Chapter.RESULT;
    }

    public long saved() {
        return usualRestarts - restarts;
    }
}
