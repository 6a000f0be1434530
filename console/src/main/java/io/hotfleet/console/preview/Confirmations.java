package io.hotfleet.console.preview;

import io.hotfleet.console.session.Viewer;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.rest.client.ServiceUnavailable;
import io.quarkus.qute.TemplateInstance;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// Shows a submitted form's effect, with a button that submits the same fields again to save them.
@ApplicationScoped
public class Confirmations {
    private static final Set<Integer> NO_PREVIEW_NOW = Set.of(413, 429, 500, 503);
    private static final int NOT_FOUND = 404;
    private static final String CONFIRMED = "confirmed";

    private final Previews previews;
    private final Viewer viewer;

    private enum Extent {
        WITHOUT_PLANS,
        ONLY_OUTCOME,
        WHOLE
    }

    Confirmations(@RestClient Previews previews, Viewer viewer) {
        this.previews = previews;
        this.viewer = viewer;
    }

    /// @param action as the preview's request names it
    /// @param subject the hold, machine, cluster or group that it changes; empty if it names none
    /// @param outdated whether the fleet has changed since the preview that the viewer has confirmed
    record ChangePage(
            String fleet,
            String action,
            String subject,
            ChangePreview effect,
            Map<String, List<String>> fields,
            boolean outdated)
            implements TemplateInstance {}

    /// @param save also runs at once if the viewer may not make the change, and reports that
    /// @throws CallRefused if the change is invalid
    public Response orSave(
            String fleet, MultivaluedMap<String, String> submitted, PreviewRequest change, Supplier<Response> save) {
        boolean isConfirmed = submitted.containsKey(CONFIRMED);
        if (!viewer.operates() || (isConfirmed && isCurrent(fleet, change, submitted.getFirst(CONFIRMED)))) {
            return save.get();
        }
        Map<String, List<String>> fields = new LinkedHashMap<>(submitted);
        fields.remove(CONFIRMED);
        String action = String.valueOf(change.body().get("action"));
        String subject = String.valueOf(change.body().getOrDefault("name", ""));
        return effect(fleet, change)
                .map(effect -> Response.ok(
                                new ChangePage(fleet, action, subject, effect, fields, isConfirmed).render(),
                                MediaType.TEXT_HTML_TYPE.withCharset("UTF-8"))
                        .build())
                .orElseGet(save);
    }

    /// @param shown the fingerprint of the confirmed preview, or `true` if that had none
    private boolean isCurrent(String fleet, PreviewRequest change, String shown) {
        return shown.equals("true")
                || effect(fleet, change, Extent.WITHOUT_PLANS)
                        .map(now -> shown.equals(now.fingerprint()))
                        .orElse(true);
    }

    /// Empty if patch-service lacks what the change names. A preview that fails says so.
    ///
    /// @throws CallRefused if the change is invalid
    public Optional<ChangePreview> effect(String fleet, PreviewRequest change) {
        return effect(fleet, change, Extent.WHOLE);
    }

    /// The same with only the risks and the outcome, for which the unchanged fleet is not planned.
    public Optional<ChangePreview> outcome(String fleet, PreviewRequest change) {
        return effect(fleet, change, Extent.ONLY_OUTCOME);
    }

    private Optional<ChangePreview> effect(String fleet, PreviewRequest change, Extent extent) {
        try {
            return Optional.of(previews.preview(
                    fleet, extent == Extent.WITHOUT_PLANS, extent == Extent.ONLY_OUTCOME, change.body()));
        } catch (ServiceUnavailable away) {
            return Optional.of(unavailable());
        } catch (CallRefused refused) {
            if (refused.status() == NOT_FOUND) {
                return Optional.empty();
            }
            if (NO_PREVIEW_NOW.contains(refused.status())) {
                return Optional.of(unavailable());
            }
            throw refused;
        }
    }

    public static ChangePreview unavailable() {
        return ChangePreview.unknown(List.of(), ChangeText.EFFECT_NO_PREVIEW.of());
    }
}
