package io.hotfleet.domain.catalog;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/// The project's own release data, for tests without Quarkus.
public final class ShippedReleases {
    private ShippedReleases() {}

    public static List<Release> all() {
        ObjectMapper json = new ObjectMapper().registerModule(new JavaTimeModule());
        try (InputStream file = ShippedReleases.class.getResourceAsStream("/releases.json")) {
            return json.readValue(file, new TypeReference<>() {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Catalogue catalogue() {
        return Catalogue.of(all());
    }

    /// As it would be if it came through these channels alone.
    public static Release through(Channel[] channels, String product, String kb) {
        Release r = find(product, kb);
        return new Release(
                r.product(),
                r.month(),
                r.releaseDate(),
                r.kind(),
                r.kb(),
                r.build(),
                r.revision(),
                r.planned(),
                r.restart(),
                r.track(),
                r.baseline(),
                r.confidence(),
                r.source(),
                r.note(),
                List.of(channels));
    }

    public static Release find(String product, String kb) {
        return catalogue().find(product, kb).orElseThrow();
    }
}
