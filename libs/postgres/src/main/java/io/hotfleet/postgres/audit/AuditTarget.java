package io.hotfleet.postgres.audit;

import jakarta.interceptor.InvocationContext;
import jakarta.ws.rs.PathParam;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;

/// What a request may change.
///
/// @param kind as [Audited] names it
/// @param fleet null for what belongs to none
/// @param keys none where the request makes something that has no name yet
public record AuditTarget(String kind, String fleet, List<String> keys) {
    private static final String FLEET = "fleet";

    /// A bean of parameters that takes the fleet and the next step from the path.
    public interface PathBean {
        List<String> fleetAndStep();
    }

    /// The items of a batch, else what the path names beside the fleet.
    static AuditTarget of(String kind, InvocationContext endpoint) {
        String fleet = null;
        List<String> steps = new ArrayList<>();
        List<String> items = new ArrayList<>();
        Parameter[] parameters = endpoint.getMethod().getParameters();
        for (int i = 0; i < parameters.length; i++) {
            Object argument = endpoint.getParameters()[i];
            PathParam step = parameters[i].getAnnotation(PathParam.class);
            if (step != null && step.value().equals(FLEET)) {
                fleet = argument.toString();
            } else if (step != null) {
                steps.add(argument.toString());
            } else if (argument instanceof PathBean path) {
                fleet = path.fleetAndStep().getFirst();
                steps.add(path.fleetAndStep().getLast());
            } else if (argument instanceof List<?> batch) {
                items.addAll(keys(batch));
            }
        }
        return new AuditTarget(kind, fleet, steps.isEmpty() ? items : List.of(String.join("/", steps)));
    }

    /// A name that no database could hold is left for the endpoint to refuse, which says where it stands.
    private static List<String> keys(List<?> batch) {
        return batch.stream()
                .map(each -> each instanceof AuditedItem item ? item.auditKey() : null)
                .filter(key -> key != null && key.indexOf(0) < 0)
                .toList();
    }
}
