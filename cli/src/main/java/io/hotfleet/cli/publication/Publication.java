package io.hotfleet.cli.publication;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.stack.Failure;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;

/// One saved page or document: the updates in it, and what was passed over.
///
/// @param name of the file, as the user wrote it
/// @param title what it is, as a person reads it
/// @param passedOver how many rows, by what they tell of
/// @param channels through which an update comes, by KB; none where it does not tell
public record Publication(
        String name,
        String title,
        List<PublishedUpdate> updates,
        TreeMap<String, Integer> passedOver,
        Map<String, List<String>> channels) {
    private static final int HEAD_BYTES = 4_096;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    Publication(String name, String title, List<PublishedUpdate> updates, TreeMap<String, Integer> passedOver) {
        this(name, title, updates, passedOver, Map.of());
    }

    /// Empty where the file is none of Microsoft's: rows of a catalogue, say.
    ///
    /// @throws Failure where it is one that cannot be read
    public static Optional<Publication> read(String name, Path file) {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), HEAD_BYTES * 2)) {
            in.mark(HEAD_BYTES);
            String head = new String(in.readNBytes(HEAD_BYTES / 2), StandardCharsets.ISO_8859_1);
            in.reset();
            String bare = head.replaceFirst("^(\\u00ef\\u00bb\\u00bf|\\u00ff\\u00fe|\\u00fe\\u00ff)", "")
                    .strip();
            if (bare.replace("\0", "").startsWith("<")) {
                Document page = Jsoup.parse(in, null, "");
                return Optional.of(
                        SupportArticle.isOne(page) ? SupportArticle.read(name, page) : ReleasePage.read(name, page));
            }
            return bare.startsWith("{") ? document(name, in) : Optional.empty();
        } catch (JsonProcessingException e) {
            throw Failure.badInput(VendorFiles.invalidJson(name, e).getMessage());
        } catch (IOException e) {
            throw Failure.badInput(name + ": "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse("cannot be read"));
        }
    }

    private static Optional<Publication> document(String name, InputStream in) throws IOException {
        SecurityDocument document = new SecurityDocument(name);
        try (JsonParser parser = JSON.createParser(in)) {
            if (parser.nextToken() == JsonToken.START_OBJECT) {
                document.read(parser);
            }
        }
        return document.isOne() ? Optional.of(document.publication()) : Optional.empty();
    }

    /// Such as `page.html (Windows Server release information): 12 updates, passed over 30 (27 previews, 3 …)`.
    public String line() {
        if (!channels.isEmpty()) {
            return "%s (%s): read".formatted(name, title);
        }
        int passed = passedOver.values().stream().mapToInt(Integer::intValue).sum();
        String why = passedOver.entrySet().stream()
                .map(entry -> entry.getValue() + " " + entry.getKey())
                .collect(Collectors.joining(", "));
        return "%s (%s): %d update%s read%s"
                .formatted(
                        name,
                        title,
                        updates.size(),
                        updates.size() == 1 ? "" : "s",
                        passed == 0 ? "" : String.format(Locale.ENGLISH, ", %d rows passed over (%s)", passed, why));
    }
}
