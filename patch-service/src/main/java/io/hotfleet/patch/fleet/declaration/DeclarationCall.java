package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.domain.apply.Review;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.planner.registry.FleetDeclaration;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One request to preview or apply a declaration.
///
/// @param retired the machines that were taken out of the body, because they stay retired
/// @param authorization the caller's header, which is passed on
/// @param withoutPlans whether the caller is content with the earliest possible times of the next updates
/// @param abandoned ends the plans, but not the writes
@NullMarked
record DeclarationCall(
        FleetId fleet,
        DeclarationBody body,
        boolean prune,
        Set<String> retired,
        String caller,
        @Nullable String authorization,
        boolean withoutPlans,
        BooleanSupplier abandoned) {

    /// Neither service may register these again.
    DeclarationCall without(Set<String> machines) {
        return new DeclarationCall(
                fleet, body.without(machines), prune, machines, caller, authorization, withoutPlans, abandoned);
    }

    DeclarationCall with(DeclarationBody corrected) {
        return new DeclarationCall(fleet, corrected, prune, retired, caller, authorization, withoutPlans, abandoned);
    }

    FleetDeclaration declaration() {
        return body.declaration(prune, retired);
    }

    /// A result that changes nothing needs no confirmation, so a request can be repeated.
    ///
    /// @throws ProblemException unless the caller has agreed to what the declaration does
    void requireConsent(DeclarationResult result) {
        Review review = result.review();
        boolean changes =
                result.changes().stream().anyMatch(change -> change.action().writes());
        if (body.fingerprint() != null && changes && !body.fingerprint().equals(review.fingerprint())) {
            throw new ProblemException(
                    ProblemType.PREVIEW_OUTDATED,
                    "The fleet or the files have changed since the preview, so nothing was applied. Look at a new preview.");
        }
        if (body.fingerprint() == null && !body.yes() && !review.risks().isEmpty()) {
            throw new ProblemException(
                    ProblemType.CONFIRMATION_REQUIRED,
                    "Nothing was changed, because this needs a confirmation. %s. Read the dry run, and then add --yes (`yes`)."
                            .formatted(review.risks().stream().map(Text::text).collect(Collectors.joining(". "))));
        }
    }
}
