package io.hotfleet.postgres.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.postgres.EntityTransaction;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.postgres.audit.AuditTrail.Recording;
import io.hotfleet.rest.Previewable;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.unchecked.Unchecked;
import io.vertx.core.Future;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Instance;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Records what [Audited] endpoints do, on event loops and on threads that may wait.
@Audited("")
@Interceptor
@Priority(AuditedCalls.AFTER_VALIDATION)
class AuditedCalls {
    static final int AFTER_VALIDATION = Interceptor.Priority.PLATFORM_AFTER + 900;

    private final AuditTrail trail;
    private final Instance<DifferenceSource> differences;

    AuditedCalls(AuditTrail trail, Instance<DifferenceSource> differences) {
        this.differences = differences;
        this.trail = trail;
    }

    @AroundInvoke
    Object call(InvocationContext endpoint) throws Exception {
        if (Stream.of(endpoint.getParameters())
                .anyMatch(parameter -> parameter instanceof Previewable request && request.previewsOnly())) {
            return endpoint.proceed();
        }
        String kind = endpoint.getInterceptorBinding(Audited.class).value();
        Recording recording = trail.recording(AuditTarget.of(kind, endpoint));
        if (endpoint.getMethod().getReturnType() == Uni.class) {
            // a caller who hangs up must not keep the outcome from the trail
            return EntityTransaction.detached(recording.begin().flatMap(before -> later(endpoint, recording, before)));
        }
        Snapshot before = await(recording.begin());
        Supplier<Optional<JsonNode>> difference =
                differences.isResolvable() ? differences.get().observe() : Optional::empty;
        Exception failure = null;
        try {
            return endpoint.proceed();
        } catch (Exception e) {
            failure = e;
            throw e;
        } finally {
            await(recording.end(before, failure, difference.get()));
        }
    }

    private static Uni<Object> later(InvocationContext endpoint, Recording recording, Snapshot before) {
        return Uni.createFrom()
                .<Object>deferred(Unchecked.supplier(() -> (Uni<?>) endpoint.proceed()))
                .onItemOrFailure()
                .call((_, failure) -> recording.end(before, failure));
    }

    private static <T> T await(Uni<T> answer) {
        return Transaction.await(Future.fromCompletionStage(answer.subscribeAsCompletionStage()));
    }
}
