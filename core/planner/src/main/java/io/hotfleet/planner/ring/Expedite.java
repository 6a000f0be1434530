package io.hotfleet.planner.ring;

import io.hotfleet.domain.fleet.FreezeCalendar;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The operators' decisions to hurry one rollout. Its hotpatch no longer waits for maintenance windows. Work may do
/// whatever one of the grants permits, but the permissions of two grants never add up to a third.
///
/// @param grants at least one, and at most one for each subject
/// @param sparedFrom the first ring whose restarts wait while its hotpatch goes ahead through a freeze; or NO_RING
@NullMarked
public record Expedite(List<ExpediteGrant> grants, int sparedFrom) {

    public static final int NO_RING = Integer.MAX_VALUE;

    /// An exception covers the freezes that begin within this time. Nobody has thought of later ones.
    public static final int FREEZE_MINUTES = 7 * 1_440;

    public static final int SOAK_MINUTES = 60;
    public static final int RESTART_MINUTES = 1_440;
    public static final int RESTART_MINUTES_MAX = 7 * 1_440;

    /// Adds a grant, in place of an earlier one for its subject.
    public static Expedite granting(@Nullable Expedite before, ExpediteGrant added, long minute) {
        List<ExpediteGrant> all = new ArrayList<>(before == null ? List.of() : before.grants);
        all.removeIf(grant -> grant.isFor(added.fix()));
        all.add(added);
        return new Expedite(List.copyOf(all), firstSparedRing(before)).sparingOnlyFrozen(minute);
    }

    /// Null if no grant remains.
    public @Nullable Expedite without(String fix, long minute) {
        Expedite left = only(grant -> !grant.isFor(fix));
        return left == null ? null : left.sparingOnlyFrozen(minute);
    }

    /// What applies to every machine of the rollout, and therefore to its rings; null if nothing does.
    public @Nullable Expedite ofAllMachines() {
        return only(grant -> grant.scope() == null);
    }

    /// Null if nothing applies to the machine.
    public @Nullable Expedite ofMachine(int machine) {
        return only(grant -> grant.scope() == null || grant.scope().covered().get(machine));
    }

    /// Whether an operator's decision has included the machine.
    public boolean isFor(int machine) {
        return grants.stream()
                .anyMatch(grant -> grant.scope() == null || grant.scope().includes(machine));
    }

    /// Whether the machine need not wait for its ring, its batch or its pilots.
    public boolean releases(int machine) {
        return scopes().anyMatch(scope -> scope.released().get(machine));
    }

    public Stream<FixScope> scopes() {
        return grants.stream().flatMap(grant -> Stream.ofNullable(grant.scope()));
    }

    /// The CVEs and months for which it was expedited.
    public List<String> fixes() {
        return grants.stream()
                .flatMap(grant -> Stream.ofNullable(grant.fix()))
                .sorted()
                .toList();
    }

    public int soakMinutes() {
        return grants.stream().mapToInt(ExpediteGrant::soakMinutes).min().orElseThrow();
    }

    public long restartsUntil() {
        return highest(ExpediteGrant::restartsUntil);
    }

    public long freezesBefore() {
        return highest(ExpediteGrant::freezesBefore);
    }

    /// The minute before which the freezes that an installation passes begin; 0 if it passes none.
    public long freezesPassed(boolean restart, long minute) {
        return highest(grant -> !restart || minute < grant.restartsUntil() ? grant.freezesBefore() : 0);
    }

    public boolean passesFreezesWithoutRestarts(long minute) {
        return freezesBefore() > 0 && freezesPassed(true, minute) == 0;
    }

    public Expedite withEach(UnaryOperator<ExpediteGrant> change) {
        return new Expedite(grants.stream().map(change).toList(), sparedFrom);
    }

    public Expedite sparing(int ring) {
        return new Expedite(grants, ring);
    }

    /// The freeze for whose end the restarts of a ring wait, because they are spared. It may be another ring's.
    public static Optional<FreezeCalendar.Period> sparingFreeze(
            @Nullable Expedite expedite, FreezeCalendar freezes, int ring, long minute) {
        return expedite == null || ring < expedite.sparedFrom
                ? Optional.empty()
                : freezes.periods().stream()
                        .filter(freeze -> freeze.start() <= minute && freeze.start() < expedite.freezesBefore())
                        .filter(freeze -> freeze.end() > minute)
                        .max(Comparator.comparingLong(FreezeCalendar.Period::end));
    }

    public static int firstSparedRing(@Nullable Expedite expedite) {
        return expedite == null ? NO_RING : expedite.sparedFrom;
    }

    public static int shortened(int soakMinutes, @Nullable Expedite expedite) {
        return expedite == null ? soakMinutes : Math.min(soakMinutes, expedite.soakMinutes());
    }

    private Expedite sparingOnlyFrozen(long minute) {
        Expedite common = ofAllMachines();
        return common != null && common.passesFreezesWithoutRestarts(minute) ? this : sparing(NO_RING);
    }

    private @Nullable Expedite only(Predicate<ExpediteGrant> applies) {
        List<ExpediteGrant> some = grants.stream().filter(applies).toList();
        return some.isEmpty() ? null : new Expedite(some, sparedFrom);
    }

    private long highest(ToLongFunction<ExpediteGrant> minute) {
        return grants.stream().mapToLong(minute).max().orElseThrow();
    }
}
