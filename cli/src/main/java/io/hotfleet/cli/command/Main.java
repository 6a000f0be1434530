package io.hotfleet.cli.command;

import io.hotfleet.domain.message.ProgramLocale;
import io.hotfleet.proxy.EnvironmentProxy;
import io.hotfleet.stack.terminal.Messages;
import io.hotfleet.stack.terminal.WindowsConsole;

/// Where the script `hotfleet` arrives.
final class Main {
    private Main() {}

    public static void main(String[] args) {
        ProgramLocale.apply();
        WindowsConsole.install();
        OldGeneration.watch();
        int exitCode = run(args);
        System.out.flush();
        System.exit(exitCode);
    }

    static int run(String... args) {
        // libraries would tell on standard error that nobody takes their logs
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        // picocli would search the class path for Groovy and load java.sql for converters that no option uses
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java\\.sql\\..*");
        EnvironmentProxy.allowBasicAuthentication();
        try {
            return CommandLineFactory.execute(LauncherArguments.decode(args));
        } catch (OutOfMemoryError e) {
            Messages.print("out of memory with a heap of %d MiB; set a larger one, such as HOTFLEET_JAVA_OPTIONS=-Xmx8g"
                    .formatted(Runtime.getRuntime().maxMemory() >> 20));
            return 1;
        }
    }
}
