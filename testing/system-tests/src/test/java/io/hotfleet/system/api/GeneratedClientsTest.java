package io.hotfleet.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Clients that OpenAPI Generator makes of the services' documents, unchanged, get the answers that the manual has.
@ExtendWith(SharedStack.class)
@Tag("slow")
class GeneratedClientsTest {
    private static final Path JDK = Path.of(System.getProperty("java.home"), "bin");
    private static final String JAVA = JDK.resolve("java").toString();
    private static final String QUICK = "-XX:TieredStopAtLevel=1";
    private static final Path GENERATOR =
            Path.of("target/dependency/openapi-generator-cli.jar").toAbsolutePath();
    private static final String ANSWERS = """
            rehearse 992 9796
            check 124 134
            explain VBS_NOT_RUNNING
            compliance 134
            lint 1
            what-if 2024-12-10 2025-01
            releases 2025-01 end
            prices 0 1.50 0
            keys EC
            """;

    private final Apis apis = Apis.of(SharedStack.CLI);

    @TempDir
    Path folder;

    @Test
    void inJava() throws Exception {
        generate(
                "java",
                "library: native, invokerPackage: %1$s, apiPackage: %1$s.api, modelPackage: %1$s.model,"
                        + " openApiNullable: false, useJakartaEe: true, supportUrlQuery: false");
        String libraries = System.getProperty("java.class.path");
        List<String> compile = new ArrayList<>(List.of(JDK.resolve("javac").toString(), "-J" + QUICK));
        compile.addAll(List.of("-cp", libraries, "-d", "classes", Apis.RESOURCES + "/Walk.java"));
        try (Stream<Path> files = Files.walk(folder.resolve("src/main/java"))) {
            files.filter(Files::isRegularFile).map(Path::toString).forEach(compile::add);
        }
        apis.run(folder.resolve("compile.log"), compile);

        assertThat(walk(JAVA, QUICK, "-cp", "classes" + File.pathSeparator + libraries, "walk.Walk"))
                .contains(ANSWERS);
    }

    @Test
    @EnabledIfEnvironmentVariable(named = Apis.PYTHON, matches = ".+")
    void inPython() throws Exception {
        generate("python", "packageName: %s, generateSourceCodeOnly: true");

        assertThat(walk(System.getenv(Apis.PYTHON), Apis.RESOURCES + "/walk.py"))
                .contains(ANSWERS);
    }

    /// The generator refuses a document that is not valid.
    ///
    /// @param options with a place for the name of the package
    private void generate(String language, String options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(JAVA, QUICK, "-jar", GENERATOR.toString(), "batch"));
        for (String service : Apis.SERVICES) {
            String name = service.replaceAll("node-|-service", "");
            Files.writeString(
                    folder.resolve(name + ".json"),
                    apis.send(service, "GET", Apis.DOCUMENT, "").body());
            String settings = """
                    generatorName: %s
                    inputSpec: %s.json
                    outputDir: .
                    globalProperties:
                      {skipFormModel: false, modelDocs: false, modelTests: false, apiDocs: false, apiTests: false}
                    additionalProperties: {%s}
                    """.formatted(language, name, options.formatted(name));
            command.add(
                    Files.writeString(folder.resolve(name + ".yaml"), settings).toString());
        }
        apis.run(folder.resolve("generate.log"), command);
    }

    private String walk(String... program) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program));
        command.add(Cli.ROOT.resolve("examples").toString());
        command.addAll(apis.addresses().values());
        return apis.run(folder.resolve("walk.log"), command);
    }
}
