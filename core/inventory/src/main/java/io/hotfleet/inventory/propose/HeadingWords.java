package io.hotfleet.inventory.propose;

import java.util.Locale;
import java.util.regex.Pattern;

/// The words of a heading. They never make a column readable: they only sharpen or dismiss what its cells suggest.
public final class HeadingWords {
    private static final Pattern BOUNDARY =
            Pattern.compile("[^\\p{L}]+|(?<=\\p{Ll})(?=\\p{Lu})|(?<=\\p{Lu}{2})(?=\\p{Lu}\\p{Ll}{2})");

    /// Past events, and work other than patching.
    static final Pattern OF_OTHER_WORK = beginning(
            "last letzt derni created modified updated seen uptime backup .*sicherung veeam snapshot business office opening"
                    + " support sla$ scan sync monitor agent client sensor antivir av$ edr$ defender firewall bitlocker encrypt"
                    + " warrant garantie contract billing licen lizenz activation tools rpo$ rto$ retention logon login");

    /// Where a server is, and whose it is.
    static final Pattern OF_PLACES = beginning(
            "vmware vsphere vcenter esx host hypervisor storage datastore folder path ou$ distinguished resource network"
                    + " location site data.?cent standort country land$ city rack owner contact vendor manufact hersteller model fqdn dns$");

    private HeadingWords() {}

    /// Whether the column is about where a server is, or about other work than patching.
    public static boolean areOfPlacesOrOtherWork(String heading) {
        String words = of(ColumnCells.shortened(heading));
        return OF_PLACES.matcher(words).find() || OF_OTHER_WORK.matcher(words).find() || words.contains("cluster");
    }

    /// In lower case and separated by spaces: `StartHour` is `start hour`.
    static String of(String heading) {
        return BOUNDARY.matcher(heading).replaceAll(" ").strip().toLowerCase(Locale.ROOT);
    }

    /// Finds a word with one of these beginnings. `$` ends a whole word, and `.*` lets a compound precede it.
    static Pattern beginning(String beginnings) {
        return Pattern.compile("(?:^| )(?:"
                + beginnings.replace(' ', '|').replace("$", "(?!\\S)").replace(".*", "\\S*") + ")");
    }
}
