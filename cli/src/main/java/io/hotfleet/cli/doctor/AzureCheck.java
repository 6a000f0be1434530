package io.hotfleet.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.azure.ArmClient;
import io.hotfleet.azure.AzureFailure;
import io.hotfleet.azure.ResourceGraph;
import io.hotfleet.azure.Retries;
import io.hotfleet.azure.Subscriptions;
import io.hotfleet.cli.azure.Permissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Signs in to Azure as `hotfleet azure` would, and tries each kind of read that it needs.
record AzureCheck(Map<String, String> environment, Clock time, ClockCheck clock) {
    private static final String SIGN_IN = "azure.sign-in";
    private static final String SUBSCRIPTIONS = "azure.subscriptions";
    private static final String PERMISSIONS = "azure.permissions";
    private static final String GRAPH = "azure.resource-graph";
    private static final int SUBSCRIPTIONS_MAX = 20;
    private static final Retries RETRIES =
            new Retries(2, Duration.ofMillis(500), Duration.ofSeconds(10), Duration.ofSeconds(20));
    private static final String QUERY = "resources | where type in~ ('microsoft.compute/virtualmachines',"
            + " 'microsoft.hybridcompute/machines') | project id | take 1";

    /// An `az` on the `PATH` or a managed identity does not count: they exist where Hotfleet is not meant to use Azure.
    boolean isConfigured() {
        return Stream.of(
                        "AZURE_TENANT_ID",
                        "AZURE_CLIENT_ID",
                        "AZURE_CLIENT_SECRET",
                        "AZURE_CLIENT_CERTIFICATE_PATH",
                        "AZURE_FEDERATED_TOKEN_FILE",
                        "AZURE_TOKEN_CREDENTIALS",
                        "AZURE_SUBSCRIPTION_ID")
                .anyMatch(name -> !environment.getOrDefault(name, "").isBlank());
    }

    static List<Finding> notConfigured() {
        return List.of(Finding.skipped(
                "azure",
                "No Azure sign-in is configured.",
                "Set a service principal's AZURE_* variables, or add --azure to use az login or a managed identity."));
    }

    /// @param named subscriptions by ID or name; none means that in `AZURE_SUBSCRIPTION_ID`, or else all
    List<Finding> run(List<String> named) {
        List<Finding> findings = new ArrayList<>();
        try (ArmClient arm = new ArmClient(environment, time, RETRIES)) {
            arm.signIn();
            findings.add(Finding.pass(SIGN_IN, "Signed in as " + arm.identity() + "."));
            findings.addAll(read(arm, named));
        } catch (AzureFailure e) {
            findings.add(Finding.fail(
                    SIGN_IN,
                    Finding.sentence(e),
                    "Check the AZURE_* variables and that the credential has not expired;"
                            + " see docs/integrations/azure.md#sign-in."));
            findings.addAll(blocked("a sign-in", SUBSCRIPTIONS, PERMISSIONS, GRAPH));
        }
        return findings;
    }

    private List<Finding> read(ArmClient arm, List<String> named) {
        String usual = environment.getOrDefault("AZURE_SUBSCRIPTION_ID", "");
        List<Finding> findings = new ArrayList<>();
        List<String> ids;
        try {
            clock.observe(
                    "Azure", arm.get("/subscriptions?api-version=2022-12-01").headers());
            ids = Subscriptions.of(arm, named.isEmpty() && !usual.isBlank() ? List.of(usual) : named)
                    .ids();
        } catch (AzureFailure e) {
            findings.add(
                    Finding.fail(
                            SUBSCRIPTIONS,
                            Finding.sentence(e),
                            "Allow connections to Resource Manager, and give the identity the Reader role on the subscription."));
            findings.addAll(blocked("a subscription", PERMISSIONS, GRAPH));
            return findings;
        }
        findings.add(Finding.pass(
                SUBSCRIPTIONS, "Found %d subscription%s.".formatted(ids.size(), ids.size() == 1 ? "" : "s")));
        ids.stream().limit(SUBSCRIPTIONS_MAX).forEach(id -> findings.add(permissions(arm, id)));
        if (ids.size() > SUBSCRIPTIONS_MAX) {
            findings.add(Finding.skipped(
                    PERMISSIONS,
                    "Only the first " + SUBSCRIPTIONS_MAX + " subscriptions were checked.",
                    "To check others, name them with --subscription."));
        }
        findings.add(query(arm, ids));
        return findings;
    }

    private static Finding permissions(ArmClient arm, String subscription) {
        String fix = "Give the identity the Reader role on the subscription; 'hotfleet azure connect' lists each"
                + " missing permission.";
        try {
            Permissions permissions = Permissions.of(arm, subscription);
            if (permissions.readsMachines() && permissions.readsGroups()) {
                return Finding.pass(
                        PERMISSIONS,
                        "The identity can read the machines, updates, availability groups and schedules of %s."
                                .formatted(subscription));
            }
            return Finding.fail(
                    PERMISSIONS,
                    "The identity cannot read all %s of %s."
                            .formatted(
                                    permissions.readsMachines()
                                            ? "availability groups and schedules"
                                            : "machines and updates",
                                    subscription),
                    fix);
        } catch (AzureFailure e) {
            return Finding.fail(PERMISSIONS, Finding.sentence(e), fix);
        }
    }

    private static Finding query(ArmClient arm, List<String> subscriptions) {
        try {
            List<JsonNode> rows = new ResourceGraph(arm).query(QUERY, subscriptions);
            return rows.isEmpty()
                    ? Finding.fail(
                            GRAPH,
                            "Resource Graph returned no virtual machines and no Arc machines.",
                            "Check that these are the right subscriptions and that the identity can read the machines.")
                    : Finding.pass(GRAPH, "Resource Graph returns machines.");
        } catch (AzureFailure e) {
            return Finding.fail(
                    GRAPH,
                    Finding.sentence(e),
                    "If Azure is throttling requests, try again later; otherwise check the identity's Reader role.");
        }
    }

    private static List<Finding> blocked(String need, String... checks) {
        return Stream.of(checks)
                .map(check -> Finding.skipped(check, "This check needs " + need + ".", ""))
                .toList();
    }
}
