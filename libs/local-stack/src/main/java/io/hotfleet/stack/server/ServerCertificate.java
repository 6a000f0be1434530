package io.hotfleet.stack.server;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.OperatingSystem;
import io.hotfleet.stack.process.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Keeps the certificate that the gateway serves current.
///
/// The gateway reads a validated copy in the home, not the administrator's files. A renewal that is half written or
/// wrong therefore interrupts nothing, and a restored server starts before those files are back.
public record ServerCertificate(Home home) {
    private static final Duration RENEW_BEFORE = Duration.ofDays(60);
    private static final Duration WARN_BEFORE = Duration.ofDays(14);

    /// @param issuers empty if they are unknown
    private record Material(CertifiedKey server, List<X509Certificate> issuers) {}

    /// The key and the chain.
    public Path served() {
        return folder().resolve("server.pem");
    }

    /// The authority that clients must trust. The file is missing if that is unknown.
    public Path issuer() {
        return folder().resolve("ca.crt");
    }

    /// @throws Failure if the settings name a certificate that cannot be served
    public static void validate(ServerSettings settings, Instant now) {
        settings.path(ServerSetting.TLS_CERT).ifPresent(file -> {
            try {
                supplied(file, settings, now);
            } catch (IOException | GeneralSecurityException e) {
                throw Failure.badInput(unusable(settings, e));
            }
        });
    }

    /// Whether a change of the settings replaces one of Hotfleet's own authorities with another.
    public boolean changesAuthority(ServerSettings before, ServerSettings after) {
        return Stream.of(before, after)
                        .allMatch(settings -> settings.url().isPresent()
                                && settings.path(ServerSetting.TLS_CERT).isEmpty())
                && !authority(host(before)).equals(authority(host(after)));
    }

    /// Makes the next [#refresh] issue a new certificate with a new key.
    public void discard() {
        try {
            Files.deleteIfExists(served());
        } catch (IOException e) {
            throw Failure.of("cannot delete " + served(), e);
        }
    }

    /// Copies the administrator's certificate, or issues one when that is due. Only the supervisor calls this.
    ///
    /// @return a problem that does not prevent serving
    /// @throws Failure if there is no certificate to serve
    public Optional<String> refresh(ServerSettings settings, Instant now) {
        Optional<Path> file = settings.path(ServerSetting.TLS_CERT);
        try {
            Material material = file.isPresent() ? supplied(file.get(), settings, now) : issued(host(settings), now);
            if (file.isPresent()) {
                write(served(), CertificateFiles.pem(material.server()));
            }
            if (!material.issuers().isEmpty()) {
                write(issuer(), CertificateFiles.pem(material.issuers()));
            } else if (Files.exists(issuer())
                    && CertificateFiles.certificates(issuer()).stream().noneMatch(material.server()::isIssuedBy)) {
                // Renewed files often omit the root, so the known one stays as long as it fits.
                Files.delete(issuer());
            }
            return file.filter(unused -> expiresSoon(material.server(), now))
                    .map(path -> "the certificate %s expires at %s; replace the file"
                            .formatted(path, material.server().expiry()));
        } catch (IOException | GeneralSecurityException e) {
            CertifiedKey previous = current(host(settings)).orElseThrow(() -> Failure.of(unusable(settings, e)));
            return Optional.of(
                    "%s; serving the previous one, valid until %s".formatted(unusable(settings, e), previous.expiry()));
        }
    }

    /// A certificate that lasts only days is renewed automatically, so only its last quarter is a reason to warn.
    private static boolean expiresSoon(CertifiedKey server, Instant now) {
        Duration left = Duration.between(now, server.expiry());
        Duration validity = Duration.between(server.certificate().getNotBefore().toInstant(), server.expiry());
        return left.compareTo(WARN_BEFORE) < 0 && left.compareTo(validity.dividedBy(4)) < 0;
    }

    private static Material supplied(Path file, ServerSettings settings, Instant now)
            throws IOException, GeneralSecurityException {
        CertifiedKey server = CertificateFiles.read(
                file, settings.path(ServerSetting.TLS_KEY), settings.path(ServerSetting.TLS_PASSWORD_FILE));
        server.requireValid(host(settings), now);
        Optional<Path> authority = settings.path(ServerSetting.TLS_CA);
        if (authority.isEmpty()) {
            return new Material(server, server.root().stream().toList());
        }
        List<X509Certificate> issuers = CertificateFiles.certificates(authority.get());
        if (issuers.stream().noneMatch(server::isIssuedBy)) {
            throw new GeneralSecurityException("its chain does not lead to %s; add any intermediate certificates to it"
                    .formatted(authority.get()));
        }
        return new Material(server, issuers);
    }

    private Material issued(String host, Instant now) throws IOException, GeneralSecurityException {
        Path file = authority(host);
        if (!Files.exists(file)) {
            write(
                    file,
                    CertificateFiles.pem(CertificateAuthority.create(host, now).root()));
        }
        CertifiedKey root = CertificateFiles.read(file);
        Optional<CertifiedKey> usable = current(host)
                .filter(server -> server.isIssuedBy(root.certificate())
                        && server.certificate().getNotBefore().toInstant().isBefore(now)
                        && server.expiry().isAfter(now.plus(RENEW_BEFORE)));
        if (usable.isPresent()) {
            // Writing it back could undo a concurrent discard.
            return new Material(usable.get(), root.chain());
        }
        CertifiedKey renewed = new CertificateAuthority(root).issue(host, now);
        write(served(), CertificateFiles.pem(renewed));
        return new Material(renewed, root.chain());
    }

    /// Each name has its own authority, and none is ever replaced: after a return to an earlier name, as after a typing
    /// error, that name's agents connect again. Releases up to 0.3.0 created one for all names, which agents have
    /// stored.
    private Path authority(String host) {
        Path unconstrained = folder().resolve("authority.pem");
        return Files.exists(unconstrained)
                ? unconstrained
                : folder().resolve("authority-%s.pem".formatted(host.replaceAll("[^a-z0-9.-]", "_")));
    }

    private Optional<CertifiedKey> current(String host) {
        try {
            CertifiedKey server = CertificateFiles.read(served());
            server.requireFor(host);
            return Optional.of(server);
        } catch (IOException | GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private void write(Path file, String pem) throws IOException {
        if (!Files.exists(file)
                || !Files.readString(file, StandardCharsets.ISO_8859_1).equals(pem)) {
            OperatingSystem.current().createPrivateFolder(folder());
            PrivateFile.giveToOwnerOfFolder(folder());
            PrivateFile.write(file, pem);
        }
    }

    private static String unusable(ServerSettings settings, Exception cause) {
        return settings.path(ServerSetting.TLS_CERT)
                        .map(file -> "cannot use the certificate " + file)
                        .orElse("cannot issue a certificate")
                + ": " + cause.getMessage();
    }

    private static String host(ServerSettings settings) {
        return settings.url().orElseThrow().getHost();
    }

    private Path folder() {
        return home.folder().resolve("tls");
    }
}
