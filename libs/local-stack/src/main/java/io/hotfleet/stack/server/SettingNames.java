package io.hotfleet.stack.server;

import io.hotfleet.domain.Spelling;
import io.hotfleet.stack.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Finds misspelt names, which the services ignore. The known ones come from the generated reference, which every
/// installation includes.
public final class SettingNames {
    private static final Pattern NAME = Pattern.compile("`(hotfleet\\.[\\w.-]+)`");

    private SettingNames() {}

    /// One warning for each name below `hotfleet` that no service has. Without the reference there are none.
    public static List<String> warnings(Path checkout, Collection<String> names) {
        Set<String> known = new TreeSet<>();
        try {
            for (Service service : Service.values()) {
                NAME.matcher(Files.readString(checkout.resolve("docs/settings/" + service.module() + ".md")))
                        .results()
                        .forEach(found -> known.add(found.group(1)));
            }
        } catch (IOException e) {
            return List.of();
        }
        return names.stream()
                .filter(name -> name.startsWith("hotfleet."))
                .filter(name ->
                        known.stream().noneMatch(one -> name.matches(one.replace("NAME", ".+") + "(\\[\\d+])?")))
                .sorted()
                .map(name -> "no service has the setting " + name
                        + Spelling.nearest(name, known)
                                .map("; did you mean %s?"::formatted)
                                .orElse(""))
                .toList();
    }
}
