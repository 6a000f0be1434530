package io.hotfleet.domain.application;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.Names;
import io.hotfleet.windows.HostName;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// Machines that have the same application and the same needs.
///
/// @param application null if they belong to none
/// @param needs names of machines, clusters or groups. A machine wins over a namesake
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ApplicationEntry(
        @Nullable String application,
        @Schema(required = true) List<String> machines,
        @Schema(maxItems = NEEDS_MAX) List<String> needs) {

    /// The names of the two fields in a fleet file.
    public static final String APPLICATION = "application";

    public static final String NEEDS = "needs";

    public static final int NEEDS_MAX = 100;
    public static final int ENTRIES_MAX = 100_000;

    public ApplicationEntry {
        machines = Objects.requireNonNullElse(machines, List.of());
        needs = Objects.requireNonNullElse(needs, List.of());
    }

    /// What is wrong with the list of a request, as far as that shows without the fleet's members.
    public static Optional<String> fault(List<ApplicationEntry> entries) {
        if (entries.size() > ENTRIES_MAX) {
            return Optional.of("must have at most %d entries".formatted(ENTRIES_MAX));
        }
        Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (ApplicationEntry entry : entries) {
            if (entry == null || !entry.isWellFormed()) {
                return Optional.of(
                        "each entry needs the names of its machines, and may have the name of an application and up to %d needs"
                                .formatted(NEEDS_MAX));
            }
            for (String machine : entry.machines) {
                if (!seen.add(machine)) {
                    return Optional.of("lists %s twice".formatted(machine));
                }
            }
        }
        return new NeedChains(Applications.of(entries), Map.of(), Map.of()).firstError((machine, need) -> true);
    }

    private boolean isWellFormed() {
        return !machines.isEmpty()
                && needs.size() <= NEEDS_MAX
                && (application == null || Names.isValid(application))
                && Stream.concat(machines.stream(), needs.stream())
                        .allMatch(name -> name != null && HostName.isValid(name));
    }
}
