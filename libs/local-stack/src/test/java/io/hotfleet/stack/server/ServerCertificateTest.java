package io.hotfleet.stack.server;

import static io.hotfleet.stack.server.ServerSetting.TLS_CA;
import static io.hotfleet.stack.server.ServerSetting.TLS_CERT;
import static io.hotfleet.stack.server.ServerSetting.TLS_KEY;
import static io.hotfleet.stack.server.ServerSetting.TLS_PASSWORD_FILE;
import static io.hotfleet.stack.server.ServerSetting.URL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerCertificateTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
    private static final ServerSettings OWN = ServerSettings.NONE.with(Map.of(URL, "https://patch.localhost"));

    private static CertificateAuthority company;
    private static CertifiedKey first;
    private static CertifiedKey renewed;

    @TempDir
    Path folder;

    private ServerCertificate certificate;

    @BeforeAll
    static void issue() throws Exception {
        company = CertificateAuthority.create("localhost", NOW);
        first = withRsaKey(company.issue("patch.localhost", NOW).certificate());
        renewed = company.issue("*.localhost", NOW);
    }

    @BeforeEach
    void home() {
        certificate = new ServerCertificate(new Home(folder, folder));
    }

    @Test
    void ownCertificateIsRenewedInTimeByTheSameAuthority() throws Exception {
        certificate.refresh(OWN, NOW);
        CertifiedKey issued = served();

        certificate.refresh(OWN, days(300));
        assertThat(served()).isEqualTo(issued);
        certificate.refresh(OWN, days(310));
        assertThat(served().expiry()).isEqualTo(days(675));
        assertThat(served().root()).isEqualTo(issued.root());
        assertThat(CertificateFiles.certificates(certificate.issuer()))
                .containsExactly(issued.root().orElseThrow());
    }

    @Test
    void newNameGetsItsOwnAuthorityAndTheEarlierNameKeepsItsOwn() throws Exception {
        ServerSettings renamed = OWN.with(Map.of(URL, "https://[::1]"));
        certificate.refresh(OWN, NOW);
        String stored = Files.readString(certificate.issuer());

        certificate.refresh(renamed, NOW);
        served().requireValid("[::1]", NOW);
        assertThat(certificate.issuer()).content().isNotEqualTo(stored);
        certificate.refresh(OWN, NOW);

        assertThat(certificate.issuer()).hasContent(stored);
        assertThat(certificate.changesAuthority(OWN, renamed)).isTrue();
        assertThat(certificate.changesAuthority(OWN, OWN.with(Map.of(URL, "https://patch.localhost:8443"))))
                .isFalse();
    }

    @Test
    void authorityOfAnEarlierReleaseStaysForEveryName() throws Exception {
        Files.createDirectory(folder.resolve("tls"));
        write("tls/authority.pem", CertificateFiles.pem(company.root()));
        ServerSettings renamed = OWN.with(Map.of(URL, "https://other.localhost"));

        for (ServerSettings settings : List.of(OWN, renamed)) {
            certificate.refresh(settings, NOW);
            assertThat(served().root()).contains(company.root().certificate());
        }
        assertThat(certificate.changesAuthority(OWN, renamed)).isFalse();
    }

    /// Java ignores the constraints of a trust anchor, so the authority is also validated as a part of the path.
    @ParameterizedTest
    @ValueSource(strings = {"patch.contoso.example", "192.0.2.1", "[2001:db8::1]"})
    void authorityCanCertifyOnlyItsOwnName(String own) throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(own, NOW);
        PKIXParameters trust =
                new PKIXParameters(Set.of(new TrustAnchor(authority.root().certificate(), null)));
        trust.setRevocationEnabled(false);
        trust.setDate(Date.from(NOW));
        CertPathValidator validator = CertPathValidator.getInstance("PKIX");
        CertificateFactory factory = CertificateFactory.getInstance("X.509");

        validator.validate(factory.generateCertPath(authority.issue(own, NOW).chain()), trust);
        for (String other : List.of("contoso.example", "mail.contoso.example", "192.0.2.2", "[2001:db8::2]")) {
            CertPath path = factory.generateCertPath(authority.issue(other, NOW).chain());
            assertThatThrownBy(() -> validator.validate(path, trust), other).hasMessageContaining("name constraints");
        }
    }

    /// Otherwise a refresh could bring back the certificate that `--renew-certificate` has just discarded.
    @Test
    void ownCertificateThatIsStillUsableIsNeverWrittenBack() throws Exception {
        certificate.refresh(OWN, NOW);
        String marked = Files.readString(certificate.served()) + "\n";
        Files.writeString(certificate.served(), marked);

        certificate.refresh(OWN, NOW);

        assertThat(Files.readString(certificate.served())).isEqualTo(marked);
    }

    @Test
    void renewalIsServedOnlyWhenBothFilesAreReplaced() throws Exception {
        ServerSettings settings = OWN.with(
                Map.of(TLS_CERT, write("crt", CertificateFiles.pem(first.chain().reversed())), TLS_KEY, key(first)));
        assertThat(certificate.refresh(settings, NOW)).isEmpty();

        write("crt", CertificateFiles.pem(renewed.chain()));
        assertThat(certificate.refresh(settings, NOW).orElseThrow()).contains("does not belong", "previous one");
        assertThat(served()).isEqualTo(first);

        write("key", CertificateFiles.pem(renewed));
        assertThat(certificate.refresh(settings, NOW)).isEmpty();
        assertThat(served()).isEqualTo(renewed);
        assertThat(certificate.refresh(settings, days(355)).orElseThrow()).contains("expires at 2028-01-01");
    }

    @Test
    void pfxNeedsItsPassword() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "server",
                first.key(),
                "open sesame".toCharArray(),
                first.chain().toArray(X509Certificate[]::new));
        Path file = folder.resolve("server.pfx");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "open sesame".toCharArray());
        }
        ServerSettings settings = OWN.with(Map.of(TLS_CERT, file.toString()));

        assertRefused(settings, NOW, "--tls-password-file");
        certificate.refresh(settings.with(Map.of(TLS_PASSWORD_FILE, write("password", "open sesame\r\n"))), NOW);
        assertThat(served()).isEqualTo(first);
    }

    @Test
    void issuerIsPublishedOnlyIfItIsKnownAndRight() throws Exception {
        ServerSettings settings = OWN.with(Map.of(
                TLS_CERT, write("crt", CertificateFiles.pem(List.of(first.certificate()))), TLS_KEY, key(first)));

        certificate.refresh(settings.with(Map.of(TLS_CA, write("ca", CertificateFiles.pem(company.root())))), NOW);
        assertThat(certificate.issuer())
                .hasContent(CertificateFiles.pem(company.root().chain()));
        certificate.refresh(settings, NOW);
        assertThat(certificate.issuer()).as("after a renewal without the root").exists();

        certificate.refresh(OWN, NOW);
        certificate.refresh(settings, NOW);
        assertThat(certificate.issuer()).doesNotExist();
        assertRefused(
                settings.with(Map.of(TLS_CA, write("ca", CertificateFiles.pem(List.of(renewed.certificate()))))),
                NOW,
                "does not lead to");
    }

    @Test
    void certificateThatClientsWouldRejectIsRefused() throws Exception {
        ServerSettings settings = OWN.with(Map.of(TLS_CERT, write("pem", CertificateFiles.pem(renewed))));

        assertRefused(settings, days(366), "valid only from");
        assertRefused(settings.with(Map.of(URL, "https://a.b.localhost")), NOW, "do not include a.b.localhost");
        write("pem", CertificateFiles.pem(renewed.chain()));
        assertRefused(settings, NOW, "--tls-key");
        write("pem", "text");
        assertRefused(settings, NOW, "neither PEM nor PFX");
        Files.delete(folder.resolve("pem"));
        assertRefused(settings, NOW, "can read");
    }

    private static void assertRefused(ServerSettings settings, Instant now, String message) {
        assertThatThrownBy(() -> ServerCertificate.validate(settings, now))
                .isInstanceOf(Failure.class)
                .hasMessageContaining(message);
    }

    /// A short key, which is quick to generate.
    private static CertifiedKey withRsaKey(X509Certificate template) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        KeyPair keys = generator.generateKeyPair();
        X509CertificateHolder signed = new JcaX509v3CertificateBuilder(
                        company.root().certificate(),
                        BigInteger.ONE,
                        template.getNotBefore(),
                        template.getNotAfter(),
                        template.getSubjectX500Principal(),
                        keys.getPublic())
                .copyAndAddExtension(Extension.subjectAlternativeName, false, template)
                .build(new JcaContentSignerBuilder("SHA256withECDSA")
                        .build(company.root().key()));
        return new CertifiedKey(
                keys.getPrivate(),
                List.of(
                        new JcaX509CertificateConverter().getCertificate(signed),
                        company.root().certificate()));
    }

    /// An RSA key as PKCS #1.
    private String key(CertifiedKey certified) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(certified.key());
        }
        return write("key", text.toString());
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private CertifiedKey served() throws Exception {
        return CertificateFiles.read(certificate.served());
    }

    private static Instant days(int days) {
        return NOW.plus(Duration.ofDays(days));
    }
}
