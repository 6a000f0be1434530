package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.apply.ApplyResponses;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.patch.entitlement.LicensingApi;
import io.hotfleet.rest.client.CallRefused;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;

/// Reads a fleet's facts from licensing-service.
@NullMarked
@ApplicationScoped
class ExportedFacts {
    private final LicensingApi licensing;

    ExportedFacts(@RestClient LicensingApi licensing) {
        this.licensing = licensing;
    }

    /// An outage fails the export, because its file would make known facts unknown.
    Map<String, Facts> of(String fleet) {
        Map<String, Facts> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        String after = null;
        try {
            do {
                LicensingApi.FactGroups page = licensing.facts(fleet, after);
                for (LicensingApi.FactGroups.Group group : page.items()) {
                    Facts facts = Facts.fromJson(group.facts());
                    group.machines().forEach(machine -> all.put(machine, facts));
                }
                after = page.next();
            } while (after != null);
        } catch (CallRefused refused) {
            if (refused.status() != Response.Status.NOT_FOUND.getStatusCode()) {
                throw ApplyResponses.problem(refused);
            }
        }
        return all;
    }
}
