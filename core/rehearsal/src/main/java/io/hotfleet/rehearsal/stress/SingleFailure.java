package io.hotfleet.rehearsal.stress;

import static io.hotfleet.inventory.setup.FleetText.fields;

import io.hotfleet.domain.diagnostic.Diagnostic.FileLocation;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.FailureDomain;
import io.hotfleet.inventory.FileEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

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

    static List<SingleFailure> all(TestBed bed, BedHosts hosts) {
        List<SingleFailure> all = new ArrayList<>();
        for (String node : bed.nodes()) {
            all.add(new SingleFailure(Kind.CRASH, node));
            all.add(new SingleFailure(Kind.DOWN, node));
        }
        hosts.clusters.stream()
                .filter(Cluster::hasWitness)
                .forEach(cluster -> all.add(new SingleFailure(Kind.WITNESS, cluster.name())));
        Set<String> tried = new HashSet<>(bed.participants());
        for (TestBed.Domain domain : hosts.domains) {
            if (domain.isSingleFailure()) {
                all.add(new SingleFailure(Kind.DOMAIN, domain.name()));
                Optional.ofNullable(domain.host()).ifPresent(tried::add);
            }
        }
        hosts.machines.stream().filter(tried::add).forEach(host -> all.add(new SingleFailure(Kind.DOWN, host)));
        all.removeIf(
                failure -> failure.isOfNode() && bed.server(failure.target()).is(TestBed.Trait.DOWN));
        return all;
    }

    /// Those that fail by themselves. The guests of a host of the fleet follow it, unless they have moved away.
    List<String> machines(TestBed bed) {
        return switch (kind) {
            case CRASH, DOWN -> List.of(target);
            case WITNESS -> List.of();
            case DOMAIN -> host(bed).map(List::of).orElse(bed.domain(target).machines());
        };
    }

    /// The same for the clusters whose witness fails.
    List<String> witnesses(TestBed bed) {
        return switch (kind) {
            case CRASH, DOWN -> List.of();
            case WITNESS -> List.of(target);
            case DOMAIN ->
                host(bed).isPresent() ? List.of() : bed.domain(target).witnesses();
        };
    }

    private Optional<String> host(TestBed bed) {
        return Optional.of(bed.domain(target))
                .filter(domain -> domain.type() == TestBed.Domain.Type.HOST)
                .map(TestBed.Domain::host);
    }

    boolean isOfNode() {
        return kind == Kind.CRASH || kind == Kind.DOWN;
    }

    SingleFailure renamed(UnaryOperator<String> naming) {
        return new SingleFailure(kind, naming.apply(target));
    }

    Message words(TestBed bed) {
        StressText text =
                switch (kind) {
                    case CRASH -> StressText.STRESS_CRASHES;
                    case DOWN -> StressText.STRESS_STAYS_DOWN;
                    case WITNESS -> StressText.STRESS_WITNESS_LOST;
                    case DOMAIN -> StressText.STRESS_DOMAIN_FAILS;
                };
        return text.of(kind == Kind.DOMAIN ? bed.domain(target).label() : target);
    }

    List<FileEvent> events(TestBed bed, FileLocation place, long minute) {
        FileEvent.At start = new FileEvent.At(Minutes.instant(minute));
        if (kind == Kind.CRASH) {
            return List.of(new FileEvent(place, start, null, target, new FileEvent.Fault("power-loss", null, null)));
        }
        return new FailureDomain(target, machines(bed), witnesses(bed), null)
                .outage(place, start, start.time().plus(LENGTH));
    }

    /// The same event in a file.
    ///
    /// @param restarting the machine whose restart it follows, so that it still does if a remedy moves that restart
    Map<String, Object> written(TestBed bed, long minute, Optional<String> restarting) {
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
                    case DOMAIN ->
                        host(bed)
                                .map(host -> fields("for", length, "machine", host, "offline", true))
                                .orElseGet(() -> fields("for", length, "failsTogether", target, "offline", true));
                });
        return event;
    }
}
