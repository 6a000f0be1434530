package io.hotfleet.inventory.grid;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.document.ListText;
import io.hotfleet.inventory.document.TextFile;
import io.hotfleet.inventory.fleetfile.FleetFile;
import io.hotfleet.inventory.windows.SecureBootFile;
import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;

/// How a text file is read. Its content decides, and its name only if the content is ambiguous.
public enum FileKind {
    FLEET_YAML,
    FLEET_JSON,
    /// JSON of Azure or PowerShell: objects that are recognised one by one.
    ROWS,
    /// The output of Confirm-SecureBootUEFI.
    SECURE_BOOT,
    /// The same objects as text, with one field on each line.
    LIST,
    /// CSV, the output of Format-Table, or a list of names.
    TABLE;

    public static final String NOT_RECOGNISED =
            "is not a fleet file (YAML, JSON), a table (CSV, .xlsx), a list of names,"
                    + " or JSON from Azure or PowerShell";

    private static final Pattern YAML_SECTION =
            Pattern.compile("(?m)^(" + String.join("|", FleetFile.SECTIONS) + ")[ \\t]*:(\\h|\\v|$)");
    private static final Pattern ANSIBLE_HOSTS =
            Pattern.compile("\\[[A-Za-z][\\w:-]*]\\s+\\w|(---\\s+)?\\w+:\\s+(hosts|children):");
    private static final JsonFactory JSON = new JsonFactory();

    static FileKind of(TextFile file) {
        if (SecureBootFile.matches(file)) {
            return SECURE_BOOT;
        }
        String head = file.head();
        String text = head.strip();
        String name = file.name().toLowerCase(Locale.ROOT);
        boolean namedYaml = name.endsWith(".yaml") || name.endsWith(".yml");
        if (text.isEmpty()) {
            throw new FleetInvalid(file.name() + ": is empty");
        }
        if (ANSIBLE_HOSTS.matcher(text).lookingAt()) {
            throw new FleetInvalid(file.name() + ": is an Ansible hosts file, which has no facts;"
                    + " export them with ansible all -m setup > facts.txt");
        }
        if (text.startsWith("{") || text.startsWith("[")) {
            return namedYaml ? FLEET_YAML : json(text);
        }
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return ROWS;
        }
        if (namedYaml || !name.endsWith(".csv") && YAML_SECTION.matcher(head).find()) {
            return FLEET_YAML;
        }
        if (text.startsWith("<") || text.lines().findFirst().orElseThrow().contains("\0")) {
            throw new FleetInvalid(file.name() + ":1: " + NOT_RECOGNISED);
        }
        return new ListText(file).matches() ? LIST : TABLE;
    }

    private static FileKind json(String text) {
        try (JsonParser parser = JSON.createParser(text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return ROWS;
            }
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                if (FleetFile.SECTIONS.contains(parser.currentName())
                        && (!parser.currentName().equals("order") || text.contains("\"then\""))) {
                    return FLEET_JSON;
                }
                parser.nextToken();
                parser.skipChildren();
            }
            return ROWS;
        } catch (IOException e) {
            // cut off by the end of the head, or wrong: the reader of rows says where
            return ROWS;
        }
    }
}
