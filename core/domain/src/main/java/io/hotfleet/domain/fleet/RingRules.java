package io.hotfleet.domain.fleet;

import io.hotfleet.domain.Names;
import io.hotfleet.windows.HostName;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Checks the rings and the order of a policy, for fleet files and requests alike.
public final class RingRules {
    public static final int ENTRIES_MAX = 100_000;
    private static final int PATTERNS_MAX = 100;
    private static final int ROLE_CHARACTERS_MAX = 100;

    private RingRules() {}

    /// @param ring its position; -1 for the list as a whole
    /// @param field its name in JSON
    public record Fault(int ring, String field, String detail) {}

    public static List<Fault> check(List<Policy.Ring> rings) {
        List<Fault> faults = new ArrayList<>();
        Policy policy = new Policy(null, null, null, rings);
        List<String> names =
                IntStream.range(0, rings.size()).mapToObj(policy::ringName).toList();
        double before = 0;
        boolean production = false;
        for (int i = 0; i < rings.size(); i++) {
            int position = i;
            BiConsumer<String, String> fault = (field, detail) -> faults.add(new Fault(position, field, detail));
            Policy.Ring ring = rings.get(i);
            if (ring.sharePercent() != 0) {
                if (!(ring.sharePercent() > before && ring.sharePercent() <= 100)) {
                    fault.accept(
                            "sharePercent",
                            "shares are cumulative, so each must be larger than the previous one, and at most 100%");
                }
                before = ring.sharePercent();
            } else if (!ring.namesMembers() && ring.perRole() == null) {
                fault.accept("sharePercent", "a ring needs a share, machines, roles or perRole");
            }
            if (ring.perRole() != null && before >= 100) {
                fault.accept("perRole", "perRole chooses pilots, so its ring must come before the one with 100%");
            }
            production |= ring.refusesPilots();
            if (production && ring.perRole() != null) {
                fault.accept("perRole", "perRole chooses pilots, so its ring must come before any with pilot: false");
            }
            if (Boolean.TRUE.equals(ring.pilot()) && !policy.isPilotRing(i)) {
                fault.accept(
                        "pilot",
                        "the pilot rings end with the first share or perRole, and before 100% or pilot: false");
            }
            checkName(names.get(i), names.subList(0, i), fault);
            checkMembers(ring, fault);
            checkNumbers(ring, fault);
        }
        if (before < 100) {
            faults.add(new Fault(-1, "", "shares are cumulative, so the last one must be 100%"));
        }
        return faults;
    }

    /// What is wrong with a list of names and patterns.
    public static Optional<String> checkNames(@Nullable List<String> entries) {
        if (entries == null || entries.isEmpty() || entries.size() > ENTRIES_MAX) {
            return Optional.of("must have 1 to " + ENTRIES_MAX + " entries");
        }
        for (String entry : entries) {
            if (!NamePatterns.isValid(entry)) {
                return Optional.of("'%s' is not %s".formatted(entry, NamePatterns.ACCEPTED));
            }
        }
        return entries.stream().filter(NamePatterns::isPattern).count() > PATTERNS_MAX
                ? Optional.of("must have at most " + PATTERNS_MAX + " patterns")
                : Optional.empty();
    }

    /// Rings whose names differ only in case stay apart, because the fleet files of earlier releases may have them.
    private static void checkName(String name, List<String> earlier, BiConsumer<String, String> fault) {
        if (!Names.isValid(name)) {
            fault.accept("name", "a ring needs " + Names.ACCEPTED);
        }
        earlier.stream()
                .filter(other -> Names.same(name, other) && (name.equals(other) || !name.equalsIgnoreCase(other)))
                .forEach(other -> fault.accept(
                        "name", "'%s' and '%s' are the same name; rename one ring".formatted(other, name)));
    }

    private static void checkMembers(Policy.Ring ring, BiConsumer<String, String> fault) {
        if (!ring.machines().isEmpty()) {
            checkNames(ring.machines()).ifPresent(detail -> fault.accept("machines", detail));
        }
        if (ring.assigned() != null
                && !ring.assigned().stream().allMatch(name -> name != null && HostName.isValid(name))) {
            fault.accept("assigned", "each entry must be " + HostName.ACCEPTED);
        }
        if (ring.roles().size() > PATTERNS_MAX || !ring.roles().stream().allMatch(RingRules::isRole)) {
            fault.accept("roles", "a ring takes up to " + PATTERNS_MAX + " roles such as erp, without patterns");
        }
    }

    private static boolean isRole(@Nullable String role) {
        return role != null
                && role.length() <= ROLE_CHARACTERS_MAX
                && !NamePatterns.isPattern(role)
                && !role.contains(",")
                && !MachineRole.named(role).isEmpty();
    }

    private static void checkNumbers(Policy.Ring ring, BiConsumer<String, String> fault) {
        range(ring.soakMinutes(), 0, Policy.MINUTES_MAX, "soakMinutes", fault);
        range(ring.perRole(), 1, Policy.PER_ROLE_MAX, "perRole", fault);
        range(ring.batchPercent(), 1, 100, "batchPercent", fault);
        range(ring.batchSoakMinutes(), 0, Policy.MINUTES_MAX, "batchSoakMinutes", fault);
        if (ring.batchSoakMinutes() != null && ring.batchPercent() == null) {
            fault.accept("batchSoakMinutes", "a soak between batches needs a batch size, such as 20%");
        }
    }

    private static void range(
            @Nullable Number value, int least, int most, String field, BiConsumer<String, String> fault) {
        if (value != null && !(value.doubleValue() >= least && value.doubleValue() <= most)) {
            fault.accept(field, String.format(Locale.ROOT, "%s is not between %d and %,d", value, least, most));
        }
    }
}
