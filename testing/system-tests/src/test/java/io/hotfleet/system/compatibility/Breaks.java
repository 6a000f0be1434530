package io.hotfleet.system.compatibility;

import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/// The differences from the newest release's interfaces for which the changelog has an upgrade step.
record Breaks(List<Pattern> announced) {
    private static final String STEP = "step: ";

    static Breaks ofCheckout() throws IOException {
        return of(
                Files.readAllLines(Release.FOLDER.resolve("breaks.txt")),
                Files.readString(Cli.ROOT.resolve("CHANGELOG.md")));
    }

    /// @param listed the lines of `breaks.txt`
    static Breaks of(List<String> listed, String changelog) {
        String steps = upgradeSteps(changelog);
        List<Pattern> announced = new ArrayList<>();
        boolean hasStep = false;
        for (String line : listed) {
            if (line.startsWith(STEP)) {
                hasStep = steps.contains(line.substring(STEP.length()));
            } else if (hasStep && !line.isBlank() && !line.startsWith("#")) {
                announced.add(Release.wildcard(line));
            }
        }
        return new Breaks(announced);
    }

    private static String upgradeSteps(String changelog) {
        String newestVersion = changelog.split("(?m)^## ", -1)[1];
        return Pattern.compile("(?ms)^### Upgrade steps$(.*?)(?=^### |\\z)")
                .matcher(newestVersion)
                .results()
                .map(section -> section.group(1))
                .findFirst()
                .orElse("");
    }

    List<String> withoutStep(Collection<String> differences) {
        return Release.unmatched(differences, announced);
    }
}
