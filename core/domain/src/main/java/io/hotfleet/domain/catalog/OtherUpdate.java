package io.hotfleet.domain.catalog;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.catalog.Release.Restart;
import io.hotfleet.domain.catalog.Release.TrackEffect;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An update that is not one of a product's releases. A preview takes the machine off the hotpatch track. All other
/// kinds are neutral: they do not change the operating system's build.
///
/// @param product required for a preview, like `releaseDate`, `build` and `revision`
/// @param securityFor the products for which it is a security update of .NET Framework; requires `releaseDate`
@NullMarked
@Schema(requiredProperties = {"kb", "kind"})
public record OtherUpdate(
        String kb,
        UpdateKind kind,
        @Nullable String product,
        @Nullable LocalDate releaseDate,
        @Nullable Integer build,
        @Nullable Integer revision,
        @Nullable String confidence,
        @Nullable String source,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> securityFor) {

    public OtherUpdate {
        securityFor = securityFor == null || securityFor.isEmpty() ? null : List.copyOf(new TreeSet<>(securityFor));
    }

    public OtherUpdate(
            String kb,
            UpdateKind kind,
            @Nullable String product,
            @Nullable LocalDate releaseDate,
            @Nullable Integer build,
            @Nullable Integer revision,
            @Nullable String confidence,
            @Nullable String source) {
        this(kb, kind, product, releaseDate, build, revision, confidence, source, null);
    }

    /// When machines can first see it. Only for an update with a date.
    public Instant appears() {
        return Release.appears(Objects.requireNonNull(releaseDate));
    }

    /// Whether it is a security update for the product. All editions of Windows Server 2022 take the same ones.
    public boolean secures(String productId) {
        return securityFor != null
                && securityFor.stream()
                        .map(SharedHistory::calendarOf)
                        .anyMatch(SharedHistory.calendarOf(productId)::equals);
    }

    public OtherUpdate withSecurityFor(@Nullable List<String> products) {
        return new OtherUpdate(kb, kind, product, releaseDate, build, revision, confidence, source, products);
    }

    public enum UpdateKind {
        /// An optional non-security cumulative update, published late in a month.
        PREVIEW,
        DOTNET,
        SERVICING_STACK,
        /// Such as an enablement package or a Microsoft Defender update.
        OTHER
    }

    /// A preview has the effect of an out-of-band cumulative update, so the rules treat it as one.
    Release asRelease(@Nullable String baseline) {
        return new Release(
                product,
                YearMonth.from(Objects.requireNonNull(releaseDate)),
                releaseDate,
                Release.Kind.OUT_OF_BAND,
                kb,
                build,
                revision,
                false,
                Restart.ALWAYS,
                TrackEffect.BREAKS,
                baseline,
                confidence,
                source,
                "optional preview",
                null);
    }
}
