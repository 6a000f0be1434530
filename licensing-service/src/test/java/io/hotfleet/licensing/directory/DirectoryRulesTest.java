package io.hotfleet.licensing.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.access.ConsoleSession;
import io.hotfleet.licensing.directory.Attempts.Limit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The rules that need no directory. The release stage `directory` tests the others against Samba.
class DirectoryRulesTest {
    /// Nobody can listen there.
    private static final String CLOSED = "ldaps://127.0.0.1:1";

    @TempDir
    Path folder;

    private record Config(
            Optional<List<String>> urls, Optional<String> user, Optional<Path> passwordFile, Optional<Path> caFile)
            implements DirectoryConfig {}

    @ParameterizedTest
    @ValueSource(strings = {"", "\0", "\0x"})
    void anEmptyPasswordIsRefusedWithoutABind(String password) throws IOException {
        Controllers controllers = controllers(CLOSED, "secret", Optional.empty());

        assertThat(controllers.refusal("CN=anna", password)).isPresent();
        assertThatThrownBy(() -> controllers.refusal("CN=anna", "x")).isInstanceOf(Controllers.Unavailable.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ldap://dc1", "dc1", "ldaps:///DC=contoso", "ldaps://dc1 ldap://dc2", "ldaps://dc1/DC=a"})
    void onlyLdapsToANamedHostIsAccepted(String url) {
        assertThatThrownBy(() -> controllers(url, "secret", Optional.empty()))
                .hasMessageContaining("hotfleet.directory.urls");
    }

    @Test
    void aSettingThatCannotWorkIsNamed() {
        assertThatThrownBy(() -> controllers(CLOSED, "\uFEFF\r\n", Optional.empty()))
                .hasMessageContainingAll("hotfleet.directory.password-file", "is empty");
        assertThatThrownBy(() -> controllers(CLOSED, "secret", Optional.of(folder.resolve("password"))))
                .hasMessageContaining("hotfleet.directory.ca-file");
        assertThatThrownBy(() -> new Accounts(controllers(CLOSED, "secret", Optional.empty()), List.of("CN=a+b,DC=c")))
                .hasMessageContaining("hotfleet.access.directory.grants");
        assertThatThrownBy(() -> new Controllers(
                        new Config(Optional.of(List.of(CLOSED)), Optional.empty(), Optional.empty(), Optional.empty()),
                        InstantSource.system()))
                .hasMessageContaining("hotfleet.directory.user");
    }

    @Test
    void aSidIsWrittenAsWindowsDoes() {
        assertThat(Account.sid(HexFormat.of().parseHex("01020000000000052000000020020000")))
                .isEqualTo("S-1-5-32-544");
        assertThat(Account.sid(HexFormat.of().parseHex("010200000000000515000000feffffff")))
                .isEqualTo("S-1-5-21-4294967294");
    }

    /// 116444736000000000 is the start of 1970, and both 0 and the largest value mean "never".
    @ParameterizedTest
    @CsvSource({
        "512, 0, true",
        "66048, 9223372036854775807, true",
        "514, 0, false",
        "512, 116444736000000000, false",
        "512, 116444736010000000, true"
    })
    void aDisabledOrExpiredAccountIsNotEnabled(long control, long expires, boolean enabled) {
        assertThat(new Account("", "", "", control, expires, 0, List.of(), false).isEnabled(Instant.EPOCH))
                .isEqualTo(enabled);
    }

    @Test
    void theAddressesOfAnIpv6NetworkShareALimit() {
        assertThat(Limit.ofAddress("2001:db8::1"))
                .isEqualTo(Limit.ofAddress("[2001:db8::ffff:2]"))
                .isNotEqualTo(Limit.ofAddress("2001:db8:0:1::1"));
        assertThat(Limit.ofAddress("192.0.2.1")).isNotEqualTo(Limit.ofAddress("192.0.2.2"));
    }

    @Test
    void accessEndsWithinFifteenMinutesOfTheLastCheck() {
        assertThat(Sessions.UNCHECKED_MAX.plus(ConsoleSession.RECHECK_AFTER)).isLessThan(Duration.ofMinutes(14));
    }

    private Controllers controllers(String url, String password, Optional<Path> caFile) throws IOException {
        Path file = Files.writeString(folder.resolve("password"), password);
        return new Controllers(
                new Config(Optional.of(List.of(url)), Optional.of("reader"), Optional.of(file), caFile),
                InstantSource.system());
    }
}
