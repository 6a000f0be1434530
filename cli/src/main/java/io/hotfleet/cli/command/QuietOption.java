package io.hotfleet.cli.command;

import picocli.CommandLine.Option;

/// Shared by all commands that show progress.
final class QuietOption {
    @Option(
            names = {"-q", "--quiet"},
            description = "do not print progress to standard error")
    private boolean quiet;

    boolean on() {
        return quiet;
    }
}
