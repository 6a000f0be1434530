package io.hotfleet.console.rehearsal;

import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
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
/// @param renamed the user's answers so far, each such as `OLD=NEW`
@NullMarked
public record ApplyPreview(ApplyResult result, List<Change> listed, List<String> renamed) {
    private static final Set<DiagnosticCode> LEAVING_OUT = Set.of(
            DiagnosticCode.ROWS_LEFT_OUT,
            DiagnosticCode.NOT_WINDOWS,
            DiagnosticCode.PRODUCT_UNSUPPORTED,
            DiagnosticCode.PRODUCT_CONTRADICTORY,
            DiagnosticCode.BUILD_OF_OTHER_PRODUCT,
            DiagnosticCode.AZURE_LOCAL_HOST);

    /// @param key changes with the words, so that a confirmation covers only what was shown
    public record Risk(String key, Message words) {}

    /// A machine that leaves the fleet with a group or a hold, and the new machines that may be the same server.
    ///
    /// @param chosen empty if none is
    public record Succession(String former, List<String> candidates, String chosen) {}

    public List<Risk> risks() {
        return result.review().risks().stream()
                .map(risk -> new Risk(
                        UUID.nameUUIDFromBytes(risk.text().getBytes(StandardCharsets.UTF_8))
                                .toString(),
                        risk.words()))
                .toList();
    }

    /// Without what the fleet only remembers of the tables' rows, unless nothing else changes.
    public List<Change> differences() {
        List<Change> own = listed.stream()
                .filter(change -> change.subject() != Change.Subject.POLICY || change.hasValues())
                .toList();
        return own.stream().anyMatch(change -> change.action().writes()) ? own : listed;
    }

    /// Null unless the change sets a window.
    public @Nullable Message openings(Change change) {
        return ChangeWords.openings(change, result.at()).orElse(null);
    }

    public List<Succession> successions() {
        List<String> added = listed.stream()
                .filter(Change::addsMachines)
                .flatMap(change -> change.names().stream())
                .toList();
        Stream<String> answered =
                renamed.stream().filter(pair -> pair.contains("=")).map(pair -> pair.substring(0, pair.indexOf('=')));
        return Stream.concat(result.review().leavingMembers().stream(), answered)
                .distinct()
                .sorted()
                .filter(_ -> !added.isEmpty())
                .map(former -> new Succession(
                        former,
                        added,
                        added.stream()
                                .filter(name -> renamed.contains(former + "=" + name))
                                .findAny()
                                .orElse("")))
                .toList();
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
