package io.hotfleet.console.policy;

import static io.hotfleet.console.policy.PolicyForm.plain;

import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Mistake;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.rest.ProblemException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The rings and the order in the policy form, as text. Row n stands for ring n of the policy that was shown.
///
/// A list that is too long for a form field is not shown. It is kept, like the machines that the inventory assigns.
@NullMarked
record RingsForm(List<Row> rows, List<OrderRow> order) {
    /// Empty rows for new entries.
    private static final int SPARE_ROWS = 2;
    private static final int LIST_CHARACTERS_MAX = 1_000;
    private static final String NOT_SHOWN = "…";
    private static final Policy.Ring NEW_RING = new Policy.Ring(null, 0, 0);
    private static final Policy.Order NEW_ORDER = new Policy.Order(List.of(), List.of());

    /// @param assigned how many machines the inventory assigns to the ring; empty if it assigns none
    record Row(
            String position,
            String name,
            String share,
            String soak,
            String machines,
            String roles,
            String perRole,
            String batch,
            String batchSoak,
            String assigned,
            boolean production,
            String extraWindow) {
        public boolean used() {
            return !(name + share + soak + machines + roles + perRole + batch + batchSoak + extraWindow).isBlank();
        }
    }

    record OrderRow(String first, String then) {
        public boolean used() {
            return !(first + then).isBlank();
        }
    }

    static RingsForm of(Policy policy) {
        List<Row> rows = new ArrayList<>();
        for (Policy.Ring ring : policy.rings()) {
            rows.add(new Row(
                    plain(rows.size() + 1),
                    plain(ring.name()),
                    ring.sharePercent() == 0 ? "" : plain(ring.sharePercent()),
                    Fields.duration(ring.soakMinutes()),
                    shown(ring.machines()),
                    shown(ring.roles()),
                    plain(ring.perRole()),
                    plain(ring.batchPercent()),
                    Fields.duration(ring.batchSoakMinutes()),
                    ring.assigned() == null ? "" : plain(ring.assigned().size()),
                    ring.refusesPilots(),
                    policy.allExtraWindows().getOrDefault(policy.ringName(rows.size()), "")));
        }
        rows.addAll(Collections.nCopies(SPARE_ROWS, new Row("", "", "", "", "", "", "", "", "", "", false, "")));
        return new RingsForm(
                rows,
                Stream.concat(policy.orders().stream(), Collections.nCopies(SPARE_ROWS, NEW_ORDER).stream())
                        .map(order -> new OrderRow(shown(order.first()), shown(order.then())))
                        .toList());
    }

    static RingsForm of(Fields fields) {
        return new RingsForm(
                numbers(fields, "share")
                        .mapToObj(n -> new Row(
                                fields.text("position" + n),
                                fields.text("ring" + n),
                                fields.text("share" + n),
                                fields.text("soak" + n),
                                fields.text("machines" + n),
                                fields.text("roles" + n),
                                fields.text("perRole" + n),
                                fields.text("batch" + n),
                                fields.text("batchSoak" + n),
                                fields.text("assigned" + n),
                                fields.has("production" + n),
                                fields.text("extraWindow" + n)))
                        .toList(),
                numbers(fields, "first")
                        .mapToObj(n -> new OrderRow(fields.text("first" + n), fields.text("then" + n)))
                        .toList());
    }

    /// A ring without a position goes before the first one with a larger share, or last if it has no share. One whose
    /// position was changed goes to that place.
    List<Policy.Ring> enteredRings(Policy current) {
        List<Policy.Ring> rings = new ArrayList<>();
        List<Map.Entry<Integer, Policy.Ring>> moved = new ArrayList<>();
        for (int n = 0; n < rows.size(); n++) {
            if (rows.get(n).used()) {
                Policy.Ring ring =
                        ring(n, n < current.rings().size() ? current.rings().get(n) : NEW_RING);
                Optional<Integer> position =
                        Fields.whole("/position" + n, rows.get(n).position());
                if (position.isEmpty()) {
                    rings.add(
                            (int) rings.stream()
                                    .takeWhile(other ->
                                            ring.sharePercent() == 0 || other.sharePercent() <= ring.sharePercent())
                                    .count(),
                            ring);
                } else if (position.get() == n + 1) {
                    rings.add(ring);
                } else {
                    moved.add(Map.entry(position.get(), ring));
                }
            } else if (n >= current.rings().size()
                    && (!rows.get(n).position().isEmpty() || rows.get(n).production())) {
                throw new Mistake("/share" + n, Mistake.Kind.RING_WITHOUT_MEMBERS, "");
            }
        }
        moved.sort(Map.Entry.comparingByKey());
        moved.forEach(ring -> rings.add(Math.clamp(ring.getKey() - 1L, 0, rings.size()), ring.getValue()));
        if (rings.isEmpty()) {
            throw ProblemException.invalid("/rings", "must contain at least one ring");
        }
        return rings;
    }

    /// By the present name of each ring that stays.
    Map<String, String> newNames(Policy current) {
        Map<String, String> names = new HashMap<>();
        IntStream.range(0, Math.min(rows.size(), current.rings().size()))
                .filter(n -> rows.get(n).used())
                .forEach(n -> names.put(
                        current.ringName(n),
                        Objects.toString(Address.orNull(rows.get(n).name()), current.ringName(n))));
        return names;
    }

    /// By the name that each ring gets; null if there is none.
    @Nullable
    Map<String, String> enteredExtraWindows(Policy current) {
        Map<String, String> windows = new HashMap<>();
        for (int n = 0; n < rows.size(); n++) {
            Row row = rows.get(n);
            if (!row.extraWindow().isEmpty()) {
                windows.put(Objects.toString(Address.orNull(row.name()), current.ringName(n)), row.extraWindow());
            }
        }
        return windows.isEmpty() ? null : windows;
    }

    List<Policy.Order> enteredOrder(Policy current) {
        return order.isEmpty()
                ? current.orders()
                : IntStream.range(0, order.size())
                        .filter(n -> order.get(n).used())
                        .mapToObj(n -> {
                            Address.required("/first" + n, order.get(n).first());
                            Address.required("/then" + n, order.get(n).then());
                            Policy.Order before = n < current.orders().size()
                                    ? current.orders().get(n)
                                    : NEW_ORDER;
                            return new Policy.Order(
                                    entered(order.get(n).first(), before.first()),
                                    entered(order.get(n).then(), before.then()));
                        })
                        .toList();
    }

    private Policy.Ring ring(int n, Policy.Ring before) {
        Row row = rows.get(n);
        return new Policy.Ring(
                Address.orNull(row.name()),
                Fields.decimal("/share" + n, row.share())
                        .map(BigDecimal::doubleValue)
                        .orElse(0.0),
                Fields.minutes("/soak" + n, row.soak()).orElse(null),
                entered(row.machines(), before.machines()),
                entered(row.roles(), before.roles()),
                before.assigned(),
                Fields.whole("/perRole" + n, row.perRole()).orElse(null),
                Fields.decimal("/batch" + n, row.batch())
                        .map(BigDecimal::doubleValue)
                        .orElse(null),
                Fields.minutes("/batchSoak" + n, row.batchSoak()).orElse(null),
                row.production() ? Boolean.FALSE : null);
    }

    private static String shown(List<String> entries) {
        String text = String.join(", ", entries);
        return text.length() > LIST_CHARACTERS_MAX ? NOT_SHOWN : text;
    }

    private static List<String> entered(String text, List<String> before) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .flatMap(entry -> entry.equals(NOT_SHOWN) ? before.stream() : Stream.of(entry))
                .toList();
    }

    private static IntStream numbers(Fields fields, String field) {
        return IntStream.iterate(0, n -> fields.has(field + n), n -> n + 1);
    }
}
