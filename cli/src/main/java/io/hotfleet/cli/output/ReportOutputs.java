package io.hotfleet.cli.output;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.report.Document;
import io.hotfleet.report.Format;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.client.InputFile;
import io.hotfleet.stack.terminal.Messages;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Option;

/// The forms in which a report is wanted, and where.
public final class ReportOutputs {
    @Option(names = "--json", paramLabel = "FILE", description = "the report as JSON; - for standard output")
    private String json;

    @Option(names = "--csv", paramLabel = "FILE", description = "the report as CSV; - for standard output")
    private String csv;

    @Option(names = "--html", paramLabel = "FILE", description = "the report as HTML; - for standard output")
    private String html;

    public Map<String, OutputFile> checked() {
        return checked(new Form("application/json", json), new Form("text/csv", csv), new Form("text/html", html));
    }

    public Map<String, OutputFile> checkedWith(Form further) {
        return checked(
                new Form("application/json", json), new Form("text/csv", csv), new Form("text/html", html), further);
    }

    /// @param file null where the form is not wanted
    public record Form(String mediaType, String file) {}

    /// Media types and places, checked before anything is started; the text goes to standard output unless another form
    /// does.
    public static Map<String, OutputFile> checked(Form... forms) {
        Map<String, OutputFile> outputs = new LinkedHashMap<>();
        for (Form form : forms) {
            put(outputs, form.mediaType(), form.file());
        }
        List<Path> files = outputs.values().stream()
                .filter(output -> !output.standardOutput())
                .map(output -> output.path().normalize())
                .filter(path -> !Files.exists(path) || Files.isRegularFile(path))
                .toList();
        if (files.stream().distinct().count() < files.size()) {
            throw Failure.badInput("two output formats cannot be written to the same file");
        }
        long onStandardOutput =
                outputs.values().stream().filter(OutputFile::standardOutput).count();
        if (onStandardOutput > 1) {
            throw Failure.badInput("only one output format can go to standard output");
        }
        if (onStandardOutput == 0) {
            put(outputs, "text/plain", "-");
        }
        return outputs;
    }

    /// A result must not replace a file that it is computed from, nor be read as an input by the next run.
    public static void requireApart(Map<String, OutputFile> outputs, List<InputFile> inputs) {
        for (OutputFile output : outputs.values()) {
            if (inputs.stream().anyMatch(input -> output.replaces(input.path()))) {
                throw Failure.badInput(output.shown() + " is also an input and would be overwritten: write the result"
                        + " to another file, outside the folders that are read");
            }
        }
    }

    /// Writes a result that was computed in this process.
    public static void write(Map<String, OutputFile> outputs, Document document) {
        outputs.forEach((mediaType, output) ->
                output.write(new ByteArrayInputStream(document.render(Format.ofMediaType(mediaType)))));
        if (isCsvOnStandardOutput(outputs)) {
            document.warnings().forEach(Messages::print);
        }
    }

    /// Writes a result that a server renders for each media type.
    public static void write(Map<String, OutputFile> outputs, Function<String, InputStream> report) {
        outputs.forEach((mediaType, output) -> output.write(report.apply(mediaType)));
        if (isCsvOnStandardOutput(outputs)) {
            warnings(report.apply("application/json")).forEach(Messages::print);
        }
    }

    private static boolean isCsvOnStandardOutput(Map<String, OutputFile> outputs) {
        return outputs.containsKey("text/csv") && outputs.get("text/csv").standardOutput();
    }

    /// A table has no place for them. The rest, which may have a row for each machine, is passed over.
    static List<String> warnings(InputStream json) {
        try (JsonParser parser = new JsonMapper().createParser(json)) {
            parser.nextToken();
            while (parser.nextValue() != null) {
                if ("warnings".equals(parser.currentName())) {
                    return List.of(parser.readValueAs(String[].class));
                }
                parser.skipChildren();
            }
            return List.of();
        } catch (IOException e) {
            throw Failure.of("the report's warnings cannot be read", e);
        }
    }

    private static void put(Map<String, OutputFile> outputs, String mediaType, String name) {
        if (name != null) {
            outputs.put(mediaType, OutputFile.of(name));
        }
    }
}
