package io.hotfleet.domain.audit;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// An entry's number and hash, which stand for all entries up to it.
public record AuditHead(long number, String hash) {
    /// The head of an empty trail.
    public static final AuditHead START = new AuditHead(0, "");

    /// The number and hash that the following entry must have.
    ///
    /// @param event that entry's, as JSON without white space
    public AuditHead next(String event) {
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-256").digest((hash + event).getBytes(StandardCharsets.UTF_8));
            return new AuditHead(number + 1, HexFormat.of().formatHex(digest));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public String toString() {
        return number + ":" + hash;
    }
}
