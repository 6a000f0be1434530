package io.hotfleet.console.preview;

import io.hotfleet.console.page.Address;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.ring.Expedite;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads an action from the fields of its page. Its preview and its submission send the same ones.
public record ActionForm(MultivaluedMap<String, String> fields) {

    /// @param name the last segment of the page's address
    public RolloutAction action(String name) {
        ActionKind kind = ActionKind.valueOf(name.replace('-', '_').toUpperCase(Locale.ROOT));
        return switch (kind) {
            case EXPEDITE -> urgency();
            case UNDO -> new RolloutAction.Undo(text("kb"), isSet("passFreeze"));
            case ACCEPT, SKIP, OFFER -> new RolloutAction.ForMachines(kind, machines());
            case RESTART -> new RolloutAction.Plain(ActionKind.RESUME);
            default -> new RolloutAction.Plain(kind);
        };
    }

    Urgency urgency() {
        return new Urgency(
                text("soak") == null ? Expedite.SOAK_MINUTES : Address.minutes("/soak", required("soak")),
                isSet("restarts") ? Expedite.RESTART_MINUTES : 0,
                isSet("passFreeze"));
    }

    /// The query of patch-service's route for the action.
    public Map<String, List<Object>> query(RolloutAction action) {
        Map<String, List<Object>> query = new HashMap<>(action.parameters());
        Optional.ofNullable(text("reason")).ifPresent(reason -> query.put("reason", List.of(reason)));
        return query;
    }

    public @Nullable String text(String name) {
        return Address.line("/" + name, fields.getFirst(name));
    }

    public String required(String name) {
        return Address.required("/" + name, text(name));
    }

    private List<String> machines() {
        return text("machine") == null ? List.of() : List.of(required("machine").split("[,\\s]+", -1));
    }

    public boolean isSet(String name) {
        return Boolean.parseBoolean(text(name));
    }
}
