package io.hotfleet.inventory.fact;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// What a server's roles, or a remark about it, say about whether it is a domain controller.
@NullMarked
public final class ControllerWords {

    private static final int TEXT_CHARS_MAX = 1_000;
    private static final Pattern CLAUSES = Pattern.compile("[,;:/|()+&]|\\. | - ");
    private static final Pattern WORDS = Pattern.compile("[^\\p{L}]+");

    /// Words before the title only qualify it. Most words after it make it something else, such as a backup.
    private static final Pattern TITLE = Pattern.compile("(\\S+ ){0,3}"
            + "(domain[ -]?controller|dom(ä|ae)nen-?controller|contr[oô]leur de domaine|controlador de dom[ií]nio)"
            + "( #?[0-9]+| principal| secondaire| prim[aá]rio| secund[aá]rio| (for|in|at|of|and|für|und) .*)?\\.?");

    /// These put the title in the past or the future, or give it to another server.
    private static final Set<String> DISTANCING = words("no not non never former formerly ex was demoted future planned"
            + " be needs requires uses depends for of to on from with after before kein nicht ehemaliger braucht"
            + " benötigt für vom zum nach vor ancien pas du");

    private static final Set<String> OF_DIRECTORY = words("ad adds directory domain domaine domäne dns dhcp ldap"
            + " kerberos fsmo pdc gc catalog identity authentication verzeichnisdienst annuaire");

    private static final Set<String> UNSPECIFIC = words("infra infrastructure infrastruktur core it server servers"
            + " services windows network prod production primary secondary replica tier critical");

    private ControllerWords() {}

    /// Whether the text calls its server one, as "Berlin Domain Controller" does.
    public static boolean nameController(String text) {
        // This runs for each cell of a column of unique values.
        if ((!text.contains("ontr") && !text.contains("ONTR")) || text.length() > TEXT_CHARS_MAX) {
            return false;
        }
        return CLAUSES.splitAsStream(text.toLowerCase(Locale.ROOT))
                .map(String::strip)
                .anyMatch(ControllerWords::isTitle);
    }

    private static boolean isTitle(String clause) {
        return TITLE.matcher(clause).matches()
                && WORDS.splitAsStream(clause)
                        .takeWhile(word -> !word.startsWith("dom"))
                        .noneMatch(DISTANCING::contains);
    }

    /// Whether a domain controller could be described like this: by a service of the directory, or by nothing specific.
    public static boolean fitController(String text) {
        List<String> words = WORDS.splitAsStream(text.toLowerCase(Locale.ROOT))
                .filter(word -> !word.isEmpty())
                .toList();
        return words.stream().anyMatch(OF_DIRECTORY::contains) || UNSPECIFIC.containsAll(words);
    }

    private static Set<String> words(String words) {
        return Set.of(words.split(" ", -1));
    }
}
