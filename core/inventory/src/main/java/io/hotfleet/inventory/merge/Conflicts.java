package io.hotfleet.inventory.merge;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import java.util.ArrayList;
import java.util.List;

/// Diagnostics for the person who reads the result; beyond a limit they are only counted.
final class Conflicts {
    static final int LINES_MAX = 1_000;

    private final List<Diagnostic> kept = new ArrayList<>();
    private final List<String> explained;
    private int omitted;

    /// @param explained machines whose diagnostics are kept beyond the limit
    Conflicts(List<String> explained) {
        this.explained = explained;
    }

    void add(Diagnostic diagnostic) {
        if (kept.size() < LINES_MAX || explained.stream().anyMatch(diagnostic::concerns)) {
            kept.add(diagnostic);
        } else {
            omitted++;
        }
    }

    void addAll(Conflicts others) {
        others.kept.forEach(this::add);
        omitted += others.omitted;
    }

    List<Diagnostic> toList() {
        List<Diagnostic> all = new ArrayList<>(kept);
        if (omitted > 0) {
            all.add(Diagnostic.of(DiagnosticCode.DIAGNOSTICS_OMITTED, omitted));
        }
        return List.copyOf(all);
    }
}
