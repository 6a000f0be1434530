package io.hotfleet.cli.command;

import io.hotfleet.stack.Home;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Runs the common commands in one process, from which the launcher makes the JVM's ahead-of-time cache: the classes
/// that they load, already parsed and linked, and the profiles of their methods.
@NullMarked
final class CacheTraining {
    private CacheTraining() {}

    public static void main(String[] args) {
        Home home = Home.current().prepare();
        for (List<String> command : commands(home.checkout().resolve("examples"), home.folder())) {
            int exitCode = Main.run(command.toArray(String[]::new));
            // 1 is a finding, such as a machine that is not compliant
            if (exitCode > 1) {
                System.exit(exitCode);
            }
        }
        System.exit(0);
    }

    static List<List<String>> commands(Path examples, Path output) {
        String fleet = examples.resolve("contoso.yaml").toString();
        String json = "--json=" + output.resolve("report.json");
        String csv = "--csv=" + output.resolve("report.csv");
        String html = "--html=" + output.resolve("report.html");
        return List.of(
                List.of("--help"),
                List.of("lint", examples.resolve("template.json").toString()),
                List.of("check", fleet, json, csv),
                List.of("explain", "legacy-01", fleet),
                List.of("compliance", fleet),
                List.of("rehearse", fleet, json, csv, html));
    }
}
