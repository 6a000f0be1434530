package io.hotfleet.rest.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.rest.ProblemException;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@QuarkusTest
class VerificationsTest {
    @Inject
    Vertx vertx;

    @Test
    void onlySoManyWaitAndThereIsRoomAgainAfterThem() {
        Verifications verifications = new Verifications(vertx);
        CompletableFuture<String> issuer = new CompletableFuture<>();
        List<Future<String>> waiting = Stream.generate(() -> verifications.run(issuer::join))
                .limit(Verifications.WAITING_MAX)
                .toList();

        Future<String> oneMore = verifications.run(() -> "too many");
        issuer.complete("answers");
        Future.all(waiting).toCompletionStage().toCompletableFuture().join();

        assertThat(oneMore.cause()).isInstanceOf(ProblemException.class);
        assertThat(verifications
                        .run(() -> "later")
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join())
                .isEqualTo("later");
    }
}
