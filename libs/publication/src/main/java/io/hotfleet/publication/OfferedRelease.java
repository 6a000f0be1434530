package io.hotfleet.publication;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.SharedHistory;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.inventory.vendor.VendorDocument;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Prefills the catalogue's entry for an update that machines are offered. An offer does not show its kind, which a
/// person has to supply. The entry is `uncertain`, so a later import corrects it.
///
/// @param title as Windows Update shows it, such as `2026-06 Security Update (KB5094125) (26100.32995)`
/// @param seen when it was first offered
@NullMarked
public record OfferedRelease(String product, String kb, String title, Instant seen) {
    private static final Pattern BUILD = Pattern.compile("\\(\\d{5}\\.(\\d{1,6})\\)");
    private static final Pattern MONTH = Pattern.compile("^(20\\d\\d-(?:0[1-9]|1[0-2]))\\b");

    /// @param kind that of a [Release], or `OUT_OF_BAND_HOTPATCH`
    /// @param date null for the Patch Tuesday of its month, or for the first offer if it is out of band
    /// @throws KindRefused if the update cannot be of this kind
    public Release entry(Catalogue catalogue, String kind, @Nullable LocalDate date) {
        PublishedUpdate.Kind published =
                kind.equals("CUMULATIVE") ? PublishedUpdate.Kind.MONTHLY : PublishedUpdate.Kind.valueOf(kind);
        boolean regular = !kind.startsWith("OUT_OF_BAND");
        LocalDate day = date == null ? proposedDate(regular) : date;
        List<Release> known = catalogue.releases(product).stream()
                .filter(one -> !one.kb().equals(kb))
                .toList();
        if (day.isAfter(firstOffered())) {
            throw new KindRefused(EmergencyText.KIND_OFFERED_EARLIER.of(firstOffered()));
        }
        if (known.isEmpty()) {
            throw new KindRefused(EmergencyText.KIND_WITHOUT_RELEASES.of(product));
        }
        if (published.isHotpatch() && !SharedHistory.hasHotpatches(product)) {
            throw new KindRefused(EmergencyText.KIND_WITHOUT_HOTPATCHES.of(product));
        }
        int build = known.stream()
                .map(Release::build)
                .filter(Objects::nonNull)
                .reduce((first, next) -> next)
                .orElse(0);
        Matcher numbered = BUILD.matcher(title);
        Integer revision = numbered.find() ? Integer.valueOf(numbered.group(1)) : null;
        CatalogueChange change = CatalogueChange.adding(
                VendorDocument.EMPTY
                        .with(Section.RELEASES, known)
                        .json(Section.RELEASES)
                        .valueStream()
                        .toList(),
                new PublishedUpdate(
                        product,
                        YearMonth.from(day),
                        day,
                        published,
                        kb,
                        build,
                        0,
                        "offered to machines, and confirmed by an administrator"));
        if (change.rows().isEmpty()) {
            throw new KindRefused(EmergencyText.KIND_WITHOUT_BASELINE.of(product));
        }
        ObjectNode row = (ObjectNode) change.rows().getFirst();
        row.put("revision", revision).put("confidence", "uncertain").putNull("note");
        Release entry = Section.RELEASES.read(List.of(row), "").getFirst();
        for (Release other : known) {
            if (regular && other.month().equals(entry.month()) && excludes(other, entry)) {
                throw new KindRefused(EmergencyText.KIND_TAKEN.of(entry.month(), other.kb()));
            }
        }
        return entry;
    }

    /// A month has either a baseline, or at most one hotpatch and one cumulative update.
    private static boolean excludes(Release known, Release regular) {
        return known.kind() == regular.kind()
                || known.kind() == Release.Kind.BASELINE
                || (regular.kind() == Release.Kind.BASELINE && known.kind() != Release.Kind.OUT_OF_BAND);
    }

    /// An update that was offered late must not look newer than those of later months.
    private LocalDate proposedDate(boolean regular) {
        LocalDate first = firstOffered();
        YearMonth latest =
                YearMonth.from(first).minusMonths(first.isBefore(PatchTuesday.of(YearMonth.from(first))) ? 1 : 0);
        Matcher named = MONTH.matcher(title);
        YearMonth month = named.find() ? YearMonth.parse(named.group(1)) : latest;
        if (regular) {
            return PatchTuesday.of(month);
        }
        return month.isBefore(latest) ? month.atEndOfMonth() : first;
    }

    /// Releases appear at 10:00 in Redmond, so an earlier offer belongs to the day before.
    private LocalDate firstOffered() {
        LocalDate day = LocalDate.ofInstant(seen, ZoneOffset.UTC);
        return Release.appears(day).isAfter(seen) ? day.minusDays(1) : day;
    }

    public static final class KindRefused extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Message why;

        KindRefused(Message why) {
            super(why.toString(), null, false, false);
            this.why = why;
        }

        public Message why() {
            return why;
        }
    }
}
