package io.hotfleet.planner.registry;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.unit.Unit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The machines that a change moves to another ring, whether or not it names them.
@NullMarked
public record RingChanges(FleetSettings before, FleetSettings after) {
    private record Arrival(String ring, boolean changesWindow) {}

    public List<Message> all() {
        return namesBy(moved(), unit -> new Arrival(ringName(unit), changesWindow(unit))).entrySet().stream()
                .map(group -> {
                    List<String> names = group.getValue();
                    Message move = ChangeText.EFFECT_RING_CHANGED.of(
                            names.size(),
                            ChangeWords.names(names),
                            group.getKey().ring());
                    return group.getKey().changesWindow() ? ChangeText.EFFECT_WINDOW_CHANGED.of(move) : move;
                })
                .toList();
    }

    /// Those that move only because of the policy's order.
    public List<Message> byOrder(FleetDefinition changed) {
        if (after.policy().orders().isEmpty() || moved().findAny().isEmpty()) {
            return List.of();
        }
        Set<String> taken = after.topology().assignment(changed).warnings().stream()
                .filter(warning -> warning.code() == DiagnosticCode.RING_MOVED_BY_ORDER)
                .flatMap(warning -> warning.machines().stream())
                .collect(Collectors.toSet());
        Stream<Unit> units =
                moved().filter(unit -> unit.members().stream().map(Member::name).anyMatch(taken::contains));
        return namesBy(units, this::ringName).entrySet().stream()
                .map(ring -> ChangeText.RISK_MOVED_BY_ORDER.of(ring.getKey(), ChangeWords.names(ring.getValue())))
                .toList();
    }

    private Stream<Unit> moved() {
        return after.topology()
                .units()
                .filter(unit -> before.topology().hasUnit(unit.number()))
                .filter(unit -> {
                    String former = before.policy().ringName(before.topology().ring(unit.number()));
                    return unit.ring() != after.policy().successorOf(former, before.policy());
                });
    }

    private boolean changesWindow(Unit unit) {
        // A machine may get a window of its own in the same change.
        return Objects.equals(unit.regularWindow(), after.policy().windowOfRing(unit.ring()))
                && !Objects.equals(
                        unit.regularWindow(),
                        before.topology().unit(unit.number()).regularWindow());
    }

    private String ringName(Unit unit) {
        return after.policy().ringName(unit.ring());
    }

    private static <K> Map<K, List<String>> namesBy(Stream<Unit> units, Function<Unit, K> key) {
        Map<K, List<String>> names = units.collect(Collectors.groupingBy(
                key,
                LinkedHashMap::new,
                Collectors.flatMapping(unit -> unit.members().stream().map(Member::name), Collectors.toList())));
        names.replaceAll((unused, some) -> some.stream().sorted().toList());
        return names;
    }
}
