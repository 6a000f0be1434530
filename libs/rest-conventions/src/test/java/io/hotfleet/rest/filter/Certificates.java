package io.hotfleet.rest.filter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// Self-signed certificates for localhost, made by the JDK's keytool and kept under their names.
final class Certificates {
    private static final Path FOLDER = Path.of("target", "certificates").toAbsolutePath();
    private static final String PASSWORD = "of-this-test";

    private Certificates() {}

    /// Puts the certificate and its key into a PEM file, in one step.
    ///
    /// @return its path
    static String install(String name, String file) {
        try {
            KeyStore store = store(name);
            String pem = pem("CERTIFICATE", store.getCertificate(name).getEncoded())
                    + pem(
                            "PRIVATE KEY",
                            store.getKey(name, PASSWORD.toCharArray()).getEncoded());
            Path next = Files.writeString(FOLDER.resolve("next"), pem);
            return Files.move(next, FOLDER.resolve(file), StandardCopyOption.ATOMIC_MOVE)
                    .toString();
        } catch (IOException | GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    /// @param own null for a client without a certificate
    static HttpClient client(String trusted, String own) throws IOException, GeneralSecurityException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store(trusted));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(own == null ? null : store(own), PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return HttpClient.newBuilder().sslContext(context).build();
    }

    /// All have one subject, so that a client offers its own whichever the server trusts.
    private static KeyStore store(String name) throws IOException, GeneralSecurityException {
        Path file = Files.createDirectories(FOLDER).resolve(name + ".p12");
        if (!Files.exists(file)) {
            List<String> command = new ArrayList<>();
            command.add(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
            command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-validity", "3650", "-alias", name));
            command.addAll(List.of("-dname", "CN=localhost", "-ext", "san=dns:localhost,ip:127.0.0.1"));
            command.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
            assertThat(new ProcessBuilder(command).start().onExit().join().exitValue())
                    .isZero();
        }
        return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }

    private static String pem(String kind, byte[] der) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(kind, Base64.getMimeEncoder().encodeToString(der));
    }
}
