package io.hotfleet.planner.policy;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.KnownIssue;
import io.hotfleet.domain.catalog.RegularOffer;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.ExtraWindows;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.policy.Offer.Dated;
import io.hotfleet.planner.policy.Offer.OutOfBand;
import io.hotfleet.planner.policy.Offer.Regular;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Everything about a fleet that no report changes: what it was told, and what the catalogue offers it.
public final class FleetPlan {
    private static final int DAYS_AFTER_PERIOD = 60;
    private static final int MINUTES_A_DAY = 1_440;
    private static final long[] NEVER_ANY = {};
    private static final Comparator<Offer> IN_TIME = Comparator.comparingLong(Offer::appears)
            .thenComparing(offer -> offer instanceof Regular ? 0 : 1)
            .thenComparing(offer -> offer.rows().getFirst().release().kb());

    private final FleetDefinition definition;
    private final Catalogue catalogue;
    private final Catalogue published;
    private final Blocks blocks;
    private final FreezeCalendar freezes;
    private final MaintenanceWindow hotpatchWindow;
    private final Map<String, List<Offer>> offers = new HashMap<>();
    private final Map<String, Map<String, Dated>> rows = new HashMap<>();
    private final Map<String, long[]> wakings = new HashMap<>();
    private final Map<String, long[]> newestChoices = new HashMap<>();
    private final Map<String, Offer> byRollout = new HashMap<>();
    private final Map<String, Map<String, Offer>> byKb = new HashMap<>();
    private final Map<String, Map<String, List<KnownIssue>>> issuesByKb = new HashMap<>();
    private final Map<String, Map<String, List<KnownIssue>>> issuesByFix = new HashMap<>();
    private final long start;
    private final long periodEnd;
    private final long[] monthEnds;

    public FleetPlan(FleetDefinition definition, Catalogue catalogue) {
        this(definition, catalogue, catalogue);
    }

    /// @param published the catalogue without the fleet's own rows, by which a live fleet sees that it has changed
    public FleetPlan(FleetDefinition definition, Catalogue catalogue, Catalogue published) {
        this(definition, catalogue, published, Blocks.NONE);
    }

    private FleetPlan(FleetDefinition definition, Catalogue catalogue, Catalogue published, Blocks blocks) {
        this.blocks = blocks;
        this.freezes = FreezeCalendar.of(definition.policy());
        this.hotpatchWindow = ExtraWindows.forHotpatches(definition.policy());
        this.definition = definition;
        this.catalogue = catalogue;
        this.published = published;
        this.start = definition.live() ? 0 : Minutes.firstOf(definition.from());
        this.periodEnd = definition.live()
                ? Minutes.NEVER
                : Minutes.firstOf(definition.to().plusMonths(1));
        this.monthEnds = months().stream()
                .mapToLong(month -> Minutes.firstOf(month.plusMonths(1)))
                .toArray();
        catalogue.knownIssues().forEach(this::index);
        for (String product : catalogue.products()) {
            offers.put(product, offersOf(product));
            rolloutOffers(product).forEach(offer -> byRollout.putIfAbsent(offer.rollout(), offer));
            Map<String, Offer> own = byKb.computeIfAbsent(product, unused -> new HashMap<>());
            offers(product).forEach(offer -> offer.rows()
                    .forEach(row -> own.put(row.release().kb(), offer)));
            rows.put(product, rowsOf(product));
            wakings.put(product, wakingsOf(product));
            newestChoices.put(product, newestChoicesOf(product));
        }
    }

    private void index(KnownIssue issue) {
        index(issuesByKb, issue.kb(), issue);
        if (definition.policy().avoidsKnownIssues() && issue.isConfirmedForRoles()) {
            issue.fixedBy().forEach(fix -> index(issuesByFix, fix, issue));
        }
    }

    private static void index(Map<String, Map<String, List<KnownIssue>>> byKb, String kb, KnownIssue issue) {
        byKb.computeIfAbsent(kb, absent -> new HashMap<>())
                .computeIfAbsent(issue.product(), absent -> new ArrayList<>())
                .add(issue);
    }

    public List<KnownIssue> issuesOf(String product, String kb) {
        return ofProduct(issuesByKb.get(kb), product);
    }

    /// Only those whose fix the policy gives to the machines that they concern.
    public List<KnownIssue> issuesFixedBy(String product, String kb) {
        return ofProduct(issuesByFix.get(kb), product);
    }

    private static List<KnownIssue> ofProduct(Map<String, List<KnownIssue>> issues, String product) {
        return issues == null ? List.of() : issues.getOrDefault(product, List.of());
    }

    static long minute(Release release) {
        return Minutes.of(release.appears());
    }

    /// The policy's window for hotpatches, parsed once; null if it has none.
    public MaintenanceWindow hotpatchWindow() {
        return hotpatchWindow;
    }

    public FreezeCalendar freezes() {
        return freezes;
    }

    public FleetDefinition definition() {
        return definition;
    }

    public Catalogue catalogue() {
        return catalogue;
    }

    public Catalogue published() {
        return published;
    }

    public Blocks blocks() {
        return blocks;
    }

    /// This plan under other blocks; itself if they are the same.
    public FleetPlan with(Blocks now) {
        return now.equals(blocks) ? this : new FleetPlan(definition, catalogue, published, now);
    }

    /// The baseline that a machine is left with when this hotpatch is uninstalled. Null if the KB is not a hotpatch or
    /// the catalogue lacks its baseline.
    public Release baselineUnder(String product, String kb) {
        Dated hotpatch = row(product, kb);
        Dated baseline = hotpatch == null || !hotpatch.release().patchesInMemory()
                ? null
                : row(product, hotpatch.release().baseline());
        return baseline == null ? null : baseline.release();
    }

    /// Whether machines of the product that have this update are to uninstall it.
    public boolean removes(String product, String kb) {
        return blocks.has(kb)
                && (isCumulative(product, kb) || baselineUnder(product, kb) != null)
                && blocks.undone().entrySet().stream()
                        .filter(undo -> undo.getValue().equals(kb))
                        .map(undo -> byRollout.get(undo.getKey()))
                        .anyMatch(offer -> offer != null && offer.product().equals(product) && offer.has(kb));
    }

    /// Whether it is a release that replaces files, as a cumulative update and a baseline do.
    public boolean isCumulative(String product, String kb) {
        Dated row = row(product, kb);
        return row != null && !row.release().patchesInMemory();
    }

    /// Whether a later release contains a cumulative update, or is a hotpatch for files that do.
    public boolean buildsOn(String product, String later, String cumulative) {
        Release baseline = baselineUnder(product, later);
        String files = baseline == null ? later : baseline.kb();
        return !cumulative.equals(later)
                && isCumulative(product, files)
                && (files.equals(cumulative)
                        || row(product, files).appears()
                                > row(product, cumulative).appears());
    }

    /// The first instant of the period; 0 for a live fleet.
    public long start() {
        return start;
    }

    /// The first instant after the period; NEVER for a live fleet.
    public long periodEnd() {
        return periodEnd;
    }

    /// When the clock of a rehearsal stops, whatever is left.
    public long end() {
        return definition.live() ? Minutes.NEVER : periodEnd + (long) DAYS_AFTER_PERIOD * MINUTES_A_DAY;
    }

    /// A product's offers in order of appearance: dated, within the period, and such as strategy and policy admit.
    public List<Offer> offers(String product) {
        return offers.getOrDefault(product, List.of());
    }

    /// Everything that can have a rollout: the offers, and the cumulative updates [Offer#apart].
    public Stream<Offer> rolloutOffers(String product) {
        return offers(product).stream().flatMap(offer -> Stream.concat(Stream.of(offer), offer.apart().stream()));
    }

    /// A dated release that the product sees, also one that is never offered; null if there is none.
    public Dated row(String product, String kb) {
        Map<String, Dated> own = rows.get(product);
        return own == null ? null : own.get(kb);
    }

    /// The offer that has this release among its own.
    public Optional<Offer> offerOf(String product, String kb) {
        return Optional.ofNullable(byKb.get(product)).map(own -> own.get(kb));
    }

    public Optional<Offer> offerOfRollout(String id) {
        return Optional.ofNullable(byRollout.get(id));
    }

    /// The product's newest regular offer that has appeared by a minute; null if there is none.
    public Offer monthAt(String product, long minute) {
        List<Offer> all = offers(product);
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i) instanceof Regular month && month.appears() <= minute) {
                return month;
            }
        }
        return null;
    }

    /// The index of the first regular offer that can bring a release which appears after a minute; the number of
    /// offers if there is none. A machine whose release appeared in that minute has no use for the earlier ones.
    public int firstRegularAfter(String product, long minute) {
        long[] newest = newestChoices.getOrDefault(product, NEVER_ANY);
        int index = 0;
        while (index < newest.length && newest[index] <= minute) {
            index++;
        }
        return index;
    }

    /// Where a machine with this release and track stands. A release without a date counts as unknown.
    public Standing standing(String product, String kb, Track track) {
        Dated installed = row(product, kb);
        return new Standing(installed == null ? null : installed.release(), track);
    }

    /// When the next offer of the product appears after the minute, or NEVER.
    public long nextOffer(String product, long after) {
        return firstAfter(wakings.getOrDefault(product, NEVER_ANY), after);
    }

    private static long firstAfter(long[] ascending, long after) {
        for (long minute : ascending) {
            if (minute > after) {
                return minute;
            }
        }
        return Minutes.NEVER;
    }

    /// The months of the period, in order; none for a live fleet.
    public List<YearMonth> months() {
        return definition.live()
                ? List.of()
                : Stream.iterate(definition.from(), month -> !month.isAfter(definition.to()), m -> m.plusMonths(1))
                        .toList();
    }

    /// The first minute after each of the [#months].
    public long[] monthEnds() {
        return monthEnds.clone();
    }

    private List<Offer> offersOf(String product) {
        List<Offer> found = new ArrayList<>();
        monthsOf(product).forEach(month -> regular(product, month, found));
        catalogue.outOfBand(product).stream().filter(this::admits).forEach(release -> found.add(OutOfBand.of(release)));
        found.sort(IN_TIME);
        List<Offer> numbered = new ArrayList<>();
        for (Offer offer : found) {
            numbered.add(offer.numbered(numbered.size()));
        }
        return List.copyOf(numbered);
    }

    private List<YearMonth> monthsOf(String product) {
        return catalogue.releases(product).stream()
                .map(Release::month)
                .filter(definition::covers)
                .distinct()
                .toList();
    }

    private void regular(String product, YearMonth month, List<Offer> into) {
        RegularOffer offer = catalogue.regular(product, month);
        if (!offer.isEmpty()) {
            into.add(Regular.of(
                    product,
                    month,
                    Dated.of(offer.baseline()),
                    Dated.of(offer.hotpatch()),
                    Dated.of(offer.cumulative())));
        }
    }

    private boolean admits(Release outOfBand) {
        boolean isFix = !issuesFixedBy(outOfBand.product(), outOfBand.kb()).isEmpty()
                && (outOfBand.track() != Release.TrackEffect.KEEPS
                        || definition.strategy().hotpatches());
        return definition.covers(outOfBand.month()) && (isFix || isForAll(outOfBand));
    }

    /// Whether the policy's `outOfBand` admits the release. Any other is offered only as the fix of a known issue.
    public boolean isForAll(Release outOfBand) {
        boolean keeps = outOfBand.track() == Release.TrackEffect.KEEPS;
        return switch (definition.policy().outOfBand()) {
            case NONE -> false;
            case HOTPATCH_ONLY -> keeps && definition.strategy().hotpatches();
            case ALL -> !keeps || definition.strategy().hotpatches();
        };
    }

    private Map<String, Dated> rowsOf(String product) {
        Map<String, Dated> found = new HashMap<>();
        catalogue.releasesAndPreviews(product).stream()
                .filter(release -> release.releaseDate() != null)
                .forEach(release -> found.put(release.kb(), Dated.of(release)));
        return found;
    }

    /// For each regular offer, when the newest release appears that it can bring: one of its own, or the baseline that
    /// its hotpatch needs.
    private long[] newestChoicesOf(String product) {
        long[] newest = new long[offers(product).size()];
        Arrays.fill(newest, Long.MIN_VALUE);
        for (Offer offer : offers(product)) {
            if (offer instanceof Regular month) {
                Dated baseline = month.hotpatch() == null
                        ? null
                        : row(product, month.hotpatch().release().baseline());
                long own = month.rows().stream().mapToLong(Dated::appears).max().orElseThrow();
                newest[month.index()] = baseline == null ? own : Math.max(own, baseline.appears());
            }
        }
        return newest;
    }

    private long[] wakingsOf(String product) {
        return offers(product).stream()
                .flatMap(offer -> offer.rows().stream())
                .mapToLong(Dated::appears)
                .distinct()
                .sorted()
                .toArray();
    }
}
