package io.hotfleet.rehearsal.stress;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.diagnostic.Diagnostic.FileLocation;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.FileEvent;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.planner.ahead.MissingUpdate;
import io.hotfleet.rehearsal.scenario.CheckedScenario;
import io.hotfleet.rehearsal.scenario.EndedScenario;
import io.hotfleet.rehearsal.scenario.InMemoryScenario;
import io.hotfleet.rehearsal.scenario.MachineLog;
import io.hotfleet.rehearsal.scenario.ScenarioOutages;
import io.hotfleet.report.scenario.ClusterTimeline.Loss;
import io.hotfleet.report.scenario.ClusterTimeline.Period;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// A bed's month without a failure, and the runs that add one.
final class PatchNight {
    /// The longest that the updates of one month may take.
    static final Duration HORIZON = Duration.ofDays(730);

    /// Long enough for a monthly window to make up for what a failure has delayed.
    private static final Duration AFTERMATH = Duration.ofDays(36);

    private static final long QUIET_AFTER_MINUTES = 60;

    final TestBed bed;
    final BedHosts hosts;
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
        this.hosts = BedHosts.of(bed);
        this.month = month;
        this.catalogue = vendor.catalogue();
        this.scenario =
                CheckedScenario.of(read(BedText.of(bed, "", month, month, List.of(), List.of()), vendor), catalogue);
        InMemoryScenario run = new InMemoryScenario(
                scenario.variant(
                        ownEvents(), List.of(), scenario.terms().start().plus(HORIZON), catalogue),
                catalogue);
        EndedScenario ended = run.run();
        // The original would keep the whole simulation in memory.
        this.calm = new EndedScenario(
                ended.terms(), ended.script(), ended.occurrences(), ended.logs(), (machine, fault) -> false);
        this.ownLosses = losses(calm);
        this.lastChange = calm.logs().values().stream()
                .flatMap(log -> log.periods().stream())
                .map(Period::to)
                .filter(calm.terms().end()::isAfter)
                .max(Comparator.naturalOrder())
                .orElse(scenario.terms().start());
        this.obstacle = calm.terms().machines().stream()
                .filter(machine ->
                        bed.members().contains(machine.name()) && calm.terms().lacksFixes(machine, log(machine.name())))
                .findFirst()
                .map(machine -> whyNotUpdated(machine.name(), run));
    }

    private Message whyNotUpdated(String machine, InMemoryScenario run) {
        List<String> down = bed.down();
        if (!down.isEmpty()) {
            return (isStoppedAlready() ? StressText.STRESS_ALREADY_STOPPED : StressText.STRESS_ALREADY_DOWN)
                    .of(String.join(", ", down), down.size());
        }
        Message cause = run.missingUpdates().stream()
                .filter(missing -> missing.machines().contains(machine))
                .map(MissingUpdate::cause)
                .findFirst()
                .orElse(StressText.STRESS_NOT_OFFERED.of());
        return StressText.STRESS_NOT_UPDATED.of(machine, cause);
    }

    /// Whether the machines that are down have stopped the subject before any patching.
    boolean isStoppedAlready() {
        return !ownLosses.isEmpty() && Minutes.of(ownLosses.getFirst().from()) < firstMinute();
    }

    /// The machines that stay down have gone down before it.
    long firstMinute() {
        return Minutes.of(scenario.terms().start()) + bed.down().size() + 1;
    }

    private List<FileEvent> ownEvents() {
        return Scenario.of(scenario.start().fleet()).events();
    }

    /// The same night of a bed of this shape.
    PatchNight of(TestBed other, VendorData vendor) {
        return bed.equals(other) ? this : new PatchNight(other, month, vendor);
    }

    static Fleet read(String file, VendorData vendor) {
        return FleetReader.forLiveFleet(
                List.of(new Source("stress.yaml", () -> new ByteArrayInputStream(file.getBytes(UTF_8)))),
                vendor,
                name -> Policy.DEFAULT);
    }

    EndedScenario with(SingleFailure failure, Moment moment, long minute) {
        FileLocation place = Scenario.of(scenario.start().fleet()).place();
        List<FileEvent> events = new ArrayList<>();
        for (String machine : moment.arranged()) {
            events.add(new FileEvent(
                    place, new FileEvent.At(Minutes.instant(moment.from())), null, machine, new FileEvent.Restart()));
        }
        events.addAll(failure.events(bed, place, minute));
        return run(events, List.of());
    }

    EndedScenario run(List<FileEvent> events, List<String> faulty) {
        return new InMemoryScenario(
                        scenario.variant(
                                TestBed.union(ownEvents(), events), faulty, lastChange.plus(AFTERMATH), catalogue),
                        catalogue)
                .runTrial(SingleFailure.LENGTH);
    }

    /// The first time at which these faulty updates stop the subject.
    Optional<Instant> stopWith(List<String> faulty) {
        return losses(run(List.of(), faulty)).stream()
                .filter(loss -> !ownLosses.contains(loss))
                .map(Loss::from)
                .findFirst();
    }

    List<Loss> losses(EndedScenario run) {
        return run.outages().all().stream()
                .filter(bed::isStoppedBy)
                .map(ScenarioOutages.ServiceOutage::loss)
                .toList();
    }

    /// The updates that these machines install.
    List<String> updates(Collection<String> machines) {
        return machines.stream()
                .flatMap(node -> log(node).periods().stream())
                .map(Period::kb)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /// Whether more of the other night's machines still lack the update on the next Patch Tuesday in this one.
    boolean delaysAnyOf(PatchNight other) {
        Set<String> machines = other.calm.logs().keySet();
        return unpatched(machines) > other.unpatched(machines);
    }

    private long unpatched(Set<String> among) {
        return calm.terms().machines().stream()
                .filter(machine -> among.contains(machine.name()))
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

    /// A minute in which all patching is over.
    long quietMinute() {
        return Math.max(firstMinute(), Minutes.of(lastChange))
                + bed.assumed().storageResyncMinutes()
                + QUIET_AFTER_MINUTES;
    }

    MachineLog log(String machine) {
        return Objects.requireNonNull(calm.logs().get(machine));
    }
}
