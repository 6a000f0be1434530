package io.hotfleet.licensing.onboarding;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Proof;
import io.hotfleet.access.TokenRefused;
import io.hotfleet.access.UsedProofs;
import io.hotfleet.licensing.entitlement.SigningKeys;
import io.hotfleet.licensing.fleet.MachineId;
import io.hotfleet.licensing.machine.MachineNotFound;
import io.hotfleet.postgres.Sql;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.filter.PathPrefix;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.mutiny.core.Vertx;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.SqlClient;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Which key is which machine's, and tokens for whoever proves to hold one.
@ApplicationScoped
class MachineKeys {
    private static final String BIND = """
            insert into machine_key (fleet, machine, thumbprint) select $1, $2, $3::text where $3 is not null
            on conflict do nothing""";
    private static final String BOUND = "select thumbprint from machine_key where fleet = $1 and machine = $2";
    private static final String HOLDER = "select fleet, machine from machine_key where thumbprint = $1";
    private static final String REVOKE = """
            with revoked as (delete from machine_key where fleet = $1 and machine = $2)
            select name from machine where fleet = $1 and name = $2""";

    private static final String RESET =
            "update machine set hardware_id = null, reset_at = $3 where fleet = $1 and name = $2";

    private final Pool pool;
    private final Clock clock;
    private final Vertx vertx;
    private final SigningKeys signing;
    private final Duration validity;
    private final UsedProofs used = new UsedProofs();

    record Holder(FleetId fleet, MachineId machine) {}

    MachineKeys(Pool pool, Vertx vertx, SigningKeys signing, OnboardingConfig config, Clock clock) {
        this.clock = clock;
        this.pool = pool;
        this.vertx = vertx;
        this.signing = signing;
        this.validity = config.nodeTokenValidity();
    }

    /// The thumbprint of the key that signed the request. Proofs are not remembered here: whoever repeats one gets a
    /// token that is useless without the key.
    Uni<String> proven(HttpServerRequest request) {
        return proven(request, _ -> {});
    }

    /// The same for a request that changes something: this instance accepts each proof once.
    Uni<String> provenOnce(HttpServerRequest request) {
        return proven(request, proof -> used.use(proof, System.nanoTime()));
    }

    private Uni<String> proven(HttpServerRequest request, Consumer<Proof> check) {
        List<String> headers = request.headers().getAll(Proof.DPOP);
        String address = PathPrefix.calledUrl(request);
        return vertx.executeBlocking(
                        () -> Proof.verify(headers, request.method().name(), address), false)
                .invoke(check)
                .map(Proof::thumbprint)
                .onFailure(TokenRefused.class)
                .transform(refused -> new ProblemException(ProblemType.NOT_ADMITTED, refused.getMessage()));
    }

    /// The first key stays: many machines share an onboarding token, and none may take another's place with it.
    ///
    /// @param thumbprint null for a machine that shows no key
    /// @return whether the machine has got its key just now
    Uni<Boolean> bind(SqlClient client, FleetId fleet, MachineId machine, String thumbprint) {
        Uni<List<String>> known = Uni.createFrom()
                .deferred(() -> Sql.list(client, row -> row.getString(0), BOUND, fleet.value(), machine.value()));
        return Sql.run(client, BIND, fleet.value(), machine.value(), thumbprint)
                .call(() -> known.invoke(bound -> requireSame(machine, bound, thumbprint)))
                .map(inserted -> inserted.rowCount() > 0);
    }

    Uni<Holder> holder(SqlClient client, String thumbprint) {
        return Sql.list(
                        client,
                        row -> new Holder(new FleetId(row.getString(0)), new MachineId(row.getString(1))),
                        HOLDER,
                        thumbprint)
                .map(holders -> holders.stream().findFirst().orElseThrow(MachineKeys::unknown));
    }

    /// @param issued receives a description of the token for the log
    Uni<NodeToken> token(String thumbprint, Consumer<String> issued) {
        return holder(pool, thumbprint)
                .map(holder ->
                        Caller.node(holder.fleet().value(), holder.machine().value(), thumbprint))
                .flatMap(node -> vertx.executeBlocking(() -> signing.nodeToken(node, validity), false)
                        .invoke(() -> issued.accept("the token of machine " + node.subject())))
                .map(token -> new NodeToken(token, Proof.DPOP, validity.toSeconds()));
    }

    /// The machine's row is locked first, so that the key of a concurrent enrolment is revoked too.
    Uni<Void> reset(FleetId fleet, MachineId machine) {
        return pool.withTransaction(
                client -> Sql.run(client, RESET, fleet.value(), machine.value(), Sql.time(clock.instant()))
                        .flatMap(_ -> revoke(client, fleet, machine)));
    }

    Uni<Void> revoke(FleetId fleet, MachineId machine) {
        return revoke(pool, fleet, machine);
    }

    /// A misspelt name must not look as if a stolen key were gone.
    private static Uni<Void> revoke(SqlClient client, FleetId fleet, MachineId machine) {
        return Sql.run(client, REVOKE, fleet.value(), machine.value())
                .map(found -> found.size() == 0 ? null : found)
                .onItem()
                .ifNull()
                .failWith(() -> new MachineNotFound(fleet, List.of(machine)))
                .replaceWithVoid();
    }

    private static void requireSame(MachineId machine, List<String> bound, String thumbprint) {
        if (bound.isEmpty() && thumbprint != null) {
            throw new ProblemException(
                    ProblemType.CONFLICT,
                    "The key is already registered for another machine. Each machine needs its own key.");
        }
        if (!bound.isEmpty() && !bound.getFirst().equals(thumbprint)) {
            throw new ProblemException(
                    ProblemType.CONFLICT,
                    "'%s' already has a key. Connect with a proof of that key, or have an operator revoke it with 'hotfleet machine reset'."
                            .formatted(machine));
        }
    }

    private static ProblemException unknown() {
        return new ProblemException(
                ProblemType.NOT_ADMITTED,
                "This key is not registered for any machine. Connect with an onboarding token first.");
    }
}
