package io.hotfleet.console.administration;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.console.page.Address;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.Changes;
import io.hotfleet.domain.audit.AuditHead;
import io.hotfleet.rest.AuditEntry;
import io.hotfleet.rest.Page;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// Who changed what, service by service.
@Path("/administration/audit/{service:licensing-service|patch-service|node-simulator}")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class AuditResource {
    private static final int ENTRIES_SHOWN = 50;
    private static final int ENTRIES_VERIFIED_AT_ONCE = 1_000;

    private final Map<String, Administered> services;
    private final ObjectMapper json;

    AuditResource(
            @RestClient AdministeredLicensing licensing,
            @RestClient AdministeredPatch patch,
            @RestClient AdministeredSimulator simulator,
            ObjectMapper json) {
        this.json = json;
        services = new TreeMap<>(
                Map.of("licensing-service", licensing, "patch-service", patch, "node-simulator", simulator));
    }

    /// @param fleet null for any, as `caller`
    /// @param earlier the cursor of the page before; null where there is none
    /// @param verification null unless it was asked for
    /// @param differences by the number of each entry that has one
    record Trail(
            String service,
            String fleet,
            String caller,
            Page<AuditEntry> page,
            String earlier,
            Verification verification,
            Map<Long, List<Change>> differences)
            implements TemplateInstance {}

    /// The whole trail opens at its end, a search at its beginning.
    @GET
    public TemplateInstance show(
            @PathParam("service") String service,
            @RestQuery String fleet,
            @RestQuery String caller,
            @RestQuery Optional<Long> after,
            @RestQuery boolean verify) {
        Administered asked = services.get(service);
        AuditHead head = asked.head();
        boolean whole = Address.orNull(fleet) == null && Address.orNull(caller) == null;
        long cursor = after.orElse(whole ? Math.max(0, head.number() - ENTRIES_SHOWN) : 0);
        Page<AuditEntry> page = asked.audit(cursor, ENTRIES_SHOWN, Address.orNull(fleet), Address.orNull(caller));
        return new Trail(
                service,
                fleet,
                caller,
                page,
                whole && cursor > 0 ? String.valueOf(Math.max(0, cursor - ENTRIES_SHOWN)) : null,
                verify
                        ? Verification.of(
                                asked::head, number -> asked.audit(number, ENTRIES_VERIFIED_AT_ONCE, null, null))
                        : null,
                page.items().stream()
                        .filter(entry -> entry.event().has("difference"))
                        .collect(Collectors.toMap(AuditEntry::number, this::difference)));
    }

    private List<Change> difference(AuditEntry entry) {
        return Changes.shortened(List.of(json.convertValue(entry.event().get("difference"), Change[].class)));
    }
}
