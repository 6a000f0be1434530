package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.rehearsal.stress.FailureGrid.Grade;
import io.hotfleet.rehearsal.stress.RemedySearch.Cure;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressReport.Weakness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The outcome of a shape's trials for one of its subjects, with that subject's names.
record SubjectResult(StressSubject subject, SubjectTrials.Outcome outcome, StressReport.Subject written) {
    FailureGrid grid() {
        return outcome.grid();
    }

    /// Only after the faulty updates, which run both kinds of month.
    SubjectTrials.MonthlyRisk risk() {
        return outcome.faults().orElseThrow().risk();
    }

    /// Whether a faulty update with a restart stops it.
    boolean faultyBaseline() {
        return outcome.faulty().stream().anyMatch(trial -> !trial.isHotpatch());
    }

    /// Writes the results of a fleet's subjects.
    record Writer(StressedFleet fleet, VendorData vendor) {
        StressReport.Subject notTested(TestBeds beds, TestBed bed, Message why) {
            return StressReport.Subject.untested(
                    bed.name(), bed.kind().word(), bed.members(), isClaimed(bed), beds.isAuxiliary(bed), why);
        }

        SubjectResult write(StressSubject subject, SubjectTrials.Outcome outcome, SubjectEvidence evidence) {
            TestBed bed = subject.bed();
            FailureGrid grid = outcome.grid();
            boolean isTested = grid.night.obstacle.isEmpty();
            boolean hasTriedFaults = isTested && outcome.faults().isPresent();
            Optional<Weakness> faulty = evidence.faultyUpdate(subject);
            Optional<Long> crashMinutes = outcome.faults().flatMap(SubjectTrials.Faults::crashMinutes);
            Optional<StressReport.Advice> free = outcome.free().map(cure -> advice(subject, cure, Remedy::words));
            String remedy = Stream.concat(
                            outcome.cure().map(Cure::recipe).stream(), outcome.faultyCure().map(Cure::recipe).stream())
                    .flatMap(recipe -> recipe.applyTo(subject).steps().stream())
                    .distinct()
                    .map(Message::toString)
                    .collect(Collectors.joining("; "));
            StressReport.Subject written = new StressReport.Subject(
                    bed.name(),
                    bed.kind().word(),
                    isTested ? grid.grade() == Grade.SURVIVES : null,
                    !grid.whenQuiet().isEmpty(),
                    grid.isStoppedByPatching(),
                    grid.grade() == Grade.PAIR,
                    hasTriedFaults ? faulty.isEmpty() : null,
                    grid.cases(),
                    grid.failedCases(),
                    grid.minutesAtRisk().orElse(null),
                    remedy.isEmpty() ? null : remedy,
                    isTested ? null : grid.night.of(bed, vendor).obstacle.orElseThrow(),
                    evidence.failure(subject).orElse(null),
                    faulty.orElse(null),
                    null,
                    bed.members(),
                    isClaimed(bed),
                    new VerdictAssumptions(fleet)
                            .of(
                                    subject,
                                    free.filter(StressReport.Advice::antiAffinity)
                                            .isPresent()),
                    grid.isStoppedByPatching() ? grid.outageMinutes() : 0,
                    crashMinutes.filter(minutes -> faulty.isEmpty()).orElse(null),
                    free.orElse(null),
                    outcome.withMachines()
                            .map(cure ->
                                    advice(subject, cure, found -> found.steps().getLast()))
                            .orElse(null),
                    places(subject, grid),
                    subject.beds().hostsHeldBy(bed),
                    crashMinutes.orElse(null),
                    subject.beds().isAuxiliary(bed));
            return new SubjectResult(subject, outcome, written);
        }

        private boolean isClaimed(TestBed bed) {
            return bed.kind() == TestBed.Kind.CLUSTER && fleet.claimed().contains(bed.name());
        }
    }

    private static StressReport.Advice advice(
            StressSubject subject, Cure<FailureGrid> cure, Function<Remedy, Message> wording) {
        Remedy remedy = cure.recipe().applyTo(subject);
        Message words = wording.apply(remedy);
        FailureGrid left = cure.left();
        return new StressReport.Advice(
                words.toString(),
                words,
                left.grade() == Grade.SURVIVES,
                left.grade() == Grade.PAIR,
                !left.whenQuiet().isEmpty(),
                left.minutesAtRisk().orElse(null),
                left.weakness(remedy.bed()).orElse(null),
                cure.recipe().movesOf(subject).stream().anyMatch(subject::needsAntiAffinity));
    }

    /// Only what the fleet states, without the nodes that a bed assumes.
    private static List<StressReport.Place> places(StressSubject subject, FailureGrid grid) {
        TestBed bed = subject.bed();
        BedNames names = new BedNames(grid.night.bed, bed);
        List<SingleFailure> stopping = new ArrayList<>();
        grid.whenQuiet().forEach(failure -> stopping.add(failure.renamed(names)));
        subject.untriedLocations()
                .forEach(location -> stopping.add(new SingleFailure(SingleFailure.Kind.DOMAIN, location.name())));
        List<StressReport.Place> places = new ArrayList<>();
        for (TestBed.Domain domain : subject.beds().domains.ofAll(bed.participants())) {
            boolean hasWitness = bed.ownClusters().stream()
                    .anyMatch(own -> domain.witnesses().contains(own.name())
                            || domain.machines().stream().anyMatch(machine -> machine.equals(own.witnessHost())));
            List<String> nodes =
                    domain.machines().stream().filter(bed.members()::contains).toList();
            if (hasWitness || !nodes.isEmpty()) {
                places.add(new StressReport.Place(
                        domain.label(),
                        domain.hasGuests(),
                        nodes,
                        hasWitness,
                        stopping.contains(new SingleFailure(SingleFailure.Kind.DOMAIN, domain.name()))));
            }
        }
        return places;
    }
}
