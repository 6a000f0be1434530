package io.hotfleet.inventory.fleetfile;

import io.hotfleet.domain.fleet.HealthCheck;
import io.hotfleet.inventory.document.Value;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Reads `policy.healthChecks`.
@NullMarked
final class HealthCheckEntries {
    private static final List<String> FIELDS = List.of("name", "role", "tcp", "http", "status");
    private static final Pattern LINE = Pattern.compile(".+");

    private HealthCheckEntries() {}

    static List<HealthCheck> read(Value value) {
        return value.checkedList(
                HealthCheck.CHECKS_MAX,
                "a list of checks such as [{name: ldap, role: domain-controller, tcp: 389}]",
                item -> check(item.mapping(FIELDS)),
                HealthCheck::fault);
    }

    private static HealthCheck check(Value.Mapping entry) {
        Value role = entry.fields().get("role");
        Value tcp = entry.fields().get("tcp");
        Value http = entry.fields().get("http");
        Value status = entry.fields().get("status");
        return new HealthCheck(
                entry.require("name", "a name such as ldap").asWritten(LINE, "a name such as ldap"),
                role == null ? null : role.asWritten(LINE, "a role such as domain-controller"),
                tcp == null ? null : tcp.integer(1, HealthCheck.PORT_MAX),
                http == null ? null : http.asWritten(LINE, "a URL such as https://localhost/health"),
                status == null ? null : status.integer(HealthCheck.STATUS_MIN, HealthCheck.STATUS_MAX));
    }
}
