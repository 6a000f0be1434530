package io.hotfleet.patch.rollout;

import io.hotfleet.patch.fleet.LiveContexts;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.state.LiveContext;
import jakarta.inject.Singleton;
import org.jspecify.annotations.NullMarked;

@NullMarked
@Singleton
final class PostgresContexts implements LiveContexts {
    @Override
    public LiveContext of(LiveTransaction in) {
        return PostgresLiveState.context(in, in.known());
    }
}
