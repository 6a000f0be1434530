package io.hotfleet.rest.filter;

import io.hotfleet.rest.Problem.Fault;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.QueryParameters;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpServerRequest;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.regex.Pattern;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jboss.resteasy.reactive.server.SimpleResourceInfo;
import org.jspecify.annotations.NullMarked;

/// Refuses a query parameter in the body of an operation that reads no body. Without the parameter, the operation
/// could act on more than the caller meant.
///
/// Any other body is still ignored, because released programs may send one.
@NullMarked
@Singleton
public class MisplacedParameters {
    private static final long BODY_BYTES_MAX = 64 * 1024;

    /// These are only recorded. Refusing them would keep a released script from pausing or approving.
    private static final List<String> NOTES = List.of("reason", "reference");

    private final QueryParameters described;

    MisplacedParameters(QueryParameters described) {
        this.described = described;
    }

    @ServerRequestFilter
    public Uni<Void> require(SimpleResourceInfo operation, HttpServerRequest request) {
        long bytes = BodyCheck.announced(request);
        if (bytes <= 0 || bytes > BODY_BYTES_MAX || described.takesBody(operation)) {
            return Uni.createFrom().voidItem();
        }
        List<String> absent = described.accepted(operation).stream()
                .filter(name -> !NOTES.contains(name) && request.getParam(name) == null)
                .toList();
        if (absent.isEmpty()) {
            return Uni.createFrom().voidItem();
        }
        return Uni.createFrom()
                .completionStage(() -> {
                    var body = request.body();
                    request.resume();
                    return body.toCompletionStage();
                })
                .invoke(body -> refuseAny(absent, body.toString()))
                .replaceWithVoid();
    }

    /// Finds a name as a field of JSON, of a form, or of a multipart form.
    private static void refuseAny(List<String> names, String body) {
        List<Fault> misplaced = names.stream()
                .filter(name -> Pattern.compile("\"%1$s\"\\s*:|(^|&)%1$s=|name=\"%1$s\"".formatted(Pattern.quote(name)))
                        .matcher(body)
                        .find())
                .map(name -> Fault.at(
                        name, "belongs in the address, as in ?%s=VALUE; this operation reads no body".formatted(name)))
                .toList();
        if (!misplaced.isEmpty()) {
            throw ProblemException.invalid(misplaced);
        }
    }
}
