package io.hotfleet.benchmarks.command;

import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Imports generated documents of 8 MB as whole processes, each into an empty home folder. In MSRC's forms, nearly all
/// of the text is fixes for Windows, which is more work than the descriptions and other products of a real month.
@NullMarked
final class ImportBench {
    private static final int BYTES = 8_000_000;
    private static final int FIXES_PER_CVE = 20;
    private static final String DESCRIPTION = "An invented description. ".repeat(80);

    private ImportBench() {}

    /// @param frame has `%s` for the entries, and `entry` has it for the CVE
    private record Form(String file, String frame, String entry, String separator) {}

    /// Returns whether every CVE was stored.
    static boolean run(Function<String, Checkout> checkouts) {
        System.out.printf(
                "%-10s %6s %8s %12s %9s  %s%n", "document", "CVEs", "seconds", "processor s", "peak MiB", "result");
        boolean right = true;
        for (Form form : forms()) {
            try (Checkout checkout = checkouts.apply(form.file())) {
                right &= measure(form, checkout);
            } catch (IOException e) {
                throw Failure.of("cannot measure the import of " + form.file(), e);
            }
        }
        return right;
    }

    private static boolean measure(Form form, Checkout checkout) throws IOException {
        // not measured: the first command builds the checkout and prepares its home folder
        checkout.measure(List.of("--version"));
        int cves = Math.ceilDiv(BYTES, form.entry().length());
        Path file = Files.writeString(
                checkout.output().resolveSibling(form.file()),
                form.frame()
                        .formatted(IntStream.range(0, cves)
                                .mapToObj(i -> form.entry().formatted("CVE-2099-" + (10_000 + i)))
                                .collect(Collectors.joining(form.separator()))));
        ProcessUsage usage = checkout.measure(List.of("import", file.toString()));
        checkout.measure(List.of("import", file.toString()));
        String repeated = Files.readString(checkout.output());
        boolean right = repeated.contains(": " + cves) && repeated.contains("Nothing to change.");
        System.out.printf(
                Locale.ROOT,
                "%-10s %6d %8.2f %12.2f %9.0f  %s%n",
                form.file(),
                cves,
                usage.seconds(),
                usage.cpuSeconds(),
                usage.peakMiB(),
                right ? "stored" : "WRONG: " + repeated);
        return right;
    }

    private static List<Form> forms() {
        return List.of(
                new Form(
                        "cvrf.xml",
                        """
                        <cvrfdoc xmlns="http://www.icasi.org/CVRF/schema/cvrf/1.1" xmlns:prod="http://www.icasi.org/CVRF/schema/prod/1.1" xmlns:vuln="http://www.icasi.org/CVRF/schema/vuln/1.1">
                        <DocumentTracking><Identification><ID>2026-Nov</ID></Identification></DocumentTracking>
                        <prod:ProductTree><prod:FullProductName ProductID="12436">Windows Server 2025</prod:FullProductName></prod:ProductTree>%s</cvrfdoc>""",
                        "<vuln:Vulnerability><vuln:CVE>%s</vuln:CVE><vuln:Remediations>" + fixes("""
                        <vuln:Remediation Type="Vendor Fix"><vuln:Description>%d</vuln:Description><vuln:ProductID>12436</vuln:ProductID>
                        <vuln:SubType>Security Update</vuln:SubType><vuln:FixedBuild>10.0.26100.33822</vuln:FixedBuild></vuln:Remediation>""", "")
                                + "</vuln:Remediations></vuln:Vulnerability>",
                        "\n"),
                new Form("cvrf.json", """
                        {"DocumentTracking": {"Identification": {"ID": {"Value": "2026-Nov"}}},
                        "ProductTree": {"FullProductName": [{"ProductID": "12436", "Value": "Windows Server 2025"}]}, "Vulnerability": [%s]}""", "{\"CVE\": \"%s\", \"Remediations\": [" + fixes("""
                        {"Description": {"Value": "%d"}, "ProductID": ["12436"], "Type": 2, "AffectedFiles": [], "RestartRequired": {"Value": "Yes"},
                        "SubType": "Security Update", "FixedBuild": "10.0.26100.33822"}""", ",") + "]}", ","),
                new Form(
                        "kev.json",
                        "{\"catalogVersion\": \"2026.11.10\", \"vulnerabilities\": [%s]}",
                        "{\"cveID\": \"%s\", \"dateAdded\": \"2026-11-10\", \"dueDate\": \"2026-11-13\", \"shortDescription\": \""
                                + DESCRIPTION + "\"}",
                        ","),
                new Form(
                        "kev.csv",
                        "cveID,dateAdded,dueDate,shortDescription\n%s",
                        "%s,2026-11-10,2026-11-13," + DESCRIPTION,
                        "\n"));
    }

    private static String fixes(String fix, String separator) {
        return IntStream.range(0, FIXES_PER_CVE)
                .mapToObj(i -> fix.formatted(9_000_000 + i))
                .collect(Collectors.joining(separator));
    }
}
