package io.hotfleet.cli.command;

import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.output.ReportOutputs;
import io.hotfleet.cli.output.ReportOutputs.Form;
import java.time.LocalDate;
import java.util.Map;
import picocli.CommandLine.Option;

/// Shared by the commands that judge each machine on one day.
final class CheckOptions {
    @Option(names = "--at", paramLabel = "DATE", description = "the day to look at (today, UTC)")
    private LocalDate at;

    @Option(names = "--json", paramLabel = "FILE", description = "the result as JSON; - for standard output")
    private String json;

    @Option(names = "--csv", paramLabel = "FILE", description = "one row a machine as CSV; - for standard output")
    private String csv;

    @Option(names = "--strict", description = "a file or a row that cannot be read stops the others")
    private boolean strict;

    /// Null for today.
    LocalDate at() {
        return at;
    }

    boolean strict() {
        return strict;
    }

    Map<String, OutputFile> outputs() {
        return ReportOutputs.checked(new Form("application/json", json), new Form("text/csv", csv));
    }
}
