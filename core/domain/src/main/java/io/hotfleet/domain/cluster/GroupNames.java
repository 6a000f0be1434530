package io.hotfleet.domain.cluster;

import io.hotfleet.windows.HostName;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;

/// The names of groups that belong to something else, such as `sql.Sales-DB` for "Sales DB" of `sql`. They are spelled
/// like machines, so a character of another script is written as its code, such as `_x4f1a`.
@NullMarked
public final class GroupNames {
    /// The owner of the groups that keep the servers of a doubtful cluster apart. They are no known service.
    public static final String DOUBTFUL_CLUSTER = "doubtful-cluster";

    /// The owners of the groups that tables propose, and of those that a column of partners states.
    public static final String POOL = "pool";

    public static final String APPLICATION = "app";
    public static final String NAMES = "names";
    public static final String PARTNERS = "partners";

    /// The group that keeps the controllers and the machines with doubtful names apart.
    public static final String NAMED_LIKE_CONTROLLERS = "named-like-controllers";

    private static final int CHARS_MAX = 255;
    private static final int HEX = 16;
    private static final int ASCII = 128;
    private static final Pattern CODE = Pattern.compile("_x([0-9a-f]{4})");
    private static final Pattern WITH_CHECKSUM = Pattern.compile("(.+)\\.[0-9a-f]{8}");

    private GroupNames() {}

    public static String of(String owner, String part) {
        StringBuilder spelling = new StringBuilder(owner).append('.');
        for (int i = 0; i < part.length(); i++) {
            char unit = part.charAt(i);
            if (unit < ASCII && Character.isLetterOrDigit(unit)) {
                spelling.append(unit);
            } else {
                spelling.append(spelled(unit));
            }
        }
        String name = spelling.toString();
        if (name.length() <= CHARS_MAX) {
            return name;
        }
        // Codes make a name much longer, so two names could differ only in what is cut off.
        String ending = CODE.matcher(name).find() ? "-" + Integer.toHexString(name.hashCode()) : "";
        return name.substring(0, CHARS_MAX - ending.length()) + ending;
    }

    /// Tells apart the sources that give the same name, and is the same in every table.
    public static String checksum(String source) {
        CRC32 checksum = new CRC32();
        checksum.update(source.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    public static String withChecksum(String name, String checksum) {
        return name.substring(0, Math.min(name.length(), CHARS_MAX - checksum.length() - 1)) + "." + checksum;
    }

    /// The name for which this one stands in, because another group has it; empty if it has no [#checksum].
    public static Optional<String> withoutChecksum(String name) {
        Matcher parts = WITH_CHECKSUM.matcher(name);
        return isOfTable(name) && parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
    }

    /// Whether other cells could give the same name, because a hyphen stands for any punctuation. Similar names of
    /// servers are spelled as they are.
    public static boolean isAmbiguous(String name) {
        return !name.startsWith(NAMES + ".") && name.lastIndexOf('-') > name.indexOf('.');
    }

    public static boolean isOfDoubtfulCluster(String name) {
        return name.startsWith(DOUBTFUL_CLUSTER + ".");
    }

    /// Whether the group only keeps servers apart that may belong together, and so is no known service.
    public static boolean isPrecaution(String name) {
        return isOfDoubtfulCluster(name) || name.equals(NAMED_LIKE_CONTROLLERS);
    }

    /// Whether the name is that of a group which tables propose.
    public static boolean isOfProposal(String name) {
        return Stream.of(POOL, APPLICATION, NAMES).anyMatch(owner -> name.startsWith(owner + "."));
    }

    /// Whether a table may make a group of this name whenever it is read.
    public static boolean isOfTable(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.equals(NAMED_LIKE_CONTROLLERS)
                || Stream.of(POOL, APPLICATION, NAMES, PARTNERS, DOUBTFUL_CLUSTER)
                        .anyMatch(owner -> lower.startsWith(owner + "."));
    }

    /// With the characters in place of their codes.
    public static String readable(String name) {
        return CODE.matcher(name).replaceAll(code -> {
            char unit = (char) Integer.parseInt(code.group(1), HEX);
            return spelled(unit).equals(code.group()) ? String.valueOf(unit) : code.group();
        });
    }

    private static String spelled(char unit) {
        if (HostName.isValid("a" + unit)) {
            return String.valueOf(unit);
        }
        int type = Character.getType(unit);
        boolean isText = Character.isLetterOrDigit(unit)
                || Character.isSurrogate(unit)
                || type == Character.NON_SPACING_MARK
                || type == Character.COMBINING_SPACING_MARK;
        return isText ? "_x%04x".formatted((int) unit) : "-";
    }
}
