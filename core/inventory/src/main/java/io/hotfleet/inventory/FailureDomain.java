package io.hotfleet.inventory;

import io.hotfleet.domain.diagnostic.Diagnostic.FileLocation;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An entry of `failsTogether`: a rack, a site, a power feed, or the guests of one host. Only simulations use it.
///
/// @param witnesses the clusters whose witness is there
/// @param host the machine with which the members go down; it is none of them
@NullMarked
public record FailureDomain(
        String name,
        List<String> machines,
        List<String> witnesses,
        @Nullable String host) {
    /// The events in which all of it fails at once, including its host.
    public List<FileEvent> outage(FileLocation place, FileEvent.Start start, @Nullable Instant to) {
        return Stream.concat(
                        Stream.concat(machines.stream(), Stream.ofNullable(host))
                                .map(machine -> new FileEvent(place, start, to, machine, new FileEvent.Offline(false))),
                        witnesses.stream()
                                .map(cluster ->
                                        new FileEvent(place, start, to, cluster, new FileEvent.WitnessOffline())))
                .toList();
    }
}
