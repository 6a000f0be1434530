package io.hotfleet.system.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.access.MachineKey;
import io.hotfleet.access.SigningKey;
import io.hotfleet.stack.Service;
import java.util.stream.Stream;

/// A live fleet on the evening of a Patch Tuesday, whose machines may connect.
///
/// @param secret of its onboarding token
record Tenant(String path, String secret, Api licensing, Api patch) {
    private static final String CLOCK = "{\"clock\": {\"at\": \"2025-10-14T18:00:00Z\", \"factor\": 60}";

    static Tenant enter(String fleet) {
        String path = "fleets/" + fleet;
        Api licensing = AccessStack.api(Service.LICENSING);
        Api patch = AccessStack.api(Service.PATCH);
        licensing.change("PUT", path, CLOCK + "}");
        patch.change("PUT", path, CLOCK + """
                , "strategy": "CUMULATIVE",
                "policy": {"rings": [{"name": "all", "sharePercent": 100, "soakMinutes": 0}]}}""");
        patch.change("PUT", path + "/machines", machines(Stream.of("web-1", "web-2", "sql-1")));
        JsonNode token =
                licensing.change("POST", path + "/onboarding-tokens", "{\"usesMax\": 10, \"membersOnly\": false}");
        return new Tenant(path, token.path("secret").asText(), licensing, patch);
    }

    static String machines(Stream<String> names) {
        return names.map("""
                {"machine": "%s", "product": "windows-server-2025", "kb": "KB5065426", "eligible": false}"""::formatted).toList().toString();
    }

    static MachineKey newKey() {
        return new MachineKey(SigningKey.generate());
    }

    /// @param key null for none
    Api.Answer connect(String machine, MachineKey key) {
        String body = """
                {"hardwareId": "hw-%s", "machine": "%<s", "facts": {"product": "windows-server-2025"}}""".formatted(machine);
        return Api.send(
                licensing.as(null, key).request("POST", "connect", body).header("Authorization", "Bearer " + secret));
    }

    /// patch-service, as a machine that has just connected asks it.
    Api node(String machine) {
        MachineKey key = newKey();
        return patch.as(connect(machine, key).json().at("/token/accessToken").asText(), key);
    }

    int report(Api caller, String... machines) {
        String body = Stream.of(machines).map("""
                {"machine": "%s", "seq": 1, "at": "2025-10-14T18:00:00Z", "outcome": "ONLINE"}"""::formatted).toList().toString();
        return caller.ask("POST", path + "/reports", body).status();
    }
}
