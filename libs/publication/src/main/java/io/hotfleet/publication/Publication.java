package io.hotfleet.publication;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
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

/// The content of one page or document.
///
/// @param name the file's name or the address
/// @param updates the releases of a release page
/// @param fixes the updates that a security document names
/// @param otherUpdates previews and neutral updates
/// @param skipped the number of unused rows, by reason
/// @param channels the channels of an update, by KB; only a support article has them
public record Publication(
        String name,
        String title,
        List<PublishedUpdate> updates,
        List<SecurityFix> fixes,
        List<OtherUpdate> otherUpdates,
        TreeMap<String, Integer> skipped,
        Map<String, List<String>> channels,
        PublishedCves cves) {
    private static final int HEAD_BYTES = 4_096;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /// Empty if the file is not one of Microsoft's publications, but for example a vendor data file.
    ///
    /// @throws InvalidInput if it cannot be read
    public static Optional<Publication> read(String name, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return read(name, in);
        } catch (IOException e) {
            throw new InvalidInput(
                    name, String.valueOf(e.getMessage()).lines().findFirst().orElse("cannot be read"));
        }
    }

    static Optional<Publication> read(String name, InputStream content) throws IOException {
        InputStream in = new BufferedInputStream(content, HEAD_BYTES * 2);
        in.mark(HEAD_BYTES);
        byte[] start = in.readNBytes(HEAD_BYTES);
        in.reset();
        Charset charset = charset(start);
        String head = new String(start, charset);
        String bare = head.replaceFirst("^\\uFEFF", "").stripLeading();
        boolean cvrf = bare.startsWith("<") && CvrfXml.begins(bare);
        if (cvrf || KevCatalogue.begins(bare)) {
            Reader text = new InputStreamReader(in, charset);
            long unused = text.skip(head.length() - bare.length());
            return Optional.of(cvrf ? CvrfXml.read(name, text) : KevCatalogue.read(name, bare, text));
        }
        if (bare.replace("\0", "").startsWith("<")) {
            Document page = Jsoup.parse(in, null, "");
            return Optional.of(
                    SupportArticle.isOne(page) ? SupportArticle.read(name, page) : ReleasePage.read(name, page));
        }
        try {
            return bare.startsWith("{") ? document(name, in) : Optional.empty();
        } catch (JsonProcessingException e) {
            throw VendorFiles.invalidJson(name, e);
        }
    }

    /// Windows PowerShell saves a download as UTF-16, and leaves its XML declaration saying UTF-8.
    private static Charset charset(byte[] start) {
        String bytes = new String(start, StandardCharsets.ISO_8859_1);
        return bytes.startsWith("\u00ff\u00fe") || bytes.startsWith("\u00fe\u00ff")
                ? StandardCharsets.UTF_16
                : StandardCharsets.UTF_8;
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

    /// Such as `page.html (Windows Server release information): 12 updates read, 30 skipped (…)`.
    public String line() {
        if (!channels.isEmpty()) {
            return "%s (%s): read".formatted(name, title);
        }
        if (!cves.exploited().isEmpty()) {
            return "%s (%s): %d read".formatted(name, title, cves.count());
        }
        long read = updates.size()
                + otherUpdates.size()
                + fixes.stream().map(fix -> fix.product() + fix.kb()).distinct().count();
        int passed = skipped.values().stream().mapToInt(Integer::intValue).sum();
        String why = skipped.entrySet().stream()
                .map(entry -> entry.getValue() + " " + entry.getKey())
                .collect(Collectors.joining(", "));
        return "%s (%s): %d update%s read%s"
                        .formatted(
                                name,
                                title,
                                read,
                                read == 1 ? "" : "s",
                                passed == 0 ? "" : String.format(Locale.ENGLISH, ", %d skipped (%s)", passed, why))
                + (cves.count() == 0 ? "" : "; CVEs: " + cves.count());
    }
}
