package io.hotfleet.domain.catalog;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.YearMonth;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All releases and their known issues at one moment. Immutable; a key is (product, KB).
///
/// `windows-server-2022` has no release history of its own: it sees the baselines and cumulative updates
/// of the Azure Edition, under the rows' own product name, and is offered nothing else of it. The out-of-band
/// cumulative updates are only recognised on its machines, like previews.
public final class Catalogue {
    private static final Comparator<Release> BY_KEY =
            Comparator.comparing(Release::product).thenComparing(Release::month).thenComparing(Release::kb);

    private final Map<String, Map<String, Release>> rows;
    private final List<KnownIssue> knownIssues;
    private final Map<String, OtherUpdate> otherUpdates;
    private final Vulnerabilities vulnerabilities;
    private final TreeMap<String, ReleaseHistory> histories = new TreeMap<>();

    /// Every simulated fleet needs them for all products, and a stress test has thousands of fleets.
    private final Map<String, List<Release>> withPreviews = new ConcurrentHashMap<>();

    private Catalogue(
            Map<String, Map<String, Release>> rows,
            List<KnownIssue> knownIssues,
            Map<String, OtherUpdate> otherUpdates,
            Vulnerabilities vulnerabilities) {
        this.vulnerabilities = vulnerabilities;
        this.otherUpdates = otherUpdates;
        this.knownIssues = knownIssues;
        this.rows = rows;
        rows.forEach((product, own) -> histories.put(product, new ReleaseHistory(own.values())));
        if (rows.containsKey(SharedHistory.SERVING)) {
            histories.put(SharedHistory.SERVED, new ReleaseHistory(SharedHistory.seen(rows)));
        }
    }

    /// A catalogue without known issues.
    public static Catalogue of(Collection<Release> releases) {
        return new Catalogue(Map.of(), List.of(), Map.of(), Vulnerabilities.NONE).overlaid(releases);
    }

    /// The same catalogue with further rows; a row replaces the one of the same product and KB.
    public Catalogue overlaid(Collection<Release> releases) {
        if (releases.isEmpty()) {
            return this;
        }
        Map<String, Map<String, Release>> merged = new TreeMap<>();
        rows.forEach((product, own) -> merged.put(product, new LinkedHashMap<>(own)));
        for (Release release : releases) {
            merged.computeIfAbsent(release.product(), unused -> new LinkedHashMap<>())
                    .put(release.kb(), release);
        }
        return new Catalogue(merged, knownIssues, otherUpdates, vulnerabilities);
    }

    /// The same releases with these known issues in place of the present ones.
    public Catalogue withKnownIssues(List<KnownIssue> issues) {
        return new Catalogue(rows, List.copyOf(issues), otherUpdates, vulnerabilities);
    }

    /// The same releases with these previews and neutral updates in place of the present ones.
    public Catalogue withOtherUpdates(List<OtherUpdate> updates) {
        Map<String, OtherUpdate> byKb = new LinkedHashMap<>();
        updates.forEach(update -> byKb.put(update.kb(), update));
        return new Catalogue(rows, knownIssues, byKb, vulnerabilities);
    }

    public Catalogue with(Vulnerabilities known) {
        return new Catalogue(rows, knownIssues, otherUpdates, known);
    }

    public Vulnerabilities vulnerabilities() {
        return vulnerabilities;
    }

    public List<OtherUpdate> otherUpdates() {
        return List.copyOf(otherUpdates.values());
    }

    public Optional<OtherUpdate> otherUpdate(String kb) {
        return Optional.ofNullable(otherUpdates.get(kb));
    }

    /// The security updates of .NET Framework for a product, oldest first. Each contains the earlier ones. Microsoft
    /// publishes a KB for each version of the framework, and the one with the highest number stands for its day.
    public List<OtherUpdate> dotNetUpdates(String product) {
        Map<Instant, OtherUpdate> byRelease = new TreeMap<>();
        otherUpdates.values().stream()
                .filter(update -> update.secures(product) && isNeutral(update.kb()))
                .sorted(Comparator.comparing(OtherUpdate::kb))
                .forEach(update -> byRelease.put(update.appears(), update));
        return List.copyOf(byRelease.values());
    }

    /// Whether the update is listed as having no effect on the track, like one for .NET or the servicing stack.
    public boolean isNeutral(String kb) {
        return otherUpdates.containsKey(kb)
                && !isPreview(kb)
                && rows.values().stream().noneMatch(own -> own.containsKey(kb));
    }

    public boolean isPreview(String kb) {
        OtherUpdate update = otherUpdates.get(kb);
        return update != null && update.kind() == OtherUpdate.UpdateKind.PREVIEW;
    }

    /// Everything that a machine's build can stand for, in the order of [#releases]. Previews are never offered, so
    /// only code that recognises installed updates needs them.
    public List<Release> releasesAndPreviews(String product) {
        return histories.containsKey(product)
                ? withPreviews.computeIfAbsent(product, this::listWithPreviews)
                : listWithPreviews(product);
    }

    private List<Release> listWithPreviews(String product) {
        Stream<Release> previews = Stream.concat(
                        otherUpdates.keySet().stream(),
                        outOfBand(SharedHistory.calendarOf(product)).stream().map(Release::kb))
                .distinct()
                .filter(kb -> history(product).find(kb) == null)
                .flatMap(kb -> recognised(product, kb).stream());
        return Stream.concat(releases(product).stream(), previews)
                .sorted(ReleaseHistory.IN_TIME)
                .toList();
    }

    /// An update that machines of the product can have, although it is not among the product's releases.
    private Optional<Release> recognised(String product, String kb) {
        return Optional.ofNullable(history(SharedHistory.calendarOf(product)).find(kb))
                .filter(shared -> !shared.patchesInMemory())
                .or(() -> preview(product, kb));
    }

    private Optional<Release> preview(String product, String kb) {
        OtherUpdate update = otherUpdates.get(kb);
        if (!isPreview(kb) || !SharedHistory.calendarOf(product).equals(update.product())) {
            return Optional.empty();
        }
        return Optional.of(update.asRelease(baselines(product).reversed().stream()
                .filter(baseline -> !baseline.releaseDate().isAfter(update.releaseDate()))
                .map(Release::kb)
                .findFirst()
                .orElse(null)));
    }

    public List<KnownIssue> knownIssues() {
        return knownIssues;
    }

    /// The known issues of one release of a product.
    public Stream<KnownIssue> knownIssues(String product, String kb) {
        return knownIssues.stream()
                .filter(issue -> issue.kb().equals(kb) && issue.product().equals(product));
    }

    /// Every row once, under its own product, in order of product, month and KB.
    public List<Release> rows() {
        return rows.values().stream()
                .flatMap(own -> own.values().stream())
                .sorted(BY_KEY)
                .toList();
    }

    /// Products with releases to see, in order of name.
    public List<String> products() {
        return List.copyOf(histories.keySet());
    }

    /// A product's releases in order of appearance and KB; those without a date come last.
    public List<Release> releases(String product) {
        return history(product).all();
    }

    /// A release or a preview.
    public Optional<Release> find(String product, String kb) {
        Release release = history(product).find(kb);
        return release == null ? recognised(product, kb) : Optional.of(release);
    }

    /// The baselines that have a date, in order of appearance.
    public List<Release> baselines(String product) {
        return history(product).baselines();
    }

    /// The out-of-band releases that have a date, in order of appearance.
    public List<Release> outOfBand(String product) {
        return history(product).outOfBand();
    }

    /// A month's one regular offer: a baseline suppresses the others; of two rows of a kind the later one holds.
    public RegularOffer regular(String product, YearMonth month) {
        return history(product).offers().getOrDefault(month, RegularOffer.NOTHING);
    }

    /// Whether a month has a regular release of the product, with or without a date.
    public boolean covers(String product, YearMonth month) {
        return releases(product).stream()
                .anyMatch(release -> release.month().equals(month) && release.kind() != Release.Kind.OUT_OF_BAND);
    }

    /// The first month with a regular release that has a date.
    public Optional<YearMonth> firstMonth(String product) {
        return history(product).offers().keySet().stream().findFirst();
    }

    /// The last month with a regular release that has a date.
    /// An out-of-band release alone does not make a month known.
    public Optional<YearMonth> newestMonth(String product) {
        return Optional.ofNullable(history(product).offers().lastEntry()).map(Map.Entry::getKey);
    }

    /// `sha256:` and the hash of all rows that the products see.
    /// Only what decides something is hashed: notes and sources are not.
    public String sha256(Collection<String> products) {
        TreeSet<String> lines = new TreeSet<>();
        for (String product : products) {
            releases(product).forEach(release -> lines.add(canonical(release)));
        }
        MessageDigest digest = digest();
        lines.forEach(line -> digest.update(line.getBytes(StandardCharsets.UTF_8)));
        return "sha256:" + HexFormat.of().formatHex(digest.digest());
    }

    /// Whether two rows differ at most in confidence, source and note.
    public static boolean decideAlike(Release one, Release other) {
        return canonical(one).equals(canonical(other));
    }

    private ReleaseHistory history(String product) {
        return histories.getOrDefault(product, ReleaseHistory.EMPTY);
    }

    private static String canonical(Release r) {
        String channels = r.channels() == null ? "" : "|" + Channel.text(r.channels());
        return Stream.of(
                        r.product(),
                        r.month(),
                        r.releaseDate(),
                        r.kb(),
                        r.kind(),
                        r.build(),
                        r.revision(),
                        r.planned(),
                        r.restart(),
                        r.track(),
                        r.baseline())
                .map(field -> field == null ? "" : field.toString())
                .collect(Collectors.joining("|", "", channels + "\n"));
    }

    private static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
