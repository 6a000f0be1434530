package io.hotfleet.access;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;

/// What an issuer's word is good for: the caller that a token of it stands for.
sealed interface ClaimMapping permits ClaimMapping.AsClaimed, ClaimMapping.OneNode, ClaimMapping.Accounts, Grants {
    String MACHINES = "machines";
    String STEPS = "steps";

    /// @throws TokenRefused if the issuer may not say that
    Caller caller(JwtClaims claims) throws MalformedClaimException;

    /// Whatever the token says. Roles that we do not know are somebody else's; a token that names no fleet is for none.
    ///
    /// @param prefix of subjects, so that no issuer's caller passes for another's in the audit trail
    record AsClaimed(String prefix, String rolesClaim, String fleetsClaim) implements ClaimMapping {
        @Override
        public Caller caller(JwtClaims claims) throws MalformedClaimException {
            Set<String> words = words(claims, rolesClaim);
            Set<Role> roles = Arrays.stream(Role.values())
                    .filter(role -> words.contains(role.word()))
                    .collect(Collectors.toSet());
            Share share = claims.hasClaim(MACHINES) ? new Share(words(claims, MACHINES)) : Share.WHOLE;
            Optional<String> key = claims.hasClaim("cnf") ? Optional.of(one(claims, "cnf/jkt")) : Optional.empty();
            return new Caller(prefix + claims.getSubject(), roles, words(claims, fleetsClaim), share, key)
                    .withSteps(words(claims, STEPS));
        }
    }

    /// One machine with its key, whatever roles the token claims.
    record OneNode() implements ClaimMapping {
        @Override
        public Caller caller(JwtClaims claims) {
            return Caller.node(one(claims, TokenIssuer.FLEETS), one(claims, MACHINES), one(claims, "cnf/jkt"));
        }
    }

    /// Any pod of a cluster can have a token for our audience: only these accounts of one namespace may call.
    record Accounts(String namespace, Set<String> services, UserAccounts users) implements ClaimMapping {
        @Override
        public Caller caller(JwtClaims claims) throws MalformedClaimException {
            String subject = claims.getSubject();
            String prefix = "system:serviceaccount:" + namespace + ":";
            if (subject.startsWith(prefix) && services.contains(subject.substring(prefix.length()))) {
                return Caller.service(subject);
            }
            Caller user = users.caller(subject)
                    .filter(caller -> caller.subject().startsWith(prefix))
                    .orElseThrow(
                            () -> new TokenRefused("The token's service account is not allowed to call this service."));
            if (!words(claims, "kubernetes.io/pod/name").isEmpty()) {
                throw new TokenRefused("The token belongs to a pod, but its service account is for people.");
            }
            return user;
        }
    }

    private static String one(JwtClaims claims, String path) {
        Set<String> words = words(claims, path);
        if (words.size() != 1 || words.iterator().next().endsWith("*")) {
            throw new TokenRefused("The token's claim " + path + " must have exactly one value.");
        }
        return words.iterator().next();
    }

    static Set<String> words(JwtClaims claims, String path) {
        Object found = claims.getClaimValue(path);
        if (found == null) {
            found = claims.getClaimsMap();
            for (String step : path.split("/")) {
                found = found instanceof Map<?, ?> object ? object.get(step) : null;
            }
        }
        return switch (found) {
            case null -> Set.of();
            case Collection<?> several -> several.stream().map(String::valueOf).collect(Collectors.toSet());
            default -> Set.copyOf(List.of(found.toString().split("[ ,]+")));
        };
    }
}
