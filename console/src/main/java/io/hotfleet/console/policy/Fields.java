package io.hotfleet.console.policy;

import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Mistake;
import io.hotfleet.domain.time.Durations;
import jakarta.ws.rs.core.MultivaluedMap;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The fields of a submitted form.
record Fields(MultivaluedMap<String, String> submitted) {
    boolean has(String name) {
        return submitted.containsKey(name);
    }

    /// Empty if the field is missing.
    String text(String name) {
        return Objects.toString(submitted.getFirst(name), "").strip();
    }

    String required(String name) {
        return Address.required("/" + name, text(name));
    }

    /// Empty for a blank field.
    static Optional<Integer> whole(String pointer, String text) {
        return number(pointer, text, "[0-9]{1,9}", Mistake.Kind.NOT_WHOLE).map(Integer::valueOf);
    }

    /// A number without a unit is refused, because `2` could mean days as well as minutes.
    static Optional<Integer> minutes(String pointer, String text) {
        return number(pointer, text, "0|[0-9]{1,6}[mhd]", Mistake.Kind.NOT_DURATION)
                .map(spelling -> spelling.equals("0") ? 0 : (int) (Durations.seconds(spelling) / 60));
    }

    /// What [#minutes] reads back; empty for null.
    static String duration(@Nullable Integer minutes) {
        if (minutes == null || minutes == 0) {
            return Objects.toString(minutes, "");
        }
        return Durations.spelledMinutes(minutes);
    }

    static Optional<BigDecimal> decimal(String pointer, String text) {
        return number(pointer, text, "[0-9]{1,9}(\\.[0-9]{1,9})?|\\.[0-9]{1,9}", Mistake.Kind.NOT_DECIMAL)
                .map(BigDecimal::new);
    }

    private static Optional<String> number(String pointer, String text, String pattern, Mistake.Kind otherwise) {
        if (!text.isEmpty() && !text.matches(pattern)) {
            throw new Mistake(pointer, otherwise, text);
        }
        return Optional.of(text).filter(digits -> !digits.isEmpty());
    }
}
