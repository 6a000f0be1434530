package io.hotfleet.inventory.read;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.windows.WindowsBuild;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A build number, restored from what a spreadsheet makes of it.
///
/// An English spreadsheet reads `26100.33730` as a fraction and drops the zero. A German one reads the point as a
/// thousands separator and writes `2.610.033.730`, which loses nothing because a build has five digits. A dropped
/// zero is restored only if exactly one release of the catalogue fits; if it is in doubt, the revision is unknown.
///
/// @param build such as `26100.33730`, or `26100` without a certain revision
/// @param remark null if the cell was read as it is written
record BuildCell(String build, @Nullable Diagnostic remark) {
    private static final Pattern VERSION = Pattern.compile(
            "(?i)(?:version |build )?(?:10\\.0[. ]\\(?(?:build )?|build )([0-9]{5}(?:\\.[0-9]{1,5})?)\\)?( .*)?");
    private static final Pattern FRACTION = Pattern.compile("([0-9]{2})[.,' ]?([0-9]{3})(?:[.,]([0-9]{1,5}))?");
    private static final Pattern GROUPED = Pattern.compile("[0-9]{8,10}|[0-9]{1,3}([.,' ])[0-9]{3}(\\1[0-9]{3}){1,2}");
    private static final Pattern EXPONENT = Pattern.compile("(?i)[0-9][.,][0-9]+e\\+?[0-9]+");
    private static final int BUILD_DIGITS = 5;
    private static final int REVISION_MAX = 99_999;
    private static final int USUAL_REVISION_MIN = 1_000;

    /// Servers that were never patched have this build, which looks like 20348.5870 without its zero.
    private static final String MEDIA_OF_SERVER_2022 = "20348.587";

    /// @param product null if the row does not name it
    /// @throws io.hotfleet.inventory.FleetInvalid if the cell is not a build
    static BuildCell read(Value.Scalar cell, @Nullable String product, Supplier<Catalogue> catalogue) {
        String text = cell.content().toString();
        Matcher version = VERSION.matcher(text);
        if (version.matches()) {
            return new BuildCell(version.group(1).replaceFirst("[.]0$", ""), null);
        }
        String digits = text.replaceAll("[^0-9]", "");
        if (GROUPED.matcher(text).matches() && digits.length() >= BUILD_DIGITS + 3 && digits.length() <= 10) {
            String build = digits.substring(0, BUILD_DIGITS) + "." + digits.substring(BUILD_DIGITS);
            return new BuildCell(build, Diagnostic.of(DiagnosticCode.BUILD_RESTORED, text, build));
        }
        Matcher fraction = FRACTION.matcher(text);
        if (!fraction.matches()) {
            throw cell.notAccepted(
                    EXPONENT.matcher(text).matches()
                            ? "a spreadsheet has rounded the build; format the column as text and fill it again"
                            : "a build such as 26100.6899");
        }
        String build = fraction.group(1) + fraction.group(2);
        String revision = fraction.group(3);
        if (revision == null || Integer.parseInt(revision) == 0) {
            return new BuildCell(build, null);
        }
        return revision.length() == BUILD_DIGITS || revision.endsWith("0")
                ? new BuildCell(build + "." + revision, null)
                : withDroppedZeros(text, build, Integer.parseInt(revision), revisions(catalogue.get(), build, product));
    }

    private static BuildCell withDroppedZeros(String text, String build, int written, List<Integer> revisions) {
        List<Integer> padded = revisions.stream()
                .filter(revision -> revision != written && isShownAs(revision, written, 0))
                .toList();
        if (revisions.contains(written) && padded.isEmpty()) {
            return new BuildCell(build + "." + written, null);
        }
        // Read as written, it would make a preview of a released build, and so block hotpatching.
        boolean unreleased = WindowsBuild.LIST.stream()
                .anyMatch(one -> one.build() == WindowsBuild.number(build) && written < one.revisionX64());
        if (!unreleased && isOldEitherWay(written, revisions)) {
            return new BuildCell(build + "." + written, Diagnostic.of(DiagnosticCode.BUILD_READ_AS_WRITTEN, text));
        }
        // A cell that lacks several digits may have been rounded to fit its column.
        long rivals = revisions.stream()
                .filter(revision ->
                        revision == written || (revision > written * 50 && isShownAs(revision, written, 0.5)))
                .filter(revision -> !padded.contains(revision))
                .count();
        if (padded.size() == 1 && rivals == 0 && !MEDIA_OF_SERVER_2022.equals(build + "." + written)) {
            String restored = build + "." + padded.getFirst();
            return new BuildCell(restored, Diagnostic.of(DiagnosticCode.BUILD_RESTORED, text, restored));
        }
        // A revision that the catalogue lacks is credible unless it would also be credible with one more zero.
        boolean credible = padded.isEmpty()
                && written >= USUAL_REVISION_MIN
                && revisions.stream().noneMatch(revision -> Math.abs(revision - written * 10) < revision / 4);
        return credible
                ? new BuildCell(build + "." + written, null)
                : new BuildCell(build, Diagnostic.of(DiagnosticCode.BUILD_TRUNCATED, text));
    }

    /// Whether a short revision, filled up to the usual four digits, is still months old and resembles no release.
    private static boolean isOldEitherWay(int written, List<Integer> revisions) {
        int scale = written < 10 ? 1_000 : written < 100 ? 100 : 10;
        int newest = revisions.stream().max(Integer::compare).orElse(0);
        return written < USUAL_REVISION_MIN
                && written * scale < newest * 0.9
                && written * scale * 10 > newest * 1.05
                && revisions.stream().noneMatch(revision -> Math.abs(revision - written * scale) <= scale / 2);
    }

    /// Whether the revision begins with the written digits, give or take the tolerance in the last of them.
    private static boolean isShownAs(int revision, int written, double tolerance) {
        for (int scale = 1; written * scale <= REVISION_MAX; scale *= 10) {
            if (Math.abs(revision - written * scale) <= tolerance * scale) {
                return true;
            }
        }
        return false;
    }

    /// Later versions of Windows 11 have the revisions of 24H2 under builds of their own.
    private static List<Integer> revisions(Catalogue catalogue, String build, @Nullable String product) {
        int number = Integer.parseInt(build);
        return catalogue.rows().stream()
                .filter(row -> row.revision() != null && row.build() != null)
                .filter(row -> product == null || Product.isClient(product) == Product.isClient(row.product()))
                .filter(row -> row.build() == number
                        || (Product.isClient(row.product()) && WindowsBuild.fits(row.product(), number)))
                .map(Release::revision)
                .distinct()
                .toList();
    }
}
