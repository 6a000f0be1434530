package io.hotfleet.console.fleet;

import io.hotfleet.console.fleet.Licensing.Finding;
import io.hotfleet.console.fleet.Licensing.Machine;
import io.hotfleet.console.fleet.Licensing.MachinePage;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All machines of a list as CSV (RFC 4180), one page in memory at a time.
///
/// @param first asked for before the answer begins, so that a refusal is a page and no broken file
/// @param following the page after a cursor
record MachineCsv(List<Column> columns, MachinePage first, Function<String, MachinePage> following)
        implements StreamingOutput {
    static final int PAGE_SIZE = 1_000;
    /// Twice the largest fleet.
    private static final int PAGES_MAX = 2_000;
    /// What a spreadsheet would take for a formula.
    private static final String FORMULA_SIGNS = "=+-@\t\r";

    @Override
    public void write(OutputStream out) throws IOException {
        out.write(line(
                Stream.of("machine", "status", "gates"), column -> column.name().toLowerCase(Locale.ROOT)));
        MachinePage page = first;
        for (int pages = 0; pages < PAGES_MAX; pages++) {
            for (Machine machine : page.items()) {
                String gates = machine.eligibility().gates().stream()
                        .map(Finding::gate)
                        .collect(Collectors.joining(" "));
                out.write(line(
                        Stream.of(machine.machine(), machine.eligibility().status(), gates),
                        column -> column.of(machine)));
            }
            if (page.next() == null) {
                return;
            }
            page = following.apply(page.next());
        }
        throw new IOException("A list of machines has more than " + PAGES_MAX + " pages");
    }

    private byte[] line(Stream<String> fixed, Function<Column, String> chosen) {
        return Stream.concat(fixed, columns.stream().map(chosen))
                .map(MachineCsv::field)
                .collect(Collectors.joining(",", "", "\r\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String field(String text) {
        boolean formula = !text.isEmpty() && FORMULA_SIGNS.indexOf(text.charAt(0)) >= 0;
        return (formula ? "\"'" : "\"") + text.replace("\"", "\"\"") + '"';
    }
}
