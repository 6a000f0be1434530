package io.hotfleet.access;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jose4j.http.Response;
import org.jose4j.http.SimpleResponse;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.consumer.InvalidJwtException;

/// Kubernetes as the issuer of projected tokens, as a pod sees it.
///
/// @param folder where the pod has its own `token`, its `namespace` and the cluster's `ca.crt`
/// @param keys where the API server publishes them
public record ServiceAccounts(Path folder, String keys) {
    private static final int KEYS_BYTES_MAX = 1 << 19;

    /// The API server is asked by its address, so that no caller waits for the cluster's DNS.
    public static ServiceAccounts ofThisPod() {
        String host = System.getenv().getOrDefault("KUBERNETES_SERVICE_HOST", "kubernetes.default.svc");
        String port = System.getenv().getOrDefault("KUBERNETES_SERVICE_PORT", "443");
        return new ServiceAccounts(
                Path.of("/var/run/secrets/kubernetes.io/serviceaccount"),
                "https://%s:%s/openid/v1/jwks".formatted(host.contains(":") ? "[" + host + "]" : host, port));
    }

    /// Each cluster has a name of its own as an issuer: the pod's token tells it.
    ///
    /// @param services the accounts of the pod's namespace that may call as services
    /// @throws IOException if this is no pod, or one without a token
    public TokenIssuer issuer(List<String> services, UserAccounts users) throws IOException {
        return new TokenIssuer(
                issuerName(),
                TokenIssuer.AUDIENCE,
                new ClaimMapping.Accounts(read("namespace"), Set.copyOf(services), users),
                new PublishedKeys(keys, this::get).prefetched(),
                Set.of(),
                this::isIssuerNow);
    }

    /// A cluster's issuer can change, as when AKS's OIDC issuer is enabled. The pod's next token then has the new one.
    private boolean isIssuerNow(String name) {
        try {
            return name.equals(issuerName());
        } catch (IOException e) {
            return false;
        }
    }

    private String issuerName() throws IOException {
        try {
            return TokenVerifier.UNCHECKED.processToClaims(read("token")).getIssuer();
        } catch (InvalidJwtException | MalformedClaimException e) {
            // without the cause, which quotes the token
            throw new IOException(folder.resolve("token") + " does not contain a valid token");
        }
    }

    /// Token and certificates are read each time: the kubelet replaces both.
    private SimpleResponse get(String address) throws IOException {
        HttpsURLConnection call =
                (HttpsURLConnection) URI.create(address).toURL().openConnection();
        call.setSSLSocketFactory(trust().getSocketFactory());
        call.setConnectTimeout(TokenIssuer.ANSWER_MAX_MS);
        call.setReadTimeout(TokenIssuer.ANSWER_MAX_MS);
        call.setInstanceFollowRedirects(false);
        call.setRequestProperty("Accept", "application/jwk-set+json");
        call.setRequestProperty("Authorization", "Bearer " + read("token"));
        try (InputStream body = call.getInputStream()) {
            String text = new String(body.readNBytes(KEYS_BYTES_MAX), StandardCharsets.UTF_8);
            return new Response(call.getResponseCode(), call.getResponseMessage(), Map.of(), text);
        }
    }

    private SSLContext trust() throws IOException {
        try (InputStream file = Files.newInputStream(folder.resolve("ca.crt"))) {
            KeyStore roots = KeyStore.getInstance(KeyStore.getDefaultType());
            roots.load(null, null);
            for (Certificate root : CertificateFactory.getInstance("X.509").generateCertificates(file)) {
                roots.setCertificateEntry("root-" + roots.size(), root);
            }
            TrustManagerFactory trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trusted.init(roots);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trusted.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("The cluster's certificates cannot be read", e);
        }
    }

    private String read(String name) throws IOException {
        return Files.readString(folder.resolve(name)).strip();
    }
}
