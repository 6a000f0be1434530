package io.hotfleet.console.rehearsal;

import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.Message;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A dry run of `apply`, arranged for reading.
///
/// @param listed the changes without the dozen facts that an answer about hotpatching sets for an upgraded server
@NullMarked
public record ApplyPreview(ApplyResult result, List<Change> listed) {
    private static final Set<DiagnosticCode> LEAVING_OUT = Set.of(
            DiagnosticCode.ROWS_LEFT_OUT,
            DiagnosticCode.NOT_WINDOWS,
            DiagnosticCode.PRODUCT_UNSUPPORTED,
            DiagnosticCode.PRODUCT_CONTRADICTORY,
            DiagnosticCode.BUILD_OF_OTHER_PRODUCT,
            DiagnosticCode.AZURE_LOCAL_HOST);

    /// @param key changes with the words, so that a confirmation covers only what was shown
    public record Risk(String key, Message words) {

        /// Whether it goes away if the user keeps the change that it would revert.
        public boolean avoidable() {
            return words.arguments().contains(ChangeText.NOTE_EDIT_REVERTED.of());
        }
    }

    /// @param code such as `MACHINE_ADD`
    public record Difference(
            String code,
            Change change,
            @Nullable Message words,
            @Nullable Message openings) {

        /// The host or site of a new machine is part of its addition, like its window.
        private boolean onlyPlaces(List<String> added) {
            return Stream.of(Placement.Kind.values())
                            .anyMatch(kind -> kind.field().equals(change.field()))
                    && change.count() == change.names().size()
                    && added.containsAll(change.names());
        }

        private boolean isBookkeeping() {
            return words != null
                    && (words.is(ChangeText.RING_MEMBERS_DIFFER) || words.is(ChangeText.TABLE_FINDINGS_DIFFER));
        }
    }

    public List<Risk> risks() {
        return result.review().risks().stream()
                .map(risk -> new Risk(
                        UUID.nameUUIDFromBytes(risk.text().getBytes(StandardCharsets.UTF_8))
                                .toString(),
                        risk.words()))
                .toList();
    }

    /// Without what only records the changes of machines, unless nothing else changes.
    public List<Difference> differences() {
        List<Difference> all = listed.stream()
                .map(change -> new Difference(
                        change.subject() + "_" + change.action(),
                        change,
                        ChangeWords.of(change, result.review()).orElse(null),
                        ChangeWords.openings(change, result.at()).orElse(null)))
                .toList();
        List<String> added = all.stream()
                .filter(one -> one.code().equals("MACHINE_ADD"))
                .flatMap(one -> one.change().names().stream())
                .toList();
        List<Difference> own = all.stream()
                .filter(one -> !one.isBookkeeping() && !one.onlyPlaces(added))
                .toList();
        return own.stream().anyMatch(one -> one.change().action().writes()) ? own : all;
    }

    /// Whether the effect on the plan says enough, so that the rings and the next updates can be folded.
    public boolean hasEffect() {
        ChangePreview effect = result.review().effect();
        return !result.created() && effect != null && effect.planned();
    }

    /// The rows that the user leaves out, and those whose system Hotfleet cannot update.
    public List<String> leftOut() {
        return leftOut(result.diagnostics());
    }

    static List<String> leftOut(List<Diagnostic> diagnostics) {
        return diagnostics.stream()
                .filter(one -> LEAVING_OUT.contains(one.code()))
                .flatMap(one -> one.machines().stream())
                .distinct()
                .toList();
    }

    /// Without those that are shown first.
    public List<Diagnostic> warnings() {
        return result.diagnostics().stream().filter(one -> !one.comesFirst()).toList();
    }

    boolean isConfirmedBy(List<String> keys) {
        return risks().stream().map(Risk::key).allMatch(keys::contains);
    }
}
