package io.hotfleet.stack.backup;

import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.stream.Collectors;
import org.bouncycastle.bcpg.SymmetricKeyAlgorithmTags;
import org.bouncycastle.openpgp.PGPEncryptedDataGenerator;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPLiteralData;
import org.bouncycastle.openpgp.PGPLiteralDataGenerator;
import org.bouncycastle.openpgp.api.OpenPGPCertificate;
import org.bouncycastle.openpgp.api.OpenPGPCertificate.OpenPGPComponentKey;
import org.bouncycastle.openpgp.operator.bc.BcPGPDataEncryptorBuilder;
import org.bouncycastle.openpgp.operator.bc.BcPublicKeyKeyEncryptionMethodGenerator;
import org.jspecify.annotations.NullMarked;

/// The OpenPGP public keys that a backup is encrypted to. Each of their private keys can decrypt it.
///
/// The format is AES-256 with integrity protection (RFC 9580, section 5.13.1). GnuPG and the standard each have a newer
/// one, which the other side cannot read.
@NullMarked
public final class Recipients {
    private static final int PACKET_BYTES = 1 << 16;

    private final List<OpenPGPComponentKey> keys;

    interface Content {
        /// May close the stream.
        void writeTo(OutputStream out) throws IOException;
    }

    private Recipients(List<OpenPGPComponentKey> keys) {
        this.keys = keys;
    }

    /// @throws Failure unless every key in the file can be used, because its owner relies on that
    public static Recipients read(Path file, Instant now) {
        Recipients recipients = new Recipients(PgpKeyFile.read(file, "gpg --export --armor").stream()
                .map(owner -> newestKey(owner, file, now))
                .toList());
        try {
            recipients.encrypt(OutputStream.nullOutputStream(), out -> {});
        } catch (IOException e) {
            throw Failure.badInput("%s has a key that cannot be used: %s".formatted(file, e.getMessage()));
        }
        return recipients;
    }

    private static OpenPGPComponentKey newestKey(OpenPGPCertificate owner, Path file, Instant now) {
        if (owner.isSecretKey()) {
            throw Failure.badInput(
                    "%s contains a private key, which must not stay on the server; replace it with the output of: gpg --export --armor"
                            .formatted(file));
        }
        return owner.getEncryptionKeys(Date.from(now)).stream()
                .max(Comparator.comparing(OpenPGPComponentKey::getCreationTime))
                .orElseThrow(() -> Failure.badInput(
                        "the key %s in %s has expired, is revoked, is too weak or cannot encrypt; replace the file"
                                .formatted(PgpKeyFile.fingerprint(owner), file)));
    }

    /// Leaves `target` open.
    void encrypt(OutputStream target, Content content) throws IOException {
        PGPEncryptedDataGenerator generator = new PGPEncryptedDataGenerator(
                new BcPGPDataEncryptorBuilder(SymmetricKeyAlgorithmTags.AES_256).setWithIntegrityPacket(true));
        keys.forEach(key -> generator.addMethod(new BcPublicKeyKeyEncryptionMethodGenerator(key.getPGPPublicKey())));
        try (OutputStream encrypted = generator.open(target, new byte[PACKET_BYTES]);
                OutputStream literal = new PGPLiteralDataGenerator()
                        .open(encrypted, PGPLiteralData.BINARY, "", PGPLiteralData.NOW, new byte[PACKET_BYTES])) {
            content.writeTo(literal);
        } catch (PGPException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /// The fingerprints, as `gpg --list-keys` shows them.
    @Override
    public String toString() {
        return keys.stream()
                .map(key -> PgpKeyFile.fingerprint(key.getCertificate()))
                .collect(Collectors.joining(", "));
    }
}
