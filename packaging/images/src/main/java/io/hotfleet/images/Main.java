package io.hotfleet.images;

import io.hotfleet.domain.message.ProgramLocale;
import io.hotfleet.stack.terminal.CommandLines;

/// Where the script `hotfleet` arrives with `images`.
final class Main {
    private Main() {}

    public static void main(String[] args) {
        ProgramLocale.apply();
        System.exit(CommandLines.ofTool(new ImagesCommand()).execute(args));
    }
}
