package io.hotfleet.console.fleet;

import io.hotfleet.report.CsvField;
import io.hotfleet.rest.Page;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/// All machines of a list as CSV (RFC 4180), one page in memory at a time.
///
/// @param first asked for before the answer begins, so that a refusal is a page and no broken file
/// @param following the page after a cursor
record MachineCsv(List<String> header, Page<List<?>> first, Function<String, Page<List<?>>> following)
        implements StreamingOutput {
    static final int PAGE_SIZE = 1_000;
    /// Twice the largest fleet.
    private static final int PAGES_MAX = 2_000;

    /// @param pages the first one follows null
    static Response answer(List<String> header, Function<String, Page<List<?>>> pages) {
        StreamingOutput csv = new MachineCsv(header, pages.apply(null), pages);
        return Response.ok(csv)
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment")
                .build();
    }

    @Override
    public void write(OutputStream out) throws IOException {
        out.write(line(header));
        Page<List<?>> page = first;
        for (int pages = 0; pages < PAGES_MAX; pages++) {
            for (List<?> row : page.items()) {
                out.write(line(row));
            }
            if (page.next() == null) {
                return;
            }
            page = following.apply(page.next());
        }
        throw new IOException("A list of machines has more than " + PAGES_MAX + " pages");
    }

    private static byte[] line(List<?> values) {
        return values.stream()
                .map(value -> CsvField.quoted(Objects.toString(value, "")))
                .collect(Collectors.joining(",", "", "\r\n"))
                .getBytes(StandardCharsets.UTF_8);
    }
}
