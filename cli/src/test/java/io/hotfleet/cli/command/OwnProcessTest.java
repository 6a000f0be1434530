package io.hotfleet.cli.command;

import static io.hotfleet.cli.command.InProcess.example;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Commands about files start no process and open no socket. Each runs in a new JVM that logs the classes that it
/// loads: Java can do neither without loading one of the classes named here.
@Tag("service")
@Tag("thorough")
class OwnProcessTest {
    private static final String PROCESS = "java.lang.ProcessBuilder";
    private static final String SOCKET = "sun.nio.ch.Net";
    private static final String UNIX_SOCKET = "sun.nio.ch.UnixDomainSockets";

    @TempDir
    private Path folder;

    static List<List<String>> commands() {
        String fleet = example("contoso.yaml");
        return List.of(
                List.of("check", fleet, "--json=out.json", "--csv=out.csv"),
                List.of("rehearse", fleet, "--json=out.json", "--csv=out.csv"),
                List.of("explain", "web-001", fleet, "--json=out.json"),
                List.of("compliance", fleet, "--json=out.json", "--csv=out.csv"),
                List.of("lint", example("template.json"), "--fail-on=never", "--json=out.json", "--sarif=out.sarif"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void commandStartsNoProcessAndOpensNoSocket(List<String> command) throws Exception {
        assertSelfContained(loadedBy(command, 0));
    }

    @Test
    void actualsStartsNoProcessAndOpensNoSocket() throws Exception {
        String report = folder.resolve("predicted.json").toString();
        InProcess.run(
                "rehearse",
                example("actuals/fleet.yaml"),
                "--from=2025-11",
                "--to=2025-11",
                "--detail",
                "--json=" + report);

        assertSelfContained(loadedBy(List.of("actuals", report, example("actuals/history.csv"), "--csv=out.csv"), 0));
    }

    /// Either would take longer than the check itself.
    @Test
    void checkAsTextLoadsNeitherTheTemplateEngineNorAnObjectMapper() throws Exception {
        assertThat(loadedBy(List.of("check", example("contoso.yaml")), 0))
                .contains("io.hotfleet.report.TextReport")
                .doesNotContain("io.quarkus.qute.Engine", "com.fasterxml.jackson.databind.ser.BeanSerializerFactory");
    }

    @Test
    void socketOfTheServerOptionIsDetected() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(400, -1);
            exchange.close();
        });
        server.start();
        try {
            String address = "--server=http://127.0.0.1:" + server.getAddress().getPort();

            assertThat(loadedBy(List.of("check", example("contoso.yaml"), address), 2))
                    .contains(SOCKET);
        } finally {
            server.stop(0);
        }
    }

    private void assertSelfContained(List<String> classes) {
        assertThat(classes).contains("io.hotfleet.assessment.Assessments");
        assertThat(classes)
                .filteredOn(List.of(PROCESS, SOCKET, UNIX_SOCKET)::contains)
                .isEmpty();
        assertThat(classes)
                .filteredOn(name -> name.startsWith("io.quarkus.qute.") || name.startsWith("com.microsoft."))
                .isEmpty();
        assertThat(folder.resolve("home")).doesNotExist();
    }

    private List<String> loadedBy(List<String> arguments, int exitCode) throws IOException, InterruptedException {
        Path output = folder.resolve("output.txt");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Xlog:class+load:file=classes.log:none:filecount=0",
                Main.class.getName()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("HOTFLEET_HOME", folder.resolve("home").toString());
        builder.environment().remove("HOTFLEET_DATABASE_URL");

        assertThat(builder.start().waitFor()).as(Files.readString(output)).isEqualTo(exitCode);
        return Files.readAllLines(folder.resolve("classes.log")).stream()
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }
}
