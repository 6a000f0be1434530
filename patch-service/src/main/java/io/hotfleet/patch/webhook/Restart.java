package io.hotfleet.patch.webhook;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The data of the events `restart.planned` and `restart.ended`, whose subject is the restarting machine.
///
/// @param until the end of its slot's lease; null for a command, and at the end
/// @param guests the machines that go down with it
/// @param interrupts the servers that keep running, but need it or one of its guests
@NullMarked
@RegisterForReflection
record Restart(@Nullable Instant until, List<String> guests, List<String> interrupts) {

    Restart including(Restart other) {
        return new Restart(until, union(guests, other.guests), union(interrupts, other.interrupts));
    }

    /// All that it affects besides the machine itself.
    List<String> others() {
        return union(guests, interrupts);
    }

    private static List<String> union(List<String> some, List<String> more) {
        return Stream.concat(some.stream(), more.stream()).distinct().sorted().toList();
    }
}
