package io.hotfleet.domain.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a fleet remembers of the rows of its tables, because a later table may list only some of the servers.
///
/// @param groups by patch group, the machines that are in a ring of another name
/// @param turns from which some entries of the policy's order follow
/// @param waits from which further entries follow
/// @param questions those that are not answered yet
/// @param held by machine in lower case, the [ColumnQuestion#key] of the question for which it gets no update. Only
///     a question that a later table has raised holds machines
/// @param leftOut the Windows machines that the tables list, and that are not in the fleet
/// @param owners by a name in lower case that [io.hotfleet.domain.cluster.GroupNames#isAmbiguous], the group that
/// has it
@NullMarked
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TableFindings(
        Map<String, List<String>> groups,
        List<Turn> turns,
        List<Wait> waits,
        List<ColumnQuestion> questions,
        Map<String, String> held,
        List<String> leftOut,
        Map<String, NameOwner> owners) {
    public static final TableFindings NONE = new TableFindings(Map.of(), List.of(), List.of(), List.of());

    /// The machines of one ring and window that have the same position in a column of restart orders.
    ///
    /// @param window empty for that of the ring
    @Schema(name = "TableTurn")
    public record Turn(
            @Schema(required = true) String ring,
            @Schema(required = true) String window,
            int position,
            @Schema(required = true) List<String> machines) {}

    /// The machines of one ring and window that wait for the same servers, by a column such as "Wait for".
    ///
    /// @param window empty for that of the ring
    /// @param after empty for machines that others wait for, but that wait for none
    @Schema(name = "TableWait")
    public record Wait(
            @Schema(required = true) String ring,
            @Schema(required = true) String window,
            List<String> after,
            @Schema(required = true) List<String> machines) {
        public Wait {
            after = Objects.requireNonNullElse(after, List.of());
        }

        private boolean sharesSlotWith(@Nullable Wait other) {
            return other != null && other.ring.equals(ring) && other.window.equals(window);
        }
    }

    /// The group to which a table has given a name, so that a later table gives a similar group another one.
    ///
    /// @param source the checksum of the cells from which the name was derived; empty if it is unknown
    /// @param machines by which the group is recognised if those cells are spelled otherwise
    @Schema(name = "TableNameOwner")
    public record NameOwner(
            @Schema(required = true) String source,
            @Schema(required = true) List<String> machines) {}

    public TableFindings {
        waits = Objects.requireNonNullElse(waits, List.of());
        groups = Objects.requireNonNullElse(groups, Map.of());
        turns = Objects.requireNonNullElse(turns, List.of());
        questions = Objects.requireNonNullElse(questions, List.of());
        held = Objects.requireNonNullElse(held, Map.of());
        leftOut = Objects.requireNonNullElse(leftOut, List.of());
        owners = Objects.requireNonNullElse(owners, Map.of());
    }

    public TableFindings(
            Map<String, List<String>> groups, List<Turn> turns, List<Wait> waits, List<ColumnQuestion> questions) {
        this(groups, turns, waits, questions, Map.of(), List.of(), Map.of());
    }

    public Optional<ColumnQuestion> questionHolding(String machine) {
        String key = held.isEmpty() ? null : held.get(machine.toLowerCase(Locale.ROOT));
        return key == null
                ? Optional.empty()
                : questions.stream()
                        .filter(question -> question.key().equals(key))
                        .findFirst();
    }

    public static TableFindings of(@Nullable TableChoices tables) {
        return tables == null || tables.found() == null ? NONE : tables.found();
    }

    /// A machine's ring for people, after its patch group if the ring has another name.
    public static @Nullable String label(@Nullable String patchGroup, @Nullable String ring) {
        return patchGroup == null || ring == null ? ring : "%s (%s)".formatted(patchGroup, ring);
    }

    public TableFindings forLiveFleet() {
        return new TableFindings(
                groups,
                turns,
                waits,
                questions.stream().map(ColumnQuestion::forLiveFleet).toList(),
                held,
                leftOut,
                owners);
    }

    public Map<String, String> groupByMachine() {
        Map<String, String> byMachine = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        groups.forEach((group, machines) -> machines.forEach(machine -> byMachine.put(machine, group)));
        return byMachine;
    }

    /// The same for a few machines, which is much faster in a large fleet.
    public Map<String, String> groupByMachine(Stream<String> machines) {
        Map<String, String> wanted = new HashMap<>();
        machines.forEach(name -> wanted.put(name.toLowerCase(Locale.ROOT), name));
        Map<String, String> found = new HashMap<>();
        groups.forEach((group, members) -> members.stream()
                .map(name -> wanted.get(name.toLowerCase(Locale.ROOT)))
                .filter(Objects::nonNull)
                .forEach(name -> found.put(name, group)));
        return found;
    }

    public boolean hasOrder() {
        return !turns.isEmpty() || !waits.isEmpty();
    }

    /// The entries of the policy's order that follow. None reaches beyond one ring and window.
    public List<Policy.Order> orders() {
        return Stream.concat(ordersOfTurns().stream(), ordersOfWaits().stream()).toList();
    }

    private List<Policy.Order> ordersOfWaits() {
        Map<String, Wait> byMachine = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        waits.forEach(wait -> wait.machines.forEach(machine -> byMachine.put(machine, wait)));
        List<Policy.Order> orders = new ArrayList<>();
        for (Wait wait : waits) {
            List<String> first = wait.after.stream()
                    .filter(name -> wait.sharesSlotWith(byMachine.get(name)))
                    .toList();
            if (!first.isEmpty()) {
                orders.add(new Policy.Order(first, wait.machines));
            }
        }
        return orders;
    }

    /// A turn waits for all earlier ones, because the one directly before it may have nothing due.
    public List<Policy.Order> ordersOfTurns() {
        List<Policy.Order> orders = new ArrayList<>();
        for (Turn turn : turns) {
            List<String> first = turns.stream()
                    .filter(other -> other.position < turn.position
                            && other.ring.equals(turn.ring)
                            && other.window.equals(turn.window))
                    .flatMap(other -> other.machines.stream())
                    .toList();
            if (!first.isEmpty()) {
                orders.add(new Policy.Order(first, turn.machines));
            }
        }
        return orders;
    }

    boolean hasAllFields() {
        return groups.keySet().stream().allMatch(Names::isValid)
                && groups.values().stream().allMatch(TableFindings::areNames)
                && turns.size() <= TableChoices.ENTRIES_MAX
                && turns.stream()
                        .allMatch(turn ->
                                turn != null && turn.ring != null && turn.window != null && areNames(turn.machines))
                && waits.size() <= TableChoices.ENTRIES_MAX
                && waits.stream()
                        .allMatch(wait -> wait != null
                                && wait.ring != null
                                && wait.window != null
                                && (wait.after.isEmpty() || areNames(wait.after))
                                && areNames(wait.machines))
                && owners.size() <= TableChoices.ENTRIES_MAX
                && owners.values().stream()
                        .allMatch(owner -> owner != null && owner.source != null && areNames(owner.machines))
                && questions.stream().allMatch(question -> question != null && question.hasAllFields());
    }

    private static boolean areNames(@Nullable List<String> machines) {
        return RingRules.checkNames(machines).isEmpty();
    }
}
