package io.hotfleet.system.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.access.Caller;
import io.hotfleet.access.MachineKey;
import io.hotfleet.access.Operation;
import io.hotfleet.access.Operations;
import io.hotfleet.access.Role;
import io.hotfleet.stack.Service;
import io.hotfleet.system.console.Visit;
import io.hotfleet.system.console.Visitor;
import io.hotfleet.system.stack.ExtraService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;

/// A viewer, an operator and a node of one fleet try every operation with tokens of a real identity provider, before
/// and after it changes its key. The node's token is bound to its key by Keycloak.
@EnabledIfEnvironmentVariable(
        named = Keycloak.FOLDER,
        matches = ".+",
        disabledReason = "no Keycloak: build with -Dkeycloak")
@ExtendWith({AccessStack.class, Visit.class})
@Tag("keycloak")
class KeycloakTest {
    private static final List<Role> ROLES = List.of(Role.VIEWER, Role.OPERATOR, Role.NODE);
    private static final String LET_IN = "let in";

    private final List<String> surprises = new ArrayList<>();
    private int calls;

    /// Each set has its own key, because all walks together would exceed one key's limit of proofs.
    private record Tokens(Map<Role, String> byRole, MachineKey nodeKey) {
        String of(Role role) {
            return byRole.get(role);
        }
    }

    @Test
    void everyRoleGetsWhatTheTableSaysWhileTheKeyChanges(Visitor visitor) throws IOException {
        try (Keycloak keycloak = new Keycloak()) {
            Tenant fleet = Tenant.enter("contoso");
            keycloak.awaitReady();
            Tokens former = tokens(keycloak);
            Tokens unseen = tokens(keycloak);
            walk(former);

            keycloak.rotateKey();
            Tokens present = tokens(keycloak);
            assertThat(present.of(Role.VIEWER).split("\\.")[0])
                    .isNotEqualTo(former.of(Role.VIEWER).split("\\.")[0]);
            walk(present);
            walk(unseen);

            System.out.printf("Keycloak: %d calls, %d surprises%n", calls, surprises.size());
            assertThat(surprises).isEmpty();
            work(fleet, present);
            Api otherAudience = fleet.patch().as(keycloak.token("other", "operator", null), null);
            assertThat(otherAudience.ask("GET", "fleets", null).body()).contains("different audience");
            signInAtTheConsole(keycloak, visitor);
            useGrants(keycloak, visitor, fleet.patch());
        }
    }

    /// The member reads all fleets through a role, and operates one through a group.
    private static void useGrants(Keycloak keycloak, Visitor visitor, Api patch) throws IOException {
        patch.change("PUT", "fleets/elsewhere", "{}");
        Api member = patch.as(keycloak.staffToken("member"), null);

        assertThat(member.get("fleets").findValuesAsText("fleet")).contains("contoso", "elsewhere");
        member.change("PUT", "fleets/contoso/clock", "{\"factor\": 3}");
        assertThat(member.ask("DELETE", "fleets/elsewhere", null).status()).isEqualTo(403);
        assertThat(patch.get("audit?fleet=contoso").findValuesAsText("caller").getLast())
                .endsWith("(member)");
        assertThat(patch.as(keycloak.staffToken("guest"), null)
                        .ask("GET", "fleets", null)
                        .body())
                .contains("has a grant");

        try (ExtraService console = ProviderConsole.start(keycloak, Keycloak.STAFF_ISSUER)) {
            console.awaitReady();
            Page page = visitor.at(console.url(), new NewContextOptions());
            page.navigate("/fleets/contoso/policy");
            page.fill("#username", "member");
            page.fill("#password", keycloak.password());
            page.click("#kc-login");
            page.waitForURL(console.url() + "/fleets/contoso/policy");
            assertThat(page.isEnabled("[name=outOfBand]")).isTrue();
            page.navigate("/fleets/elsewhere/policy");
            assertThat(page.isEnabled("[name=outOfBand]")).isFalse();
            page.close();
            visitor.complaints().clear();
        }
    }

    /// The client's tokens are so short-lived that the console renews them for every page.
    private static void signInAtTheConsole(Keycloak keycloak, Visitor visitor) throws IOException {
        try (ExtraService console = ProviderConsole.start(keycloak, Keycloak.ISSUER)) {
            console.awaitReady();
            Page page = visitor.at(console.url(), new NewContextOptions());
            page.navigate("/fleets/contoso/installed?track=on");
            page.fill("#username", "operator");
            page.fill("#password", keycloak.password());
            page.click("#kc-login");
            page.waitForURL(console.url() + "/fleets/contoso/installed?track=on");
            assertThat(page.innerText("body")).contains("operator");
            assertThat(page.innerText("main h1")).isEqualTo("Machines");
            assertThat(page.reload().headerValue("set-cookie")).contains("q_session");
            assertThat(page.request().get("/administration").status()).isEqualTo(403);

            page.getByText("Sign out").click();
            page.locator("#kc-login").waitFor();
            // Keycloak's own pages are on another host, and not ours to judge.
            page.close();
            visitor.complaints().clear();
        }
    }

    private void work(Tenant fleet, Tokens tokens) {
        Api patch = fleet.patch();
        patch.as(tokens.of(Role.OPERATOR), null).change("PUT", fleet.path() + "/clock", "{\"factor\": 2}");

        assertThat(patch.get("audit?fleet=contoso").findValuesAsText("caller").getLast())
                .startsWith(Keycloak.ISSUER + "#");
        assertThat(patch.as(tokens.of(Role.VIEWER), null).get("fleets").findValuesAsText("fleet"))
                .containsExactly("contoso");
        assertThat(fleet.report(patch.as(tokens.of(Role.NODE), tokens.nodeKey()), "web-1"))
                .isEqualTo(200);
        assertThat(fleet.report(patch.as(tokens.of(Role.NODE), null), "web-1")).isEqualTo(401);
    }

    private static Tokens tokens(Keycloak keycloak) {
        MachineKey nodeKey = Tenant.newKey();
        Map<Role, String> byRole = new EnumMap<>(Role.class);
        ROLES.forEach(role -> byRole.put(role, keycloak.token("hotfleet", role.word(), key(role, nodeKey))));
        return new Tokens(byRole, nodeKey);
    }

    private static MachineKey key(Role role, MachineKey nodeKey) {
        return role == Role.NODE ? nodeKey : null;
    }

    private void walk(Tokens tokens) {
        ROLES.forEach(role -> walk(role, tokens.of(role), key(role, tokens.nodeKey())));
    }

    private void walk(Role role, String token, MachineKey key) {
        Caller caller = new Caller(role.word(), Set.of(role), Set.of("contoso"));
        for (Service service : Service.keepingData()) {
            Api api = AccessStack.api(service).as(token, key);
            for (Operation row : Operations.of(service.module()).rows()) {
                if (!row.roles().isEmpty()) {
                    expect(api, row, "contoso", row.allows(caller) ? LET_IN : "forbidden");
                }
                if (row.steps().contains("{fleet}")) {
                    expect(api, row, "fabrikam", "fleet-not-found");
                }
            }
        }
    }

    /// Without a body, in a type that nothing is served in: who is let in is told that, and changes nothing.
    private void expect(Api api, Operation row, String fleet, String expected) {
        String path = row.path().replace("{fleet}", fleet).replaceAll("\\{[^}]+}", "x");
        Api.Answer answer = Api.send(api.request(row.method(), path, null).header("Accept", "image/x-unknown"));
        calls++;
        boolean fits = expected.equals(LET_IN)
                ? Set.of(400, 406, 415).contains(answer.status())
                : answer.body().contains("problem:" + expected);
        if (!fits) {
            surprises.add("%s %s: %s expected, %s".formatted(row.method(), path, expected, answer));
        }
    }
}
