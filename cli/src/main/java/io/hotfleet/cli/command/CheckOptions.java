package io.hotfleet.cli.command;

import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.output.ReportOutputs;
import io.hotfleet.cli.output.ReportOutputs.Form;
import io.hotfleet.report.CheckReport;
import io.hotfleet.report.Document;
import io.hotfleet.stack.client.InputFile;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/// Shared by the commands that judge each machine on one day.
final class CheckOptions {
    @Option(names = "--at", paramLabel = "DATE", description = "the date to evaluate (default: today in UTC)")
    private LocalDate at;

    @Option(names = "--json", paramLabel = "FILE", description = "the result as JSON; - for standard output")
    private String json;

    @Option(names = "--csv", paramLabel = "FILE", description = "one CSV row per machine; - for standard output")
    private String csv;

    @Option(names = "--strict", description = "fail on the first unreadable file or row instead of skipping it")
    private boolean strict;

    /// Null for today.
    LocalDate at() {
        return at;
    }

    boolean strict() {
        return strict;
    }

    /// Checks the files and writes the result.
    void writeCheck(List<InputFile> files, Map<String, OutputFile> wanted, ServerOption server) {
        if (server.isLocal()) {
            CheckReport report =
                    LocalFiles.assessments().check(LocalFiles.sources(files), strict, LocalFiles.instant(at));
            ReportOutputs.write(wanted, Document.of(report));
        } else {
            server.use(session ->
                    ReportOutputs.write(wanted, mediaType -> session.simulator().check(files, at, strict, mediaType)));
        }
    }

    Map<String, OutputFile> outputs() {
        return ReportOutputs.checked(new Form("application/json", json), new Form("text/csv", csv));
    }
}
