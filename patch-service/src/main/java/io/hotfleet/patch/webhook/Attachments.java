package io.hotfleet.patch.webhook;

import io.hotfleet.postgres.Database;
import io.vertx.core.http.impl.MimeMapping;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The files that go with each ticket of a fleet.
record Attachments(Database database, int fleet) {
    /// Few and small: a delivery has to end within its lease, and many are in memory at once.
    static final int FILES_MAX = 3;
    static final int BYTES_MAX = 1 << 20;

    private static final String NAMES = "select name from attachment where fleet = $1 order by name";
    private static final String CONTENT = "select content from attachment where fleet = $1 and name = $2";

    List<String> names() {
        return database.byKeys(sql -> sql.list(NAMES, row -> row.getString(0), fleet));
    }

    /// Empty if it has been removed meanwhile.
    Optional<byte[]> content(String name) {
        return database.byKeys(sql -> sql.list(CONTENT, row -> row.getBuffer(0).getBytes(), fleet, name)).stream()
                .findFirst();
    }

    static String mediaType(String name) {
        return Objects.requireNonNullElse(MimeMapping.getMimeTypeForFilename(name), MediaType.APPLICATION_OCTET_STREAM);
    }
}
