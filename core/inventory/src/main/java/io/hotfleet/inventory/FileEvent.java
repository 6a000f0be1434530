package io.hotfleet.inventory;

import io.hotfleet.domain.diagnostic.Diagnostic.FileLocation;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An event as a fleet file states it. A scenario runs all of them, and a rehearsal those that are a [MachineEvent].
///
/// @param target a machine; for a witness, its cluster
/// @param to the end of an outage or a lasting fault; null if it has none
@NullMarked
public record FileEvent(
        FileLocation place, Start start, @Nullable Instant to, String target, Action action) {

    public sealed interface Start {}

    public record At(Instant time) implements Start {}

    /// A minute into this machine's first installation or restart.
    ///
    /// @param lasts the length of an outage that has no `to`
    public record When(
            Phase phase, String machine, @Nullable Duration lasts) implements Start {}

    public enum Phase {
        INSTALLING,
        RESTARTING
    }

    public sealed interface Action {}

    public record Install(String kb) implements Action {}

    public record Upgrade(String version) implements Action {}

    public record Change(FactChanges facts) implements Action {}

    public record Offline(boolean shutdown) implements Action {}

    public record WitnessOffline() implements Action {}

    /// The target is an entry of `failsTogether`. The merge replaces it with the events of its members.
    public record DomainOffline() implements Action {}

    /// A restart that Hotfleet did not order.
    public record Restart() implements Action {}

    /// A fault of a simulated node. Its name and step are checked when a scenario starts, against the node model.
    public record Fault(
            String name, @Nullable Integer value, @Nullable String step) implements Action {}

    /// Empty if only a scenario can run it.
    public Optional<MachineEvent> rehearsed() {
        if (!(start instanceof At(Instant at))) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                switch (action) {
                    case Install(String kb) -> new MachineEvent.Install(at, target, kb);
                    case Upgrade(String version) -> new MachineEvent.Upgrade(at, target, version);
                    case Change(FactChanges facts) -> new MachineEvent.Change(at, target, facts);
                    case Offline(boolean shutdown) ->
                        new MachineEvent.Offline(at, Objects.requireNonNull(to), target, shutdown);
                    case WitnessOffline() -> new MachineEvent.WitnessOffline(at, Objects.requireNonNull(to), target);
                    case Restart() -> null;
                    case DomainOffline() -> null;
                    case Fault unused -> null;
                });
    }
}
