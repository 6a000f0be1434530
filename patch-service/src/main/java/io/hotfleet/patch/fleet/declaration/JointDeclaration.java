package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.apply.ApplyResponses;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.patch.fleet.declaration.LicensingDeclarations.DeclaredFacts;
import io.hotfleet.postgres.ApplyLock;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.CallRefused;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.function.BooleanSupplier;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Makes both services match a declaration that has facts, under one lock, so that two requests cannot interleave.
///
/// 1. Both services compare. Whatever they can refuse is refused here, and a preview ends here. The plans are made
///    before the lock is taken, because other fleets wait for it, and the comparison is then repeated under the lock.
/// 2. licensing-service adds and changes machines, so that their entitlements are ready.
/// 3. This service is written, and removes machines unless one has begun an update meanwhile.
/// 4. licensing-service removes them last, because a machine cannot report without its key.
@NullMarked
@ApplicationScoped
class JointDeclaration {
    private final DeclarationService own;
    private final LicensingDeclarations licensing;
    private final ApplyLock lock;

    JointDeclaration(DeclarationService own, @RestClient LicensingDeclarations licensing, ApplyLock lock) {
        this.own = own;
        this.licensing = licensing;
        this.lock = lock;
    }

    /// @param authorization the caller's header, which is passed on
    /// @param abandoned ends the plans, but not the writes
    record Call(
            FleetId fleet,
            DeclarationBody body,
            boolean prune,
            String caller,
            @Nullable String authorization,
            BooleanSupplier abandoned) {
        Call {
            body = body.withoutRetired();
        }
    }

    DeclarationResult preview(Call call) {
        if (!call.body().hasFacts()) {
            return own.preview(call.fleet(), call.body(), call.prune(), call.caller(), call.abandoned());
        }
        LicensingDeclarations.Result facts = compareFacts(call);
        return own.preview(call.fleet(), facts.corrected(call.body()), call.prune(), call.caller(), call.abandoned())
                .and(facts.changed(), facts.changes());
    }

    DeclarationResult apply(Call call) {
        DeclarationResult preview = preview(call);
        DeclarationResult done =
                lock.holding(call.fleet(), () -> call.body().hasFacts() ? applyToBoth(call) : write(call, call.body()));
        return done.with(done.review().with(preview.review().effect())).planned(preview.next(), preview.ringWarnings());
    }

    private DeclarationResult applyToBoth(Call call) {
        LicensingDeclarations.Result facts = compareFacts(call);
        DeclarationBody body = facts.corrected(call.body());
        DeclarationResult result = own.compare(call.fleet(), body, call.prune(), call.caller());
        boolean removes = facts.changes().stream().anyMatch(change -> change.action() == Change.Action.REMOVE);
        if (facts.changed()) {
            writeFacts(call, DeclaredFacts.of(call.body(), result.created()), call.prune() && !removes);
        }
        if (result.changed()) {
            result = write(call, body);
        }
        if (removes) {
            writeFacts(call, DeclaredFacts.of(call.body(), false), true);
        }
        return result.and(facts.changed(), facts.changes());
    }

    private DeclarationResult write(Call call, DeclarationBody body) {
        return own.apply(call.fleet(), body, call.prune(), call.caller());
    }

    private LicensingDeclarations.Result compareFacts(Call call) {
        DeclaredFacts facts =
                DeclaredFacts.of(call.body(), own.find(call.fleet()).isEmpty());
        try {
            return licensing.preview(call.fleet().value(), call.prune(), call.authorization(), facts);
        } catch (CallRefused refused) {
            throw ApplyResponses.problem(refused);
        }
    }

    private void writeFacts(Call call, DeclaredFacts facts, boolean prune) {
        try {
            licensing.apply(call.fleet().value(), prune, call.authorization(), facts);
        } catch (CallRefused refused) {
            throw ApplyResponses.problem(refused);
        }
    }
}
