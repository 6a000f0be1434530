package io.hotfleet.planner.simulation;

import io.hotfleet.domain.simulation.UpdateCycle;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Work that a machine has begun.
///
/// @param command null if somebody installs the update by hand
/// @param start a minute, like `end`, which holds unless something interrupts the work
public record AgentJob(@Nullable Command command, UpdateWork work, UpdateCycle cycle, long start, long end) {
    /// When the machine goes down, or its hotpatch takes effect.
    public long changeMinute() {
        return end - Minutes.notBefore(cycle.downSeconds());
    }

    /// When the drain is over, and the installer begins.
    long installerMinute() {
        return Minutes.notBefore(cycle.drainedSeconds(start));
    }

    /// Whether a cluster node moves its guests away first.
    public boolean drains() {
        return command != null && cycle.downSeconds() > 0;
    }

    public boolean removes() {
        return command != null && command.action() == Command.Action.UNINSTALL;
    }

    /// The release of Windows that it installs.
    public Optional<String> release() {
        return command == null || (command.action() == Command.Action.INSTALL && !command.isForOthers())
                ? Optional.ofNullable(work.kb())
                : Optional.empty();
    }
}
