package io.hotfleet.rehearsal.stress;

import static io.hotfleet.inventory.setup.FleetText.fields;

import io.hotfleet.domain.diagnostic.Diagnostic.FileLocation;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.FileEvent;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Scenario;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// One thing that can fail.
///
/// @param target a machine, the cluster of a witness, or a host, rack or site
record SingleFailure(Kind kind, String target) {
    static final Duration LENGTH = Duration.ofDays(1);

    /// The likeliest first.
    enum Kind {
        CRASH,
        DOWN,
        WITNESS,
        DOMAIN
    }

    static List<SingleFailure> all(TestBed bed) {
        List<SingleFailure> all = new ArrayList<>();
        for (String node : bed.nodes()) {
            all.add(new SingleFailure(Kind.CRASH, node));
            all.add(new SingleFailure(Kind.DOWN, node));
        }
        Stream.concat(bed.ownClusters().stream(), bed.exposedHostClusters().stream())
                .distinct()
                .filter(Cluster::hasWitness)
                .forEach(cluster -> all.add(new SingleFailure(Kind.WITNESS, cluster.name())));
        Set<String> tried = new HashSet<>(bed.nodes());
        for (TestBed.Domain domain : bed.domains()) {
            if (domain.type() != TestBed.Domain.Type.CLUSTER) {
                all.add(new SingleFailure(Kind.DOMAIN, domain.name()));
                Optional.ofNullable(domain.host()).ifPresent(tried::add);
            }
        }
        bed.hosts().stream().filter(tried::add).forEach(host -> all.add(new SingleFailure(Kind.DOWN, host)));
        return all;
    }

    boolean isOfNode() {
        return kind == Kind.CRASH || kind == Kind.DOWN;
    }

    SingleFailure renamed(UnaryOperator<String> naming) {
        return new SingleFailure(kind, naming.apply(target));
    }

    Message words() {
        StressText text =
                switch (kind) {
                    case CRASH -> StressText.STRESS_CRASHES;
                    case DOWN -> StressText.STRESS_STAYS_DOWN;
                    case WITNESS -> StressText.STRESS_WITNESS_LOST;
                    case DOMAIN -> StressText.STRESS_DOMAIN_FAILS;
                };
        return text.of(target);
    }

    List<FileEvent> events(Fleet fleet, long minute) {
        FileLocation place = Scenario.of(fleet).place();
        FileEvent.At start = new FileEvent.At(Minutes.instant(minute));
        Instant to = start.time().plus(LENGTH);
        return switch (kind) {
            case CRASH ->
                List.of(new FileEvent(place, start, null, target, new FileEvent.Fault("power-loss", null, null)));
            case DOWN -> List.of(new FileEvent(place, start, to, target, new FileEvent.Offline(false)));
            case WITNESS -> List.of(new FileEvent(place, start, to, target, new FileEvent.WitnessOffline()));
            case DOMAIN ->
                fleet.failsTogether().stream()
                        .filter(domain -> domain.name().equals(target))
                        .findFirst()
                        .orElseThrow()
                        .outage(place, start, to);
        };
    }

    /// The same event in a file.
    ///
    /// @param restarting the machine whose restart it follows, so that it still does if a remedy moves that restart
    Map<String, Object> written(long minute, Optional<String> restarting) {
        Map<String, Object> event = restarting
                .map(machine -> fields("whenRestarting", machine))
                .orElseGet(() -> fields(
                        kind == Kind.CRASH ? "at" : "from",
                        Minutes.instant(minute).toString()));
        String length = LENGTH.toHours() + "h";
        event.putAll(
                switch (kind) {
                    case CRASH -> fields("machine", target, "fault", "power-loss");
                    case DOWN -> fields("for", length, "machine", target, "offline", true);
                    case WITNESS -> fields("for", length, "cluster", target, "witness", "offline");
                    case DOMAIN -> fields("for", length, "failsTogether", target, "offline", true);
                });
        return event;
    }
}
