package io.hotfleet.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.Spelling;
import io.hotfleet.rest.Problem.Fault;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.UriInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jboss.resteasy.reactive.server.SimpleResourceInfo;
import org.jboss.resteasy.reactive.server.WithFormRead;
import org.jboss.resteasy.reactive.server.core.ResteasyReactiveRequestContext;
import org.jboss.resteasy.reactive.server.core.multipart.FormData;
import org.jboss.resteasy.reactive.server.spi.ResteasyReactiveContainerRequestContext;

/// Refuses query parameters that an operation does not have: without a misspelt filter it would answer, for everything.
///
/// Which ones it has stands in the description of the API, under the operation's id (`Class_method`).
@Singleton
public class QueryParameters {
    private final DescribedPaths paths;
    private final Set<String> withBody = ConcurrentHashMap.newKeySet();
    private final Map<String, Set<String>> formFields = new ConcurrentHashMap<>();
    private volatile Map<String, Set<String>> byOperation;

    QueryParameters(DescribedPaths paths) {
        this.paths = paths;
    }

    @ServerRequestFilter
    public void require(SimpleResourceInfo operation, UriInfo address) {
        Set<String> told = address.getQueryParameters().keySet();
        if (told.isEmpty()) {
            return;
        }
        Set<String> accepted = accepted(operation);
        List<Fault> unknown = told.stream()
                .filter(name -> !accepted.contains(name) && !name.equals(CurrentCaller.TOKEN_PARAMETER))
                .sorted()
                .map(name -> Fault.at(name, "is not a parameter of this operation; " + words(accepted)))
                .toList();
        if (!unknown.isEmpty()) {
            throw ProblemException.invalid(unknown);
        }
    }

    /// A misspelt `dryRun` would otherwise be carried out.
    @StrictForm
    @WithFormRead
    @ServerRequestFilter(priority = Integer.MAX_VALUE)
    public void requireFields(SimpleResourceInfo operation, ResteasyReactiveContainerRequestContext request) {
        byOperation();
        Set<String> accepted = formFields.get(operation.getResourceClass().getSimpleName());
        FormData form = ((ResteasyReactiveRequestContext) request.getServerRequestContext()).getFormData();
        List<Fault> unknown = new ArrayList<>();
        for (String name : form == null ? List.<String>of() : form) {
            if (name == null) {
                unknown.add(Fault.at("", "has a part without a name"));
            } else if (!accepted.contains(name)) {
                unknown.add(Fault.at(
                        "/" + name,
                        "is not a field of this form; "
                                + Spelling.nearest(name, accepted)
                                        .map("did you mean '%s'?"::formatted)
                                        .orElse(words(accepted))));
            }
        }
        if (!unknown.isEmpty()) {
            throw ProblemException.invalid(unknown);
        }
    }

    private static String words(Set<String> accepted) {
        return accepted.isEmpty() ? "it has no parameters" : "expected one of " + String.join(", ", accepted);
    }

    /// Also true for a method that is described under another's id.
    public boolean takesBody(SimpleResourceInfo operation) {
        String id = operation.getResourceClass().getSimpleName() + "_" + operation.getMethodName();
        return !byOperation().containsKey(id) || withBody.contains(id);
    }

    private Map<String, Set<String>> byOperation() {
        if (byOperation == null) {
            byOperation = read();
        }
        return byOperation;
    }

    public Set<String> accepted(SimpleResourceInfo operation) {
        String resource = operation.getResourceClass().getSimpleName() + "_";
        Set<String> own = byOperation().get(resource + operation.getMethodName());
        // methods that differ in their media types alone are described as one, under the id of either
        return own != null
                ? own
                : byOperation.entrySet().stream()
                        .filter(other -> other.getKey().startsWith(resource))
                        .flatMap(other -> other.getValue().stream())
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    private Map<String, Set<String>> read() {
        Map<String, Set<String>> found = new HashMap<>();
        for (Map.Entry<String, JsonNode> described : paths.read()) {
            JsonNode path = described.getValue();
            for (JsonNode operation : path) {
                String id = operation.path("operationId").asText();
                if (operation.has("requestBody")) {
                    withBody.add(id);
                    // A resource has at most one form, which may be described under the id of its JSON twin.
                    operation
                            .at("/requestBody/content/multipart~1form-data/schema/properties")
                            .fieldNames()
                            .forEachRemaining(formFields.computeIfAbsent(
                                    id.split("_")[0], _ -> new ConcurrentSkipListSet<>())::add);
                }
                Set<String> names = found.computeIfAbsent(id, _ -> new TreeSet<>());
                addQuery(path.path("parameters"), names);
                addQuery(operation.path("parameters"), names);
            }
        }
        return found;
    }

    private static void addQuery(JsonNode parameters, Set<String> names) {
        for (JsonNode parameter : parameters) {
            if (parameter.path("in").asText().equals("query")) {
                names.add(parameter.path("name").asText());
            }
        }
    }
}
