package io.hotfleet.stack.server;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The administrator's `settings.properties`. It has Java's format, with two differences:
///
/// - A backslash before a letter or digit is kept unless it is an escape, so `CONTOSO\hotfleet` means what it says.
///   In a user name or password it is kept before `t`, `n`, `r` and `f` too.
/// - The value `${file:PATH}` is the content of that file, in which no character has a special meaning.
///
/// @param values as the services must get them; they expand `${name}` and `$$` themselves
/// @param altered the user names and passwords that the services get differently from how they were typed
public record SettingsFile(Map<String, String> values, Set<String> altered) {
    /// A comment, or a setting with its continuation lines. The groups are the name and the value as typed.
    private static final Pattern LINE = Pattern.compile(
            "[#!][^\\n]*+|(?=\\S)((?:[^\\s=:\\\\]++|\\\\.)*+)[ \\t\\f]*+[=:]?+[ \\t\\f]*+((?:[^\\n\\\\]++|\\\\.?+)*+)",
            Pattern.DOTALL);

    private static final Pattern ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|.)", Pattern.DOTALL);
    private static final Pattern CREDENTIAL = Pattern.compile(".*(user|username|password|secret|secret\\.value)");
    private static final Pattern FILE = Pattern.compile("\\$\\{file:(.+)}\\s*");
    private static final int VALUE_FILE_BYTES_MAX = 65_536;

    /// A missing file has no settings.
    ///
    /// @throws Failure if it, or a file that it names, cannot be read
    public static SettingsFile read(Path file) {
        Map<String, String> values = new HashMap<>();
        Set<String> altered = new TreeSet<>();
        Matcher line = LINE.matcher(Files.exists(file) ? text(file).replaceAll("\r\n?", "\n") : "");
        while (line.find()) {
            if (line.group(1) == null) {
                continue;
            }
            String typed = line.group(2);
            boolean credential = CREDENTIAL.matcher(line.group(1)).matches();
            Properties parsed = parse(line.group(1), ESCAPE.matcher(typed).replaceAll(one -> kept(one, credential)));
            for (String name : parsed.stringPropertyNames()) {
                String value = parsed.getProperty(name);
                Matcher named = FILE.matcher(value);
                if (named.matches()) {
                    value = literal(content(name, file, named.group(1)));
                } else if (credential && (!value.equals(typed) || value.matches("(?s).*(\\$[${]|\\\\\\$).*"))) {
                    altered.add(name);
                }
                values.put(name, value);
            }
        }
        return new SettingsFile(values, altered);
    }

    /// Doubles a backslash that Java would otherwise drop, or turn into a control character in a credential.
    private static String kept(MatchResult escape, boolean credential) {
        String after = escape.group(1);
        boolean literal = after.length() == 1
                && Character.isLetterOrDigit(after.charAt(0))
                && (credential || !"tnrf".contains(after));
        return Matcher.quoteReplacement(literal ? "\\" + escape.group() : escape.group());
    }

    private static Properties parse(String name, String value) {
        Properties parsed = new Properties();
        try {
            parsed.load(new StringReader(name + "=" + value));
            return parsed;
        } catch (IOException | IllegalArgumentException e) {
            throw Failure.of("the name %s is malformed".formatted(name));
        }
    }

    private static String content(String name, Path settings, String path) {
        try {
            Path file = settings.resolveSibling(path);
            if (!Files.isRegularFile(file) || Files.size(file) > VALUE_FILE_BYTES_MAX) {
                throw Failure.of("%s is not a readable file of at most 64 KiB".formatted(file));
            }
            return text(file).replaceFirst("[\r\n]+\\z", "");
        } catch (IOException | InvalidPathException | Failure e) {
            throw Failure.of("the value of %s is missing".formatted(name), e);
        }
    }

    /// SmallRye Config reads both `$$` and `\$` as a dollar sign. Backslashes before one therefore become the default
    /// of a setting that does not exist.
    private static String literal(String text) {
        return text.replace("$", "$$").replaceAll("\\\\++(?=\\$)", "\\${hotfleet-unset:$0}");
    }

    /// Windows editors and PowerShell begin a file with a byte order mark, and may write UTF-16.
    private static String text(Path file) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            boolean wide = bytes.length > 1 && bytes[0] == (byte) 0xFF && bytes[1] == (byte) 0xFE;
            return new String(bytes, wide ? UTF_16 : UTF_8).replaceFirst("^\uFEFF", "");
        } catch (IOException e) {
            throw Failure.of("the user %s cannot read %s".formatted(System.getProperty("user.name"), file));
        }
    }
}
