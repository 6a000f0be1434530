package io.hotfleet.domain;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Input that a rule rejects. A service responds with 400 and the problem type `invalid`; the command exits with 2.
@NullMarked
public final class InvalidInput extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<Violation> violations;

    /// @param where a JSON pointer into the input, the name of a parameter, or empty for the input as a whole
    public record Violation(String where, String detail) {}

    public InvalidInput(String where, String detail) {
        this(List.of(new Violation(where, detail)));
    }

    /// @param violations at least one
    public InvalidInput(List<Violation> violations) {
        super(summary(violations), null, false, false);
        this.violations = List.copyOf(violations);
    }

    public List<Violation> violations() {
        return violations;
    }

    private static String summary(List<Violation> violations) {
        Violation first = violations.getFirst();
        String place = first.where().isEmpty() ? "" : first.where() + ": ";
        String more = violations.size() > 1 ? " (and " + (violations.size() - 1) + " more)" : "";
        return place + first.detail() + more;
    }
}
