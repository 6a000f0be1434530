package io.hotfleet.cli.command;

import io.hotfleet.stack.Home;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.jspecify.annotations.NullMarked;

/// Runs the common commands in one process, from which the launcher makes the JVM's ahead-of-time cache: the classes
/// that they load, already parsed and linked, and the profiles of their methods.
@NullMarked
final class CacheTraining {
    /// A stress test of it tries drains, sites and remedies.
    private static final String GUESTS = """
            clusters:
              - {name: hv, witness: cloud, nodes: [{name: [hv-1, hv-2], site: a}, {name: hv-3, site: b}]}
              - {name: db, witness: cloud, nodes: [{name: [db-1, db-2], runsOn: hv-1}, {name: db-3, runsOn: hv-3}]}
            servers: [{name: web-1, runsOn: hv-2}, {name: web-2, runsOn: hv-3}]
            neverTogether: [{name: web, machines: [web-1, web-2]}]
            """;

    private static final int CLUSTERS = 250;

    private CacheTraining() {}

    public static void main(String[] args) throws IOException {
        Home home = Home.current().prepare();
        for (List<String> command : commands(home.checkout().resolve("examples"), home.folder())) {
            int exitCode = Main.run(command.toArray(String[]::new));
            if (exitCode != 0) {
                System.exit(exitCode);
            }
        }
        LiveTraining.run(home.checkout().resolve("examples/fabrikam.yaml"));
        System.exit(0);
    }

    /// The example has one cluster. This fleet is large enough to show the JVM which methods of the scheduler are hot.
    private static String clusteredFleet() {
        StringBuilder fleet = new StringBuilder("fleet: training\nclusters:\n");
        for (int i = 0; i < CLUSTERS; i++) {
            String day = DayOfWeek.of(1 + i % 7).name().toLowerCase(Locale.ROOT);
            fleet.append(String.format(
                    Locale.ROOT,
                    "  - {name: c-%d, nodes: 4, witness: cloud,"
                            + " window: {day: %s, start: \"%02d:00\", hours: 8, zone: Etc/UTC}}\n",
                    i,
                    day,
                    i % 20));
        }
        return fleet.toString();
    }

    /// @param output an existing folder for the files that the commands read and write
    static List<List<String>> commands(Path examples, Path output) throws IOException {
        Path clusters = Files.writeString(output.resolve("clusters.yaml"), clusteredFleet());
        Path rings = Files.writeString(
                output.resolve("rings.yaml"),
                clusteredFleet()
                        + "servers: [{name: \"s-[0001-2000]\", window: {day: sunday, start: \"01:00\", hours: 5}}]\npolicy: {rings: [{name: test, machines: [s-0001], soak: 1d}, {name: pilot, share: 5%, perRole: 1, soak: 1d}, {name: broad, share: 100%, batch: 25%, batchSoak: 2h}]}\n");
        String fleet = examples.resolve("contoso.yaml").toString();
        String scenario = Files.writeString(
                        output.resolve("scenario.yaml"),
                        "clusters: [{name: c, nodes: 4, witness: cloud}]\nscenario: {from: 2025-10}\n")
                .toString();
        Path guests = Files.writeString(output.resolve("guests.yaml"), GUESTS);
        String json = "--json=" + output.resolve("report.json");
        String csv = "--csv=" + output.resolve("report.csv");
        String html = "--html=" + output.resolve("report.html");
        List<List<String>> onFleetFiles = List.of(
                // The first rehearsal leaves the profiles, and those with rings need them most.
                List.of("rehearse", rings.toString(), "--from=2026-01", "--to=2026-12", json),
                List.of("--help"),
                List.of("lint", examples.resolve("template.json").toString(), "--fail-on=never"),
                List.of("check", fleet, json, csv),
                List.of("explain", "legacy-01", fleet),
                List.of("compliance", fleet),
                List.of("simulate", scenario, "--in-memory"),
                List.of("stress", guests.toString()),
                List.of("plan", rings.toString(), "--month=2025-01", json),
                List.of("rehearse", fleet, json, csv, html),
                List.of("rehearse", clusters.toString(), json));
        return Stream.concat(onFleetFiles.stream(), onTables(examples.resolve("patch-list.csv"), output).stream())
                .toList();
    }

    /// What a new user runs on a spreadsheet, as the README shows it.
    private static List<List<String>> onTables(Path table, Path output) throws IOException {
        String fleet = output.resolve("table.yaml").toString();
        String servers = table.toString();
        return List.of(
                init(
                        output.resolve("workbook.yaml").toString(),
                        workbook(table, output).toString()),
                init(fleet, servers),
                List.of("check", fleet, servers),
                List.of("plan", fleet, servers),
                List.of("stress", fleet, servers),
                List.of("rehearse", fleet, servers));
    }

    private static List<String> init(String fleet, String table) {
        return List.of(
                "init",
                fleet,
                "--zone",
                "Europe/Berlin",
                "--hotpatching",
                "yes",
                "--accept-proposals",
                "--from",
                table);
    }

    /// The example as an Excel workbook, in which the owners are applications.
    private static Path workbook(Path table, Path folder) throws IOException {
        List<String> rows =
                Files.readString(table).replace("Owner", "Application").lines().toList();
        Path file = folder.resolve("servers.xlsx");
        try (OutputStream bytes = Files.newOutputStream(file);
                Workbook workbook = new Workbook(bytes, "Hotfleet", null)) {
            Worksheet sheet = workbook.newWorksheet("Servers");
            for (int row = 0; row < rows.size(); row++) {
                String[] cells = rows.get(row).split(",", -1);
                for (int column = 0; column < cells.length; column++) {
                    sheet.value(row, column, cells[column]);
                }
            }
        }
        return file;
    }
}
