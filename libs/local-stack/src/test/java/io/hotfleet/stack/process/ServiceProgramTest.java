package io.hotfleet.stack.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.process.ServiceProgram.Choice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceProgramTest {

    private static final String NAME = Service.LICENSING.module();
    private static final Instant BUILT = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir
    private Path checkout;

    private Path jar;
    private Path executable;

    @BeforeEach
    void names() throws IOException {
        jar = Service.LICENSING.jar(checkout);
        executable = checkout.resolve("licensing-service/target/licensing-service-0.1.0-runner");
        Files.createDirectories(jar.getParent());
    }

    @Test
    void nodeSimulatorHasTheCompilerLimitsOfTheCommand() throws IOException {
        String launcher = Files.readString(Path.of("../../packaging/launcher/java.sh"));
        String limits = launcher.replaceFirst("(?s).*readonly COMPILER_OPTIONS=\\(([^)]*).*", "$1");

        assertThat(ServiceJvm.own("node-simulator")).containsExactly(limits.split("\\s+"));
    }

    @Test
    void withoutAnExecutableTheJvmRunsTheJar() throws IOException {
        packageJar(BUILT);

        ServiceProgram program = program(Choice.AUTO);

        assertThat(program.kind()).isEqualTo("JVM");
        assertThat(program.command()).endsWith("-jar", jar.toString());
        assertThat(program.note()).isEmpty();
    }

    @Test
    void aCacheIsUsedOnlyUntilTheJarIsRebuilt() throws IOException {
        Path cache = Files.writeString(checkout.resolve("licensing-service/target/start.aot"), "");
        Files.setLastModifiedTime(cache, FileTime.from(BUILT.plusSeconds(1)));

        packageJar(BUILT);
        assertThat(program(Choice.AUTO).command()).contains("-XX:AOTCache=" + cache, "-XX:-AOTAdapterCaching");

        packageJar(BUILT.plusSeconds(2));
        assertThat(program(Choice.AUTO).command()).noneMatch(option -> option.contains("AOTCache"));
    }

    @Test
    void anExecutableIsTakenInItsPlace() throws IOException {
        packageJar(BUILT);
        packageExecutable(BUILT.plusSeconds(1));

        ServiceProgram program = program(Choice.AUTO);

        assertThat(program.kind()).isEqualTo(ServiceProgram.NATIVE);
        assertThat(program.command()).startsWith(executable.toString());
        assertThat(program.note()).contains("licensing-service", "native");
    }

    @Test
    void anExecutableNeedsNoJar() throws IOException {
        packageExecutable(BUILT);

        assertThat(program(Choice.AUTO).kind()).isEqualTo(ServiceProgram.NATIVE);
    }

    @Test
    void anExecutableOlderThanTheJarIsPassedOverAndTold() throws IOException {
        packageJar(BUILT);
        packageExecutable(BUILT.minusSeconds(1));

        ServiceProgram program = program(Choice.AUTO);

        assertThat(program.kind()).isEqualTo("JVM");
        assertThat(program.note())
                .isEqualTo(
                        "the native executable of licensing-service is older than its jar, so the jar is started on the JVM");
    }

    @Test
    void whoeverWantsTheExecutableGetsNoOldOne() throws IOException {
        packageJar(BUILT);
        packageExecutable(BUILT.minusSeconds(1));

        assertThatThrownBy(() -> program(Choice.NATIVE))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("older than its jar");
    }

    @Test
    void whoeverWantsTheExecutableGetsNoJar() throws IOException {
        packageJar(BUILT);

        assertThatThrownBy(() -> program(Choice.NATIVE))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("no native executable of licensing-service is packaged");
    }

    @Test
    void whoeverWantsTheJvmGetsIt() throws IOException {
        packageJar(BUILT);
        packageExecutable(BUILT.plusSeconds(1));

        assertThat(program(Choice.JVM).command()).endsWith("-jar", jar.toString());
    }

    @Test
    void whatIsNotExecutableIsNone() throws IOException {
        packageJar(BUILT);
        Files.writeString(executable, "");

        assertThat(program(Choice.AUTO).kind()).isEqualTo("JVM");
    }

    /// What it does not know an executable refuses, and does not start.
    @Test
    void anExecutableGetsNoOptionOfTheJvmAlone() throws IOException {
        packageExecutable(BUILT);

        List<String> command = ServiceProgram.of(
                        NAME, jar, Choice.AUTO, "-Xmx1g -XX:TieredStopAtLevel=1 -Xlog:gc -Da=b")
                .command();

        assertThat(command)
                .containsExactly(
                        executable.toString(), "-Xmx256m", "-XX:+ExitOnOutOfMemoryError", "-Xmn16m", "-Xmx1g", "-Da=b");
    }

    @Test
    void aBusyServiceKeepsTheDefaultYoungGeneration() throws IOException {
        packageExecutable(BUILT);

        assertThat(ServiceProgram.of(Service.PATCH.module(), jar, Choice.AUTO, "")
                        .command())
                .containsExactly(executable.toString(), "-Xmx256m", "-XX:+ExitOnOutOfMemoryError");
    }

    @Test
    void theSettingIsOneOfThree() {
        assertThat(ServiceProgram.choice("native")).isEqualTo(Choice.NATIVE);
        assertThatThrownBy(() -> ServiceProgram.choice("fast"))
                .isInstanceOf(Failure.class)
                .hasMessage("HOTFLEET_PACKAGE must be auto, jvm or native, not 'fast'");
    }

    private ServiceProgram program(Choice choice) {
        return ServiceProgram.of(NAME, jar, choice, "");
    }

    private void packageJar(Instant built) throws IOException {
        Files.writeString(jar, "");
        Files.setLastModifiedTime(jar, FileTime.from(built));
    }

    private void packageExecutable(Instant built) throws IOException {
        Files.writeString(executable, "");
        assertThat(executable.toFile().setExecutable(true)).isTrue();
        Files.setLastModifiedTime(executable, FileTime.from(built));
    }
}
