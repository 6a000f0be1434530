package io.hotfleet.rehearsal.stress;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.FileEvent;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.planner.ahead.MissingUpdate;
import io.hotfleet.rehearsal.scenario.CheckedScenario;
import io.hotfleet.rehearsal.scenario.EndedScenario;
import io.hotfleet.rehearsal.scenario.InMemoryScenario;
import io.hotfleet.rehearsal.scenario.MachineLog;
import io.hotfleet.rehearsal.scenario.ScenarioOutages;
import io.hotfleet.rehearsal.scenario.ScenarioTerms;
import io.hotfleet.rehearsal.stress.Moment.Phase;
import io.hotfleet.report.scenario.ClusterTimeline.Loss;
import io.hotfleet.report.scenario.ClusterTimeline.Period;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A bed's month without a failure, and the runs that add one.
final class PatchNight {
    /// The longest that the updates of one month may take.
    private static final Duration HORIZON = Duration.ofDays(730);

    /// Long enough for a monthly window to make up for what a failure has delayed.
    private static final Duration AFTERMATH = Duration.ofDays(36);

    private static final long QUIET_AFTER_MINUTES = 60;

    final TestBed bed;
    final YearMonth month;
    final CheckedScenario scenario;
    final EndedScenario calm;

    /// When the subject stops without a failure.
    final List<Loss> ownLosses;

    /// Why the members cannot all be updated; empty if they can.
    final Optional<Message> obstacle;

    private final Catalogue catalogue;
    private final Instant lastChange;

    PatchNight(TestBed bed, YearMonth month, VendorData vendor) {
        this.bed = bed;
        this.month = month;
        this.catalogue = vendor.catalogue();
        this.scenario =
                CheckedScenario.of(read(BedText.of(bed, "", month, month, List.of(), List.of()), vendor), catalogue);
        InMemoryScenario run = new InMemoryScenario(
                scenario.variant(List.of(), List.of(), scenario.terms().start().plus(HORIZON), catalogue), catalogue);
        this.calm = run.run();
        this.ownLosses = losses(calm);
        this.lastChange = calm.logs().values().stream()
                .flatMap(log -> log.periods().stream())
                .map(Period::to)
                .max(Comparator.naturalOrder())
                .orElse(scenario.terms().start());
        List<String> members = bed.members();
        this.obstacle = calm.terms().machines().stream()
                .filter(machine ->
                        members.contains(machine.name()) && calm.terms().lacksFixes(machine, log(machine.name())))
                .map(ScenarioTerms.Member::name)
                .findFirst()
                .map(name -> StressText.STRESS_NOT_UPDATED.of(
                        name,
                        run.missingUpdates().stream()
                                .filter(missing -> missing.machines().contains(name))
                                .map(MissingUpdate::cause)
                                .findFirst()
                                .orElse(StressText.STRESS_NOT_OFFERED.of())));
    }

    static Fleet read(String file, VendorData vendor) {
        return FleetReader.forLiveFleet(
                List.of(new Source("stress.yaml", () -> new ByteArrayInputStream(file.getBytes(UTF_8)))),
                vendor,
                name -> Policy.DEFAULT);
    }

    EndedScenario with(SingleFailure failure, long minute) {
        return run(failure.events(scenario.start().fleet(), minute), List.of());
    }

    EndedScenario run(List<FileEvent> events, List<String> faulty) {
        return new InMemoryScenario(scenario.variant(events, faulty, lastChange.plus(AFTERMATH), catalogue), catalogue)
                .run(SingleFailure.LENGTH);
    }

    List<Loss> losses(EndedScenario run) {
        return run.outages().all().stream()
                .filter(bed::isStoppedBy)
                .map(ScenarioOutages.ServiceOutage::loss)
                .toList();
    }

    /// The updates that the subject's nodes install.
    List<String> updates() {
        return bed.nodes().stream()
                .flatMap(node -> log(node).periods().stream())
                .map(Period::kb)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /// How many machines still lack the update on the next Patch Tuesday.
    long unpatched() {
        return calm.terms().machines().stream()
                .filter(machine -> calm.terms().lacksFixes(machine, log(machine.name()))
                        || log(machine.name()).periods().stream()
                                .anyMatch(period -> period.kb() != null
                                        && period.to().isAfter(scenario.terms().end())))
                .count();
    }

    /// The machine whose first restart began a minute before this one.
    Optional<String> restartedBefore(long minute) {
        return bed.servers().stream()
                .map(TestBed.Server::name)
                .filter(machine -> log(machine).ordered().stream()
                        .limit(1)
                        .anyMatch(down -> down.fromSeconds() == Minutes.seconds(minute - 1)))
                .findFirst();
    }

    /// The quiet moment, and then the others in order of time.
    List<Moment> moments() {
        List<String> nodes = bed.nodes();
        Stream<String> witnessHosts =
                bed.ownClusters().stream().map(Cluster::witnessHost).filter(Objects::nonNull);
        NavigableMap<Long, Map<String, Optional<Phase>>> changes = new TreeMap<>();
        Stream.of(nodes.stream(), bed.hosts().stream(), witnessHosts)
                .flatMap(names -> names)
                .distinct()
                .filter(machine -> obstacle.isEmpty())
                .forEach(machine -> phases(machine)
                        .forEach((minute, phase) -> changes.computeIfAbsent(minute, absent -> new HashMap<>())
                                .put(machine, phase)));
        long quiet = Minutes.of(lastChange) + bed.assumed().storageResyncMinutes() + QUIET_AFTER_MINUTES;
        List<Moment> moments = new ArrayList<>(List.of(new Moment(quiet, quiet + 1, new TreeMap<>(), false)));
        SortedMap<String, Phase> busy = new TreeMap<>();
        changes.forEach((from, changed) -> {
            changed.forEach((machine, phase) -> busy.compute(machine, (name, before) -> phase.orElse(null)));
            Long to = changes.higherKey(from);
            if (to != null && !busy.isEmpty()) {
                boolean hasOnset = to > from + 1
                        && changed.keySet().stream()
                                .anyMatch(machine -> busy.get(machine)
                                        == (nodes.contains(machine) ? Phase.IS_DOWN : Phase.RESTARTS));
                if (hasOnset) {
                    moments.add(new Moment(from, from + 1, new TreeMap<>(busy), true));
                }
                moments.add(new Moment(hasOnset ? from + 1 : from, to, new TreeMap<>(busy), false));
            }
        });
        return moments;
    }

    /// From each minute on; empty while the machine is idle.
    private NavigableMap<Long, Optional<Phase>> phases(String machine) {
        int resync = bed.clusterOf(machine).filter(Cluster::storageSpacesDirect).isPresent()
                ? bed.assumed().storageResyncMinutes()
                : 0;
        NavigableMap<Long, Optional<Phase>> phases = new TreeMap<>();
        for (Period period : log(machine).periods()) {
            Phase phase =
                    switch (period.activity()) {
                        case DRAINING -> Phase.DRAINS;
                        case INSTALLING -> Phase.INSTALLS;
                        case RESTARTING -> Phase.RESTARTS;
                        case DOWN -> Phase.IS_DOWN;
                    };
            long from = Minutes.notBefore(period.from());
            long to = Minutes.notBefore(period.to());
            phases.tailMap(from, true).clear();
            phases.put(from, Optional.of(phase));
            phases.put(to, Optional.of(Phase.RESYNCHRONISES));
            phases.put(to + (phase.reducesMargin() ? resync : 0), Optional.empty());
        }
        return phases;
    }

    private MachineLog log(String machine) {
        return Objects.requireNonNull(calm.logs().get(machine));
    }
}
