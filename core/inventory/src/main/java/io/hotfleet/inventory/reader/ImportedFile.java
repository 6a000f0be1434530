package io.hotfleet.inventory.reader;

import com.fasterxml.jackson.core.JsonToken;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.InputText;
import io.hotfleet.inventory.document.ListText;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.document.TextFile;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.document.ValueReader;
import io.hotfleet.inventory.imported.RowKind;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.ReadOptions;
import io.hotfleet.inventory.propose.ColumnChoices;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// JSON of Azure or PowerShell: one object, an array of them, or an envelope around the array, read row by row.
public final class ImportedFile {
    /// Fields of envelopes that are there where more rows are.
    private static final List<String> MORE =
            List.of("skip_token", "skipToken", "$skipToken", "nextLink", "@odata.nextLink", "odata.nextLink");

    private static final int DEFAULT_ROWS = 100;
    private static final int PAGE_ROWS = 1_000;

    private final ValueReader reader;
    private final Consumer<Row> rows;
    private final Consumer<Diagnostic> notes;
    private long rowsSeen;
    private boolean enveloped;
    private boolean resourcesSeen;

    private ImportedFile(ValueReader reader, Consumer<Row> rows, Consumer<Diagnostic> notes) {
        this.reader = reader;
        this.rows = rows;
        this.notes = notes;
    }

    public static InventoryFile json(TextFile file, ReadOptions options, ColumnChoices choices) {
        InventoryFile inventory = new InventoryFile(file.name(), InventoryFile.Kind.IMPORT, options);
        RowImport rows = new RowImport(inventory, choices);
        rows(file, row -> rows.row(choices.named(row)), inventory::note);
        rows.finish();
        return inventory;
    }

    public static InventoryFile list(TextFile file, ReadOptions options, ColumnChoices choices) {
        InventoryFile inventory = new InventoryFile(file.name(), InventoryFile.Kind.IMPORT, options);
        RowImport rows = new RowImport(inventory, choices);
        new ListText(file).read(row -> rows.row(choices.named(row)), line -> inventory
                .tally()
                .skippedLine(InputText.NOTE_LINE, line));
        rows.finish();
        return inventory;
    }

    public static void rows(TextFile file, Consumer<Row> rows, Consumer<Diagnostic> notes) {
        try (ValueReader reader = ValueReader.json(file)) {
            new ImportedFile(reader, rows, note -> notes.accept(note.in(file.name()))).read();
        }
    }

    private void read() {
        while (reader.next() != null) {
            switch (reader.current()) {
                case START_ARRAY -> array("");
                case START_OBJECT -> object();
                default -> row(reader.value(reader.place("")));
            }
        }

        checkFull();
        if (rowsSeen == 0) {
            notes.accept(Diagnostic.of(DiagnosticCode.EXPORT_EMPTY));
        }
    }

    private void array(String path) {
        int index = 0;
        while (reader.next() != JsonToken.END_ARRAY) {
            row(reader.value(reader.place(path + "[" + index++ + "]")));
        }
    }

    /// An envelope if one of its fields is a list of rows, else a row itself.
    private void object() {
        Location start = reader.place("");
        Map<String, Value> fields = new LinkedHashMap<>();
        boolean envelope = false;
        while (reader.next() == JsonToken.FIELD_NAME) {
            String name = reader.fieldName();
            Location place = reader.place(name);
            reader.next();
            if (isList(name) && reader.current() == JsonToken.START_ARRAY) {
                envelope = true;
                array(name);
            } else {
                fields.put(name, reader.value(place));
            }
        }
        Value.Mapping object = new Value.Mapping(start, fields);
        if (envelope) {
            enveloped = true;
            checkComplete(new Row(object));
        } else {
            row(object);
        }
    }

    private static boolean isList(String field) {
        return field.equalsIgnoreCase("data") || field.equalsIgnoreCase("value") || field.equalsIgnoreCase("results");
    }

    /// An envelope says in one way or another whether it holds all there is.
    private void checkComplete(Row envelope) {
        Integer total = envelope.number("total_records");
        total = total == null ? envelope.number("totalRecords") : total;
        boolean cut = Boolean.TRUE.equals(envelope.flag("resultTruncated"));
        for (String field : MORE) {
            cut |= envelope.text(field) != null;
        }
        if (total != null && total > rowsSeen || cut) {
            boolean link = envelope.text("nextLink") != null || envelope.text("@odata.nextLink") != null;
            DiagnosticCode code = link ? DiagnosticCode.EXPORT_HAS_NEXT_PAGE : DiagnosticCode.EXPORT_INCOMPLETE;
            notes.accept(Diagnostic.of(code, rowsSeen, total == null ? "an unknown total" : total));
        }
    }

    /// Tools stop at 100 or 1,000 rows without a word where nobody keeps the envelope.
    private void checkFull() {
        if (resourcesSeen && !enveloped && (rowsSeen == DEFAULT_ROWS || rowsSeen == PAGE_ROWS)) {
            notes.accept(Diagnostic.of(DiagnosticCode.EXPORT_AT_PAGE_LIMIT, rowsSeen));
        }
    }

    private void row(Value value) {
        rowsSeen++;
        if (value instanceof Value.Mapping(Location unused, Map<String, Value> fields)
                && fields.get("value") instanceof Value.Sequence list) {
            list.items().forEach(this::row);
        } else if (value instanceof Value.Sequence list) {
            list.items().forEach(this::row);
        } else if (value instanceof Value.Mapping mapping) {
            Row row = new Row(mapping);
            resourcesSeen |= row.has("id") && row.has("type");
            if (row.has("_meta") && row.value("_meta", "hostvars") instanceof Value.Mapping hosts) {
                // The output of ansible-inventory --list.
                hosts.fields()
                        .forEach((host, facts) -> rows.accept(new Row(new Value.Mapping(
                                facts.place(),
                                Map.of(
                                        "inventory_hostname",
                                        new Value.Scalar(facts.place(), host),
                                        "ansible_facts",
                                        facts)))));
            } else {
                rows.accept(row);
            }
        } else {
            throw value.notAccepted(RowKind.ACCEPTED);
        }
    }
}
