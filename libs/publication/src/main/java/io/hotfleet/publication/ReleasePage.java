package io.hotfleet.publication;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.domain.catalog.OtherUpdate.UpdateKind;
import io.hotfleet.publication.PublishedUpdate.Kind;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/// The pages "Windows Server release information" and "Windows 11 release information" with their hotpatch calendars.
///
/// Cells are told by what they hold, not by their headings, which are translated, and have changed: a KB, a build, a
/// date, and the month with its letter (`2026-11 B`; `2026.11 B *` in a calendar).
final class ReleasePage {
    private static final Pattern KB = Pattern.compile("KB ?([0-9]{7,8})");
    private static final Pattern BUILD = Pattern.compile("([0-9]{5})\\.([0-9]{1,6})");

    /// Forms in which day and month cannot be taken for each other.
    private static final Pattern DATE =
            Pattern.compile("[0-9]{4}([-/.])[0-9]{1,2}\\1[0-9]{1,2}|[0-9]{1,2}\\.[0-9]{1,2}\\.[0-9]{4}");

    private static final Pattern UPDATE = Pattern.compile("([0-9]{4})[-.]([0-9]{2}) (OOB|[A-E])\\b.*");
    private static final String FIRST_WEEK = "A";
    private static final String MONTHLY = "B";
    private static final String OUT_OF_BAND = "OOB";
    private static final String SERVER_TITLE = "Windows Server release information";
    private static final String CLIENT_TITLE = "Windows 11 release information";

    private final Document page;
    private final boolean server;
    private final String title;
    private final Map<String, PublishedUpdate> updates = new LinkedHashMap<>();
    private final Map<String, OtherUpdate> previews = new LinkedHashMap<>();
    private final TreeMap<String, Integer> passedOver = new TreeMap<>();

    private ReleasePage(Document page, boolean server) {
        this.page = page;
        this.server = server;
        this.title = server ? SERVER_TITLE : CLIENT_TITLE;
    }

    /// Whether a release with this `source` was added from one of the pages.
    static boolean isSourceOf(String source) {
        return source.startsWith(SERVER_TITLE) || source.startsWith(CLIENT_TITLE);
    }

    static Publication read(String name, Document page) {
        ReleasePage read = new ReleasePage(page, isServer(name, page));
        page.select("table tr").forEach(read::row);
        if (read.updates.isEmpty()) {
            throw new InvalidInput(
                    "",
                    name + " has no table of builds and KBs; import the saved page"
                            + " \"Windows Server release information\" or \"Windows 11 release information\", or the support article"
                            + " of an update");
        }
        return new Publication(
                name,
                read.title,
                List.copyOf(read.updates.values()),
                List.of(),
                List.copyOf(read.previews.values()),
                read.passedOver,
                Map.of(),
                PublishedCves.NONE);
    }

    /// Build 26100 is Windows Server 2025 on one page and Windows 11 24H2 on the other.
    private static boolean isServer(String name, Document page) {
        Element canonical = page.selectFirst("link[rel=canonical]");
        Element heading = page.selectFirst("h1");
        String told = ((canonical == null ? "" : canonical.attr("href")) + " " + page.title() + " "
                        + (heading == null ? "" : heading.text()))
                .toLowerCase(Locale.ROOT)
                .replace('-', ' ');
        boolean ofServer = told.contains("windows server");
        if (ofServer == (told.contains("windows 11") || told.contains("windows11"))) {
            throw new InvalidInput(
                    "",
                    name + " names neither Windows Server nor Windows 11 in its title;"
                            + " save the whole page, with its title. The only other XML that can be imported is a CVRF document");
        }
        return ofServer;
    }

    private void row(Element row) {
        List<String> cells = new ArrayList<>();
        row.select("> td")
                .forEach(cell -> cells.add(cell.text().replace('\u00a0', ' ').strip()));
        Matcher build = first(cells, BUILD);
        Matcher update = first(cells, UPDATE);
        if (build == null || update == null) {
            return;
        }
        Matcher kb = first(cells, KB);
        Matcher date = first(cells, DATE);
        String letter = update.group(3);
        String product = WindowsLine.product(Integer.parseInt(build.group(1)), server);
        if (product == null) {
            passOver("of other versions");
        } else if (kb == null || date == null) {
            passOver(
                    kb == null
                            ? "without KB or date"
                            : "without a date such as 2026-11-10 or 10.11.2026 (KB" + kb.group(1) + ")");
        } else if (letter.equals(FIRST_WEEK)) {
            passOver("first releases of a version");
        } else {
            add(cells, product, "KB" + kb.group(1), date.group());
        }
    }

    private void add(List<String> cells, String product, String kb, String date) {
        Matcher update = first(cells, UPDATE);
        Matcher build = first(cells, BUILD);
        Kind kind = kind(cells, update.group(3).equals(OUT_OF_BAND));
        try {
            PublishedUpdate told = new PublishedUpdate(
                    product,
                    YearMonth.of(Integer.parseInt(update.group(1)), Integer.parseInt(update.group(2))),
                    day(date),
                    kind,
                    kb,
                    WindowsLine.firstBuild(product),
                    Integer.parseInt(build.group(2)),
                    title);
            if (update.group(3).equals(MONTHLY) || update.group(3).equals(OUT_OF_BAND)) {
                updates.merge(product + " " + kb, told, ReleasePage::moreTelling);
            } else {
                previews.put(
                        kb,
                        new OtherUpdate(
                                kb,
                                UpdateKind.PREVIEW,
                                product,
                                told.date(),
                                told.build(),
                                told.revision(),
                                "secondary",
                                title));
            }
        } catch (DateTimeException e) {
            passOver("with an invalid date");
        }
    }

    private static LocalDate day(String text) {
        List<Integer> told =
                Stream.of(text.split("[-/.]")).map(Integer::valueOf).toList();
        List<Integer> parts = told.getFirst() > told.getLast() ? told : told.reversed();
        return LocalDate.of(parts.get(0), parts.get(1), parts.get(2));
    }

    /// Only the rows of a calendar tell whether it is a baseline or a hotpatch.
    private static Kind kind(List<String> cells, boolean outOfBand) {
        for (String cell : cells) {
            String word = cell.toLowerCase(Locale.ROOT);
            if (word.startsWith("hotpatch")) {
                return outOfBand ? Kind.OUT_OF_BAND_HOTPATCH : Kind.HOTPATCH;
            }
            if (word.startsWith("baseline") && !outOfBand) {
                return Kind.BASELINE;
            }
        }
        return outOfBand ? Kind.OUT_OF_BAND : Kind.MONTHLY;
    }

    private static PublishedUpdate moreTelling(PublishedUpdate one, PublishedUpdate other) {
        return one.kind() == Kind.MONTHLY || one.kind() == Kind.OUT_OF_BAND ? other : one;
    }

    private static Matcher first(List<String> cells, Pattern pattern) {
        return cells.stream()
                .map(pattern::matcher)
                .filter(Matcher::matches)
                .findFirst()
                .orElse(null);
    }

    private void passOver(String what) {
        passedOver.merge(what, 1, Integer::sum);
    }
}
