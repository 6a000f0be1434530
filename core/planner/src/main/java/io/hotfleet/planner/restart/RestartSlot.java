package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.Command;
import java.time.Duration;
import java.time.Instant;

/// The permission for one machine of a unit to go down.
///
/// @param holder who has asked, such as `cau`
/// @param granted real time, as `until`
public record RestartSlot(String machine, String holder, Instant granted, Instant until) {
    /// The holder that carries out commands.
    public static final String AGENT = "agent";

    /// How long a slot is kept for a machine that says it is not finished.
    public static final Duration EXTENSION = Duration.ofHours(4);

    /// Whether a slot of this holder only marks a command as started, and is no permission to restart. Any holder but
    /// the agent may restart the machine.
    ///
    /// @param open the command of the machine's unit; null if there is none
    public static boolean staysUp(String holder, Command open) {
        return open != null && !open.restart() && holder.equals(AGENT);
    }

    /// Why nobody else of its unit may.
    public Message obstacle() {
        return WaitText.SLOT_TAKEN.of(machine, holder, until);
    }
}
