package io.hotfleet.inventory.read;

import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.windows.HostName;
import java.util.regex.Pattern;

/// A machine's name in a table or a list.
public final class NameCell {
    private static final Pattern RANGE = Pattern.compile(".*[0-9]\\.\\..*[0-9]|(\\D.*\\D)[0-9]+-\\1[0-9]+");

    private NameCell() {}

    /// Without the `DOMAIN\` before it, the `$` of its account, or the dot that ends an absolute DNS name.
    public static String of(String cell) {
        String name = cell.substring(cell.lastIndexOf('\\') + 1);
        boolean suffixed = name.endsWith("$") || (name.endsWith(".") && !name.endsWith(".."));
        return suffixed ? name.substring(0, name.length() - 1) : name;
    }

    /// What to write in place of a name that is not valid.
    static String accepted(String name) {
        if (InventoryFile.isAddress(name)) {
            return "a name, because an IP address does not identify a machine";
        }
        return PlainText.isCut(name) ? Row.WHOLE_NAME : HostName.ACCEPTED;
    }

    /// Such as `web01..05` or `web01-web05`. The first test saves most names the regular expression.
    static boolean looksLikeRange(String name) {
        int middle = name.length() / 2;
        boolean repeatsItsBeginning = name.startsWith("-", middle) && name.regionMatches(0, name, middle + 1, 2);
        return (repeatsItsBeginning || name.contains(".."))
                && RANGE.matcher(name).matches();
    }

    /// Format-Table ends a name that it has cut off with dots.
    public static boolean isValid(String name) {
        return HostName.isValid(name) && !InventoryFile.isAddress(name) && !name.endsWith("..");
    }
}
