package io.hotfleet.stack.supervisor;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a lease is taken for.
@NullMarked
public enum Purpose {
    /// A scenario that is over before Java's optimising compiler pays off. See [QuickStart].
    SMALL_SCENARIO("small-scenario"),
    /// Any other work of the three services.
    SERVICES("services"),
    /// The same, with the console.
    CONSOLE("console");

    private final String query;

    Purpose(String query) {
        this.query = query;
    }

    /// The query of `POST /lease`.
    String query() {
        return query;
    }

    static Purpose ofQuery(@Nullable String query) {
        return Arrays.stream(values())
                .filter(purpose -> purpose.query.equals(query))
                .findFirst()
                .orElse(SERVICES);
    }
}
