package io.hotfleet.stack.backup;

import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.bouncycastle.openpgp.api.OpenPGPCertificate;
import org.bouncycastle.openpgp.api.OpenPGPKeyReader;
import org.jspecify.annotations.NullMarked;

/// Reads OpenPGP keys, binary or in ASCII armour.
@NullMarked
final class PgpKeyFile {
    private static final int BYTES_MAX = 1 << 20;
    private static final Pattern ARMOUR =
            Pattern.compile("-----BEGIN PGP .*?-----END PGP [A-Z ]+-----", Pattern.DOTALL);

    private PgpKeyFile() {}

    /// @param export the command that writes such a file
    /// @throws Failure if the file is unreadable or has no key
    static List<OpenPGPCertificate> read(Path file, String export) {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw Failure.badInput("the key %s is not a file that the user %s can read"
                    .formatted(file, System.getProperty("user.name")));
        }
        Failure noKey = Failure.badInput("%s is not an OpenPGP key; write one with: %s".formatted(file, export));
        List<OpenPGPCertificate> keys = new ArrayList<>();
        try {
            if (Files.size(file) <= BYTES_MAX) {
                for (byte[] block : blocks(Files.readAllBytes(file))) {
                    keys.addAll(new OpenPGPKeyReader().parseKeysOrCertificates(block));
                }
            }
        } catch (IOException | RuntimeException malformed) {
            throw noKey;
        }
        if (keys.isEmpty()) {
            throw noKey;
        }
        return keys;
    }

    static String fingerprint(OpenPGPCertificate key) {
        return HexFormat.of().withUpperCase().formatHex(key.getFingerprint());
    }

    /// The parser would ignore all but the first of several exports in one file. Windows PowerShell redirects to
    /// UTF-16.
    private static List<byte[]> blocks(byte[] content) {
        boolean utf16 = content.length > 0 && content[0] == (byte) 0xFF;
        List<byte[]> armoured = ARMOUR.matcher(
                        new String(content, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8))
                .results()
                .map(block -> (block.group() + "\n").getBytes(StandardCharsets.UTF_8))
                .toList();
        return armoured.isEmpty() ? List.of(content) : armoured;
    }
}
