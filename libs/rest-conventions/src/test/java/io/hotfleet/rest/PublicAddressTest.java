package io.hotfleet.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublicAddressTest {
    private record Config(Optional<URI> url, Optional<Path> issuerFile) implements PublicAddressConfig {}

    @ParameterizedTest
    @CsvSource({
        ", false",
        "http://127.0.0.1:8080, false",
        "https://127.0.1.1, false",
        "https://LocalHost:8443/, false",
        "https://patch.localhost, false",
        "https://[::1]:8443, false",
        "https://patch, true",
        "https://localhost.contoso.example, true",
        "https://192.0.2.127, true",
        "https://[2001:db8::1], true"
    })
    void otherComputersCannotReachALoopbackAddress(URI url, boolean reachable) {
        PublicAddress address = new PublicAddress(new Config(Optional.ofNullable(url), Optional.empty()));

        assertThat(address.isReachable()).isEqualTo(reachable);
    }
}
