package io.hotfleet.cli.command;

import io.hotfleet.cli.output.DetailsOption;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.output.ReportOutputs;
import io.hotfleet.cli.output.ReportOutputs.Form;
import io.hotfleet.report.Format;
import io.hotfleet.stack.client.InputFile;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Who can hotpatch at one day, and what to do for the others.
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        description = "Show which machines can be hotpatched, what blocks the others, and how to fix it.")
final class CheckCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "FLEET",
            arity = "1..*",
            description = "files or folders that describe the fleet; later ones take precedence; - for standard input")
    private List<String> fleet;

    @Mixin
    private ColumnOption columns;

    @Mixin
    private CheckOptions check;

    @Option(
            names = "--script",
            paramLabel = "FILE",
            description = "a PowerShell script that applies the work list. It supports -WhatIf, restarts machines only"
                    + " with -Restart, and never restarts a cluster node")
    private String script;

    @Mixin
    private DetailsOption details = new DetailsOption();

    @Mixin
    private ServerOption server;

    @Mixin
    private QuietOption quiet;

    @Override
    public Integer call() {
        server.check();
        Map<String, OutputFile> wanted = details.applyTo(check.outputs(new Form(Format.SCRIPT_TYPE, script)));
        List<InputFile> files = columns.files(fleet);
        ReportOutputs.requireApart(wanted, files);
        check.writeCheck(files, wanted, server);
        return 0;
    }
}
