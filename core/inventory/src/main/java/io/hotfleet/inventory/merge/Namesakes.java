package io.hotfleet.inventory.merge;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Rows with one name and two DNS domains are different servers, and each is named with its domain. All other rows keep
/// their names.
///
/// The second row may be in another sheet or file, so one reading finds such names, and the next one qualifies them.
@NullMarked
public final class Namesakes {
    private final Set<String> known;

    /// The first domain of each name in one file.
    private final Map<String, String> domains = new HashMap<>();

    private final Set<String> found = new HashSet<>();

    /// @param known what [#among] has found in an earlier reading
    Namesakes(Set<String> known) {
        this.known = known;
    }

    /// The name of a row's server.
    ///
    /// @param domain in lower case. A NetBIOS name proves no difference, because it may stand for any DNS domain
    public String identified(String name, String domain) {
        if (name.isEmpty() || name.contains(".") || !domain.contains(".")) {
            return name;
        }
        String key = NameIndex.lower(name);
        if (known.contains(key)) {
            return name + "." + domain;
        }
        add(key, domain);
        return name;
    }

    private void add(String key, String domain) {
        if (!domains.computeIfAbsent(key, absent -> domain).equals(domain)) {
            found.add(key);
        }
    }

    /// The names, in lower case, that have several domains and were not yet qualified.
    public static Set<String> among(List<InventoryFile> files) {
        Namesakes all = new Namesakes(Set.of());
        for (InventoryFile file : files) {
            all.found.addAll(file.namesakes().found);
            file.namesakes().domains.forEach(all::add);
        }
        return all.found;
    }
}
