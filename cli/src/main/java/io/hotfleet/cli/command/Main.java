package io.hotfleet.cli.command;

/// Where the script `hotfleet` arrives.
final class Main {
    private Main() {}

    public static void main(String[] args) {
        // libraries would tell on standard error that nobody takes their logs
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        System.exit(CommandLineFactory.create().execute(args));
    }
}
