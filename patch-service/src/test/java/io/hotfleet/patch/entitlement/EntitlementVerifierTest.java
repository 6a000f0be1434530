package io.hotfleet.patch.entitlement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.patch.testing.Signer;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.EllipticCurveJsonWebKey;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.Test;

@QuarkusTest
class EntitlementVerifierTest {
    @Inject
    EntitlementVerifier verifier;

    @Test
    void readsASignedList() {
        Claims claims = verifier.verified("signed", Signer.sign(claims("hotfleet-licensing", "signed")));

        assertThat(claims.entitlements()).extracting(Claims.Item::machine).containsExactly("a");
    }

    @Test
    void refusesAChangedList() {
        String jws = Signer.sign(claims("hotfleet-licensing", "signed"));
        int payload = jws.indexOf('.') + 20;
        char other = jws.charAt(payload) == 'A' ? 'B' : 'A';

        refused(jws.substring(0, payload) + other + jws.substring(payload + 1), "signature");
    }

    @Test
    void refusesAListOfAnotherFleet() {
        refused(Signer.sign(claims("hotfleet-licensing", "another")), "another");
    }

    @Test
    void refusesAnotherIssuer() {
        refused(Signer.sign(claims("somebody", "signed")), "somebody");
    }

    @Test
    void refusesAKeyThatIsNotPublished() throws JoseException {
        EllipticCurveJsonWebKey own = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        own.setKeyId("my-own");

        refused(Signer.sign(claims("hotfleet-licensing", "signed"), own), "my-own");
    }

    @Test
    void refusesWhatIsNoSignature() {
        refused("abc", "JWS");
    }

    private void refused(String jws, String told) {
        assertThatThrownBy(() -> verifier.verified("signed", jws))
                .isInstanceOf(EntitlementRefused.class)
                .hasMessageContaining(told);
    }

    private static String claims(String issuer, String fleet) {
        return """
                {"iss": "%s", "fleet": "%s", "issuedAt": "2024-12-31T00:00:00Z", "validUntil": "2026-03-02T00:00:00Z",
                 "entitlements": [{"machine": "a", "hotpatch": true, "gates": [], "from": "2024-12-31T00:00:00Z"}]}""".formatted(issuer, fleet);
    }
}
