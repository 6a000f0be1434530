package io.hotfleet.console.administration;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.console.page.Address;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.Changes;
import io.hotfleet.rest.AuditEntry;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.client.ServiceUnavailable;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// Who changed what, in one list for all services, the newest entry first.
@Path("/administration/audit")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class AuditResource {
    private static final int ENTRIES_SHOWN = 50;
    private static final int ENTRIES_READ_AT_ONCE = 100;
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
    /// @param page its cursor has the newest unread number of each service
    /// @param unavailable the services whose entries are missing
    /// @param verifications by service; empty unless they were asked for
    record Trail(
            String fleet,
            String caller,
            Page<AuditLine> page,
            List<String> services,
            List<String> unavailable,
            Map<String, Verification> verifications)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(
            @RestQuery String fleet, @RestQuery String caller, @RestQuery String after, @RestQuery boolean verify) {
        List<String> names = List.copyOf(services.keySet());
        Map<String, NewestFirst> trails = new TreeMap<>();
        Map<String, Verification> verifications = new TreeMap<>();
        List<String> unavailable = new ArrayList<>();
        services.forEach((name, service) -> {
            try {
                long newest = Math.min(service.head().number(), position(after, names.indexOf(name)));
                trails.put(
                        name,
                        new NewestFirst(
                                newest,
                                number -> service.audit(
                                        number, ENTRIES_READ_AT_ONCE, Address.orNull(fleet), Address.orNull(caller))));
                if (verify) {
                    verifications.put(
                            name,
                            Verification.of(
                                    service::head,
                                    number -> service.audit(number, ENTRIES_VERIFIED_AT_ONCE, null, null)));
                }
            } catch (ServiceUnavailable e) {
                unavailable.add(name);
            }
        });
        List<AuditLine> lines = newestLines(trails);
        String next = names.stream()
                .map(name -> String.valueOf(
                        trails.containsKey(name) ? trails.get(name).position() : 0))
                .collect(Collectors.joining("-"));
        return new Trail(
                fleet,
                caller,
                new Page<>(lines, newest(trails).isPresent() ? next : null),
                names,
                unavailable,
                verifications);
    }

    private static long position(String cursor, int service) {
        if (Address.orNull(cursor) == null) {
            return Long.MAX_VALUE;
        }
        if (!cursor.matches("[0-9]{1,18}(-[0-9]{1,18}){2}")) {
            throw ProblemException.invalid("after", "is not a position in the audit trail");
        }
        return Long.parseLong(cursor.split("-")[service]);
    }

    /// A request has one entry when it arrives and one with its outcome. The first is shown only if it stands alone.
    private List<AuditLine> newestLines(Map<String, NewestFirst> trails) {
        List<AuditLine> lines = new ArrayList<>();
        Set<String> shown = new HashSet<>();
        for (Optional<String> service = newest(trails); service.isPresent(); service = newest(trails)) {
            NewestFirst trail = trails.get(service.get());
            boolean isRepeated = trail.peek().field("stage").equals("REQUESTED")
                    && shown.contains(trail.peek().field("request"));
            if (!isRepeated && lines.size() == ENTRIES_SHOWN) {
                break;
            }
            AuditEntry entry = trail.take();
            if (!isRepeated) {
                shown.add(entry.field("request"));
                AuditLine line = new AuditLine(service.get(), entry, difference(entry));
                if (!line.isPreview()) {
                    lines.add(line);
                }
            }
        }
        return lines;
    }

    /// The service whose next entry is the newest.
    private static Optional<String> newest(Map<String, NewestFirst> trails) {
        return trails.keySet().stream()
                .filter(name -> trails.get(name).peek() != null)
                .max(Comparator.comparing(name -> trails.get(name).peek().at()));
    }

    private List<Change> difference(AuditEntry entry) {
        if (!entry.event().has("difference")) {
            return List.of();
        }
        return Changes.shortened(List.of(json.convertValue(entry.event().get("difference"), Change[].class)));
    }
}
