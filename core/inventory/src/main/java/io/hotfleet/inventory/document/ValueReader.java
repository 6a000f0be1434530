package io.hotfleet.inventory.document;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.hotfleet.inventory.FleetInvalid;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.function.Consumer;
import org.apache.commons.io.function.IOSupplier;

/// Reads located values off a JSON or YAML stream, one piece at a time: a long list never stands in memory as a whole.
///
/// YAML aliases are refused, since a few of them can stand for billions of values.
public final class ValueReader implements AutoCloseable {
    private final String file;
    private final JsonParser parser;
    private final Reader text;
    private final PieceReader pieces;

    private ValueReader(String file, Reader text, IOSupplier<JsonParser> parsing, int lineOfCell) {
        this.file = file;
        this.text = text;
        try {
            parser = parsing.get();
        } catch (IOException e) {
            throw TextFile.unreadable(file, e);
        }
        pieces = new PieceReader(parser, lineOfCell);
    }

    private ValueReader(String file, Reader text, JsonFactory factory, int lineOfCell) {
        this(file, text, () -> factory.createParser(text), lineOfCell);
    }

    public static ValueReader json(TextFile file) {
        return new ValueReader(file.name(), file.reader(), Parsers.JSON, 0);
    }

    /// JSON with the extensions that ARM templates may use.
    public static ValueReader jsonWithComments(TextFile file) {
        return new ValueReader(file.name(), file.reader(), Parsers.Template.FACTORY, 0);
    }

    public static ValueReader yaml(TextFile file) {
        YamlInput input = new YamlInput(file.name(), file.reader());
        return new ValueReader(file.name(), input, input::parse, 0);
    }

    /// The value that a text inside another file spells as JSON: a cell of a table.
    public static Value json(Location cell, String text) {
        try (ValueReader reader = new ValueReader(cell.file(), new StringReader(text), Parsers.JSON, cell.line())) {
            reader.next();
            return reader.value(cell);
        }
    }

    /// Reports a key that appears twice in a value and keeps its last value, instead of rejecting the file.
    public void onRepeatedKey(Consumer<Location> handler) {
        pieces.onRepeatedKey(handler);
    }

    /// The next token, null at the end.
    public JsonToken next() {
        try {
            return parser.nextToken();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /// The name of the field that the current token stands at.
    public String fieldName() {
        try {
            return pieces.text(parser.currentName(), place(""));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    public JsonToken current() {
        return parser.currentToken();
    }

    public Location place(String path) {
        return new Location(file, pieces.line(parser.currentTokenLocation()), path);
    }

    /// The whole value that begins at the current token.
    public Value value(Location place) {
        try {
            return pieces.piece(place);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /// Leaves out the whole value that begins at the current token.
    public void skip() {
        try {
            parser.skipChildren();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private FleetInvalid failed(IOException e) {
        if (!(e instanceof JsonProcessingException syntax)) {
            return TextFile.unreadable(file, e);
        }
        // The YAML parser wraps the failures of its input.
        if (e.getCause() != null && e.getCause().getCause() instanceof IOException unread) {
            return TextFile.unreadable(file, unread);
        }
        Location place = new Location(file, pieces.line(syntax.getLocation()), "");
        return text instanceof YamlInput yaml
                ? Parsers.malformedYaml(place, syntax, yaml.firstLineWithQuote())
                : Parsers.malformed(place, "JSON", syntax);
    }

    @Override
    public void close() {
        try {
            parser.close();
        } catch (IOException e) {
            throw failed(e);
        }
    }
}
