package io.hotfleet.planner.model;

import io.hotfleet.domain.calendar.Cadence;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.time.Minutes;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Publishes a baseline in the first month of each quarter, and a hotpatch and a cumulative update in the others.
final class Vendor {
    /// The oldest first.
    final List<Update> updates = new ArrayList<>();

    boolean hasOlderProduct;

    /// Whether new updates are harmful, because they contain an earlier one's fault.
    boolean faultPersists;

    private YearMonth next = YearMonth.of(2025, 1);

    long nextPatchTuesday() {
        return Minutes.of(Release.appears(Cadence.patchTuesday(next)));
    }

    void publishMonth() {
        LocalDate date = Cadence.patchTuesday(next);
        if (hasOlderProduct) {
            publish(Update.OLDER_PRODUCT, Release.Kind.CUMULATIVE, date);
        }
        if (next.getMonthValue() % 3 == 1) {
            publish(Release.Kind.BASELINE, date);
        } else {
            publish(Release.Kind.CUMULATIVE, date);
            publish(Release.Kind.HOTPATCH, date);
        }
        next = next.plusMonths(1);
    }

    void publish(Release.Kind kind, LocalDate date) {
        publish(Update.PRODUCT, kind, date);
    }

    private void publish(String product, Release.Kind kind, LocalDate date) {
        Update baseline = newest(update -> !update.isOlder())
                .map(update -> update.baseline)
                .orElse(null);
        updates.add(new Update(product, kind, date, updates.size() + 1, baseline));
        updates.getLast().harmful = faultPersists;
    }

    Update newestFor(Machine machine) {
        return newest(machine::runs).orElseThrow();
    }

    /// Never one of the older product.
    Update newest() {
        return updates.getLast();
    }

    Optional<Update> newest(Predicate<Update> which) {
        return updates.reversed().stream().filter(which).findFirst();
    }

    /// The updates of the last Patch Tuesday and since.
    Stream<Update> current() {
        long month = newest(update -> !update.isOutOfBand()).orElseThrow().appears;
        return updates.stream().filter(update -> update.appears >= month);
    }

    Update find(String kb) {
        for (Update update : updates) {
            if (update.kb.equals(kb)) {
                return update;
            }
        }
        throw new IllegalArgumentException(kb + " was never published");
    }

    /// What a search finds, the oldest first. WSUS keeps older updates. Windows Update has only the newest baseline,
    /// and the newest hotpatch and cumulative update on top of it.
    List<Update> offeredTo(Machine machine) {
        return updates.stream()
                .filter(update -> machine.canInstall(update) || replacesHotpatch(update, machine))
                .filter(update -> machine.usesWsus || !isSuperseded(update))
                .toList();
    }

    boolean isSuperseded(Update update) {
        return !(update.isOlder() || update.baseline.equals(newest().baseline))
                || updates.stream()
                        .anyMatch(later -> later.appears > update.appears
                                && later.product.equals(update.product)
                                && (update.isHotpatch() ? later.isHotpatch() : later.kind == update.kind));
    }

    private static boolean replacesHotpatch(Update update, Machine machine) {
        return machine.doubtsHotpatch()
                && update.isCumulative()
                && machine.runs(update)
                && update.appears == machine.has.appears;
    }
}
