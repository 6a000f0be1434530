package io.hotfleet.licensing.directory;

import io.smallrye.config.ConfigMapping;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

@ConfigMapping(prefix = "hotfleet.directory")
interface DirectoryConfig {
    /// The domain controllers for [sign-in with Active Directory](../access.md#active-directory), such as
    /// `ldaps://dc1.contoso.example`. If one does not respond, the next is used.
    Optional<List<String>> urls();

    /// The read-only account that looks up users, such as `hotfleet@contoso.example`.
    Optional<String> user();

    /// A UTF-8 file with that account's password. It is read for each connection.
    Optional<Path> passwordFile();

    /// A PEM or DER file with the authorities of the domain controllers' certificates. Without it, the system's
    /// authorities are trusted.
    Optional<Path> caFile();
}
