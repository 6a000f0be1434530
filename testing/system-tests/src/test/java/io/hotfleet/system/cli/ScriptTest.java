package io.hotfleet.system.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The script in a checkout of its own, with programs that end as they are told to.
@BesideSharedStack
class ScriptTest {

    private static final Instant WRITTEN = Instant.parse("2020-01-01T00:00:00Z");
    private static final String SERVICES =
            "licensing-service,patch-service,node-simulator,console,gateway,libs/local-stack";

    private static final String CACHE = "cli/target/cli-25.aot";

    /// Logs its arguments, and makes the packages of the modules after `-pl`.
    private static final String MAVEN = """
            [ "$1" = -v ] && echo 'Apache Maven 3.9.9' && exit
            echo "$@" >>maven.log
            for module in $(echo "$4" | tr , ' '); do
              echo "[INFO] Building domain 1.0 [1/2]"
              echo "[INFO] Building ${module##*/} 1.0 [2/2]"
              mkdir -p "$module/target/quarkus-app" "$module/target/postgres"
              touch "$module/target/${module##*/}.jar" "$module/target/quarkus-app/quarkus-run.jar"
            done""";

    /// Logs its arguments, and makes a cache if it is asked for one.
    private static final String JAVA = """
            echo "$@" >>"$JAVA_HOME/../java.log"
            for argument in "$@"; do
              case $argument in -XX:AOTCacheOutput=*) echo classes >"${argument#*=}" ;; esac
            done""";

    @TempDir
    Path checkout;

    private record Ended(int status, String err) {}

    @BeforeEach
    void aCheckoutThatWasNeverBuilt() throws IOException {
        Cli.copyLauncher(checkout);
        Files.createDirectories(checkout.resolve("target"));
        Files.createDirectories(checkout.resolve("jdk/bin"));
        Files.writeString(checkout.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
        program("jdk/bin/javac", "");
        program("jdk/bin/java", JAVA);
        program("bin/mvn", MAVEN);
        source("pom.xml", "");
        module("core/domain");
        module("core/rehearsal", "domain");
        module("libs/postgres", "domain");
        module("libs/local-stack", "domain");
        module("cli", "local-stack", "rehearsal");
        module("testing/benchmarks", "local-stack");
        module("licensing-service", "postgres");
        module("patch-service", "postgres");
        module("node-simulator", "postgres", "rehearsal");
        module("console");
        module("gateway");
    }

    // as a JVM ends after SIGINT and SIGTERM
    @ParameterizedTest
    @ValueSource(ints = {130, 143})
    void whoInterruptsTheBuildIsNotToldThatItFailed(int status) throws Exception {
        program("bin/mvn", "[ \"$1\" = -v ] && echo 'Apache Maven 3.9.9' || exit " + status);

        Ended ended = run(false, "--version");

        assertThat(ended.status()).isEqualTo(status);
        assertThat(ended.err()).contains("building").doesNotContain("failed");
    }

    @Test
    void aBuildThatFailsIsToldWithItsLog() throws Exception {
        program("bin/mvn", "[ \"$1\" = -v ] && echo 'Apache Maven 3.9.9' || { echo '[ERROR] no'; exit 1; }");

        Ended ended = run(false, "--version");

        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.err()).contains("[ERROR] no", "the build failed; see ");
    }

    @ParameterizedTest
    @ValueSource(ints = {130, 143})
    void whoInterruptsLearningInterruptsTheCommand(int status) throws Exception {
        program("jdk/bin/java", "exit " + status);

        Ended ended = run(true, "learn");

        assertThat(ended.status()).isEqualTo(status);
        assertThat(ended.err()).doesNotContain("failed");
        assertThat(checkout.resolve("target/learning")).doesNotExist();
    }

    @Test
    void learningThatFailsMakesLaterStartsSlowAndNothingElse() throws Exception {
        program("jdk/bin/java", "exit 1");

        Ended ended = run(true, "learn");

        assertThat(ended.status()).isZero();
        assertThat(ended.err()).contains("the services will start without their caches");
    }

    @ParameterizedTest
    @ValueSource(strings = {"check fleet.yaml", "rehearse fleet.yaml", "import releases.json", "--help", "status"})
    void aCommandBuildsOnlyTheCliAndOnlyOnce(String command) throws Exception {
        run(false, command);
        awaitTraining();
        Ended second = run(false, command);

        assertThat(log("maven")).singleElement().asString().contains("-pl cli -am", "-Dcli-only");
        assertThat(log("java")).hasSize(3).noneMatch(line -> line.endsWith(" learn"));
        assertThat(log("java").getLast())
                .contains("-XX:AOTCache=", "-Dhotfleet.launcher=" + checkout.resolve("hotfleet"))
                .endsWith("cli.jar " + command);
        assertThat(second).isEqualTo(new Ended(0, ""));
    }

    @Test
    void aCommandDoesNotWaitForItsCacheWhoseTrainingYields() throws Exception {
        program("jdk/bin/java", """
                case $* in *AOTCacheOutput*)
                  { nice; cat /proc/self/autogroup; } >"$JAVA_HOME/../priority.log"
                  until [ -e "$JAVA_HOME/../proceed" ] || [ ! -d "$JAVA_HOME" ]; do sleep 0.1; done
                esac
                """ + JAVA);

        Ended ended = run(false, "check fleet.yaml");
        List<String> beforeTheCache = log("java");
        Files.createFile(checkout.resolve("proceed"));
        awaitTraining();

        assertThat(ended.status()).isZero();
        assertThat(beforeTheCache).singleElement().asString().endsWith("cli.jar check fleet.yaml");
        assertThat(log("priority")).first().isEqualTo("19");
        assertThat(log("priority")).last().asString().matches("(/autogroup-\\d+ nice )?19");
    }

    @Test
    void theFirstScenarioBuildsTheThreeServicesAndTrainsNothing() throws Exception {
        Ended first = run(false, "simulate " + Files.createFile(checkout.resolve("scenario.yaml")));
        // as the command does before it starts the services
        run(false, "build backend");
        run(false, "down");

        assertThat(built()).containsExactly("cli,licensing-service,patch-service,node-simulator,libs/local-stack");
        assertThat(log("java")).hasSize(2).noneMatch(line -> line.contains("AOT"));
        assertThat(checkout.resolve("target/train.lock")).doesNotExist();
        assertThat(first.err())
                .containsSubsequence("building patch-service (module 2 of 2)", "building node-simulator (module")
                .doesNotContain("domain");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --help", " missing.yaml", " --server=https://hotfleet.example"})
    void aScenarioThatMayNeedNoLocalServicesBuildsOnlyTheCommand(String arguments) throws Exception {
        run(false, "simulate" + arguments);

        assertThat(built()).containsExactly("cli");
    }

    @Test
    void aCacheIsNotUsedIfTheJarWasRebuiltDuringItsTraining() throws Exception {
        // Some file systems count only whole seconds.
        program(
                "jdk/bin/java",
                "case $* in *AOTCacheOutput*) sleep 1; touch \"$JAVA_HOME/../cli/target/cli.jar\"; esac\n" + JAVA);

        run(false, "build cli");
        run(true, "--version");

        assertThat(checkout.resolve(CACHE)).isNotEmptyFile();
        assertThat(log("java").getLast()).doesNotContain("AOTCache");
    }

    @Test
    void aToolBuildsItselfAndNoService() throws Exception {
        run(false, "bench --help");

        assertThat(built()).containsExactly("testing/benchmarks");
        assertThat(log("java")).singleElement().asString().endsWith("benchmarks.jar bench --help");
    }

    @Test
    void theServicesAreTrainedAfterTheirFirstBuild() throws Exception {
        run(false, "build");

        assertThat(built()).containsExactly("cli," + SERVICES);
        // a build from within the training would wait for the lock of the build that started it
        assertThat(log("java").getLast()).endsWith(" learn").doesNotContain("hotfleet.launcher");
    }

    @Test
    void theStackIsBuiltWithoutTraining() throws Exception {
        run(false, "build stack");

        assertThat(built()).containsExactly(SERVICES);
        assertThat(checkout.resolve("java.log")).doesNotExist();
    }

    @Test
    void postgresAloneNeedsNoServices() throws Exception {
        run(false, "build postgres");

        assertThat(built()).containsExactly("libs/local-stack");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "core/domain | cli,licensing-service,patch-service,node-simulator",
                "core/rehearsal | cli,node-simulator",
                "libs/local-stack | cli",
                "libs/postgres | licensing-service,patch-service,node-simulator",
                "console | console"
            })
    void anEditRebuildsTheProgramsThatContainTheModule(String module, String rebuilt) throws Exception {
        run(false, "build");
        Files.delete(checkout.resolve("maven.log"));
        age();

        Files.writeString(checkout.resolve(module).resolve("src/main/Source.java"), "edited");
        run(false, "build");

        assertThat(built()).containsExactly(rebuilt);
    }

    @Test
    void aCacheThatIsOlderThanTheJarIsNotUsed() throws Exception {
        run(false, "build cli");
        age();
        Files.writeString(checkout.resolve("cli/target/cli.jar"), "built with Maven itself");

        run(true, "--version");
        assertThat(log("java").getLast()).doesNotContain("AOTCache", "hotfleet.launcher");

        run(false, "--version");
        awaitTraining();
        run(false, "--version");
        assertThat(log("java").getLast()).contains("-XX:AOTCache=", "-XX:-AOTAdapterCaching");
        assertThat(built()).containsExactly("cli");
    }

    @Test
    void aFailedTrainingIsReportedOnceAndTheCommandRuns() throws Exception {
        program("jdk/bin/java", "case $* in *AOTCache*) exit 1 ;; esac");

        Ended first = run(false, "build cli");
        Ended second = run(false, "--version");

        assertThat(first.status()).isZero();
        assertThat(first.err()).contains("the start cache could not be made");
        assertThat(second).isEqualTo(new Ended(0, ""));
    }

    @Test
    void javaOptionsComeLastAndReplaceWhatConflictsWithThem() throws Exception {
        run(false, "build cli");
        run(false, "--version");
        String defaults = log("java").getLast();
        run(false, "--version", "-Xmx3g -XX:+UseG1GC -Xshare:off");

        assertThat(defaults).contains("-XX:MaxRAMPercentage=", "SerialGC").doesNotContain("-Xmx");
        assertThat(log("java").getLast())
                .containsSubsequence("-XX:MaxRAMPercentage=", "-Xmx3g -XX:+UseG1GC -Xshare:off", "-jar")
                .doesNotContain("SerialGC", "AOTCache");
    }

    @Test
    void onlyQuestionsAboutSmallFilesRunWithoutTheOptimisingCompiler() throws Exception {
        run(false, "build cli");
        Path small = Files.write(checkout.resolve("small.csv"), new byte[600_000]);
        Path table = Files.write(checkout.resolve("table.csv"), new byte[30_000]);

        for (String arguments : List.of("check " + small, "init --from " + table)) {
            run(false, arguments);
            assertThat(log("java").getLast()).as(arguments).contains("TieredStopAtLevel=1", "-XX:-AOTReplayTraining");
        }
        for (String arguments :
                List.of("check " + small + " " + small, "check -", "rehearse " + small, "init --from " + small)) {
            run(false, arguments);
            assertThat(log("java").getLast()).as(arguments).doesNotContain("TieredStopAtLevel", "AOTReplay");
        }
    }

    @Test
    void onlyRehearsalsOfLargeFilesGetFurtherCompilerThreads() throws Exception {
        run(false, "build cli");
        run(false, "rehearse " + Files.write(checkout.resolve("small.csv"), new byte[2_000]));
        assertThat(log("java").getLast()).doesNotContain("CICompilerCount");

        run(false, "rehearse " + Files.write(checkout.resolve("large.csv"), new byte[100_000]));
        assertThat(log("java").getLast()).contains("CICompilerCount");
    }

    @Test
    void anUnknownPartIsBadUsage() throws Exception {
        Ended ended = run(false, "build docs");

        assertThat(ended.status()).isEqualTo(2);
        assertThat(ended.err()).contains("'docs'", "cli services stack backend postgres");
    }

    @Test
    void whereAnExecutableIsPackagedNoJarIsBuilt() throws Exception {
        program("licensing-service/target/licensing-service-0.1.0-runner", "");

        run(false, "build services");

        assertThat(built()).first().isEqualTo("patch-service,node-simulator,console,gateway,libs/local-stack");
    }

    /// Each executable takes half an hour of processor time.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            images --native                              | ,testing/cluster-node
            images --native --no-cluster-node            | ''
            images --native --no-cluster-node --console  | ,console
            """)
    void onlyTheRequestedImagesAreCompiled(String command, String beyondTheServices) throws Exception {
        module("packaging/images");
        program("jdk/bin/native-image", "");

        run(false, command);

        assertThat(built()).last().isEqualTo("licensing-service,patch-service,node-simulator" + beyondTheServices);
    }

    @Test
    void namesAreReadWhereTheLocaleKnowsAsciiAlone() throws Exception {
        program("jdk/bin/java", "echo \"reads by $LC_ALL\" >&2");

        Ended ended = run(true, "--version");

        assertThat(ended.err()).contains("reads by C.UTF-8");
    }

    private void module(String path, String... dependencies) throws IOException {
        source(
                path + "/pom.xml",
                Stream.of(dependencies)
                        .map("<artifactId>%s</artifactId>\n"::formatted)
                        .collect(Collectors.joining()));
        source(path + "/src/main/Source.java", "");
    }

    private void source(String path, String text) throws IOException {
        Path file = checkout.resolve(path);
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.writeString(file, text), FileTime.from(WRITTEN));
        Files.setLastModifiedTime(file.getParent(), FileTime.from(WRITTEN));
    }

    /// Moves everything that was built into the past, so that the next edit is later on any file system.
    private void age() throws IOException {
        try (Stream<Path> files = Files.walk(checkout)) {
            for (Path file : files.toList()) {
                Instant modified = Files.getLastModifiedTime(file).toInstant();
                Files.setLastModifiedTime(file, FileTime.from(modified.minusSeconds(3_600)));
            }
        }
    }

    /// Waits for the training that a command has started in the background.
    private void awaitTraining() {
        await().atMost(Duration.ofMinutes(5))
                .until(() -> checkout.resolve(CACHE).toFile().lastModified()
                        >= checkout.resolve("cli/target/cli.jar").toFile().lastModified());
    }

    private List<String> log(String program) throws IOException {
        return Files.readAllLines(checkout.resolve(program + ".log"));
    }

    /// The modules of each run of Maven.
    private List<String> built() throws IOException {
        return log("maven").stream()
                .map(line -> line.replaceFirst(".*-pl (\\S+).*", "$1"))
                .toList();
    }

    private void program(String path, String commands) throws IOException {
        Path file = checkout.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + commands + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Ended run(boolean built, String arguments) throws IOException, InterruptedException {
        return run(built, arguments, "");
    }

    private Ended run(boolean built, String arguments, String javaOptions) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(checkout.resolve("hotfleet").toString());
        builder.command().addAll(List.of(arguments.split(" ")));
        builder.environment()
                .keySet()
                .removeIf(name -> name.matches("HOTFLEET_.*|GRAALVM_HOME|MAVEN_ARGS|.*JAVA.*_OPTIONS"));
        builder.environment().put("HOTFLEET_JAVA_OPTIONS", javaOptions);
        builder.environment().put("JAVA_HOME", checkout.resolve("jdk").toString());
        builder.environment().merge("PATH", checkout.resolve("bin").toString(), (path, own) -> own + ":" + path);
        builder.environment().put("LC_ALL", "C");
        builder.environment().put("HOTFLEET_NO_BUILD", built ? "1" : "0");
        builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        Process process = builder.start();
        String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.waitFor(), err);
    }
}
