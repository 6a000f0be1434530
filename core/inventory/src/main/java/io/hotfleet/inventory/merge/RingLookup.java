package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.document.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the rings that rows and entries name, and reports each name that is not simply that of its ring.
@NullMarked
final class RingLookup {
    private final List<String> rings;
    private final Map<String, List<String>> ringsOfText = new HashMap<>();
    private final Map<String, Value.Scalar> firstCells = new TreeMap<>();

    RingLookup(List<String> rings) {
        this.rings = rings;
    }

    /// A placeholder such as `?` or `unknown` names a ring only if the policy has a ring of such a name.
    boolean namesNoRing(Value.Scalar cell) {
        return RingCells.isUnknown(text(cell)) && candidates(cell).stream().noneMatch(RingCells::isUnknown);
    }

    Optional<String> ring(Value.Scalar cell) {
        firstCells.merge(
                text(cell),
                cell,
                (one, other) -> one.place().line() <= other.place().line() ? one : other);
        return candidates(cell).size() == 1 ? Optional.of(candidates(cell).getFirst()) : Optional.empty();
    }

    /// By the choice that would leave the rows out.
    Map<String, Message> errors() {
        Map<String, Message> errors = new LinkedHashMap<>();
        firstCells.forEach(
                (text, cell) -> error(cell).ifPresent(error -> errors.put(TableChoices.GROUP + text, error.reason())));
        return errors;
    }

    /// Only without [#errors].
    Stream<Diagnostic> warnings() {
        return firstCells.values().stream().flatMap(cell -> {
            String ring = candidates(cell).getFirst();
            boolean plain = RingCells.words(ring).equals(RingCells.words(text(cell)))
                    && rivals(cell).findAny().isEmpty();
            return plain || Names.same(ring, text(cell))
                    ? Stream.empty()
                    : Stream.of(Diagnostic.of(DiagnosticCode.RING_SPELLING_DIFFERS, text(cell), ring)
                            .at(cell.place().fileAndLine()));
        });
    }

    private Optional<FleetInvalid> error(Value.Scalar cell) {
        List<String> found = candidates(cell);
        if (!Names.isValid(text(cell))) {
            return Optional.of(cell.notAccepted(Names.ACCEPTED));
        }
        if (found.isEmpty()) {
            return Optional.of(
                    rings.isEmpty()
                            ? cell.notAccepted(
                                    "no fleet file lists it under policy.rings; `hotfleet init --from` writes one")
                            : cell.notOneOf(rings));
        }
        if (found.size() > 1) {
            return Optional.of(cell.place()
                    .invalid("%s may mean the ring %s; write it exactly as the policy does"
                            .formatted(cell.shown(), String.join(" or ", found))));
        }
        // A table that has both Wave 1.1 and Wave 11 shows that they are not two spellings of one group.
        return rivals(cell)
                .filter(other -> !numbers(text(cell)).equals(numbers(found.getFirst()))
                        && numbers(text(other)).equals(numbers(found.getFirst())))
                .findFirst()
                .map(other -> cell.place()
                        .invalid(
                                "%s and %s in line %d would share the ring %s; add a ring for %1$s, or spell both alike"
                                        .formatted(
                                                cell.shown(),
                                                other.shown(),
                                                other.place().line(),
                                                found.getFirst())));
    }

    /// The other groups of the cell's file that find the same ring.
    private Stream<Value.Scalar> rivals(Value.Scalar cell) {
        return firstCells.values().stream()
                .filter(other -> candidates(other).equals(candidates(cell))
                        && other.place().file().equals(cell.place().file())
                        && !Names.same(text(cell), text(other)));
    }

    private List<String> candidates(Value.Scalar cell) {
        return ringsOfText.computeIfAbsent(text(cell), text -> RingCells.rings(rings, text));
    }

    private static String numbers(String name) {
        return name.replaceAll("\\P{N}+", " ").strip();
    }

    private static String text(Value.Scalar cell) {
        return String.valueOf(cell.content());
    }
}
