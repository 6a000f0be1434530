package io.hotfleet.assessment.monthly;

import io.hotfleet.assessment.compliance.LiveCompliance;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.CveCoverage;
import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Deadlines;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.track.Track;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMissing;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyState;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What one month requires of the machines of one product.
final class ProductMonth {
    private final String product;
    private final PatchMonth period;
    private final Catalogue catalogue;
    private final Instant lastSecond;
    private final List<Release> regular;
    private final List<Release> outOfBand;
    private final @Nullable Instant due;
    private final Deadlines deadlines;
    private final boolean running;
    private final Map<String, Optional<Lateness.Owed>> owedWith = new HashMap<>();
    private final Map<List<Object>, Optional<Lateness.Owed>> owedOthers = new HashMap<>();
    private final Map<String, Release> dated = new HashMap<>();
    private final Map<String, MonthlyState> states = new HashMap<>();

    /// @param offered whether the fleet's policy installs an out-of-band release
    ProductMonth(
            String product,
            PatchMonth period,
            Instant to,
            Catalogue catalogue,
            Policy policy,
            Predicate<Release> offered) {
        this.product = product;
        this.period = period;
        this.catalogue = catalogue;
        this.deadlines = new Deadlines(policy, catalogue);
        this.running = to.isBefore(period.end());
        this.lastSecond = running ? to : to.minusSeconds(1);
        catalogue.releasesAndPreviews(product).stream()
                .filter(row -> row.releaseDate() != null)
                .forEach(row -> dated.put(row.kb(), row));
        Map<Boolean, List<Release>> appeared = catalogue.releases(product).stream()
                .filter(row -> row.releaseDate() != null
                        && !row.appears().isBefore(period.start())
                        && !row.appears().isAfter(lastSecond))
                .collect(Collectors.partitioningBy(row -> row.kind() == Release.Kind.OUT_OF_BAND));
        this.regular = appeared.getOrDefault(false, List.of());
        this.outOfBand =
                appeared.getOrDefault(true, List.of()).stream().filter(offered).toList();
        this.due = regular.stream()
                .flatMap(row -> deadlines.of(row).stream())
                .map(Deadlines.Due::at)
                .min(Comparator.naturalOrder())
                .or(() -> deadlines.ofUnknown(period.start()).map(Deadlines.Due::at))
                .orElse(null);
    }

    Instant released() {
        return regular.stream()
                .map(Release::appears)
                .min(Comparator.naturalOrder())
                .orElse(period.start());
    }

    /// If the catalogue lacks the date, the first offer stands for it.
    Instant released(MachineLog.Offered update) {
        return catalogue
                .otherUpdate(update.name())
                .filter(known -> known.releaseDate() != null)
                .map(OtherUpdate::appears)
                .orElse(update.since());
    }

    boolean isImported() {
        return !regular.isEmpty();
    }

    boolean isRunning() {
        return running;
    }

    boolean hasDeadline() {
        return deadlines.policy().hasDeadline();
    }

    CveCoverage coverage() {
        return new CveCoverage(catalogue, product);
    }

    /// The release with the earliest deadline among those that a machine with this update lacks. That can be an
    /// earlier month's: a deadline of 30 days usually ends after the next Patch Tuesday.
    Optional<Lateness.Owed> owedWith(@Nullable String kb) {
        return release(kb).flatMap(has -> owedWith.computeIfAbsent(has.kb(), unused -> firstOwed(has)));
    }

    /// Whether `owed` was due before the month's update, and a machine with `kb` has its fixes.
    boolean coversEarlier(@Nullable String kb, Lateness.Owed owed) {
        return due != null
                && owed.due().isBefore(due)
                && release(kb).isPresent()
                && owedWith(kb).map(next -> next.due().isAfter(owed.due())).orElse(true);
    }

    private Optional<Lateness.Owed> firstOwed(Release has) {
        return catalogue.releases(product).stream()
                .filter(row -> row.releaseDate() != null && row.appears().isAfter(has.appears()))
                .filter(row -> row.kind() != Release.Kind.OUT_OF_BAND || fits(row, has))
                .sorted(Comparator.comparing((Release row) -> !fits(row, has))
                        .thenComparing(row -> !row.patchesInMemory()))
                .flatMap(row -> deadlines.of(row).map(its -> new Lateness.Owed(row.kb(), its.at())).stream())
                .min(Comparator.comparing(Lateness.Owed::due))
                .or(() -> uncatalogued(has));
    }

    /// The month stands for the KB of an update that is known to exist, but has not been imported.
    private Optional<Lateness.Owed> uncatalogued(Release has) {
        return regular.isEmpty() && judge(has.kb()) == MonthlyState.MISSING
                ? Optional.ofNullable(due)
                        .map(at -> new Lateness.Owed(period.month().toString(), at))
                : Optional.empty();
    }

    Optional<Lateness.Owed> owed(String other, Instant released) {
        return owedOthers.computeIfAbsent(
                List.of(other, released),
                unused -> deadlines.of(product, other, released).map(its -> new Lateness.Owed(other, its.at())));
    }

    @Nullable
    Instant due() {
        return due;
    }

    /// A patch for one component does not take away the update that the machine had before.
    MonthlyState state(@Nullable String kb, MonthlyState before) {
        MonthlyState own = kb == null ? MonthlyState.UNKNOWN : states.computeIfAbsent(kb, this::judge);
        return own == MonthlyState.UNKNOWN
                        && before == MonthlyState.PATCHED
                        && release(kb).isPresent()
                ? before
                : own;
    }

    private MonthlyState judge(String kb) {
        return switch (LiveCompliance.of(product, kb, lastSecond, catalogue)) {
            case SUFFICES -> MonthlyState.PATCHED;
            case MISSING -> MonthlyState.MISSING;
            case UNKNOWN ->
                !regular.isEmpty()
                                && release(kb)
                                        .filter(row -> row.appears().isBefore(released()))
                                        .isPresent()
                        ? MonthlyState.MISSING
                        : MonthlyState.UNKNOWN;
        };
    }

    MonthlyMissing missing(MonthlyState state, @Nullable String kb, List<String> others, boolean searched) {
        Release has = release(kb).orElse(null);
        if (has == null || state == MonthlyState.UNKNOWN) {
            return new MonthlyMissing(List.of(), null, List.of(), others, searched);
        }
        return state == MonthlyState.MISSING
                ? new MonthlyMissing(
                        lacking(regular, has),
                        PatchMonth.at(has.appears()).next().month(),
                        List.of(),
                        others,
                        searched)
                : new MonthlyMissing(List.of(), null, lacking(outOfBand, has), others, searched);
    }

    /// Omits hotpatches for another baseline, and for machines that have left the track.
    private List<String> lacking(List<Release> releases, Release has) {
        return releases.stream()
                .filter(row -> row.appears().isAfter(has.appears()))
                .filter(row -> fits(row, has))
                .map(Release::kb)
                .toList();
    }

    private boolean fits(Release row, Release has) {
        return !row.patchesInMemory() || Track.of(has).takes(row, catalogue);
    }

    boolean has(String kb) {
        return Stream.concat(regular.stream(), outOfBand.stream())
                .anyMatch(row -> row.kb().equals(kb));
    }

    private Optional<Release> release(@Nullable String kb) {
        return Optional.ofNullable(dated.get(kb));
    }
}
