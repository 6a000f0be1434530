package io.hotfleet.access;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The roles that each operation requires. Tests compare the table with the API descriptions of the services, and
/// generate `docs/roles.md` from it.
///
/// A row names the least of the roles that suffice; `everybody` needs no token. `all-fleets` is for callers who see
/// every fleet. Of two rows that fit a path the first counts.
public record Operations(List<Operation> rows) {
    /// What every service has.
    private static final String ALL = """
            GET    /q/health/** everybody
            GET    /q/openapi everybody
            GET    /q/openapi-internal everybody
            GET    /q/swagger-ui/** everybody
            GET    /q/dev-ui/** everybody
            GET    /q/metrics viewer all-fleets
            GET    /api/v1/audit admin all-fleets
            GET    /api/v1/audit/count operator all-fleets
            GET    /api/v1/audit/head admin all-fleets
            GET    /api/v1/settings admin all-fleets
            """;

    private static final String LICENSING = """
            GET    /.well-known/jwks.json everybody
            POST   /api/v1/connect everybody
            POST   /api/v1/node-tokens everybody
            PUT    /api/v1/node-facts everybody
            POST   /api/v1/sessions everybody
            POST   /api/v1/sessions/current/token everybody
            DELETE /api/v1/sessions/current everybody
            POST   /api/v1/sign-ins viewer
            POST   /api/v1/eligibility viewer
            GET    /api/v1/entitlement-revisions viewer all-fleets
            GET    /api/v1/fleets viewer
            GET    /api/v1/fleets/{fleet} viewer
            PUT    /api/v1/fleets/{fleet} operator
            DELETE /api/v1/fleets/{fleet} operator
            GET    /api/v1/fleets/{fleet}/clock viewer
            PUT    /api/v1/fleets/{fleet}/clock operator
            POST   /api/v1/fleets/{fleet}/clock/follow operator
            GET    /api/v1/fleets/{fleet}/costs viewer
            GET    /api/v1/fleets/{fleet}/costs/clusters viewer
            GET    /api/v1/fleets/{fleet}/costs/machines viewer
            PUT    /api/v1/fleets/{fleet}/declaration operator
            POST   /api/v1/fleets/{fleet}/declaration/preview operator
            GET    /api/v1/fleets/{fleet}/enrolments viewer
            POST   /api/v1/fleets/{fleet}/entitlements operator
            GET    /api/v1/fleets/{fleet}/entitlements/revision viewer
            GET    /api/v1/fleets/{fleet}/fact-groups viewer
            GET    /api/v1/fleets/{fleet}/fixes viewer
            GET    /api/v1/fleets/{fleet}/fixes/summary viewer
            GET    /api/v1/fleets/{fleet}/machines viewer
            PUT    /api/v1/fleets/{fleet}/machines operator
            PATCH  /api/v1/fleets/{fleet}/machines operator
            GET    /api/v1/fleets/{fleet}/machines/{machine} viewer
            GET    /api/v1/fleets/{fleet}/machines/{machine}/enrolment viewer
            DELETE /api/v1/fleets/{fleet}/machines/{machine}/key operator
            POST   /api/v1/fleets/{fleet}/machines/{machine}/reset operator
            PUT    /api/v1/fleets/{fleet}/machines/{machine}/licence operator
            PUT    /api/v1/fleets/{fleet}/machines/{machine}/opt-in operator
            DELETE /api/v1/fleets/{fleet}/simulation operator
            GET    /api/v1/fleets/{fleet}/unverified-machines viewer
            GET    /api/v1/revoked-keys operator all-fleets
            POST   /api/v1/fleets/{fleet}/onboarding-scripts operator
            POST   /api/v1/fleets/{fleet}/agent-packages operator
            GET    /api/v1/fleets/{fleet}/agent-packages/upgrade operator
            GET    /api/v1/fleets/{fleet}/onboarding-tokens operator
            POST   /api/v1/fleets/{fleet}/onboarding-tokens operator
            GET    /api/v1/fleets/{fleet}/onboarding-tokens/{id} operator
            DELETE /api/v1/fleets/{fleet}/onboarding-tokens/{id} operator
            GET    /api/v1/price-plans viewer
            PUT    /api/v1/price-plans admin all-fleets
            DELETE /api/v1/price-plans/{plan} admin all-fleets
            GET    /api/v1/images viewer
            PUT    /api/v1/images admin all-fleets
            DELETE /api/v1/images/{publisher}/{offer}/{sku} admin all-fleets
            """;

    private static final String PATCH = """
            POST   /api/v1/apply operator
            POST   /api/v1/setup viewer
            POST   /api/v1/online-imports admin all-fleets
            GET    /api/v1/fleets/{fleet}/fleet.yaml viewer
            GET    /api/v1/fleets/{fleet}/stress-input viewer
            GET    /api/v1/fleets/{fleet}/host-risks viewer
            GET    /api/v1/fleets/{fleet}/services viewer
            GET    /api/v1/fleets/{fleet}/applications viewer
            POST   /api/v1/fleets/{fleet}/change-preview viewer
            POST   /api/v1/fleets/{fleet}/machine-edits operator
            PUT    /api/v1/fleets/{fleet}/witnesses/{cluster} operator
            GET    /api/v1/fleets viewer
            GET    /api/v1/fleets/{fleet} viewer
            PUT    /api/v1/fleets/{fleet} operator
            DELETE /api/v1/fleets/{fleet} operator
            GET    /api/v1/fleets/{fleet}/changes viewer,node
            GET    /api/v1/fleets/{fleet}/halted-commands viewer
            GET    /api/v1/fleets/{fleet}/simulated-hosts viewer
            GET    /api/v1/fleets/{fleet}/missing-updates viewer
            GET    /api/v1/fleets/{fleet}/clock viewer
            PUT    /api/v1/fleets/{fleet}/clock operator
            GET    /api/v1/fleets/{fleet}/clusters viewer
            PUT    /api/v1/fleets/{fleet}/clusters operator
            GET    /api/v1/fleets/{fleet}/clusters/{cluster} viewer
            PUT    /api/v1/fleets/{fleet}/clusters/{cluster}/window operator
            DELETE /api/v1/fleets/{fleet}/clusters/{cluster}/window operator
            GET    /api/v1/fleets/{fleet}/groups viewer
            PUT    /api/v1/fleets/{fleet}/groups operator
            DELETE /api/v1/fleets/{fleet}/groups/{group} operator
            GET    /api/v1/fleets/{fleet}/entitlements viewer
            GET    /api/v1/fleets/{fleet}/entitlements/renewal viewer
            PUT    /api/v1/fleets/{fleet}/declaration operator
            POST   /api/v1/fleets/{fleet}/declaration/preview operator
            POST   /api/v1/fleets/{fleet}/pause operator
            POST   /api/v1/fleets/{fleet}/resume operator
            POST   /api/v1/fleets/{fleet}/clock/skip operator
            GET    /api/v1/fleets/{fleet}/machines/{machine}/window viewer
            PUT    /api/v1/fleets/{fleet}/machines/{machine}/window operator
            DELETE /api/v1/fleets/{fleet}/machines/{machine}/window operator
            POST   /api/v1/fleets/{fleet}/heartbeats node
            GET    /api/v1/fleets/{fleet}/machines viewer
            PUT    /api/v1/fleets/{fleet}/machines operator
            GET    /api/v1/fleets/{fleet}/machines/{machine} viewer
            DELETE /api/v1/fleets/{fleet}/machines/{machine} operator
            GET    /api/v1/fleets/{fleet}/machines/{machine}/what-if viewer
            GET    /api/v1/fleets/{fleet}/machines/{machine}/updates viewer
            GET    /api/v1/fleets/{fleet}/inventory viewer
            GET    /api/v1/fleets/{fleet}/inventory.csv viewer
            GET    /api/v1/fleets/{fleet}/inventory/{machine} viewer
            PUT    /api/v1/fleets/{fleet}/machines/{machine}/agent node
            PUT    /api/v1/fleets/{fleet}/machines/{machine}/agent/condition node
            POST   /api/v1/fleets/{fleet}/machines/{machine}/agent/accept operator
            PUT    /api/v1/fleets/{fleet}/machines/{machine}/agent/guests node
            PUT    /api/v1/fleets/{fleet}/machines/{machine}/agent/quorum node
            GET    /api/v1/fleets/{fleet}/machines/{machine}/placement viewer
            PUT    /api/v1/fleets/{fleet}/machines/{machine}/offered-updates node
            GET    /api/v1/fleets/{fleet}/machines/{machine}/steps viewer
            POST   /api/v1/fleets/{fleet}/machines/{machine}/steps/{step}/skip operator
            POST   /api/v1/fleets/{fleet}/steps/{step}/fetch operator,step
            POST   /api/v1/fleets/{fleet}/steps/{step}/answers operator,step
            PUT    /api/v1/fleets/{fleet}/steps/{step}/items/{id}/{phase} operator,step
            GET    /api/v1/fleets/{fleet}/map viewer
            GET    /api/v1/fleets/{fleet}/map/outlook viewer
            GET    /api/v1/fleets/{fleet}/problems viewer
            GET    /api/v1/fleets/{fleet}/decisions viewer
            POST   /api/v1/fleets/{fleet}/decisions/{rollout} operator
            GET    /api/v1/fleets/{fleet}/months/{month}/preview operator
            POST   /api/v1/fleets/{fleet}/months/{month}/approve operator
            POST   /api/v1/fleets/{fleet}/months/{month}/acknowledge operator
            POST   /api/v1/fleets/{fleet}/fixes/{fix}/expedite operator
            DELETE /api/v1/fleets/{fleet}/fixes/{fix}/expedite operator
            POST   /api/v1/fleets/{fleet}/months/{month}/pause operator
            POST   /api/v1/fleets/{fleet}/months/{month}/resume operator
            GET    /api/v1/fleets/{fleet}/overview viewer
            GET    /api/v1/fleets/{fleet}/monthly-reports viewer
            GET    /api/v1/fleets/{fleet}/monthly-reports/{month} viewer
            GET    /api/v1/fleets/{fleet}/paces viewer
            GET    /api/v1/fleets/{fleet}/plan viewer
            GET    /api/v1/fleets/{fleet}/policy viewer
            PUT    /api/v1/fleets/{fleet}/policy operator
            GET    /api/v1/fleets/{fleet}/reports viewer
            POST   /api/v1/fleets/{fleet}/reports node
            GET    /api/v1/fleets/{fleet}/rollouts viewer
            GET    /api/v1/fleets/{fleet}/rollouts/{rollout} viewer
            POST   /api/v1/fleets/{fleet}/rollouts/{rollout}/abort operator
            POST   /api/v1/fleets/{fleet}/rollouts/{rollout}/pause operator
            POST   /api/v1/fleets/{fleet}/rollouts/{rollout}/resume operator
            POST   /api/v1/fleets/{fleet}/rollouts/{rollout}/undo operator
            GET    /api/v1/fleets/{fleet}/rollouts/{rollout}/updates/{kb}/undo viewer
            POST   /api/v1/fleets/{fleet}/rollouts/{rollout}/updates/{kb}/undo operator
            POST   /api/v1/fleets/{fleet}/rollouts/{rollout}/offer operator
            GET    /api/v1/fleets/{fleet}/rollouts/{rollout}/cumulative viewer
            POST   /api/v1/fleets/{fleet}/rollouts/{rollout}/cumulative operator
            POST   /api/v1/fleets/{fleet}/rollouts/{rollout}/expedite operator
            DELETE /api/v1/fleets/{fleet}/rollouts/{rollout}/expedite operator
            POST   /api/v1/fleets/{fleet}/rollouts/{rollout}/skip operator
            POST   /api/v1/fleets/{fleet}/rollouts/{rollout}/accept operator
            GET    /api/v1/fleets/{fleet}/rollouts/{rollout}/units viewer
            GET    /api/v1/fleets/{fleet}/rollouts/{rollout}/rings viewer
            GET    /api/v1/fleets/{fleet}/rollouts/{rollout}/decisions viewer
            GET    /api/v1/fleets/{fleet}/rollouts/{rollout}/failures viewer
            GET    /api/v1/fleets/{fleet}/rollouts/{rollout}/concerns viewer
            GET    /api/v1/fleets/{fleet}/rollouts/{rollout}/health viewer
            PUT    /api/v1/fleets/{fleet}/rollouts/{rollout}/health/dismissals/{finding} operator
            DELETE /api/v1/fleets/{fleet}/rollouts/{rollout}/health/dismissals/{finding} operator
            GET    /api/v1/fleets/{fleet}/dismissals viewer
            PUT    /api/v1/fleets/{fleet}/dismissals/{finding} operator
            DELETE /api/v1/fleets/{fleet}/dismissals/{finding} operator
            POST   /api/v1/fleets/{fleet}/signals operator,node
            GET    /api/v1/fleets/{fleet}/machines/{machine}/checks viewer,node
            GET    /api/v1/rollouts viewer
            GET    /api/v1/fleets/{fleet}/status viewer
            GET    /api/v1/fleets/{fleet}/summary viewer
            GET    /api/v1/fleets/{fleet}/calendar.ics viewer
            GET    /api/v1/fleets/{fleet}/metrics viewer
            GET    /api/v1/metrics viewer all-fleets
            GET    /api/v1/fleets/{fleet}/slots viewer
            PUT    /api/v1/fleets/{fleet}/slots/{machine} operator,node
            DELETE /api/v1/fleets/{fleet}/slots/{machine} operator,node
            POST   /api/v1/fleets/{fleet}/fleetlock/v1/pre-reboot node
            POST   /api/v1/fleets/{fleet}/fleetlock/v1/steady-state node
            GET    /api/v1/fleets/{fleet}/blocks viewer
            PUT    /api/v1/fleets/{fleet}/blocks/{kb} operator
            DELETE /api/v1/fleets/{fleet}/blocks/{kb} operator
            GET    /api/v1/blocks viewer
            PUT    /api/v1/blocks/{kb} operator all-fleets
            DELETE /api/v1/blocks/{kb} operator all-fleets
            GET    /api/v1/fleets/{fleet}/holds viewer
            PUT    /api/v1/fleets/{fleet}/holds/{hold} operator
            DELETE /api/v1/fleets/{fleet}/holds/{hold} operator
            GET    /api/v1/fleets/{fleet}/request-preview viewer
            GET    /api/v1/fleets/{fleet}/requests viewer
            GET    /api/v1/fleets/{fleet}/requests/{request} viewer
            PUT    /api/v1/fleets/{fleet}/requests/{request} operator
            POST   /api/v1/fleets/{fleet}/requests/{request}/cancel operator
            POST   /api/v1/fleets/{fleet}/alerts operator
            POST   /api/v1/fleets/{fleet}/alerts/heartbeat operator
            GET    /api/v1/fleets/{fleet}/approvals viewer
            PUT    /api/v1/fleets/{fleet}/approvals/{rollout} operator
            DELETE /api/v1/fleets/{fleet}/approvals/{rollout} operator
            GET    /api/v1/fleets/{fleet}/webhooks admin
            PUT    /api/v1/fleets/{fleet}/webhooks/{webhook} admin all-fleets
            DELETE /api/v1/fleets/{fleet}/webhooks/{webhook} admin all-fleets
            GET    /api/v1/fleets/{fleet}/webhooks/{webhook}/probe admin all-fleets
            GET    /api/v1/fleets/{fleet}/message-targets viewer
            PUT    /api/v1/fleets/{fleet}/message-targets/{target} admin all-fleets
            DELETE /api/v1/fleets/{fleet}/message-targets/{target} admin all-fleets
            POST   /api/v1/fleets/{fleet}/message-targets/{target}/test operator
            GET    /api/v1/fleets/{fleet}/deliveries viewer
            POST   /api/v1/fleets/{fleet}/deliveries/{delivery}/retry operator
            POST   /api/v1/fleets/{fleet}/maintenance-events operator
            OPTIONS /api/v1/fleets/{fleet}/maintenance-events operator
            GET    /api/v1/fleets/{fleet}/maintenance-runs viewer
            GET    /api/v1/fleets/{fleet}/slots/{machine} viewer
            GET    /api/v1/fleets/{fleet}/attachments viewer
            PUT    /api/v1/fleets/{fleet}/attachments/{attachment} operator
            DELETE /api/v1/fleets/{fleet}/attachments/{attachment} operator
            GET    /api/v1/other-updates viewer
            PUT    /api/v1/other-updates admin all-fleets
            DELETE /api/v1/other-updates/{kb} admin all-fleets
            GET    /api/v1/fixed-cves viewer
            PUT    /api/v1/fixed-cves admin all-fleets
            DELETE /api/v1/fixed-cves/{product}/{kb} admin all-fleets
            GET    /api/v1/exploited-cves viewer
            PUT    /api/v1/exploited-cves admin all-fleets
            DELETE /api/v1/exploited-cves/{cve} admin all-fleets
            GET    /api/v1/known-issues viewer
            PUT    /api/v1/known-issues admin all-fleets
            DELETE /api/v1/known-issues/{product}/{kb} admin all-fleets
            GET    /api/v1/leader viewer
            GET    /api/v1/packages viewer,node
            GET    /api/v1/packages/trust viewer,node
            GET    /api/v1/packages/{digest} viewer,node
            GET    /api/v1/packages/{product}/{kb} viewer,node
            GET    /api/v1/packages/{product}/{kb}/functions viewer
            PUT    /api/v1/packages/{product}/{kb} admin all-fleets
            GET    /api/v1/products viewer
            GET    /api/v1/products/{product}/calendar viewer
            GET    /api/v1/products/{product}/calendar.ics viewer
            GET    /api/v1/products/{product}/slots viewer
            GET    /api/v1/releases viewer
            POST   /api/v1/releases admin all-fleets
            GET    /api/v1/unknown-releases/{kb} admin all-fleets
            POST   /api/v1/unknown-releases/{kb} admin all-fleets
            GET    /api/v1/releases/{product}/{kb} viewer
            DELETE /api/v1/releases/{product}/{kb} admin all-fleets
            GET    /api/v1/releases/{product}/{kb}/supersedes viewer
            GET    /api/v1/releases/{product}/{kb}/what-if viewer
            POST   /api/v1/track viewer
            """;

    private static final String SIMULATOR = """
            POST   /api/v1/actuals viewer
            POST   /api/v1/apply operator
            POST   /api/v1/checks viewer
            POST   /api/v1/stress-tests viewer
            POST   /api/v1/fleets/{fleet}/stress-tests viewer
            POST   /api/v1/compliance viewer
            POST   /api/v1/explanations viewer
            GET    /api/v1/fleets viewer
            GET    /api/v1/fleets/{fleet} viewer
            PUT    /api/v1/fleets/{fleet} operator all-fleets
            DELETE /api/v1/fleets/{fleet} operator
            POST   /api/v1/fleets/{fleet}/clock operator
            POST   /api/v1/fleets/{fleet}/exchange operator
            GET    /api/v1/fleets/{fleet}/machines/{machine}/explain viewer
            GET    /api/v1/fleets/{fleet}/nodes viewer
            GET    /api/v1/fleets/{fleet}/nodes/{id} viewer
            POST   /api/v1/fleets/{fleet}/nodes/{id}/arc operator
            GET    /api/v1/fleets/{fleet}/nodes/{id}/call-targets viewer
            POST   /api/v1/fleets/{fleet}/nodes/{id}/entitlement operator
            POST   /api/v1/fleets/{fleet}/nodes/{id}/faults operator
            GET    /api/v1/fleets/{fleet}/nodes/{id}/hooks viewer
            GET    /api/v1/fleets/{fleet}/nodes/{id}/memory viewer
            GET    /api/v1/fleets/{fleet}/nodes/{id}/memory/pages viewer
            POST   /api/v1/fleets/{fleet}/nodes/{id}/restart operator
            GET    /api/v1/fleets/{fleet}/nodes/{id}/retained viewer
            GET    /api/v1/fleets/{fleet}/nodes/{id}/snapshot viewer
            GET    /api/v1/fleets/{fleet}/nodes/{id}/timeline viewer
            GET    /api/v1/fleets/{fleet}/nodes/{id}/updates viewer
            POST   /api/v1/fleets/{fleet}/nodes/{id}/updates operator
            POST   /api/v1/fleets/{fleet}/nodes/{id}/vbs operator
            POST   /api/v1/fleets/{fleet}/nodes/{id}/withdrawal operator
            POST   /api/v1/forecasts/month viewer
            POST   /api/v1/forecasts/year viewer
            POST   /api/v1/inventories viewer
            POST   /api/v1/lints viewer
            POST   /api/v1/rehearsal-reports operator all-fleets
            GET    /api/v1/rehearsals viewer all-fleets
            POST   /api/v1/rehearsals operator all-fleets
            GET    /api/v1/rehearsals/{id} viewer all-fleets
            DELETE /api/v1/rehearsals/{id} operator all-fleets
            GET    /api/v1/rehearsals/{id}/events viewer all-fleets
            GET    /api/v1/rehearsals/{id}/report viewer all-fleets
            GET    /api/v1/scenarios viewer
            POST   /api/v1/scenarios operator all-fleets
            GET    /api/v1/scenarios/{fleet} viewer
            DELETE /api/v1/scenarios/{fleet} operator
            GET    /api/v1/schemas/{name} everybody
            GET    /api/v1/simulators viewer all-fleets
            PUT    /api/v1/simulators admin all-fleets
            """;

    private static final Map<String, String> SERVICES =
            Map.of("licensing-service", LICENSING, "patch-service", PATCH, "node-simulator", SIMULATOR);

    /// @param service by the name that it has for itself
    public static Operations of(String service) {
        return new Operations(Stream.of(ALL, SERVICES.getOrDefault(service, ""))
                .flatMap(String::lines)
                .map(Operation::of)
                .toList());
    }

    /// What is no row is for those who may do everything, so that nothing forgotten is open.
    ///
    /// @param path normalized, and not decoded
    /// @param caller null without a token
    public Verdict verdict(String method, String path, Caller caller) {
        List<String> steps = Operation.steps(path);
        Operation row = find(method, steps);
        if (row != null) {
            return verdict(row, steps, caller);
        }
        if (caller == null) {
            return Verdict.TOKEN_NEEDED;
        }
        return caller.has(Role.ADMIN) && caller.actingAs(Set.of(Role.ADMIN)).seesAll()
                ? Verdict.ADMITTED
                : Verdict.NOTHING_THERE;
    }

    /// The caller as an admitted operation sees it. Some operations find their fleet only in the request's body.
    public Caller acting(String method, String path, Caller caller) {
        Operation row = caller.fleetsByRole().isEmpty() ? null : find(method, Operation.steps(path));
        return row == null ? caller : caller.actingAs(row.roles());
    }

    private Operation find(String method, List<String> steps) {
        String asked = method.equals("HEAD") ? "GET" : method;
        for (Operation row : rows) {
            if (row.method().equals(asked) && row.isAt(steps)) {
                return row;
            }
        }
        return null;
    }

    private static Verdict verdict(Operation row, List<String> steps, Caller caller) {
        if (row.roles().isEmpty()) {
            return Verdict.ADMITTED;
        }
        if (caller == null) {
            return Verdict.TOKEN_NEEDED;
        }
        if (!row.shows(caller, steps)) {
            return Verdict.NO_SUCH_FLEET;
        }
        Caller acting = caller.actingAs(row.roles());
        return row.allows(acting) && row.shows(acting, steps) ? Verdict.ADMITTED : Verdict.FORBIDDEN;
    }
}
