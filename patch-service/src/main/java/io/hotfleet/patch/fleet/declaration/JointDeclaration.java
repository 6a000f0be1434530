package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.apply.ApplyResponses;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.patch.fleet.declaration.LicensingDeclarations.DeclaredFacts;
import io.hotfleet.postgres.ApplyLock;
import io.hotfleet.rest.client.CallRefused;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;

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

    DeclarationResult preview(DeclarationCall sent) {
        DeclarationCall call = own.withoutRetired(sent);
        if (!call.body().hasFacts()) {
            return own.preview(call);
        }
        LicensingDeclarations.Result facts = compareFacts(call);
        return own.preview(call.with(facts.corrected(call.body()))).and(facts.changed(), facts.changes());
    }

    DeclarationResult apply(DeclarationCall sent) {
        DeclarationResult preview = preview(sent);
        DeclarationResult done = lock.holding(sent.fleet(), () -> {
            DeclarationCall call = own.withoutRetired(sent);
            return call.body().hasFacts() ? applyToBoth(call) : own.apply(call);
        });
        return done.with(done.review().with(preview.review().effect())).planned(preview.next(), preview.ringWarnings());
    }

    private DeclarationResult applyToBoth(DeclarationCall call) {
        LicensingDeclarations.Result facts = compareFacts(call);
        DeclarationCall corrected = call.with(facts.corrected(call.body()));
        DeclarationResult result = own.compare(corrected);
        call.requireConsent(result);
        boolean removes = facts.changes().stream().anyMatch(change -> change.action() == Change.Action.REMOVE);
        if (facts.changed()) {
            writeFacts(call, DeclaredFacts.of(call.body(), result.created()), call.prune() && !removes);
        }
        if (result.changed()) {
            result = own.apply(corrected);
        }
        if (removes) {
            writeFacts(call, DeclaredFacts.of(call.body(), false), true);
        }
        return result.and(facts.changed(), facts.changes());
    }

    private LicensingDeclarations.Result compareFacts(DeclarationCall call) {
        DeclaredFacts facts =
                DeclaredFacts.of(call.body(), own.find(call.fleet()).isEmpty());
        try {
            return licensing.preview(call.fleet().value(), call.prune(), call.authorization(), facts);
        } catch (CallRefused refused) {
            throw ApplyResponses.problem(refused);
        }
    }

    private void writeFacts(DeclarationCall call, DeclaredFacts facts, boolean prune) {
        try {
            licensing.apply(call.fleet().value(), prune, call.authorization(), facts);
        } catch (CallRefused refused) {
            throw ApplyResponses.problem(refused);
        }
    }
}
