package io.hotfleet.planner.memory;

import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.state.RolloutStore;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The rollouts and blocks of a live fleet.
final class MemoryRollouts implements RolloutStore {
    private final Map<RolloutId, String> undoneKbs = new HashMap<>();
    private final Map<String, Rollout> rollouts = new TreeMap<>();
    private final Map<RolloutId, RolloutProgress> counts = new HashMap<>();
    private final Map<String, Blocks.Block> blocks = new HashMap<>();

    @Override
    public Blocks blocks() {
        return blocks.isEmpty()
                ? Blocks.NONE
                : new Blocks(
                        Map.copyOf(blocks),
                        rollouts.values().stream()
                                .filter(rollout -> rollout.state().undoes()
                                        && undoneKbs.containsKey(rollout.key().id()))
                                .map(rollout -> rollout.key().id())
                                .collect(Collectors.toMap(RolloutId::value, undoneKbs::get)));
    }

    void block(String kb, Blocks.Block block) {
        blocks.put(kb, block);
    }

    @Override
    public void block(@Nullable RolloutId undone, String kb, Blocks.Block block, Instant real) {
        block(kb, block);
        if (undone != null) {
            undoneKbs.put(undone, kb);
        }
    }

    void unblock(String kb) {
        blocks.remove(kb);
        undoneKbs.values().removeIf(kb::equals);
    }

    @Override
    public Supplier<List<Rollout>> all() {
        List<Rollout> all = List.copyOf(rollouts.values());
        return () -> all;
    }

    @Override
    public void write(Rollout rollout) {
        rollouts.put(rollout.key().id().value(), rollout);
    }

    /// Remarks belong to the decision log, which a fleet in memory does not have.
    @Override
    public void remark(Rollout rollout, Remark remark) {}

    @Override
    public void keep(RolloutId id, RolloutProgress progress) {
        counts.put(id, progress);
    }

    @Override
    public Optional<RolloutProgress> kept(RolloutId id) {
        return Optional.ofNullable(counts.get(id));
    }
}
