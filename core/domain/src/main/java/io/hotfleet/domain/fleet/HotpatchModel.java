package io.hotfleet.domain.fleet;

import org.jspecify.annotations.NullMarked;

/// How a hotpatch lives and ends in the memory of simulated nodes: the choices of `model`.
@NullMarked
public enum HotpatchModel {
    /// Old code leaves after a set time, and a restart folds the patch into the
    /// files and removes the hooks.
    FOLD_IN,
    /// Old code leaves with its last thread, and each boot applies
    /// the hooks again.
    REAPPLY;

    public static final HotpatchModel SCENARIO_DEFAULT = FOLD_IN;
}
