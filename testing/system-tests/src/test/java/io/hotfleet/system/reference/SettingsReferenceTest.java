package io.hotfleet.system.reference;

import static io.hotfleet.fixtures.ReferencePage.code;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.VariableTree;
import io.hotfleet.fixtures.ReferencePage;
import io.hotfleet.stack.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("unit")
class SettingsReferenceTest {
    private static final Pattern LAUNCHER_VARIABLE = Pattern.compile("(?m)^# (HOTFLEET_\\w+): (.+)$");

    @ParameterizedTest
    @ValueSource(strings = {"console", "licensing-service", "node-simulator", "patch-service", "testing/cluster-node"})
    void pageOfServiceIsUpToDate(String module) throws IOException {
        requireUpToDate(module.replace("testing/", ""), new ModuleSettings(module));
    }

    @Test
    void pageOfCommandIsUpToDate() throws IOException {
        SortedMap<String, List<String>> rows = new TreeMap<>();
        JavaSource source = JavaSource.parse(
                ReferencePage.checkout().resolve("libs/local-stack/src/main/java/io/hotfleet/stack/Setting.java"));
        for (VariableTree constant : source.constants()) {
            Setting setting = Setting.valueOf(constant.getName().toString());
            assertThat(source.comment(constant))
                    .as("the comment of %s", setting)
                    .isNotBlank();
            rows.put(setting.name(), List.of(code(setting), code(setting.fallback()), source.comment(constant)));
        }
        String launcher = Files.readString(ReferencePage.checkout().resolve("hotfleet"));
        ModuleSettings.matches(LAUNCHER_VARIABLE, launcher)
                .forEach(line -> rows.put(line.group(1), List.of(code(line.group(1)), "", line.group(2))));

        ReferencePage.of("docs/settings/cli.md", "Setting and the script hotfleet")
                .add("""
                        # Settings of the command

                        `hotfleet` reads these environment variables, and those for [Azure sign-in](../integrations/azure.md#sign-in) and [proxies](../integrations/proxies.md).
                        """)
                .table(List.of("Variable", "Default", "Description"), List.copyOf(rows.values()))
                .add("""
                        ## Builds

                        In a checkout, `./hotfleet` builds each part when a command first needs it, and again when its sources change.
                        [`./hotfleet build`](../cli.md#hotfleet-build) does so in advance. The script looks for a JDK in `JAVA_HOME`, on the `PATH`,
                        and in `/usr/lib/jvm`, `/opt` and SDKMAN's folder.
                        """)
                .requireUpToDate();
    }

    private static void requireUpToDate(String name, ModuleSettings settings) {
        List<List<String>> rows = new ArrayList<>();
        settings.defaults.forEach((key, value) -> {
            String description = settings.descriptions.getOrDefault(key, "");
            assertThat(description)
                    .as("%s needs a /// comment on its method, or a line '# %1$s: ...' in a properties file", key)
                    .isNotBlank();
            String variable = key.toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
            rows.add(List.of(code(key), code(variable), code(value), description));
        });
        ReferencePage page = ReferencePage.of(
                        "docs/settings/" + name + ".md", "the @ConfigMapping interfaces and properties files")
                .add("# Settings of " + name)
                .add("""
                        Set each one as a system property or as an environment variable. A duration has a unit, as in `500ms`, `10s`, `5m`, `2h` or `30d`.
                        Lists are separated by commas. A default of `${name:value}` is the value of `name`, or `value` if that is not set.
                        """)
                .table(List.of("Setting", "Environment variable", "Default", "Description"), rows);
        page.requireUpToDate();
    }
}
