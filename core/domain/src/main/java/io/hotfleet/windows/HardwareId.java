package io.hotfleet.windows;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The SMBIOS id of a machine, as far as it identifies one.
public final class HardwareId {
    /// What makers leave in the firmware, beside ids of one digit alone.
    private static final Set<String> PLACEHOLDERS = Set.of(
            "03000200-0400-0500-0006-000700080009",
            "00020003-0004-0005-0006-000700080009",
            "to be filled by o.e.m.",
            "default string",
            "not settable",
            "not specified",
            "none",
            "n/a");
    private static final Pattern ID = Pattern.compile("\\{?([0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12})}?");

    private HardwareId() {}

    /// The one spelling of an id: tools differ in case and braces. Anything else stays as it was told.
    public static String spelt(String told) {
        Matcher id = ID.matcher(told.strip());
        return id.matches() ? id.group(1).toUpperCase(Locale.ROOT) : told.strip();
    }

    /// Whether many machines tell this id, so that it says nothing of who one is.
    public static boolean identifiesNothing(String told) {
        String lower = spelt(told).toLowerCase(Locale.ROOT);
        String digits = lower.replace("-", "");
        return PLACEHOLDERS.contains(lower) || digits.chars().distinct().count() == 1;
    }
}
