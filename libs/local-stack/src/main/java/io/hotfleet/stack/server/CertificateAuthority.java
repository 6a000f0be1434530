package io.hotfleet.stack.server;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// The authority of a server that has no certificate from elsewhere. Agents trust it, so it outlives many certificates.
record CertificateAuthority(CertifiedKey root) {
    private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(20 * 365);
    private static final Duration SERVER_VALIDITY = Duration.ofDays(365);

    /// For clients whose clock is behind.
    private static final Duration BACKDATING = Duration.ofDays(1);

    /// It can certify only TLS servers with this name, or a name below it. Trusting it therefore gives whoever has its
    /// key no power over other names.
    static CertificateAuthority create(String host, Instant now) throws IOException, GeneralSecurityException {
        KeyPair keys = keys();
        // Clients find an authority by its name, so two installations must not share one.
        X500Principal name = new X500Principal("CN=Hotfleet authority " + UUID.randomUUID());
        X509v3CertificateBuilder builder = builder(name, name, keys, now, AUTHORITY_VALIDITY)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
                .addExtension(Extension.nameConstraints, true, constraints(CertifiedKey.name(host)));
        return new CertificateAuthority(new CertifiedKey(keys.getPrivate(), List.of(sign(builder, keys.getPrivate()))));
    }

    CertifiedKey issue(String host, Instant now) throws IOException, GeneralSecurityException {
        KeyPair keys = keys();
        X509Certificate issuer = root.certificate();
        X509v3CertificateBuilder builder = builder(
                        issuer.getSubjectX500Principal(),
                        // A client may check a common name against the constraints as if it were a host name.
                        new X500Principal("O=Hotfleet server"),
                        keys,
                        now,
                        SERVER_VALIDITY)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(CertifiedKey.name(host)))
                .addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(issuer.getPublicKey()));
        return new CertifiedKey(keys.getPrivate(), List.of(sign(builder, root.key()), issuer));
    }

    /// A form of name that the constraints omit is unrestricted (RFC 5280, section 4.2.1.10), so they cover both forms.
    private static NameConstraints constraints(GeneralName host) {
        if (host.getTagNo() == GeneralName.dNSName) {
            return new NameConstraints(
                    new GeneralSubtree[] {new GeneralSubtree(host)},
                    new GeneralSubtree[] {addresses(new byte[4], 0), addresses(new byte[16], 0)});
        }
        return new NameConstraints(
                new GeneralSubtree[] {
                    addresses(ASN1OctetString.getInstance(host.getName()).getOctets(), 0xFF),
                    new GeneralSubtree(new GeneralName(GeneralName.dNSName, "invalid"))
                },
                null);
    }

    /// @param mask the value of each byte of the network mask
    private static GeneralSubtree addresses(byte[] address, int mask) {
        byte[] range = Arrays.copyOf(address, 2 * address.length);
        Arrays.fill(range, address.length, range.length, (byte) mask);
        return new GeneralSubtree(new GeneralName(GeneralName.iPAddress, new DEROctetString(range)));
    }

    private static X509v3CertificateBuilder builder(
            X500Principal issuer, X500Principal subject, KeyPair keys, Instant now, Duration validity)
            throws IOException, GeneralSecurityException {
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(127, new SecureRandom()),
                        Date.from(now.minus(BACKDATING)),
                        Date.from(now.plus(validity)),
                        subject,
                        keys.getPublic())
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    /// P-256, because generating RSA keys would delay the first start by many seconds.
    private static KeyPair keys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }
}
