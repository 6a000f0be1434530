package io.hotfleet.system.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Operation;
import io.hotfleet.access.Operations;
import io.hotfleet.access.Role;
import io.hotfleet.access.SigningKey;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.access.KeyFile;
import io.hotfleet.stack.access.StackKey;
import io.hotfleet.stack.client.Http;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Calls every operation of a service with every role, and with tokens that prove nothing.
@ExtendWith(AccessStack.class)
@BesideSharedStack
@ParameterizedClass
@EnumSource(names = {"LICENSING", "PATCH", "SIMULATOR"})
@Tag("essential")
class RoleMatrixTest {
    private static final String UNAUTHENTICATED = "401 unauthenticated";
    private static final String FORBIDDEN = "403 forbidden";
    private static final String NO_SUCH_FLEET = "404 fleet-not-found";
    private static final Set<String> REFUSALS = Set.of(UNAUTHENTICATED, FORBIDDEN, NO_SUCH_FLEET);
    private static final String ADMITTED = "admitted";
    private static final Duration VALIDITY = Duration.ofHours(1);

    private final SigningKey key = SigningKey.of(
            new StackKey(new Home(AccessStack.CLI.home(), Cli.ROOT)).read().get(KeyFile.SIGNING));
    private final Map<String, String> surprises = new TreeMap<>();
    private final Service service;
    private final String url;
    private final List<Operation> table;

    RoleMatrixTest(Service service) {
        this.service = service;
        // The gateway would refuse some calls before the service sees them.
        this.url = AccessStack.STACK.status().url(service).toString();
        this.table = Operations.of(service.module()).rows().stream()
                .filter(row -> !row.path().startsWith("/q/"))
                .toList();
    }

    @Test
    void theTableHasExactlyTheOperationsOfTheDescription() {
        List<String> described = Stream.of("/q/openapi", "/q/openapi-internal")
                .map(document -> as(Role.ADMIN, Caller.ALL_FLEETS).get(document + "?format=json"))
                .flatMap(document -> document.path("paths").propertyStream())
                .flatMap(path -> path.getValue().propertyStream().map(method -> method.getKey() + " " + path.getKey()))
                .toList();

        assertThat(table.stream().map(row -> row.method().toLowerCase(Locale.ROOT) + " " + row.path()))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(described);
    }

    @Test
    void invalidTokensOpenNothing() throws IOException {
        Caller admin = caller(Role.ADMIN, Caller.ALL_FLEETS);
        String claims = key.token(admin, VALIDITY).split("\\.", -1)[1];
        String[] viewer = as(Role.VIEWER, Caller.ALL_FLEETS).token().split("\\.", -1);
        Map<String, Api> callers = Map.of(
                "no", with(null),
                "an expired", with(key.token(admin, VALIDITY.negated())),
                "a foreign", with(SigningKey.generate().token(admin, VALIDITY)),
                "a tampered", with(viewer[0] + "." + claims + "." + viewer[2]),
                "an unsigned", with("eyJhbGciOiJub25lIn0." + claims + "."),
                "another audience's", with(key.token(admin, VALIDITY, "somebody-else")));

        for (Operation row : table) {
            for (Map.Entry<String, Api> each : callers.entrySet()) {
                expect(row, each.getKey(), each.getValue(), row.roles().isEmpty() ? ADMITTED : UNAUTHENTICATED);
            }
        }

        assertThat(surprises).isEmpty();
    }

    @Test
    void eachRoleGetsWhatTheTableSaysAndNoFleetOfOthers() throws IOException {
        for (Role role : Role.values()) {
            Api everywhere = as(role, Caller.ALL_FLEETS);
            Api elsewhere = as(role, "others");
            for (Operation row : table) {
                boolean allowed = row.roles().isEmpty() || row.allows(caller(role, Caller.ALL_FLEETS));
                expect(row, role.word(), everywhere, allowed ? ADMITTED : FORBIDDEN);
                if (row.steps().contains("{fleet}")) {
                    expect(row, role.word() + " of others", elsewhere, NO_SUCH_FLEET);
                }
            }
        }

        assertThat(surprises).isEmpty();
    }

    @Test
    void aCallerOfOneFleetSeesNoOtherAndOnlyAnAdministratorDeletesARealOne() {
        String body =
                switch (service) {
                    case PATCH -> "{\"strategy\": \"HOTPATCH\"}";
                    case SIMULATOR -> "{\"nodes\": [{\"names\": \"a\"}]}";
                    default -> "{}";
                };
        Api operator = as(Role.OPERATOR, Caller.ALL_FLEETS);
        operator.change("PUT", "fleets/listed", body);
        operator.change("PUT", "fleets/unlisted", body);

        assertThat(fleetsSeenWith(Caller.ALL_FLEETS)).contains("listed", "unlisted");
        assertThat(fleetsSeenWith("listed")).containsExactly("listed");

        if (service != Service.SIMULATOR) {
            assertThatThrownBy(() -> operator.change("DELETE", "fleets/listed", null))
                    .hasMessageContaining("Only an administrator can delete fleet 'listed'");
            assertThat(fleetsSeenWith("listed")).containsExactly("listed");
        }
        AccessStack.api(service).change("DELETE", "fleets/listed", null);
        AccessStack.api(service).change("DELETE", "fleets/unlisted", null);
    }

    private List<String> fleetsSeenWith(String scope) {
        return as(Role.VIEWER, scope)
                .get("fleets")
                .path("items")
                .valueStream()
                .map(fleet -> fleet.path(service == Service.LICENSING ? "id" : "fleet")
                        .asText())
                .toList();
    }

    /// No operation serves the accepted type, so a call that is admitted changes nothing and waits for nothing.
    private void expect(Operation row, String kind, Api api, String expected) throws IOException {
        HttpResponse<String> response = Http.send(
                api.request(row.method(), row.path().replaceAll("\\{[^}]+}", "x"), null)
                        .header("Accept", "image/x-unknown")
                        .build(),
                BodyHandlers.ofString());
        String outcome =
                response.statusCode() + response.body().replaceAll("(?s).*\"urn:hotfleet:problem:([a-z-]+)\".*", " $1");
        if (!REFUSALS.contains(outcome)) {
            outcome = ADMITTED;
        } else if (outcome.equals(UNAUTHENTICATED)
                && response.headers().firstValue("WWW-Authenticate").isEmpty()) {
            outcome += " without a challenge";
        }
        if (!outcome.equals(expected)) {
            surprises.put(row.method() + " " + row.path() + " with " + kind + " token", outcome);
        }
    }

    private Api as(Role role, String fleet) {
        return with(key.token(caller(role, fleet), VALIDITY));
    }

    private Api with(String token) {
        return new Api(url, token, null);
    }

    private static Caller caller(Role role, String fleet) {
        return new Caller("somebody", Set.of(role), Set.of(fleet));
    }
}
