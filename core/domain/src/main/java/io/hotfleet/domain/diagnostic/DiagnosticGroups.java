package io.hotfleet.domain.diagnostic;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Collects one diagnostic for each cause, with all machines that have that cause.
public final class DiagnosticGroups {
    private static final Comparator<Diagnostic> ORDER = Comparator.comparing(
                    (Diagnostic one) -> one.code().name())
            .thenComparing(one -> one.arguments().toString());

    private final Map<Diagnostic, List<String>> machinesByCause = new LinkedHashMap<>();

    /// @param cause a diagnostic without machines
    public void add(Diagnostic cause, String machine) {
        machinesByCause.computeIfAbsent(cause, key -> new ArrayList<>()).add(machine);
    }

    /// Sorted by code and arguments; the machines stay in the order in which they were added.
    public List<Diagnostic> toList() {
        return machinesByCause.entrySet().stream()
                .map(group -> group.getKey().about(group.getValue()))
                .sorted(ORDER)
                .toList();
    }
}
