package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Command;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The permission for one machine of a unit to go down.
///
/// @param holder who has asked, such as `cau`
/// @param granted real time, as `until`
/// @param step of the latest request that was granted; null if the holder states none
public record RestartSlot(
        String machine,
        String holder,
        Instant granted,
        Instant until,
        @Nullable AgentStep step) {
    /// The holder that carries out commands.
    public static final String AGENT = "agent";

    /// How long a slot is kept for a machine that says it is not finished.
    public static final Duration EXTENSION = Duration.ofHours(4);

    /// How long a machine must have sent heartbeats without a gap before its agent's slot can expire. An agent that was
    /// cut off could not extend its slot, and its first heartbeat arrives before the report of its failing check.
    public static final Duration CONTACT_BEFORE_EXPIRY = Duration.ofMinutes(30);

    public RestartSlot(String machine, String holder, Instant granted, Instant until) {
        this(machine, holder, granted, until, null);
    }

    /// Whether the holder has stated that it has changed nothing yet, and asks again before it does.
    public boolean onlyPrepares() {
        return step != null && step.onlyPrepares();
    }

    /// Whether a slot of this holder only marks a command as started, and is no permission to restart. Any holder but
    /// the agent may restart the machine.
    ///
    /// @param open the command of the machine's unit; null if there is none
    public static boolean staysUp(String holder, Command open) {
        return open != null && !open.restart() && !open.reconnects() && holder.equals(AGENT);
    }

    /// Why nobody else of its unit may.
    public Message obstacle() {
        return WaitText.SLOT_TAKEN.of(machine, holder, until);
    }
}
