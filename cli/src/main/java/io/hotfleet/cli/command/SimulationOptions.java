package io.hotfleet.cli.command;

import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.output.ReportOutputs;
import io.hotfleet.stack.client.InputFile;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Shared by `simulate` and `stress`.
@NullMarked
final class SimulationOptions {

    @Option(names = "--json", paramLabel = "FILE", description = "the result as JSON; - for standard output")
    private @Nullable String json;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "the result as HTML, with timelines; - for standard output")
    private @Nullable String html;

    @Mixin
    LanguageOption language = new LanguageOption();

    @Mixin
    QuietOption quiet = new QuietOption();

    @Mixin
    ColumnOption columns = new ColumnOption();

    Map<String, OutputFile> outputs(List<InputFile> inputs) {
        Map<String, OutputFile> outputs = ReportOutputs.checked(
                new ReportOutputs.Form("application/json", json), new ReportOutputs.Form("text/html", html));
        ReportOutputs.requireApart(outputs, inputs);
        return outputs;
    }
}
