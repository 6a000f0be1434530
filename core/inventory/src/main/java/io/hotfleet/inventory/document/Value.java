package io.hotfleet.inventory.document;

import io.hotfleet.domain.Spelling;
import io.hotfleet.domain.message.InputText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.FleetInvalid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// A value of a file together with its place. The methods that take it for something fail with the place otherwise.
public sealed interface Value {
    int SHOWN_CHARS_MAX = 80;
    int LISTED_MAX = 10;

    Location place();

    /// @param content a String, Long, Double, Boolean or null
    record Scalar(Location place, Object content) implements Value {}

    record Sequence(Location place, List<Value> items) implements Value {}

    record Mapping(Location place, Map<String, Value> fields) implements Value {
        /// The field, which must be there.
        public Value require(String name, String accepted) {
            Value value = fields.get(name);
            if (value == null) {
                throw place.invalid("has no " + name + ": " + accepted);
            }
            return value;
        }
    }

    default FleetInvalid notAccepted(String accepted) {
        return notAccepted(Message.english(accepted));
    }

    default FleetInvalid notAccepted(Message accepted) {
        return place().invalid(InputText.NOT_ACCEPTED.of(shown(), accepted));
    }

    default FleetInvalid notOneOf(List<String> accepted) {
        return notOneOf(accepted, LISTED_MAX);
    }

    private FleetInvalid notOneOf(List<String> accepted, int listedMax) {
        String written = this instanceof Scalar scalar ? String.valueOf(scalar.content()) : "";
        return notAccepted(listed(accepted, listedMax) + suggestion(written, accepted));
    }

    /// A long list would bury the suggestion.
    private static String listed(Collection<String> accepted, int listedMax) {
        return accepted.size() <= listedMax
                ? String.join(", ", accepted)
                : String.join(", ", accepted.stream().limit(5).toList()) + " and " + (accepted.size() - 5) + " more";
    }

    /// The end of a message that names the nearest of the accepted words; empty if none is near.
    static String suggestion(String written, Collection<String> accepted) {
        return Spelling.nearest(written, accepted)
                .map(nearest -> "; did you mean " + nearest + "?")
                .orElse("");
    }

    default Mapping mapping(Collection<String> fieldsAccepted) {
        return mapping(fieldsAccepted, written -> null);
    }

    /// The mapping with its keys spelled as in `fieldsAccepted`. Case, spaces, `-` and `_` do not matter in a key.
    ///
    /// @param synonyms the field that another word stands for; null if there is none
    default Mapping mapping(Collection<String> fieldsAccepted, UnaryOperator<String> synonyms) {
        if (!(this instanceof Mapping mapping)) {
            throw notAccepted("fields " + String.join(", ", fieldsAccepted));
        }
        if (fieldsAccepted.containsAll(mapping.fields().keySet())) {
            return mapping;
        }
        Map<String, Value> fields = new LinkedHashMap<>();
        mapping.fields().forEach((written, value) -> {
            String field = Headings.among(fieldsAccepted, written).orElseGet(() -> synonyms.apply(written));
            if (field == null || !fieldsAccepted.contains(field)) {
                throw value.place()
                        .invalid("is not a field; the fields are " + listed(fieldsAccepted, LISTED_MAX)
                                + suggestion(written, fieldsAccepted));
            }
            if (fields.put(field, value) != null) {
                throw value.place().invalid("repeats " + field);
            }
        });
        return new Mapping(mapping.place(), fields);
    }

    default List<Value> list(int itemsMax, String accepted) {
        if (!(this instanceof Sequence sequence)) {
            throw notAccepted(accepted);
        }
        if (sequence.items().size() > itemsMax) {
            throw place().invalid("has " + sequence.items().size() + " items, but the limit is " + itemsMax);
        }
        return sequence.items();
    }

    /// Reads a list whose items must also agree with those before them.
    ///
    /// @param fault what is wrong with an item, given the earlier ones
    default <T> List<T> checkedList(
            int itemsMax, String accepted, Function<Value, T> reader, BiFunction<T, List<T>, Optional<String>> fault) {
        List<T> all = new ArrayList<>();
        for (Value item : list(itemsMax, accepted)) {
            T one = reader.apply(item);
            fault.apply(one, all).ifPresent(problem -> {
                throw item.place().invalid(problem);
            });
            all.add(one);
        }
        return all;
    }

    default String text(Pattern pattern, String accepted) {
        if (this instanceof Scalar scalar && scalar.content() instanceof String written) {
            String text = PlainText.composed(written);
            if (pattern.matcher(text).matches()) {
                return text;
            }
            if (text.chars().anyMatch(YamlInput::isNoBreakSpace)
                    && pattern.matcher(PlainText.of(text)).matches()) {
                return PlainText.of(text);
            }
        }
        throw notAccepted(accepted);
    }

    /// A user's own name or sentence, with exactly the characters that the file has.
    default String verbatim(Pattern pattern, String accepted) {
        if (this instanceof Scalar(Location unused, String text)
                && pattern.matcher(text).matches()) {
            return text;
        }
        throw notAccepted(accepted);
    }

    /// [#verbatim] if that is accepted, so that applying an export changes nothing; otherwise [#text].
    default String asWritten(Pattern pattern, String accepted) {
        return this instanceof Scalar(Location unused, String text)
                        && pattern.matcher(text).matches()
                ? text
                : text(pattern, accepted);
    }

    /// The accepted word that the value spells. Case, spaces and punctuation do not matter.
    default String choice(List<String> accepted) {
        return choice(accepted, LISTED_MAX);
    }

    /// @param listedMax the longest list that an error shows in full
    default String choice(List<String> accepted, int listedMax) {
        if (this instanceof Scalar scalar && scalar.content() instanceof String text) {
            int exact = accepted.indexOf(text);
            return exact >= 0
                    ? accepted.get(exact)
                    : Headings.among(accepted, text).orElseThrow(() -> notOneOf(accepted, listedMax));
        }
        throw notOneOf(accepted, listedMax);
    }

    default int integer(int least, int most) {
        if (this instanceof Scalar(Location place, String text) && text.matches("[0-9]{1,9}")) {
            return new Scalar(place, Long.valueOf(text)).integer(least, most);
        }
        if (this instanceof Scalar scalar
                && scalar.content() instanceof Long number
                && number >= least
                && number <= most) {
            return number.intValue();
        }
        throw notAccepted(InputText.WHOLE_NUMBER.of(least, most));
    }

    default String shown() {
        return switch (this) {
            case Sequence unused -> "a list";
            case Mapping unused -> "a group of fields";
            case Scalar(Location unused, String text) ->
                "\"" + (text.length() <= SHOWN_CHARS_MAX ? text : text.substring(0, SHOWN_CHARS_MAX) + "…") + "\"";
            case Scalar scalar ->
                scalar.content() == null ? "nothing" : scalar.content().toString();
        };
    }
}
