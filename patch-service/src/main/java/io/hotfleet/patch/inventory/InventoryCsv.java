package io.hotfleet.patch.inventory;

import io.hotfleet.api.FactsState;
import io.hotfleet.api.MachinePage;
import io.hotfleet.api.MachineRow;
import io.hotfleet.report.section.CsvField;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A machine list as CSV (RFC 4180), one large page in memory at a time.
final class InventoryCsv implements StreamingOutput {

    private static final int PAGE_MACHINES = 50_000;

    private static final String HEADER = "machine,cluster,product,status,gates,remedies,track,kb,compliance,contact,"
            + "lastSeen,failedKb,restarts,hotpatches,edition,build,vbs,cores,roles,unhealthy,ring,"
            + "security,missing,restartPending,patchGroup,application,needs\r\n";

    private final Function<PageRequest, MachinePage> pages;
    private MachinePage page;

    /// Reads the first page at once, so that a refusal is a problem and not a truncated file.
    InventoryCsv(Function<PageRequest, MachinePage> pages) {
        this.pages = pages;
        this.page = read("");
    }

    @Override
    public void write(OutputStream stream) throws IOException {
        Writer out = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
        out.write(HEADER);
        while (true) {
            for (MachineRow row : page.items()) {
                out.write(line(row));
            }
            String next = page.next();
            if (next == null) {
                out.flush();
                return;
            }
            page = read(next);
        }
    }

    /// A file has no place for `factsState`, and would show an outage as unknown facts.
    private MachinePage read(String after) {
        MachinePage read = pages.apply(PageRequest.of(after, PAGE_MACHINES));
        if (read.factsState().equals(FactsState.UNAVAILABLE.name())) {
            throw new ProblemException(
                    ProblemType.SERVICE_UNAVAILABLE,
                    "The machines' facts cannot be read from licensing-service; try again.");
        }
        return read;
    }

    private static String line(MachineRow row) {
        return Stream.of(
                        row.machine(),
                        row.cluster(),
                        row.product(),
                        row.status(),
                        words(row.gates().stream().map(MachineRow.ClosedGate::gate)),
                        words(row.gates().stream().map(MachineRow.ClosedGate::remedy)),
                        row.track(),
                        row.kb(),
                        row.compliance(),
                        row.contact(),
                        row.lastSeen(),
                        row.failedKb(),
                        row.restarts(),
                        row.hotpatches(),
                        row.edition(),
                        row.build(),
                        row.vbs(),
                        row.cores(),
                        words(row.roles().stream()),
                        row.unhealthy(),
                        row.ring(),
                        row.security().state(),
                        words(row.security().missing().stream()),
                        row.security().restartPending(),
                        row.patchGroup(),
                        row.application(),
                        words(row.needs().stream()))
                .map(value -> CsvField.of(Objects.toString(value, "")))
                .collect(Collectors.joining(",", "", "\r\n"));
    }

    private static String words(Stream<?> values) {
        return values.distinct().map(Object::toString).collect(Collectors.joining(" "));
    }
}
