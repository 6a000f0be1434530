package io.hotfleet.inventory.grid;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.hotfleet.inventory.document.Cells;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.document.TextFile;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.document.ValueReader;
import io.hotfleet.inventory.merge.SizeLimit;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A JSON list of flat objects as a table, whose headings are the names of their fields.
///
/// Any object may add a field, so the whole list is read before its header is returned.
final class JsonCells implements Cells {
    private static final JsonFactory JSON = new JsonFactory();
    private static final int SHARED_CELLS_MAX = 100_000;

    private final Map<String, Integer> columns = new LinkedHashMap<>();
    private final Deque<Line> lines = new ArrayDeque<>();
    private final Map<String, String> shared = new HashMap<>();

    JsonCells(TextFile file) {
        int machinesMax = SizeLimit.ofThisHeap().machines();
        try (ValueReader reader = ValueReader.json(file)) {
            while (reader.next() != null) {
                if (reader.current() != JsonToken.START_ARRAY && reader.current() != JsonToken.END_ARRAY) {
                    add(reader.value(reader.place("")));
                }
                if (lines.size() > machinesMax) {
                    throw reader.place("").invalid("exceeds the limit of " + machinesMax + " machines");
                }
            }
        }
        lines.addFirst(new Line(1, List.copyOf(columns.keySet())));
    }

    /// The fields of the first objects; empty unless the file begins as a list of objects without nested values.
    static Map<String, String> flatFields(String head) {
        Map<String, String> fields = new LinkedHashMap<>();
        try (JsonParser parser = JSON.createParser(head)) {
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                return Map.of();
            }
            while (parser.nextToken() == JsonToken.START_OBJECT) {
                while (parser.nextToken() == JsonToken.FIELD_NAME) {
                    String name = parser.currentName();
                    if (!parser.nextToken().isScalarValue()) {
                        return Map.of();
                    }
                    fields.putIfAbsent(name, parser.getText());
                }
            }
            return parser.currentToken() == JsonToken.END_ARRAY ? fields : Map.of();
        } catch (IOException cutOffOrWrong) {
            // The head may end anywhere, and the reader reports a real error with its place.
            return fields;
        }
    }

    private void add(Value value) {
        if (!(value instanceof Value.Mapping object)) {
            throw value.notAccepted("an object like the others of the list");
        }
        object.fields().keySet().forEach(field -> columns.putIfAbsent(field, columns.size()));
        if (columns.size() > COLUMNS_MAX) {
            throw value.place().invalid("has more than " + COLUMNS_MAX + " different fields");
        }
        List<String> cells = columns.keySet().stream()
                .map(field -> text(object.fields().get(field)))
                .toList();
        // Rows need numbers of their own below the header, also if the list is written on one line.
        int previous = lines.isEmpty() ? 1 : lines.getLast().number();
        if (!PlainText.isBlankRow(cells)) {
            lines.add(new Line(Math.max(previous + 1, value.place().line()), cells));
        }
    }

    private String text(@Nullable Value value) {
        if (value instanceof Value.Sequence list) {
            return list.items().stream().map(this::text).collect(Collectors.joining(", "));
        }
        if (value instanceof Value.Mapping) {
            throw value.notAccepted("a single value, as in the first objects of the list");
        }
        if (!(value instanceof Value.Scalar scalar) || scalar.content() == null) {
            return "";
        }
        String text = PlainText.cell(scalar.content().toString());
        return shared.size() < SHARED_CELLS_MAX
                ? shared.computeIfAbsent(text, same -> same)
                : shared.getOrDefault(text, text);
    }

    @Override
    public @Nullable Line next() {
        return lines.poll();
    }

    @Override
    public boolean canShift() {
        return false;
    }

    @Override
    public void close() {
        lines.clear();
    }
}
