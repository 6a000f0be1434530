package io.hotfleet.planner.state;

import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutProgress;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The rollouts of one live fleet.
@NullMarked
public interface RolloutStore extends StateReader.RolloutReader {

    void write(Rollout rollout);

    /// Records who caused the state that was just written.
    void remark(Rollout rollout, Remark remark);

    /// Stores the counts of a written rollout.
    void keep(RolloutId id, RolloutProgress progress);

    /// @param undone the rollout whose undo makes the block; null for a block by itself
    void block(@Nullable RolloutId undone, String kb, Blocks.Block block, Instant real);

    /// Those in effect, including any that this transaction has written.
    Blocks blocks();
}
