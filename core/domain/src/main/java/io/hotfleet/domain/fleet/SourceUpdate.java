package io.hotfleet.domain.fleet;

import io.hotfleet.domain.catalog.Catalogue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An update that a machine's update source offers, as its agent describes it.
///
/// @param kb null for most drivers
/// @param cumulative whether it may be a cumulative update or hotpatch of Windows, judging by its title
/// @param hidden whether an administrator has hidden it on the machine
@NullMarked
public record SourceUpdate(
        @Nullable String kb,
        String title,
        UpdateClassification classification,
        UpdatedProduct product,
        boolean cumulative,
        boolean hidden,
        boolean mayRestart) {
    public enum UpdateClassification {
        SECURITY,
        CRITICAL,
        DEFINITION,
        DRIVER,
        FEATURE,
        PREVIEW,
        OTHER
    }

    public enum UpdatedProduct {
        WINDOWS,
        DOTNET,
        OTHER
    }

    public String name() {
        return kb == null ? title : kb;
    }

    /// Whether the catalogue lists it as a release or preview of the machine's product. The installed release then
    /// decides whether it is missing, because a hotpatched machine may still be offered the cumulative update.
    public boolean isRelease(Catalogue catalogue, String windows) {
        return kb != null && (catalogue.find(windows, kb).isPresent() || catalogue.isPreview(kb));
    }

    /// Whether it could take the machine off the hotpatch track, for all that the catalogue knows.
    public boolean mayBeRelease(Catalogue catalogue) {
        return cumulative && (kb == null || !catalogue.isNeutral(kb));
    }

    /// Whether it looks like a security release of Windows that the catalogue lacks.
    public boolean isUnknownRelease(Catalogue catalogue, String windows, @Nullable String installed) {
        return classification == UpdateClassification.SECURITY
                && kb != null
                && !hidden
                && mayBeRelease(catalogue)
                && !isRelease(catalogue, windows)
                && !OfferAge.predates(kb, installed, catalogue, windows);
    }

    /// Whether a policy can have Hotfleet install it. The updates of other products stop their own services.
    public boolean isInstallable(Catalogue catalogue, String windows) {
        return classification == UpdateClassification.SECURITY
                && product != UpdatedProduct.OTHER
                && kb != null
                && !hidden
                && !mayBeRelease(catalogue)
                && !isRelease(catalogue, windows);
    }

    /// Combines two updates with one KB, such as a runtime for x86 and for x64, with the caution that either needs.
    public SourceUpdate and(SourceUpdate other) {
        SourceUpdate shown = classification == UpdateClassification.SECURITY ? this : other;
        boolean alike = product == other.product && classification == other.classification;
        return new SourceUpdate(
                kb,
                shown.title,
                shown.classification,
                alike ? product : UpdatedProduct.OTHER,
                cumulative || other.cumulative,
                hidden || other.hidden,
                mayRestart || other.mayRestart);
    }
}
