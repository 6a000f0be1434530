package io.hotfleet.domain.fleet;

import io.hotfleet.domain.Names;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Decides whether a change of a [PolicySetting] removes a protection, which a person then confirms.
@NullMarked
@FunctionalInterface
interface Weakening<T> {
    /// The values in effect before and after a change. They differ.
    record Edit<T>(@Nullable T from, @Nullable T to, Policy before, Policy after) {}

    boolean appliesTo(Edit<T> edit);

    static <T> Weakening<T> never() {
        return edit -> false;
    }

    static <T> Weakening<T> leaving(T careful) {
        return edit -> careful.equals(edit.from());
    }

    static <T> Weakening<T> choosing(T careless) {
        return edit -> careless.equals(edit.to());
    }

    /// For a limit, of which null means none.
    static Weakening<Integer> raising() {
        return edit -> rises(edit.from(), edit.to());
    }

    static Weakening<Integer> lowering() {
        return edit -> falls(edit.from(), edit.to());
    }

    static <E> Weakening<List<E>> removingEntries() {
        return edit -> !orEmpty(edit.to()).containsAll(orEmpty(edit.from()));
    }

    static <E> Weakening<List<E>> addingEntries() {
        return edit -> !orEmpty(edit.from()).containsAll(orEmpty(edit.to()));
    }

    static boolean addsWindows(Edit<Map<String, String>> edit) {
        Map<String, String> added = new HashMap<>(Objects.requireNonNull(edit.to()));
        Objects.requireNonNull(edit.from()).forEach((name, window) -> {
            int ring = edit.after().successorOf(name, edit.before());
            added.remove(ring < 0 ? name : edit.after().ringName(ring), window);
        });
        return !added.isEmpty();
    }

    static boolean loosensGate(Edit<FailureGate> edit) {
        FailureGate from = edit.from();
        FailureGate to = edit.to();
        return from != null
                && !from.isAuto()
                && (to == null
                        || to.isAuto()
                        || rises(from.number(), to.number())
                        || rises(from.sharePercent(), to.sharePercent()));
    }

    static boolean loosensSteps(Edit<List<UpdateStep>> edit) {
        return orEmpty(edit.from()).stream()
                .anyMatch(old -> orEmpty(edit.to()).stream().noneMatch(step -> step.covers(old)));
    }

    static boolean shortensFreezes(Edit<List<Freeze>> edit) {
        return orEmpty(edit.from()).stream()
                .map(old -> inSuccessorRing(old, edit))
                .anyMatch(old -> orEmpty(edit.to()).stream().noneMatch(freeze -> includes(freeze, old)));
    }

    private static Freeze inSuccessorRing(Freeze freeze, Edit<?> edit) {
        int ring = freeze.ring() == null ? -1 : edit.after().successorOf(freeze.ring(), edit.before());
        return ring < 0
                ? freeze
                : new Freeze(
                        freeze.name(), freeze.from(), freeze.to(), edit.after().ringName(ring), freeze.reason());
    }

    /// Each ring must stay, under any name and in its order, and be as careful as it was. A single ring protects only
    /// by its batches.
    static boolean loosensRings(Edit<List<Policy.Ring>> edit) {
        List<Policy.Ring> before = edit.before().rings();
        List<Policy.Ring> after = edit.after().rings();
        if (before.size() == 1) {
            return rises(before.getFirst().batchPercent(), after.getLast().batchPercent());
        }
        int previous = -1;
        for (int ring = 0; ring < before.size(); ring++) {
            int successor = edit.after().successorOf(edit.before().ringName(ring), edit.before());
            if (successor <= previous || !isAsCareful(after.get(successor), before.get(ring))) {
                return true;
            }
            previous = successor;
        }
        return false;
    }

    private static boolean isAsCareful(Policy.Ring ring, Policy.Ring old) {
        return ring.soak() >= old.soak()
                && !rises(old.batchPercent(), ring.batchPercent())
                && !falls(old.perRole(), ring.perRole())
                && (ring.refusesPilots() || !old.refusesPilots())
                && !falls(old.batchSoakMinutes(), ring.batchSoakMinutes());
    }

    private static boolean includes(Freeze outer, Freeze inner) {
        return !outer.from().isAfter(inner.from())
                && !outer.to().isBefore(inner.to())
                && (outer.ring() == null || Names.same(outer.ring(), inner.ring()));
    }

    private static boolean rises(@Nullable Number from, @Nullable Number to) {
        return from != null && (to == null || to.doubleValue() > from.doubleValue());
    }

    private static boolean falls(@Nullable Integer from, @Nullable Integer to) {
        return Objects.requireNonNullElse(to, 0) < Objects.requireNonNullElse(from, 0);
    }

    private static <E> List<E> orEmpty(@Nullable List<E> entries) {
        return Objects.requireNonNullElse(entries, List.of());
    }
}
