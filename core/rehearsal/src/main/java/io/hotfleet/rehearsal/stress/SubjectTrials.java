package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.rehearsal.stress.RemedySearch.Cure;
import io.hotfleet.rehearsal.stress.RemedySearch.Recipe;
import java.time.Month;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The trials of one subject that follow its verdict: free remedies, and then further machines and faulty updates.
final class SubjectTrials {
    private final StressSubject subject;
    private final FailureGrid grid;
    private final StressMonths months;
    private final Optional<YearMonth> hotpatchMonth;
    private final VendorData vendor;
    private final FaultyTrials faultyTrials;
    private final Map<List<Object>, PatchNight> nights = new HashMap<>();

    /// What is known of a subject so far. It holds for every subject of the same shape.
    ///
    /// @param tried the one of them with which it was found
    /// @param withMachines includes the free remedy; it is searched together with the faults
    /// @param faults empty until they have been tried
    record Outcome(
            StressSubject tried,
            FailureGrid grid,
            Optional<Cure<FailureGrid>> free,
            Optional<Cure<FailureGrid>> withMachines,
            Optional<Faults> faults) {
        static Outcome ofVerdict(StressSubject tried, FailureGrid grid) {
            return new Outcome(tried, grid, Optional.empty(), Optional.empty(), Optional.empty());
        }

        Optional<Cure<FailureGrid>> cure() {
            return free.or(() -> withMachines);
        }

        /// The faulty updates that are known to stop it.
        List<FaultyTrial> faulty() {
            return faults.map(Faults::failing).orElse(List.of());
        }

        Optional<Cure<List<FaultyTrial>>> faultyCure() {
            return faults.flatMap(Faults::cure);
        }
    }

    /// The results of a month with a baseline and of one with a hotpatch.
    ///
    /// @param crashMinutes see [FaultyLimit]; empty unless it survives the faulty updates that stop Windows
    record Faults(
            List<FaultyTrial> failing,
            Optional<Cure<List<FaultyTrial>>> cure,
            Optional<Long> crashMinutes,
            MonthlyRisk risk) {}

    /// The minutes at risk in a month with a baseline, and in one with a hotpatch.
    record MonthlyRisk(long baseline, long hotpatch) {
        /// @param restartMonths of twelve, those in which every machine restarts
        long inYear(long restartMonths) {
            return restartMonths * baseline + (Month.values().length - restartMonths) * hotpatch;
        }
    }

    /// @param grid of the subject's own bed in the tested month
    SubjectTrials(
            StressSubject subject,
            FailureGrid grid,
            StressMonths months,
            VendorData vendor,
            FaultyTrials faultyTrials) {
        this.subject = subject;
        this.grid = grid;
        this.faultyTrials = faultyTrials;
        this.months = months;
        this.hotpatchMonth = months.hotpatch(subject.bed(), vendor.catalogue());
        this.vendor = vendor;
        nights.put(List.of(subject.bed(), months.tested()), grid.night);
    }

    Outcome withRemedies() {
        return new Outcome(subject, grid, search().free(), Optional.empty(), Optional.empty());
    }

    private RemedySearch search() {
        return new RemedySearch(subject, grid, bed -> night(bed, months.tested()));
    }

    /// @param remedied the result of [#withRemedies] for the same subject and grid
    Outcome withFaults(Outcome remedied) {
        Optional<Cure<FailureGrid>> free = remedied.free();
        Optional<Cure<FailureGrid>> withMachines = search().withMachines(free);
        boolean isTested = grid.night.obstacle.isEmpty();
        List<FaultyTrial> faulty = isTested ? faultyTrials.failing(subject.bed(), this::night) : List.of();
        boolean survivesCrashes =
                isTested && faulty.stream().noneMatch(trial -> trial.kind().stopsWindows());
        // If one node or host stops the subject at any time, no soak helps without the other remedy.
        boolean needsCure = grid.isStoppedByPatching()
                || grid.whenQuiet().stream()
                        .anyMatch(failure -> failure.machines(subject.bed()).size() == 1);
        Recipe first = free.or(() -> withMachines)
                .filter(found -> needsCure)
                .map(Cure::recipe)
                .orElse(Recipe.NONE);
        Faults faults = new Faults(
                faulty,
                faultyCure(faulty, first),
                survivesCrashes ? Optional.of(faultyTrials.crashMinutes(subject.bed(), this::night)) : Optional.empty(),
                risk(grid));
        return new Outcome(subject, grid, free, withMachines, Optional.of(faults));
    }

    private MonthlyRisk risk(FailureGrid tested) {
        if (tested.minutesAtRisk().isEmpty()) {
            return new MonthlyRisk(0, 0);
        }
        long baseline = minutesAtRisk(tested, months.baseline());
        return new MonthlyRisk(
                baseline,
                hotpatchMonth.map(month -> minutesAtRisk(tested, month)).orElse(baseline));
    }

    private long minutesAtRisk(FailureGrid tested, YearMonth month) {
        FailureGrid ofMonth = month.equals(months.tested()) ? tested : FailureGrid.of(night(subject.bed(), month));
        return ofMonth.minutesAtRisk().orElse(0L);
    }

    private Optional<Cure<List<FaultyTrial>>> faultyCure(List<FaultyTrial> faulty, Recipe first) {
        TestBed bed = subject.bed();
        Set<Message> before = faulty.stream().map(FaultyTrial::words).collect(Collectors.toSet());
        Set<TestBed> tried = new HashSet<>(Set.of(bed));
        Optional<Cure<List<FaultyTrial>>> best = Optional.empty();
        for (UnaryOperator<Remedy> soak : Remedy.SOAKS) {
            int fewest = best.map(Cure::left).orElse(faulty).size();
            if (fewest == 0) {
                break;
            }
            TestBed changed = first.plus(soak).applyTo(subject).bed();
            if (!tried.add(changed) || faultyTrials.isWorse(changed, bed, this::night)) {
                continue;
            }
            List<FaultyTrial> left = faultyTrials.failing(changed, this::night);
            if (left.size() < fewest && left.stream().map(FaultyTrial::words).allMatch(before::contains)) {
                best = Optional.of(new Cure<>(first.plus(soak), left));
            }
        }
        return best;
    }

    private PatchNight night(TestBed bed, YearMonth month) {
        return nights.computeIfAbsent(List.of(bed, month), absent -> new PatchNight(bed, month, vendor));
    }
}
