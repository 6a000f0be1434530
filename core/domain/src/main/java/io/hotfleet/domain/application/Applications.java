package io.hotfleet.domain.application;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.Spelling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The application and the needs of each machine. Immutable.
///
/// Machines are found in any case, and applications by the rule of [Names]. An application has one spelling: that of
/// the machines that had it first.
public final class Applications {

    public static final Applications NONE = new Applications(new TreeMap<>(String.CASE_INSENSITIVE_ORDER));

    private static final int LISTED_MAX = 5;

    private record Values(@Nullable String application, List<String> needs) {
        static final Values NONE = new Values(null, List.of());
    }

    private final NavigableMap<String, Values> byMachine;
    private final Map<String, List<String>> byApplication = new HashMap<>();
    private final Map<String, String> spellings = new HashMap<>();

    private Applications(NavigableMap<String, Values> byMachine) {
        this.byMachine = byMachine;
        byMachine.forEach((machine, values) -> {
            if (values.application() != null) {
                byApplication
                        .computeIfAbsent(values.application(), absent -> new ArrayList<>())
                        .add(machine);
            }
        });
        byApplication.keySet().forEach(name -> spellings.put(Names.key(name), name));
    }

    public static Applications of(List<ApplicationEntry> entries) {
        return NONE.with(entries);
    }

    /// The machines of these entries get exactly their values, and all others stay as they are.
    public Applications with(List<ApplicationEntry> entries) {
        if (entries.isEmpty()) {
            return this;
        }
        NavigableMap<String, Values> next = new TreeMap<>(byMachine);
        entries.forEach(entry -> entry.machines().forEach(next::remove));
        Map<String, String> spelled = new HashMap<>(spellings);
        spelled.values().removeIf(name -> machinesOf(name).stream().noneMatch(next::containsKey));
        Map<String, String> byWritten = new HashMap<>();
        for (ApplicationEntry entry : entries) {
            String written = entry.application();
            String application = written == null
                    ? null
                    : byWritten.computeIfAbsent(written, same -> spelled.computeIfAbsent(Names.key(same), key -> same));
            Values values = new Values(application, sorted(entry.needs()));
            if (!values.equals(Values.NONE)) {
                entry.machines().forEach(machine -> next.put(machine, values));
            }
        }
        return new Applications(next);
    }

    /// A machine keeps each of its two values unless the others state one.
    public Applications overlaid(Applications stated) {
        return with(stated.machines().stream()
                .map(machine -> new ApplicationEntry(
                        (stated.applicationOf(machine) == null ? this : stated).applicationOf(machine),
                        List.of(machine),
                        (stated.needsOf(machine).isEmpty() ? this : stated).needsOf(machine)))
                .toList());
    }

    /// Only some machines, each with only some of its needs.
    public Applications retaining(Predicate<String> isMachine, Predicate<String> isNeed) {
        return of(entries().stream()
                .map(entry -> new ApplicationEntry(
                        entry.application(),
                        entry.machines().stream().filter(isMachine).toList(),
                        entry.needs().stream().filter(isNeed).toList()))
                .toList());
    }

    /// The same with other names in all needs.
    public Applications needing(UnaryOperator<String> newName) {
        return of(entries().stream()
                .map(entry -> new ApplicationEntry(
                        entry.application(),
                        entry.machines(),
                        entry.needs().stream().map(newName).toList()))
                .toList());
    }

    /// The shortest list, in the order of the machines' names. It is equal for equal values.
    public List<ApplicationEntry> entries() {
        Map<Values, List<String>> machines = new LinkedHashMap<>();
        byMachine.forEach((machine, values) ->
                machines.computeIfAbsent(values, absent -> new ArrayList<>()).add(machine));
        return machines.entrySet().stream()
                .map(same -> new ApplicationEntry(
                        same.getKey().application(),
                        List.copyOf(same.getValue()),
                        same.getKey().needs()))
                .toList();
    }

    /// The value for a policy, which is null if there are no entries.
    public @Nullable List<ApplicationEntry> stored() {
        return isEmpty() ? null : entries();
    }

    public boolean isEmpty() {
        return byMachine.isEmpty();
    }

    /// Those with an application or a need, in order of name.
    public Set<String> machines() {
        return Collections.unmodifiableSet(byMachine.keySet());
    }

    public @Nullable String applicationOf(String machine) {
        return byMachine.getOrDefault(machine, Values.NONE).application();
    }

    /// In order of name.
    public List<String> needsOf(String machine) {
        return byMachine.getOrDefault(machine, Values.NONE).needs();
    }

    /// The applications, in order.
    public List<String> names() {
        return sorted(byApplication.keySet());
    }

    /// The application's name as the fleet spells it.
    public Optional<String> find(String typed) {
        return Optional.ofNullable(spellings.get(Names.key(typed)));
    }

    /// The error for a name that is no application; empty if it is one.
    public Optional<String> unknown(String typed) {
        if (find(typed).isPresent()) {
            return Optional.empty();
        }
        List<String> names = names();
        String others = names.size() > LISTED_MAX ? " and %d more".formatted(names.size() - LISTED_MAX) : "";
        String listed = names.isEmpty()
                ? "give its machines that application first"
                : "it has " + String.join(", ", names.subList(0, Math.min(LISTED_MAX, names.size()))) + others;
        String hint = Spelling.nearest(typed, names)
                .map("did you mean '%s'?"::formatted)
                .orElse(listed);
        return Optional.of("the fleet has no application '%s'; %s".formatted(typed, hint));
    }

    /// In order of name; empty for an unknown application.
    public List<String> machinesOf(String application) {
        return find(application)
                .map(byApplication::get)
                .map(Collections::unmodifiableList)
                .orElse(List.of());
    }

    private static List<String> sorted(Collection<String> names) {
        Set<String> distinct = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        distinct.addAll(names);
        return List.copyOf(distinct);
    }
}
