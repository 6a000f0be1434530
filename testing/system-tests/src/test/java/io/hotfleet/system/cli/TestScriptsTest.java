package io.hotfleet.system.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The verdicts of `./hotfleet test` and `.ci/run`. Maven is a script that exits with 0, as the real one does when it
/// is told to ignore failed tests. The reports and log lines are those of Surefire 3.5.
@BesideSharedStack
class TestScriptsTest {
    private static final String SHARED_LOADER =
            "testing/fixtures/src/main/java/io/hotfleet/analysis/SharedProcessorLoader.java";
    private static final String PASSED = "  <testcase name=\"good\" classname=\"io.hotfleet.ATest\" time=\"0.1\"/>\n";
    private static final String FAILED = """
              <testcase name="bad" classname="io.hotfleet.ATest" time="0.1">
                <failure message="no" type="java.lang.AssertionError"/>
              </testcase>
            """;

    @TempDir
    private Path folder;

    private Path checkout;

    private record Ended(int status, String output) {}

    @BeforeEach
    void copyScripts() throws IOException {
        checkout = folder.resolve("checkout");
        Cli.copyLauncher(checkout);
        for (String file :
                List.of(".ci/run", ".ci/tools.sh", "testing/tiers.sh", "testing/summary.awk", SHARED_LOADER)) {
            write(file, Files.readString(Cli.ROOT.resolve(file)));
        }
        write("testing/native-libraries", "");
        write("bin/chromium-headless-shell", "");
        write("bin/mvn", """
                #!/bin/sh
                [ "$1" = -v ] && echo 'Apache Maven 3.9.9' && exit
                echo "$*" >>maven-calls
                cat maven-output
                touch -d '1 minute' a/target/surefire-reports/*
                """);
    }

    @Test
    void passingRunIsQuietAndEndsWithTheSkippedStagesAndTheTotals() throws IOException {
        mavenReports(PASSED, "[INFO] Copying 3 resources");

        Ended ended = run(".ci/run default cluster");

        assertThat(ended.status()).as(ended.output()).isZero();
        assertThat(ended.output())
                .doesNotContain("Copying")
                .contains("1:15  ATest")
                .containsPattern("cluster +\\S+ +skipped")
                .endsWith("""
                        Skipped stages and parts:
                          cluster: no cluster: set HOTFLEET_TEST_KUBECONFIG
                          system lint exhaustive newcomer packages systemd wine keycloak directory scenarios failover native long: not requested; .ci/run release runs every stage

                        1 passed, 0 failed, 0 skipped
                        """);
        assertThat(checkout.resolve("target/test-logs/default.log")).content().contains("Copying");
        assertThat(checkout.resolve("target/test-logs/durations.txt")).hasContent("   75.2  ATest");
    }

    @Test
    void failedTestFailsTheRunButDoesNotStopIt() throws IOException {
        mavenReports(PASSED + FAILED, "");

        Ended ended = run(".ci/run default native");

        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.output()).contains("ATest.bad", "2 passed, 2 failed", "did not pass: default native");
    }

    @ParameterizedTest
    @ValueSource(strings = {"There was a timeout in the fork", "Tests run: 2, Failures: 0, Errors: 1, Skipped: 0"})
    void failureThatNoReportShowsFailsTheRun(String error) throws IOException {
        mavenReports(PASSED, "[ERROR] " + error);

        Ended ended = run("./hotfleet test");

        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.output()).contains(error, "1 passed, 1 failed");
    }

    @Test
    void runWithoutTestsFailsUnlessOnlyABuildWasRequested() throws IOException {
        mavenReports("", "");

        assertThat(run("./hotfleet test").status()).isEqualTo(1);
        assertThat(run("./hotfleet test -Dquick").status()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ATets", "Test", "ATest#god", "ATest#good+bad", "B*"})
    void aNameThatMatchesNoTestFailsTheRun(String name) throws IOException {
        mavenReports(PASSED, "");

        Ended ended = run("./hotfleet test '-Dtest=ATest,A*,io.hotfleet.ATest#go*,**/ATest.java,#good,!BTest,%s'"
                .formatted(name));

        assertThat(ended.status()).isEqualTo(2);
        assertThat(ended.output()).contains("no test ran for: " + name + ";");
    }

    @Test
    void formatViolationFailsTheLint() throws IOException {
        mavenReports("", "");
        assertThat(run("./hotfleet test --lint").status()).isZero();

        mavenReports("", "[ERROR] Failed to execute goal com.diffplug.spotless:spotless-maven-plugin");
        assertThat(run("./hotfleet test --lint").status()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void testsAreCompiledWithTheAnalysisAndTheFormatDecidesOnlyItsStage(boolean passes) throws IOException {
        mavenReports(PASSED, "");
        installNoTools();
        write(
                "bin/mvn",
                Files.readString(checkout.resolve("bin/mvn"))
                        + """
                case "$*" in *spotless:check*) %s ;; esac
                """.formatted(passes ? "true" : "echo '[ERROR] badly formatted'"));

        Ended ended = run(".ci/run default lint");

        assertThat(ended.status()).as(ended.output()).isEqualTo(passes ? 0 : 1);
        assertThat(ended.output()).containsPattern("lint +\\S+ +" + (passes ? "passed" : "FAILED"));
        assertThat(ended.output().contains("badly formatted")).isNotEqualTo(passes);
        assertThat(ended.output()).containsPattern("default +\\S+ +passed, \\d+:\\d\\d of processor time");
        assertThat(Files.readAllLines(checkout.resolve("maven-calls")))
                .satisfiesExactly(
                        tests -> assertThat(tests).contains("verify", "-Panalysis,shared-analyser,!quick"),
                        format -> assertThat(format).contains("spotless:check"),
                        analysis ->
                                assertThat(analysis).contains("test-compile").doesNotContain("-Dquick"));
    }

    @Test
    void strictRunFailsIfAStageIsSkipped() throws IOException {
        Ended ended = run(".ci/run --strict cluster");

        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.output()).contains("no cluster", "did not pass: cluster");
    }

    @Test
    void exhaustiveRunsBothPassesAndCountsTheFailuresOfEach() throws IOException {
        mavenReports(PASSED + FAILED, "");
        installNoTools();

        Ended ended = run("HOTFLEET_NO_BUILD=1 .ci/run exhaustive");

        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.output()).contains("2 passed, 2 failed");
        assertThat(Files.readAllLines(checkout.resolve("maven-calls")))
                .satisfiesExactly(
                        first -> assertThat(first).contains("-Dtier=system", "-Dexhaustive"),
                        second -> assertThat(second).contains("-Dtier=system", "-Dgroups=slow"));
    }

    @Test
    void releaseRunsAllSeedsAndTheTestsThatOnlyTheLongTierHas() throws IOException {
        mavenReports(PASSED, "");
        installNoTools();
        String script = Files.readString(checkout.resolve(".ci/run"));
        write(".ci/run", script.replaceFirst("RELEASE_STAGES=\\(.* long\\)", "RELEASE_STAGES=(long)"));

        Ended ended = run("HOTFLEET_NO_BUILD=1 .ci/run release");

        assertThat(ended.status()).as(ended.output()).isZero();
        assertThat(checkout.resolve("maven-calls"))
                .content()
                .contains("-Dparts=seeds|fuzz|floods ", "-Dhotfleet.all-seeds=true");
    }

    @Test
    void changedLibraryFailsTheLint() throws IOException {
        mavenReports("", "");
        installNoTools();
        write("testing/native-libraries", "echo 'the libraries differ'; exit 1");

        Ended ended = run(".ci/run lint");

        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.output()).contains("the libraries differ", "did not pass: lint");
    }

    /// Replaces each function that finds or installs a tool with an empty one.
    private void installNoTools() throws IOException {
        write(
                ".ci/tools.sh",
                Files.readAllLines(Cli.ROOT.resolve(".ci/tools.sh")).stream()
                        .filter(line -> line.matches("\\w+\\(\\) \\{.*"))
                        .map(line -> line.replaceFirst("\\{.*", "{ :; }\n"))
                        .collect(Collectors.joining()));
    }

    private void mavenReports(String cases, String log) throws IOException {
        write("maven-output", log + "\n");
        write(
                "a/target/surefire-reports/TEST-ATest.xml",
                "<testsuite name=\"io.hotfleet.ATest\" time=\"75.2\">\n" + cases + "</testsuite>\n");
    }

    private void write(String path, String text) throws IOException {
        Path file = checkout.resolve(path);
        Files.createDirectories(file.getParent());
        Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Ended run(String command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", command)
                .directory(checkout.toFile())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("HOME", folder.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("PATH", checkout.resolve("bin") + ":" + System.getenv("PATH"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Ended(process.onExit().join().exitValue(), output);
    }
}
