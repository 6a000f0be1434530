package io.hotfleet.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoryGrantsTest {
    @Test
    void theExampleOfTheManualKeepsEachRoleWithItsFleets() throws IOException {
        Properties manual = new Properties();
        manual.load(new StringReader(Files.readString(Path.of("../../docs/access.md"))));
        Grants grants = Grants.ofDirectory(manual.getProperty("hotfleet.access.directory.grants"));
        String token = SigningKey.directoryToken(
                SigningKey.generate().jwk(),
                "S-1-5-21-1-2-3-1104",
                "anna",
                grants.holders().subList(1, 3),
                Instant.EPOCH);

        Caller anna = grants.unverified(token).orElseThrow();

        assertThat(anna.subject()).isEqualTo("hotfleet-directory#S-1-5-21-1-2-3-1104 (anna)");
        assertThat(anna.fleetsByRole())
                .isEqualTo(Map.of(Role.OPERATOR, Set.of("contoso", "lab"), Role.VIEWER, Set.of("*")));
    }

    @Test
    void aNameMayContainCommasAndTheWordsOfRoles() {
        List<String> names = List.of(
                "CN=admin,OU=admin,DC=admin,DC=example",
                "cn=Ops\\, viewer (EU), ou=operator, dc=contoso-eu, dc=example",
                "S-1-5-32-544");

        assertThat(Grants.ofDirectory(String.join(" = viewer:lab , ", names) + "=admin")
                        .holders())
                .isEqualTo(names);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                " ",
                "Domain Admins=admin",
                "CONTOSO\\Patching=admin",
                "CN=Patching=admin",
                "CN=Patching,DC=example",
                "CN=Patching,DC=example=node",
                "CN=Patching,DC=example=admin:*",
                "CN=Patching,DC=example=admin CN=Readers,DC=example=viewer",
                "CN=Patching,DC=example=admn, CN=Readers,DC=example=viewer",
                "CN=Patching=admin, CN=Readers,DC=example=viewer",
                "S-1-5-32-544=admin, Patching=viewer"
            })
    void aShortNameOrAnotherMistakeIsRefused(String text) {
        assertThatThrownBy(() -> Grants.ofDirectory(text)).hasMessageContaining("SID or distinguished name");
    }
}
