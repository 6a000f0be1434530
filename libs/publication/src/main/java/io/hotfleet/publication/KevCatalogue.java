package io.hotfleet.publication;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.inventory.vendor.Section;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Reads CISA's Known Exploited Vulnerabilities catalogue as JSON or CSV. The entries of all vendors are kept, because
/// Windows updates also fix CVEs of other vendors, such as those of boot loaders.
@NullMarked
final class KevCatalogue {
    private static final Pattern CSV = Pattern.compile("\"?cveID\"?,");
    private static final Pattern JSON = Pattern.compile("\"(catalogVersion|cveID)\"\\s*:");
    private static final int ENTRIES_MAX = 5_000;

    private KevCatalogue() {}

    static boolean begins(String head) {
        return head.startsWith("{")
                ? JSON.matcher(head).find()
                : CSV.matcher(head).lookingAt();
    }

    /// @throws InvalidInput if it is malformed, or has no entries or an invalid one
    static Publication read(String name, String head, Reader text) throws IOException {
        List<JsonNode> rows = new ArrayList<>();
        try (JsonParser parser = head.startsWith("{") ? jsonEntries(text) : csvEntries(text)) {
            while (parser.nextToken() == JsonToken.START_OBJECT && rows.size() <= ENTRIES_MAX) {
                JsonNode entry = parser.readValueAsTree();
                rows.add(JsonNodeFactory.instance
                        .objectNode()
                        .put("cve", entry.path("cveID").asText().strip())
                        .put("dateAdded", entry.path("dateAdded").asText())
                        .put("dueDate", entry.path("dueDate").asText()));
            }
            if (rows.isEmpty() || (parser.hasCurrentToken() && !parser.hasToken(JsonToken.END_ARRAY))) {
                throw new InvalidInput("", "must have a list of 1 to %d vulnerabilities".formatted(ENTRIES_MAX));
            }
            return new Publication(
                    name,
                    "CISA Known Exploited Vulnerabilities",
                    List.of(),
                    List.of(),
                    List.of(),
                    new TreeMap<>(),
                    Map.of(),
                    new PublishedCves(List.of(), Section.EXPLOITED_CVES.read(rows, "/vulnerabilities")));
        } catch (JsonProcessingException e) {
            throw new InvalidInput(
                    name, "is malformed or cut off after %d entries; download it again".formatted(rows.size()));
        } catch (InvalidInput e) {
            throw new InvalidInput(name, String.valueOf(e.getMessage()));
        }
    }

    private static JsonParser jsonEntries(Reader text) throws IOException {
        JsonParser parser = new JsonMapper().createParser(text);
        parser.nextToken();
        while (parser.nextValue() != null && !"vulnerabilities".equals(parser.currentName())) {
            parser.skipChildren();
        }
        return parser;
    }

    private static JsonParser csvEntries(Reader text) throws IOException {
        JsonParser parser =
                new CsvMapper().enable(CsvParser.Feature.SKIP_EMPTY_LINES).createParser(text);
        parser.setSchema(CsvSchema.emptySchema().withHeader());
        return parser;
    }
}
