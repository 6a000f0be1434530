package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.vendor.VendorData;
import java.time.Month;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All runs of one bed: its failures, its faulty updates, and both again with each remedy until one is enough.
final class SubjectTrials {
    final FailureGrid grid;
    final List<FaultyTrial> faulty;
    final Optional<Cure<FailureGrid>> cure;
    final Optional<Cure<List<FaultyTrial>>> faultyCure;

    private final StressMonths months;
    private final Optional<YearMonth> hotpatchMonth;
    private final VendorData vendor;
    private final Map<List<Object>, PatchNight> nights = new HashMap<>();
    private final Map<YearMonth, Long> minutesAtRisk = new HashMap<>();

    /// @param remedy applies it to any bed of this shape
    /// @param left the result with it
    record Cure<T>(Function<TestBed, Remedy> remedy, T left) {}

    SubjectTrials(TestBed bed, StressMonths months, VendorData vendor) {
        this.months = months;
        this.hotpatchMonth = months.hotpatch(bed, vendor.catalogue());
        this.vendor = vendor;
        this.grid = new FailureGrid(night(bed, months.tested()));
        this.faulty = grid.night.obstacle.isPresent() ? List.of() : faultyUpdates(bed);
        this.cure = grid.weakness(UnaryOperator.identity()).isEmpty() ? Optional.empty() : cure(bed);
        this.faultyCure = faulty.isEmpty() ? Optional.empty() : faultyCure(bed);
        grid.minutesAtRisk().ifPresent(minutes -> {
            minutesAtRisk.put(months.tested(), minutes);
            for (YearMonth month : List.of(months.baseline(), hotpatchMonth.orElse(months.baseline()))) {
                minutesAtRisk.computeIfAbsent(month, absent -> minutesAtRisk(night(bed, month)));
            }
        });
        nights.clear();
    }

    /// @param restartMonths of twelve, those in which every machine restarts
    long minutesInYear(long restartMonths) {
        return restartMonths * minutesAtRisk.getOrDefault(months.baseline(), 0L)
                + (Month.values().length - restartMonths)
                        * minutesAtRisk.getOrDefault(hotpatchMonth.orElse(months.baseline()), 0L);
    }

    private Optional<Cure<FailureGrid>> cure(TestBed bed) {
        Optional<Cure<FailureGrid>> best = Optional.empty();
        for (Set<Remedy.Change> changes : Remedy.combinations(bed).toList()) {
            PatchNight changed = night(Remedy.of(bed, changes).bed(), months.tested());
            if (changed.obstacle.isPresent()
                    || !changed.ownLosses.isEmpty()
                    || changed.unpatched() > grid.night.unpatched()) {
                continue;
            }
            FailureGrid left = new FailureGrid(changed);
            boolean isEnough = grid.isAcceptable() ? left.survives() : left.isAcceptable();
            if (left.improvesOn(grid)
                    && (isEnough
                            || best.isEmpty()
                            || left.failedKinds().size()
                                    < best.get().left().failedKinds().size())) {
                best = Optional.of(new Cure<>(other -> Remedy.of(other, changes), left));
                if (isEnough) {
                    break;
                }
            }
        }
        return best;
    }

    /// If one node stops the subject at any time, no soak helps without the other remedy.
    private Optional<Cure<List<FaultyTrial>>> faultyCure(TestBed bed) {
        boolean needsCure = grid.minutesAtRisk().isEmpty() || grid.isStoppedByPatching();
        Function<TestBed, Remedy> first =
                cure.filter(found -> needsCure).map(Cure::remedy).orElse(Remedy::none);
        Set<Message> before = faulty.stream().map(FaultyTrial::words).collect(Collectors.toSet());
        Optional<Cure<List<FaultyTrial>>> best = Optional.empty();
        for (UnaryOperator<Remedy> soak : Remedy.SOAKS) {
            int fewest = best.map(Cure::left).orElse(faulty).size();
            TestBed changed = soak.apply(first.apply(bed)).bed();
            if (fewest == 0
                    || changed.equals(bed)
                    || Stream.concat(Stream.of(months.baseline()), hotpatchMonth.stream())
                            .anyMatch(month -> isWorse(night(changed, month), night(bed, month)))) {
                continue;
            }
            List<FaultyTrial> left = faultyUpdates(changed);
            if (left.size() < fewest && left.stream().map(FaultyTrial::words).allMatch(before::contains)) {
                best = Optional.of(new Cure<>(first.andThen(soak), left));
            }
        }
        return best;
    }

    private static long minutesAtRisk(PatchNight night) {
        boolean keepsMargin = night.moments().stream().noneMatch(Moment::reducesMargin);
        return keepsMargin ? 0 : new FailureGrid(night).minutesAtRisk().orElse(0L);
    }

    private static boolean isWorse(PatchNight after, PatchNight before) {
        return after.unpatched() > before.unpatched() || after.ownLosses.size() > before.ownLosses.size();
    }

    private List<FaultyTrial> faultyUpdates(TestBed bed) {
        List<FaultyTrial> failing = new ArrayList<>();
        hotpatchMonth.ifPresent(month -> failing.addAll(FaultyTrial.failing(night(bed, month), true)));
        failing.addAll(FaultyTrial.failing(night(bed, months.baseline()), false));
        return failing;
    }

    private PatchNight night(TestBed bed, YearMonth month) {
        return nights.computeIfAbsent(List.of(bed, month), absent -> new PatchNight(bed, month, vendor));
    }
}
