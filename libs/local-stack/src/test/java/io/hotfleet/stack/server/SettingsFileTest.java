package io.hotfleet.stack.server;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsFileTest {
    private static final String PASSWORD = "quarkus.mailer.password";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"CONTOSO\\hotfleet", "CONTOSO\\tom", "CONTOSO\\user1", "a\\1\\n", "pa$word", "#ü=ß :"})
    void credentialReachesTheServiceAsTyped(String typed) throws IOException {
        SettingsFile file = read("quarkus.mailer.username=" + typed);

        assertThat(inService(file, "quarkus.mailer.username")).isEqualTo(typed);
        assertThat(file.altered()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"CONTOSO\\\\tom|CONTOSO\\tom", "pa$$word|pa$word", "a\\!b|a!b", "\\u00fc|ü", "${none:x}|x"})
    void escapeInACredentialKeepsItsMeaningAndIsReported(String typed, String meant) throws IOException {
        SettingsFile file = read(PASSWORD + "=" + typed);

        assertThat(inService(file, PASSWORD)).isEqualTo(meant);
        assertThat(file.altered()).containsExactly(PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pa$$word", "${a}", "$\\$\\${", "a\\$b\\\\$$\\", " \\t{ü}$", "$${x:y}}"})
    void contentOfANamedFileIsLiteral(String secret) throws IOException {
        Files.write(folder.resolve("secret"), ("\uFEFF" + secret + "\r\n").getBytes(UTF_16LE));

        SettingsFile file = read(PASSWORD + "=${file:secret}");

        assertThat(inService(file, PASSWORD)).isEqualTo(secret);
        assertThat(file.altered()).isEmpty();
    }

    @Test
    void missingFileOfAValueNamesTheSetting() {
        assertThatThrownBy(() -> read(PASSWORD + "=${file:none}")).hasMessageContainingAll(PASSWORD, "none");
    }

    @Test
    void correctlyEscapedFileMeansWhatItMeansToJava() throws IOException {
        String text = """
                # a comment \\
                  a = one, \\
                     # two\r
                ! another
                b:line\\nbreak\\tand\\\\backslash\\\\
                c d e\s
                f\\:g\\ h==i
                empty
                next=

                a.b\t=\t\\ x\\u00fc
                =nameless
                last=end\\""";
        Properties expected = new Properties();
        expected.load(new StringReader(text));

        assertThat(Map.<Object, Object>copyOf(read("\uFEFF" + text).values())).isEqualTo(expected);
    }

    @Test
    void misspeltNameGetsASuggestion() {
        assertThat(SettingNames.warnings(
                        Path.of("../.."),
                        List.of(
                                "hotfleet.histroy.keep",
                                "hotfleet.history.keep",
                                "hotfleet.access.providers.entra.issuer",
                                PASSWORD)))
                .containsExactly(
                        "no service has the setting hotfleet.histroy.keep; did you mean hotfleet.history.keep?");
    }

    private SettingsFile read(String text) throws IOException {
        return SettingsFile.read(Files.writeString(folder.resolve("settings.properties"), text));
    }

    /// Through the supervisor's copy and the services' configuration library.
    private String inService(SettingsFile file, String name) throws IOException {
        Path copy = folder.resolve("active/settings.properties");
        new PropertiesFile(copy).write(file.values());
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(new PropertiesConfigSource(copy.toUri().toURL()))
                .build()
                .getValue(name, String.class);
    }
}
