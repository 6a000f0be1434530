package io.hotfleet.system.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.stack.Service;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.ExtraService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A checkout with native executables: their place is taken by a program that refuses what an executable does not
/// understand, and runs the JVM with the service's jar. That executables do the services' work it does not show.
@BesideSharedStack
@Tag("slow")
class ExecutableTest {

    private static final String STAND_IN = """
            #!/usr/bin/env bash
            printf '%%s\\n' "$@" >"$0.arguments"
            for argument in "$@"; do
              case $argument in
                -Xmx* | -Xmn* | -D* | -XX:+ExitOnOutOfMemoryError) ;;
                *) echo "error: unknown option $argument" && exit 1 ;;
              esac
            done
            exec '%s' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 '%s' "$@" -jar '%s'
            """;

    @TempDir
    private Path folder;

    @Test
    void theStackRunsOnExecutablesWhereTheyArePackaged() throws IOException {
        Path checkout = checkoutWithExecutables();
        Cli cli = new Cli(folder.resolve("home"), null, checkout);

        Cli.Result up = cli.run("up");
        cli.run("down");

        assertThat(up.err()).anyMatch(line -> line.contains("starting licensing-service as a native executable"));
        assertThat(up.exitCode()).as(String.join("\n", up.err())).isZero();
        for (Service service : Service.values()) {
            assertThat(Path.of(executable(checkout, service) + ".arguments"))
                    .content()
                    .startsWith(service == Service.SIMULATOR ? "-Xmx768m\n" : "-Xmx256m\n");
        }
    }

    private Path checkoutWithExecutables() throws IOException {
        Path checkout = Files.createDirectories(folder.resolve("checkout"));
        Cli.copyLauncher(checkout);
        Files.createSymbolicLink(checkout.resolve("cli"), Cli.ROOT.resolve("cli"));
        Files.createSymbolicLink(checkout.resolve("libs"), Cli.ROOT.resolve("libs"));
        for (Service service : Service.values()) {
            Path executable = executable(checkout, service);
            Files.createDirectories(executable.getParent());
            Path jar = service.jar(Cli.ROOT);
            String cache = ExtraService.startCache(jar).orElse("-Xshare:auto");
            Files.writeString(executable, STAND_IN.formatted(java(), cache, jar));
            Files.setPosixFilePermissions(executable, PosixFilePermissions.fromString("rwx------"));
        }
        return checkout;
    }

    private static Path executable(Path checkout, Service service) {
        return checkout.resolve(service.module()).resolve("target/%s-0.1.0-runner".formatted(service.module()));
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }
}
