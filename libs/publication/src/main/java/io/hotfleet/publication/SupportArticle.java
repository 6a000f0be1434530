package io.hotfleet.publication;

import io.hotfleet.domain.InvalidInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/// Microsoft's page about one update: its table "Install this update" tells through which channels it comes.
///
/// The channels are names, which are the same in every language; only yes and no are translated.
final class SupportArticle {
    private static final Pattern KB = Pattern.compile("KB ?([0-9]{7,8})");
    private static final Set<String> YES = Set.of("yes", "ja", "oui", "sí", "sì", "sim");
    private static final Set<String> NO = Set.of("no", "nein", "non", "não");
    /// In the catalogue's order.
    private static final List<Channel> CHANNELS = List.of(
            new Channel("WINDOWS_UPDATE", Pattern.compile("Windows Update(?! for Business).*")),
            new Channel("WSUS", Pattern.compile(".*Server Update Services.*")),
            new Channel("CATALOG", Pattern.compile(".*Update.Catalog.*")));

    private SupportArticle() {}

    /// @param row what the first cell of its row says
    private record Channel(String name, Pattern row) {}

    static boolean isOne(Document page) {
        return CHANNELS.stream().allMatch(channel -> row(page, channel) != null);
    }

    static Publication read(String name, Document page) {
        Element heading = page.selectFirst("h1");
        Matcher kb = KB.matcher((heading == null ? "" : heading.text()) + " " + page.title());
        if (!kb.find()) {
            throw new InvalidInput("", name + " does not name a KB; save the whole page, with its title");
        }
        List<String> channels = new ArrayList<>();
        for (Channel channel : CHANNELS) {
            if (isAvailable(name, row(page, channel))) {
                channels.add(channel.name());
            }
        }
        String title = "channels of KB" + kb.group(1);
        return new Publication(
                name,
                title,
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>(),
                Map.of("KB" + kb.group(1), channels),
                PublishedCves.NONE);
    }

    private static boolean isAvailable(String name, Element row) {
        String answer = row.child(1).text().strip().toLowerCase(Locale.ROOT);
        if (!YES.contains(answer) && !NO.contains(answer)) {
            throw new InvalidInput(
                    "",
                    "%s: '%s' next to %s is not recognised as yes or no; save the page in English"
                            .formatted(name, row.child(1).text(), row.child(0).text()));
        }
        return YES.contains(answer);
    }

    /// Null if the page has none.
    private static Element row(Document page, Channel channel) {
        return page.select("table tr").stream()
                .filter(row -> row.select("> td").size() > 1)
                .filter(row -> channel.row()
                        .matcher(row.child(0).text().replace('\u00a0', ' ').strip())
                        .matches())
                .findFirst()
                .orElse(null);
    }
}
