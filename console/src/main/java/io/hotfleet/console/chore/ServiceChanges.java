package io.hotfleet.console.chore;

import io.hotfleet.console.page.Address;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.planner.action.PreviewRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;

/// Previews a change that begins on the page Services, and returns there once it is saved.
@ApplicationScoped
class ServiceChanges {
    private final Confirmations confirmations;

    ServiceChanges(Confirmations confirmations) {
        this.confirmations = confirmations;
    }

    Response orSave(String fleet, MultivaluedMap<String, String> submitted, PreviewRequest change, Runnable write) {
        return confirmations.orSave(fleet, submitted, change, () -> {
            write.run();
            return Address.seeSaved("/fleets/{fleet}/services", fleet);
        });
    }

    /// Empty if the field is.
    static String optional(MultivaluedMap<String, String> submitted, String field) {
        String value = submitted.getFirst(field);
        return value == null ? "" : value.strip();
    }

    static String required(MultivaluedMap<String, String> submitted, String field) {
        return Address.required("/" + field, submitted.getFirst(field));
    }
}
