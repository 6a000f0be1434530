package io.hotfleet.inventory.merge;

import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.fact.ControllerWords;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The machines whose names suggest a domain controller, although no file states that role.
///
/// A wrong guess can do harm either way: a missed controller restarts together with the others, and a false one
/// counts as their stand-in. So a doubtful machine is kept apart from the controllers, but does not get their role.
///
/// @param likely nothing contradicts their names
/// @param doubtful their roles, the rest of their names, or the names of the stated controllers do
@NullMarked
public record ControllerNames(Set<String> likely, Set<String> doubtful) {

    /// The group that keeps the doubtful machines and the controllers apart.
    public static final String GROUP = GroupNames.NAMED_LIKE_CONTROLLERS;

    static final ControllerNames NONE = new ControllerNames(Set.of(), Set.of());

    private static final Pattern PLAIN = Pattern.compile("(?i)[^.]*dc[-_]?[0-9]+(\\..*)?");
    private static final Pattern OF_PRODUCTION = Pattern.compile("(?i)[^.]*dc[-_]?[0-9]+[-_]?pro?d(uction)?(\\..*)?");

    /// `DC01-LON` may be a controller. In `DC1-WEB` and `DC01-WEB01`, DC is a data centre.
    private static final Pattern WITH_SUFFIX = Pattern.compile("(?i)[^.]*dc[-_]?[0-9]{2,}[-_]?[a-z]+(\\..*)?");

    private static final Pattern MARK = Pattern.compile("(?i)dc[-_]?[0-9]");
    private static final int NAMED_PLAUSIBLE = 4;

    /// @param mayGuess whether the machine's name may decide
    /// @param describedOtherwise those to which a remark gives another purpose
    static ControllerNames of(List<Machine> machines, Predicate<Machine> mayGuess, Set<String> describedOtherwise) {
        List<Machine> named = named(machines, mayGuess);
        if (named.isEmpty()) {
            return NONE;
        }
        List<String> stated = machines.stream()
                .filter(DomainControllers::hasRole)
                .map(Machine::name)
                .toList();
        Predicate<Machine> hasOtherPurpose = machine -> describedOtherwise.contains(machine.name())
                || !ControllerWords.fitController(
                        String.join(" ", machine.facts().roles()));
        Set<String> otherSeries = named.stream()
                .filter(hasOtherPurpose)
                .map(machine -> series(machine.name()))
                .collect(Collectors.toSet());
        boolean statedAreNamedAlike = stated.stream().allMatch(ControllerNames::suggestsController);

        Set<String> likely = new LinkedHashSet<>();
        Set<String> doubtful = new LinkedHashSet<>();
        for (Machine machine : named) {
            String name = machine.name();
            if (DomainControllers.hasRole(machine) || (!statedAreNamedAlike && hasOtherPurpose.test(machine))) {
                continue;
            }
            boolean followsOtherSeries = machine.facts().roles().isEmpty() && otherSeries.contains(series(name));
            boolean contradicted = hasOtherPurpose.test(machine) || followsOtherSeries;
            if (statedAreNamedAlike && isTypical(name) && !contradicted) {
                likely.add(name);
            } else {
                doubtful.add(name);
            }
        }
        return new ControllerNames(likely, doubtful);
    }

    /// If most names have it, DC means a data centre.
    private static List<Machine> named(List<Machine> machines, Predicate<Machine> mayGuess) {
        int plausible = Math.max(NAMED_PLAUSIBLE, machines.size() / 2);
        List<Machine> named = machines.stream()
                .filter(mayGuess)
                .filter(machine -> suggestsController(machine.name()))
                .toList();
        if (named.size() > plausible) {
            named = named.stream()
                    .filter(machine -> PLAIN.matcher(machine.name()).matches())
                    .toList();
        }
        return named.size() > plausible ? List.of() : named;
    }

    public static boolean suggestsController(String name) {
        return MARK.matcher(name).find()
                && (isTypical(name) || WITH_SUFFIX.matcher(name).matches());
    }

    private static boolean isTypical(String name) {
        return PLAIN.matcher(name).matches() || OF_PRODUCTION.matcher(name).matches();
    }

    /// What `XA-DC01` and `XA-DC02` have in common.
    private static String series(String name) {
        return MARK.matcher(NameIndex.lower(name)).replaceAll("dc").replaceAll("(?<=dc)[0-9]+", "");
    }
}
