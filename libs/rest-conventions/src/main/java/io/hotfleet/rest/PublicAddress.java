package io.hotfleet.rest;

import io.quarkus.arc.Unremovable;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Where users and agents reach the console and the APIs, if these share one address.
@Singleton
@Unremovable
@NullMarked
public class PublicAddress {
    public static final String LICENSING = "/licensing";
    public static final String PATCH = "/patch";
    public static final String SIMULATOR = "/simulator";

    private static final Pattern LOOPBACK = Pattern.compile("(?i)(.+\\.)?localhost\\.?|127(\\.\\d+){3}|\\[[0:]+1]");

    private final PublicAddressConfig config;

    PublicAddress(PublicAddressConfig config) {
        this.config = config;
    }

    /// Without a trailing slash.
    public Optional<URI> console() {
        return at("");
    }

    /// Whether there is one, and other computers could use it. Its name is not resolved, because many systems resolve
    /// their own name to a loopback address.
    public boolean isReachable() {
        return console()
                .map(URI::getHost)
                .filter(host -> !LOOPBACK.matcher(host).matches())
                .isPresent();
    }

    public Optional<URI> licensing() {
        return at(LICENSING);
    }

    public Optional<URI> patch() {
        return at(PATCH);
    }

    /// The authority to trust for this address. The file is read each time, because it changes with the certificate.
    public Optional<String> issuerPem() {
        return config.issuerFile().filter(Files::exists).map(file -> {
            try {
                return Files.readString(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private Optional<URI> at(String prefix) {
        return config.url().map(url -> URI.create(url.toString().replaceAll("/+$", "") + prefix));
    }
}
