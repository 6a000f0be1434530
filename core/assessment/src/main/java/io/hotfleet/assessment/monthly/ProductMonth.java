package io.hotfleet.assessment.monthly;

import io.hotfleet.assessment.compliance.LiveCompliance;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Deadlines;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.track.Track;
import io.hotfleet.report.MonthlyReport.MonthlyMissing;
import io.hotfleet.report.MonthlyReport.MonthlyState;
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
        this.lastSecond = to.isBefore(period.end()) ? to : to.minusSeconds(1);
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
                .flatMap(row -> new Deadlines(policy, catalogue).of(row).stream())
                .map(Deadlines.Due::at)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    Instant released() {
        return regular.stream()
                .map(Release::appears)
                .min(Comparator.naturalOrder())
                .orElse(period.start());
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

    MonthlyMissing missing(MonthlyState state, @Nullable String kb, MachineLog log) {
        Release has = release(kb).orElse(null);
        if (has == null || state == MonthlyState.UNKNOWN) {
            return new MonthlyMissing(List.of(), null, List.of(), log.othersMissing(), log.searched());
        }
        return state == MonthlyState.MISSING
                ? new MonthlyMissing(
                        lacking(regular, has),
                        PatchMonth.at(has.appears()).next().month(),
                        List.of(),
                        log.othersMissing(),
                        log.searched())
                : new MonthlyMissing(List.of(), null, lacking(outOfBand, has), log.othersMissing(), log.searched());
    }

    /// Omits hotpatches for another baseline, and for machines that have left the track.
    private List<String> lacking(List<Release> releases, Release has) {
        return releases.stream()
                .filter(row -> row.appears().isAfter(has.appears()))
                .filter(row -> !row.patchesInMemory() || Track.of(has).takes(row, catalogue))
                .map(Release::kb)
                .toList();
    }

    boolean has(String kb) {
        return Stream.concat(regular.stream(), outOfBand.stream())
                .anyMatch(row -> row.kb().equals(kb));
    }

    private Optional<Release> release(@Nullable String kb) {
        return Optional.ofNullable(dated.get(kb));
    }
}
