package io.hotfleet.dist;

import io.hotfleet.domain.message.ProgramLocale;
import io.hotfleet.stack.terminal.CommandLines;

final class Main {
    private Main() {}

    public static void main(String[] args) {
        ProgramLocale.apply();
        System.exit(
                CommandLines.ofTool(new PackageCommand(), new InstallCommand()).execute(args));
    }
}
