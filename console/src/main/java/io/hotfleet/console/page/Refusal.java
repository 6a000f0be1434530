package io.hotfleet.console.page;

import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.client.CallRefused;
import io.quarkus.qute.TemplateInstance;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Catches invalid input, so that a form can be shown again with what was entered and what is wrong with it.
@NullMarked
public final class Refusal {
    private static final Set<Integer> INVALID_INPUT = Set.of(400, 404, 409, 422);

    private Refusal() {}

    /// Runs a change and returns its response. Errors other than invalid input still become error pages.
    ///
    /// @param form creates the page to show instead
    public static Response orForm(Supplier<Response> change, Function<Rejection, TemplateInstance> form) {
        try {
            return change.get();
        } catch (CallRefused e) {
            return again(e, e.status(), Rejection.of(e), form);
        } catch (ProblemException e) {
            return again(e, e.type().status(), Rejection.of(e), form);
        }
    }

    private static Response again(
            RuntimeException cause, int status, Rejection rejection, Function<Rejection, TemplateInstance> form) {
        if (!INVALID_INPUT.contains(status)) {
            throw cause;
        }
        return Response.status(status)
                .type(MediaType.TEXT_HTML_TYPE.withCharset("UTF-8"))
                .entity(form.apply(rejection).render())
                .build();
    }

    /// For a form that adds something. The services would replace what has that name.
    public static ProblemException nameTaken(String field, String name) {
        return ProblemException.invalid(
                field, "'%s' already exists; choose another name, or edit that one".formatted(name));
    }
}
