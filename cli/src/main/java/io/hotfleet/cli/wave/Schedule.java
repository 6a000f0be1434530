package io.hotfleet.cli.wave;

import java.util.List;

/// One maintenance configuration with its dynamic scope: a wave, or a part of it, in one subscription.
///
/// @param wave and `part` count from 1
/// @param plan a digest of all waves and their times. Tags carry it, so that no machine with the tag of a former
///     plan falls into this.
record Schedule(String subscription, int wave, int part, String plan, List<String> machineIds) {
    String name() {
        return "hotfleet-wave-" + wave + "-" + part;
    }

    String tag() {
        return wave + "-" + part + "-" + plan;
    }
}
