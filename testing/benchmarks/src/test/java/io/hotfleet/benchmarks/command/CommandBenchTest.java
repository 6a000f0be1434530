package io.hotfleet.benchmarks.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.benchmarks.command.GeneratedFleet.Shape;
import io.hotfleet.stack.Failure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The launchers are scripts that print a report.
@Tag("service")
class CommandBenchTest {
    private static final Job YEAR = Job.rehearseYear(new GeneratedFleet(4, Shape.CLUSTERS), Path.of("fleet.json"), 7);
    private static final String REPORT = """
            echo '{"clustersInDetail": [{"digest": "x"}], "strategies": {"A": {"restarts": %d}}, "digest": "'"%s"'"}'""";

    @TempDir
    Path folder;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, UTF_8);

    @Test
    void twoCheckoutsTakeTurnsAndAreCompared() throws IOException {
        CommandBench bench = new CommandBench(2, true, out);

        bench.measure(
                YEAR,
                List.of(checkout("own", REPORT.formatted(80, "a")), checkout("other", REPORT.formatted(80, "b"))));

        assertThat(bench.finish()).isTrue();
        assertThat(calls()).map(line -> line.substring(0, 3)).containsExactly("own", "oth", "own", "oth");
        assertThat(calls().getFirst()).contains("rehearse fleet.json --from 2025-01 --seed 7 --quiet --json -");
        JsonNode job = new JsonMapper().readTree(printed.toByteArray()).at("/jobs/0");
        assertThat(job.path("result").asText()).isEqualTo("80 restarts");
        assertThat(job.path("sameResult").asBoolean(true)).isFalse();
        assertThat(job.at("/ratios/seconds").asDouble())
                .isEqualTo(job.at("/beside/seconds").asDouble()
                        / job.path("seconds").asDouble());
    }

    @Test
    void aWrongResultFailsTheBenchmark() throws IOException {
        CommandBench bench = new CommandBench(1, false, out);

        bench.measure(YEAR, List.of(checkout("own", REPORT.formatted(79, "a"))));

        assertThat(bench.finish()).isFalse();
        assertThat(printed.toString(UTF_8)).contains("WRONG: 79 restarts", "80 restarts");
    }

    @Test
    void aDigestThatDependsOnTheThreadsFailsTheKernelBenchmark() throws IOException {
        KernelBench same = new KernelBench(checkout("same", REPORT.formatted(80, "a")), 3, false, out);
        KernelBench varying =
                new KernelBench(checkout("varying", REPORT.formatted(80, "$HOTFLEET_JAVA_OPTIONS")), 3, false, out);

        same.measure(4, YEAR);
        varying.measure(4, YEAR);

        assertThat(same.finish(7)).isTrue();
        assertThat(varying.finish(7)).isFalse();
        assertThat(calls().getLast()).endsWith("-XX:ActiveProcessorCount=3");
    }

    @Test
    void aFailingCommandIsReportedWithItsLastMessage() throws IOException {
        Checkout failing = checkout("own", "echo 'no such file' >&2; exit 2");

        assertThatThrownBy(() -> failing.run(YEAR.arguments()))
                .isInstanceOf(Failure.class)
                .hasMessageEndingWith("exited with code 2: no such file");
    }

    @Test
    void aFolderWithoutALauncherIsBadInput() {
        assertThatThrownBy(() -> new Checkout(folder, folder.resolve("scratch")))
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.exitCode()).isEqualTo(2));
    }

    @Test
    void sharedMemoryCountsOnceAndAPeakBetweenSamplesIsNotMissed() {
        String status = "VmHWM:\t %d kB\nRssAnon:\t 10 kB\nRssFile:\t 5 kB\nRssShmem:\t 100 kB\n";

        assertThat(ProcessUsage.residentKiB(List.of(status.formatted(115), status.formatted(115), "")))
                .isEqualTo(130);
        assertThat(ProcessUsage.residentKiB(List.of(status.formatted(400)))).isEqualTo(400);
    }

    private Checkout checkout(String name, String commands) throws IOException {
        Path root = Files.createDirectory(folder.resolve(name));
        Path launcher = Files.writeString(
                root.resolve("hotfleet"),
                "#!/bin/sh\necho %s \"$@\" $HOTFLEET_JAVA_OPTIONS >>'%s'\n%s\n"
                        .formatted(name, folder.resolve("calls"), commands));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        return new Checkout(root, root.resolve("scratch"));
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(folder.resolve("calls"));
    }
}
