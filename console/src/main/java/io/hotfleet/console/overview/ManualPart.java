package io.hotfleet.console.overview;

import java.net.URI;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A part of the manual with its pages. The list in `docs/README.md` defines their order, here and in the MkDocs site.
@NullMarked
record ManualPart(String title, List<Entry> entries) {
    private static final String CONTENTS = "README.md";
    private static final Pattern ENTRY = Pattern.compile("(?m)^- \\[(.+?)]\\((.+?)\\)");

    record Entry(String title, String file) {}

    static List<ManualPart> all() {
        return Stream.of(ManualFiles.markdown(CONTENTS).orElseThrow().split("\n## "))
                .skip(1)
                .map(part -> new ManualPart(
                        part.lines().findFirst().orElseThrow(),
                        ENTRY.matcher(part)
                                .results()
                                .map(entry -> new Entry(
                                        entry.group(1), ManualFiles.target(CONTENTS, URI.create(entry.group(2)))))
                                .toList()))
                .toList();
    }

    public boolean has(String file) {
        return entries.stream().anyMatch(entry -> entry.file().equals(file));
    }
}
