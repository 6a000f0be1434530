package io.hotfleet.inventory.lint;

import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.document.Value;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a template's expressions stand for as far as the template itself says it: a parameter's default, a variable.
/// All else only the deployment knows.
final class Expressions {
    /// Chains of variables are short; a ring of them ends here.
    private static final int STEPS_MAX = 10;

    private static final Pattern NAMED = Pattern.compile("\\[\\s*(parameters|variables)\\('([^']{1,256})'\\)\\s*]");

    private final Row parameters;
    private final Row variables;
    private final Set<String> handed;

    /// @param template whose `parameters` and `variables` count
    Expressions(Row template) {
        this(template, Set.of());
    }

    /// @param handed parameters whose default does not count, since the deployment hands in another value; in small
    ///     letters
    Expressions(Row template, Set<String> handed) {
        parameters = below(template, "parameters");
        variables = below(template, "variables");
        this.handed = Set.copyOf(handed);
    }

    private static Row below(Row template, String section) {
        return template.rows(section).stream().findFirst().orElse(template);
    }

    /// A value that the template settles, one that it leaves open, or none.
    sealed interface Answer {}

    /// @param origin what settles it, empty where it stands there itself
    record Settled(Value value, String origin) implements Answer {}

    record Open(String expression) implements Answer {}

    record Absent() implements Answer {}

    /// The value at a path whose every step may be an expression.
    Answer at(Value from, String... path) {
        Answer at = settle(from, "");
        for (String key : path) {
            if (!(at instanceof Settled(Value value, String origin))) {
                return at;
            }
            if (!(value instanceof Value.Mapping mapping)) {
                return new Absent();
            }
            Value next = new Row(mapping).value(key);
            at = next == null ? new Absent() : settle(next, origin);
        }
        return at;
    }

    private Answer settle(Value value, String origin) {
        Value now = value;
        String from = origin;
        for (int step = 0; step < STEPS_MAX; step++) {
            if (!(now instanceof Value.Scalar scalar)
                    || !(scalar.content() instanceof String text)
                    || !isExpression(text)) {
                return new Settled(now, from);
            }
            Matcher named = NAMED.matcher(text);
            Value next = named.matches() ? named(named.group(1), named.group(2)) : null;
            if (next == null) {
                return new Open(text);
            }
            from = origin.isEmpty() ? origin(named.group(1), named.group(2)) : origin;
            now = next;
        }
        return new Open(value.shown());
    }

    private Value named(String kind, String name) {
        if (kind.equals("variables")) {
            return variables.value(name);
        }
        return handed.contains(name.toLowerCase(Locale.ROOT)) ? null : parameters.value(name, "defaultValue");
    }

    private static String origin(String kind, String name) {
        return kind.equals("parameters") ? "the default of parameter " + name : "variable " + name;
    }

    /// `[[` begins a text with a bracket.
    private static boolean isExpression(String text) {
        return text.startsWith("[") && !text.startsWith("[[") && text.strip().endsWith("]");
    }

    /// A name as people read it: what the template settles of it, else the expression.
    String name(Value value) {
        return settle(value, "") instanceof Settled(Value.Scalar scalar, String unused)
                ? String.valueOf(scalar.content())
                : value instanceof Value.Scalar(Location unused2, String expression) ? expression : value.shown();
    }
}
