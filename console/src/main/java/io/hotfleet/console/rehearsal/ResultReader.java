package io.hotfleet.console.rehearsal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.api.MachineRow;
import io.hotfleet.console.page.CsvDownload;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.report.check.CheckReport;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.rehearsal.WorkListSection;
import io.hotfleet.rest.Limit;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads the JSON of a check or a rehearsal. The machines are read one at a time and only a page of them is kept,
/// because those of a large fleet do not fit into the console's heap.
@NullMarked
@Singleton
@RegisterForReflection(
        targets = {CheckReport.class, Report.class, ResultReader.MachineLine.class},
        registerFullHierarchy = true)
class ResultReader {
    private static final Set<String> MACHINE_LISTS = Set.of("machines", "machinesInDetail");
    private static final List<String> COLUMNS = List.of("machine", "cluster", "product", "status", "gates", "remedies");

    private final ObjectMapper json;

    ResultReader(ObjectMapper json) {
        this.json = json.copy()
                .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }

    /// @param restarts by strategy; empty in a check
    record MachineLine(
            String name,
            @Nullable String cluster,
            @Nullable String ring,
            String product,
            String status,
            List<String> gates,
            List<String> remedies,
            @Nullable Boolean fixable,
            Map<String, Integer> restarts) {

        MachineLine {
            remedies = Objects.requireNonNullElse(remedies, List.of());
            restarts = Objects.requireNonNullElse(restarts, Map.of());
        }

        public String label() {
            return WorkListSection.needsUpgrade(remedies) ? MachineRow.CUMULATIVE_ONLY : status;
        }

        /// The other remedies do not matter until Windows is upgraded.
        public List<String> neededRemedies() {
            return WorkListSection.needsUpgrade(remedies) ? List.of(Remedy.UPGRADE_TO_SERVER_2025.name()) : remedies;
        }

        boolean eligibleAfterFixes() {
            return status.equals("ELIGIBLE") || Boolean.TRUE.equals(fixable);
        }
    }

    /// One page of the selected machines.
    ///
    /// @param status with `remedy`, `search` and `after`, the selection; empty for any
    /// @param total the selected machines on all pages
    /// @param next the `after` of the following page; null on the last one
    /// @param remedies those that at least one machine of the result has, selected or not
    /// @param listed false if the result has no list of machines
    record Listing(
            String status,
            String remedy,
            String search,
            int after,
            List<MachineLine> items,
            int total,
            @Nullable String next,
            Set<String> remedies,
            boolean listed) {}

    record Result<R>(R report, Listing machines) {}

    <R> Result<R> read(byte[] result, Class<R> type, MachineSelection selection) {
        Pager pager = new Pager(selection);
        ObjectNode report = scan(result, pager);
        return new Result<>(json.convertValue(report, type), pager.listing());
    }

    /// All selected machines.
    ///
    /// @param strategies those whose restarts get a column
    Response csv(String name, byte[] result, MachineSelection selection, List<String> strategies) {
        StreamingOutput csv = out -> {
            out.write(CsvDownload.line(Stream.concat(
                            Stream.concat(COLUMNS.stream(), strategies.stream().map(one -> "restarts/" + one)),
                            Stream.of("ring"))
                    .toList()));
            scan(result, machine -> {
                if (selection.matches(machine)) {
                    write(out, machine, strategies);
                }
            });
        };
        return CsvDownload.attachment(name + ".csv", CsvDownload.MEDIA_TYPE, csv);
    }

    private static void write(OutputStream out, MachineLine machine, List<String> strategies) {
        List<@Nullable Object> row = new ArrayList<>();
        row.add(machine.name());
        row.add(machine.cluster());
        row.addAll(List.of(machine.product(), machine.status(), machine.gates(), machine.remedies()));
        strategies.forEach(strategy -> row.add(machine.restarts().get(strategy)));
        row.add(machine.ring());
        try {
            out.write(CsvDownload.line(row));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Passes each machine to the consumer, and returns the rest of the result.
    private ObjectNode scan(byte[] result, Consumer<MachineLine> machines) {
        ObjectNode rest = json.createObjectNode();
        try (JsonParser parser = json.createParser(result)) {
            parser.nextToken();
            for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
                if (parser.nextToken() == JsonToken.START_ARRAY && MACHINE_LISTS.contains(field)) {
                    rest.putArray(field);
                    while (parser.nextToken() == JsonToken.START_OBJECT) {
                        machines.accept(json.readValue(parser, MachineLine.class));
                    }
                } else {
                    rest.set(field, json.readTree(parser));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return rest;
    }

    private static final class Pager implements Consumer<MachineLine> {
        private final MachineSelection selection;
        private final int skipped;
        private final List<MachineLine> page = new ArrayList<>();
        private final Set<String> remedies = new TreeSet<>();
        private int total;
        private boolean listed;

        Pager(MachineSelection selection) {
            this.selection = selection;
            this.skipped = Math.max(0, selection.after);
        }

        @Override
        public void accept(MachineLine machine) {
            listed = true;
            remedies.addAll(machine.remedies());
            if (selection.matches(machine) && total++ >= skipped && page.size() < Limit.DEFAULT.items()) {
                page.add(machine);
            }
        }

        Listing listing() {
            int end = skipped + page.size();
            return new Listing(
                    Objects.toString(selection.status, ""),
                    Objects.toString(selection.remedy, ""),
                    Objects.toString(selection.search, ""),
                    skipped,
                    page,
                    total,
                    end < total ? String.valueOf(end) : null,
                    remedies,
                    listed);
        }
    }
}
