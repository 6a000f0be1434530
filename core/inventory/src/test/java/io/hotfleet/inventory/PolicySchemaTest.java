package io.hotfleet.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.SettingType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Generates the lines of the fleet file's schema that describe the settings. A setting of a composite
/// type refers to the definition with its name, which is written by hand.
class PolicySchemaTest {
    private static final Path SCHEMA = Path.of("src/main/resources/schema/fleet.schema.json");
    private static final JsonMapper JSON = new JsonMapper();

    @Test
    void schemaFollowsTheDeclarations() throws IOException {
        String sections = replaced(
                Files.readString(SCHEMA),
                "\"default\": \"inventory\" },\n",
                "    \"defaults\": {",
                lines(true, 4) + ",\n");
        String generated = replaced(
                sections,
                "are rolled out.\",\n      \"type\": \"object\",\n      \"additionalProperties\": false,\n      \"properties\": {\n",
                "      }\n    },",
                lines(false, 8) + "\n");
        if (System.getProperty("regenerate") != null) {
            Files.writeString(SCHEMA, generated);
        }

        assertThat(Files.readAllLines(SCHEMA))
                .as("%s is out of date. To regenerate it, run this test with -Dregenerate", SCHEMA)
                .containsExactlyElementsOf(generated.lines().toList());
        assertThat(JSON.readTree(generated).at("/$defs/rings/maxItems").asInt()).isEqualTo(Policy.RINGS_MAX);
    }

    private static String replaced(String text, String after, String before, String replacement) {
        assertThat(text).containsOnlyOnce(after);
        int start = text.indexOf(after) + after.length();
        return text.substring(0, start) + replacement + text.substring(text.indexOf(before, start));
    }

    private static String lines(boolean ownSections, int indent) {
        return PolicySetting.ALL.stream()
                .filter(setting -> setting.isOwnSection() == ownSections)
                .filter(setting -> setting.hasKeyInFiles())
                .map(setting -> " ".repeat(indent) + "\"" + setting.key() + "\": " + schema(setting))
                .collect(Collectors.joining(",\n"));
    }

    private static ObjectNode schema(PolicySetting<?> setting) {
        ObjectNode schema = JSON.createObjectNode().put("description", setting.description());
        switch (setting.type()) {
            case SettingType.Choice<?> choice
            when setting == PolicySetting.HOTPATCH_WINDOW -> {
                ArrayNode either = schema.putArray("anyOf");
                choice.words().forEach(either.addObject().putArray("enum")::add);
                either.addObject().put("$ref", "#/$defs/window");
            }
            case SettingType.Choice<?> choice -> choice.words().forEach(schema.putArray("enum")::add);
            case SettingType.Flag() -> schema.put("type", "boolean");
            case SettingType.Count(int max) ->
                schema.put("type", "integer").put("minimum", 0).put("maximum", max);
            case SettingType.Minutes() ->
                schema.put(
                                "description",
                                setting.description() + " Whole minutes, at most " + Policy.MINUTES_MAX / 1_440 + "d.")
                        .put("$ref", "#/$defs/duration");
            case SettingType.Texts texts ->
                schema.put("type", "array")
                        .put("maxItems", texts.max())
                        .putObject("items")
                        .put("type", "string")
                        .put("pattern", "^" + texts.pattern() + "$");
            case SettingType.Schedule() -> schema.put("$ref", "#/$defs/window");
            default -> schema.put("$ref", "#/$defs/" + setting.key());
        }
        return switch (setting.fallback()) {
            case Enum<?> choice -> schema.put("default", PolicySetting.word(choice));
            case Integer minutes
            when setting.type() instanceof SettingType.Minutes -> schema.put("default", minutes + "m");
            case Integer count -> schema.put("default", count);
            case Boolean flag -> schema.put("default", flag);
            case null, default -> schema;
        };
    }
}
