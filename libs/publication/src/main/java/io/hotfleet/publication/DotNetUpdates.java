package io.hotfleet.publication;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.domain.catalog.OtherUpdate.UpdateKind;
import io.hotfleet.domain.time.PatchTuesday;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Derives the products and the date of a .NET Framework security update from the security documents that name it.
///
/// No release page lists these updates, so the date is inferred: it is the Patch Tuesday of the latest such document.
/// Microsoft adds a later update to an older document when it completes that month's fix. A date from any other
/// source is never changed.
@NullMarked
final class DotNetUpdates {
    private static final String INFERRED = "MSRC security updates; the date is the Patch Tuesday of the document";
    /// "Windows Server 2022, 23H2 Edition" is a different product.
    private static final Pattern SERVER = Pattern.compile("Windows Server (20[0-9]{2})(?!,)");
    private static final Pattern CLIENT = Pattern.compile("(?i)Windows 11,? version 2[4-6]H2");

    private DotNetUpdates() {}

    /// @param productName such as `Microsoft .NET Framework 3.5 AND 4.8.1 on Windows Server 2025`
    /// @param month of the document; null if it has none
    static OtherUpdate dated(OtherUpdate named, String productName, @Nullable YearMonth month) {
        Optional<Product> product = product(productName);
        if (named.kind() != UpdateKind.DOTNET || month == null || product.isEmpty()) {
            return named;
        }
        return new OtherUpdate(
                named.kb(),
                UpdateKind.DOTNET,
                null,
                PatchTuesday.of(month),
                null,
                null,
                "uncertain",
                INFERRED,
                List.of(product.get().id()));
    }

    /// What is known about a KB after another document has named it.
    static OtherUpdate merged(OtherUpdate known, OtherUpdate named) {
        if (known.kind() != UpdateKind.DOTNET || named.securityFor() == null) {
            return known;
        }
        boolean redated = known.releaseDate() == null
                || (INFERRED.equals(known.source()) && named.appears().isAfter(known.appears()));
        return (redated ? named : known)
                .withSecurityFor(Stream.of(known, named)
                        .flatMap(update -> Stream.ofNullable(update.securityFor()))
                        .flatMap(List::stream)
                        .toList());
    }

    private static Optional<Product> product(String name) {
        if (CLIENT.matcher(name).find()) {
            return Optional.of(Product.WINDOWS_11);
        }
        Matcher server = SERVER.matcher(name);
        return server.find() ? Product.of("windows-server-" + server.group(1)) : Optional.empty();
    }
}
