package io.hotfleet.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What the caller has decided about the preview of an `apply`.
///
/// @param yes whether it confirms whatever is lost
/// @param fingerprint that of a preview, which confirms exactly that one; null for none
/// @param renamed each such as `OLD=NEW`
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Consent(
        boolean yes,
        @Nullable String fingerprint,
        List<String> keepEdits,
        List<String> overwriteEdits,
        List<String> renamed) {

    public static final Consent NONE = new Consent(false, null, List.of(), List.of(), List.of());

    static Consent of(FilesForm form) {
        return new Consent(
                ApplyRequest.flag("yes", form.yes),
                ApplyRequest.given(form.fingerprint),
                Objects.requireNonNullElse(form.keepEdits, List.of()),
                Objects.requireNonNullElse(form.overwriteEdits, List.of()),
                Objects.requireNonNullElse(form.renamed, List.of()));
    }
}
