package io.hotfleet.planner.simulation;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.planner.machine.Command;
import org.jspecify.annotations.Nullable;

/// What a machine has to do, as far as its duration depends on it.
///
/// @param kb the update that it installs or removes; null for a restart alone
/// @param withOthers whether further updates share its restart
/// @param isOrdered false if somebody installs the update without a command
public record UpdateWork(
        @Nullable String kb,
        boolean isHotpatch,
        boolean restarts,
        int drainRoles,
        boolean withOthers,
        boolean isOrdered) {
    public static UpdateWork of(Command command) {
        return new UpdateWork(
                command.kb(),
                command.contents() == Command.Contents.HOTPATCH,
                command.restart(),
                command.drainRoles(),
                !command.others().isEmpty(),
                true);
    }

    public static UpdateWork byHand(Release release, boolean restarts) {
        return new UpdateWork(release.kb(), release.patchesInMemory(), restarts, 0, false, false);
    }
}
