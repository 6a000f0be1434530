package io.hotfleet.system.cluster;

import static io.hotfleet.system.cluster.Rendering.CHART;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.stack.server.GatewayLaunch;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the Helm chart renders, and that it equals the kustomize overlays.
@Tag("essential")
class ChartTest {
    private static final String POD = "/spec/template/spec";

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            overlays/dev console          | console.enabled=true
            overlays/test                 | console.enabled=false test.yaml
            overlays/native               | console.enabled=false test.yaml native=true
            overlays/proxy                | proxy.yaml
            overlays/ha                   | console.enabled=false ha.yaml
            overlays/ha-backup            | console.enabled=false ha.yaml backup.yaml
            overlays/ha-recovery          | console.enabled=false ha.yaml backup.yaml \
                database.cloudnativepg.recovery.from=postgres database.cloudnativepg.backup.serverName=postgres-2
            overlays/dev overlays/console | console.ingress.host=hotfleet.contoso.example \
                console.autoscaling.enabled=true
            """)
    void chartEqualsTheOverlays(String folders, String values) {
        Rendering chart = render(values + " networkPolicy.isolateNamespace=true database.included.storage=2Gi");
        Rendering overlays = Rendering.ofKustomize(folders.split(" ", -1));

        comparable(chart).assertEqualTo(comparable(overlays));
    }

    @Test
    void chartPassesHelmsLint() {
        assertThat(Rendering.succeeded(Rendering.helm(List.of("lint", "--strict", CHART.toString()))))
                .contains("0 chart(s) failed");
    }

    @Test
    void everyPodGetsTheRegistryAndThePlacement() {
        Rendering chart = render("image.registry=registry.example:5000/ops image.tag=v7 image.pullSecrets[0]=login"
                + " database.included.image=registry.example:5000/ops/postgres:v7 nodeSelector.pool=tools");

        assertThat(chart.objects().values().stream()
                        .map(object -> object.at(POD))
                        .filter(JsonNode::isObject))
                .hasSize(7)
                .allSatisfy(pod -> {
                    assertThat(pod.at("/containers/0/image").asText()).matches("registry.example:5000/ops/[a-z-]+:v7");
                    assertThat(pod.at("/imagePullSecrets/0/name").asText()).isEqualTo("login");
                    assertThat(pod.at("/nodeSelector/pool").asText()).isEqualTo("tools");
                });
    }

    @Test
    void labelsAnnotationsAndDigestsReachThePods() {
        String digest = "sha256:" + "a".repeat(64);
        Rendering chart = render("commonLabels.team=ops podAnnotations.owner=all console.podAnnotations.owner=web"
                + " console.podLabels.tier=front image.digests.patch-service=" + digest);

        assertThat(chart.objects().values())
                .allMatch(object -> object.at("/metadata/labels").has("team"));
        assertThat(chart.objects().values())
                .filteredOn(object -> object.at(POD).isObject())
                .allMatch(object -> object.at("/spec/template/metadata/labels").has("team"))
                .extracting(object ->
                        object.at("/spec/template/metadata/annotations/owner").asText())
                .containsOnly("all", "web")
                .containsOnlyOnce("web");
        assertThat(chart.get("Deployment/console")
                        .at("/spec/template/metadata/labels")
                        .fieldNames())
                .toIterable()
                .contains("tier", "hotfleet.io/calls-patch-service");
        assertThat(chart.get("Deployment/patch-service").findValuesAsText("image"))
                .allMatch(image -> image.endsWith("@" + digest));
    }

    @Test
    void simulatorCanBeLeftOut() {
        Rendering chart = render("nodeSimulator.enabled=false ingress.host=patch.contoso.example");

        assertThat(chart.objects().keySet())
                .doesNotContain("StatefulSet/node-simulator", "Service/node-simulator", "Service/node-simulator-pods");
        assertThat(chart.get("Ingress/hotfleet").toString()).doesNotContain("simulator");
    }

    @Test
    void includedDatabaseHasBackupsThatOutliveTheRelease() {
        Rendering chart = render("database.included.backup.keep=3");

        assertThat(chart.get("PersistentVolumeClaim/postgres-backups").findValuesAsText("helm.sh/resource-policy"))
                .containsExactly("keep");
        assertThat(chart.get("Deployment/postgres-backup")
                        .at(POD + "/containers/0/env/0/value")
                        .asText())
                .isEqualTo("3");
        assertThat(chart.get("StatefulSet/postgres").findValuesAsText("storage"))
                .containsExactly("10Gi");
    }

    @Test
    void replicasAndResourcesOverrideOnlyWhatTheyName() {
        Rendering chart = render("patchService.replicas=0 patchService.resources.limits.memory=2Gi"
                + " licensingService.replicas=3 licensingService.autoscaling.enabled=true");
        JsonNode patch = chart.get("Deployment/patch-service");

        assertThat(patch.at("/spec/replicas").asText()).isEqualTo("0");
        assertThat(patch.at(POD + "/containers/0/resources")).isEqualTo(Json.parse("""
                {"requests": {"cpu": "100m", "memory": "384Mi"}, "limits": {"memory": "2Gi"}}"""));
        assertThat(chart.get("Deployment/licensing-service").path("spec").has("replicas"))
                .isFalse();
    }

    @Test
    void externalDatabaseIsConfiguredAndReachable() {
        Rendering chart = render("database.type=external database.external.host=db.contoso.example"
                + " database.external.port=6432 restoreId=january");

        assertThat(chart.objects().keySet()).doesNotContain("StatefulSet/postgres", "Cluster/postgres");
        assertThat(settings(chart, "hotfleet"))
                .containsEntry("HOTFLEET_DB_HOST", "db.contoso.example")
                .containsEntry("HOTFLEET_DB_PORT", "6432")
                .containsEntry("HOTFLEET_RESTORE_ID", "january");
        assertThat(chart.get("NetworkPolicy/external-database").findValuesAsText("port"))
                .containsExactly("6432");
    }

    @Test
    void authorityOfTheDatabaseReachesEverythingThatConnects() {
        Rendering chart = render("database.type=external database.external.host=db database.external.caSecret=db-ca");

        assertThat(settings(chart, "hotfleet"))
                .containsEntry("HOTFLEET_DB_SSL_MODE", "verify-full")
                .containsEntry("HOTFLEET_DB_SSL_ROOT_CERT", "/database-ca/ca.crt");
        assertThat(chart.objects().values())
                .filteredOn(
                        object -> object.at(POD).findValuesAsText("secretName").contains("db-ca"))
                .as("the three services and the bootstrap Job")
                .hasSize(4)
                .allMatch(object -> object.findValuesAsText("mountPath").contains("/database-ca"));
    }

    @Test
    void usersOfADirectoryKeepTheirOwnAddresses() {
        String forwarding = "QUARKUS_HTTP_PROXY_ALLOW_X_FORWARDED";
        String directory = "settings.HOTFLEET_DIRECTORY_URLS=ldaps://dc1";
        String alsoStated = " licensingService.env[0].name=%s licensingService.env[0].value=yes".formatted(forwarding);

        for (String values : List.of(directory, directory + alsoStated)) {
            assertThat(render(values).get("Deployment/licensing-service").findValuesAsText("name"))
                    .containsOnlyOnce(forwarding, "QUARKUS_HTTP_PROXY_PROXY_ADDRESS_FORWARDING");
        }
        assertThat(render("native=false").get("Deployment/licensing-service").toString())
                .doesNotContain(forwarding);
    }

    @Test
    void grantsReachTheServicesAndTheConsole() {
        Rendering chart =
                render("published.yaml oidc.grants[0]=a=admin oidc.grants[1]=b=viewer:lab oidc.scopes[0]=profile");

        for (String program : List.of("hotfleet", "console")) {
            assertThat(settings(chart, program))
                    .containsEntry("HOTFLEET_ACCESS_PROVIDERS_OIDC_GRANTS", "a=admin,b=viewer:lab");
        }
        assertThat(settings(chart, "console")).containsEntry("QUARKUS_OIDC_AUTHENTICATION_SCOPES", "profile");
    }

    @Test
    void publishedServicesAcceptTheirNamesAndTrustTheProvider() {
        Rendering chart = render("published.yaml settings.HOTFLEET_HTTP_NAMES=old.example settings.LARGE=10000000");
        String issuer = "https://id.contoso.example/realms/servers";

        assertThat(settings(chart, "hotfleet"))
                .containsEntry("HOTFLEET_HTTP_NAMES", "licensing.contoso.example,patch.contoso.example,old.example")
                .containsEntry("HOTFLEET_ACCESS_PROVIDERS_OIDC_ISSUER", issuer)
                .containsEntry("HOTFLEET_ACCESS_PROVIDERS_OIDC_ROLES", "realm_access/roles")
                .containsEntry("LARGE", "10000000");
        assertThat(settings(chart, "console"))
                .containsEntry("HOTFLEET_OIDC_ENABLED", "true")
                .containsEntry("QUARKUS_OIDC_AUTH_SERVER_URL", issuer);
        assertThat(chart.get("Deployment/licensing-service").findValuesAsText("value"))
                .contains("https://licensing.contoso.example");
        assertThat(chart.get("Ingress/patch-service").at("/spec/tls/0")).isEqualTo(Json.parse("""
                {"hosts": ["patch.contoso.example"], "secretName": "patch-service-tls"}"""));
        assertThat(chart.objects().keySet())
                .contains("NetworkPolicy/patch-service-ingress", "NetworkPolicy/console-ingress")
                .doesNotContain("Ingress/node-simulator", "NetworkPolicy/node-simulator-ingress");
    }

    @Test
    void oneHostHasTheRoutesOfTheLocalGateway() {
        Rendering chart = Rendering.ofChart(
                CHART,
                "--set=ingress.host=patch.contoso.example,ingress.controllerNamespace=traefik",
                "--set=ingress.issuer=-----BEGIN CERTIFICATE-----");
        Map<String, String> expected = new TreeMap<>(Map.of("/", "console"));
        GatewayLaunch.routes().forEach((path, service) -> expected.put(path, service.module()));
        Map<String, String> routes = new TreeMap<>();
        chart.get("Ingress/hotfleet")
                .at("/spec/rules/0/http/paths")
                .forEach(path -> routes.put(
                        path.path("path").asText(),
                        path.at("/backend/service/name").asText()));

        assertThat(routes).isEqualTo(expected);
        assertThat(routes.values()).allMatch(name -> chart.objects().containsKey("NetworkPolicy/" + name + "-ingress"));
        assertThat(List.of("hotfleet", "console")).allSatisfy(name -> assertThat(settings(chart, name))
                .containsEntry("HOTFLEET_PUBLIC_URL", "https://patch.contoso.example"));
        assertThat(chart.get("Deployment/licensing-service").toString())
                .contains("https://patch.contoso.example/licensing", "hotfleet-issuer");
        assertThat(settings(chart, "hotfleet-issuer")).containsKey("ca.crt");
    }

    @Test
    void workloadIdentityAndVolumesReachOnlyTheirService() {
        Rendering chart = render("workload-identity.yaml");
        JsonNode patch = chart.get("Deployment/patch-service");

        assertThat(patch.at("/spec/template/metadata/labels/azure.workload.identity~1use")
                        .textValue())
                .isEqualTo("true");
        assertThat(patch.at(POD + "/volumes").findValuesAsText("name")).contains("trust", "access");
        assertThat(patch.findValuesAsText("mountPath")).contains("/trust", "/access");
        assertThat(chart.objects().entrySet())
                .filteredOn(object -> object.getValue().toString().contains("azure.workload"))
                .extracting(Map.Entry::getKey)
                .containsExactlyInAnyOrder("Deployment/patch-service", "ServiceAccount/patch-service");
    }

    @Test
    void proxyWithoutAPasswordIsSetAndReachableButNotUsedForTheApiServer() {
        Rendering chart = render("proxy.url=http://proxy.example:8080 proxy.noProxy[0]=corp.example"
                + " console.env[0].name=OWN console.env[0].value=kept");

        assertThat(chart.get("Deployment/console").at(POD + "/containers/0/env").findValuesAsText("value"))
                .containsExactly(
                        "http://proxy.example:8080",
                        "$(HTTPS_PROXY)",
                        "$(KUBERNETES_SERVICE_HOST),corp.example",
                        "kept");
        assertThat(chart.get("NetworkPolicy/proxy").findValuesAsText("port")).containsExactly("8080");
        assertThat(chart.objects().keySet()).doesNotContain("NetworkPolicy/managed-identity");
    }

    @Test
    void onlyPatchServiceGetsTheMailPortAndTheSecrets() {
        Rendering chart = render("mail.yaml mail.port=2525 mail.caSecret=issuer console.ingress.host=hotfleet.example");
        JsonNode patch = chart.get("Deployment/patch-service");

        assertThat(patch.findValuesAsText("value"))
                .contains(
                        "smtp.contoso.example",
                        "2525",
                        "REQUIRED",
                        "/mail-ca/ca.pem",
                        "/webhook-secrets",
                        "https://hotfleet.example");
        assertThat(patch.findValues("secretKeyRef"))
                .contains(Json.parse("{\"name\": \"hotfleet-mail\", \"key\": \"password\"}"));
        assertThat(patch.findValuesAsText("secretName")).contains("issuer", "hotfleet-webhooks");
        assertThat(patch.findValuesAsText("mountPath")).contains("/mail-ca", "/webhook-secrets");
        assertThat(chart.get("NetworkPolicy/mail").findValuesAsText("port")).containsExactly("2525");
        assertThat(chart.get("Deployment/licensing-service").toString()).doesNotContain("mail", "webhook");
    }

    @Test
    void namesResolveThroughAResolverAtAnyAddress() {
        JsonNode rule = render("native=false").get("NetworkPolicy/names").at("/spec/egress/0");

        assertThat(rule.has("to")).isFalse();
        assertThat(rule.findValuesAsText("port")).containsExactly("53", "53");
    }

    @Test
    void prometheusScrapesEachServiceOnceAndNotTheConsole() {
        Rendering chart = render("monitoring.enabled=true");
        Set<Map.Entry<String, JsonNode>> wanted = chart.get("ServiceMonitor/hotfleet")
                .at("/spec/selector/matchLabels")
                .properties();

        assertThat(chart.objects().entrySet())
                .filteredOn(object -> object.getKey().startsWith("Service/")
                        && object.getValue().at("/metadata/labels").properties().containsAll(wanted))
                .extracting(Map.Entry::getKey)
                .containsExactlyInAnyOrder(
                        "Service/licensing-service", "Service/patch-service", "Service/node-simulator");
    }

    @Test
    void otherPodsOfTheNamespaceKeepTheirTraffic() {
        assertThat(render("ha.yaml").objects().entrySet())
                .filteredOn(object -> object.getKey().startsWith("NetworkPolicy/"))
                .isNotEmpty()
                .noneMatch(object -> object.getValue().at("/spec/podSelector").isEmpty());
    }

    @Test
    void nothingRefersToTheNamespaceHotfleetInAnother() {
        Rendering chart = Rendering.ofChart(CHART, "--namespace=ops", option("ha.yaml"));

        assertThat(chart.objects().values().stream().flatMap(object -> object.findValuesAsText("namespace").stream()))
                .containsOnly("ops");
        assertThat(chart.objects().toString()).doesNotContainPattern("namespace=\\W+hotfleet");
    }

    @Test
    void changedSettingRestartsTheServicesAndReplacesTheJob() {
        Rendering before = render("settings.HOTFLEET_HISTORY_KEEP=90d");
        Rendering after = render("settings.HOTFLEET_HISTORY_KEEP=30d");

        assertThat(after.get("Deployment/patch-service").at("/spec/template"))
                .isNotEqualTo(before.get("Deployment/patch-service").at("/spec/template"));
        assertThat(after.objects().keySet())
                .filteredOn(name -> name.startsWith("Job/"))
                .hasSize(1)
                .doesNotContainAnyElementsOf(before.objects().keySet());
    }

    @Test
    void uninstallingKeepsTheDatabase() {
        assertThat(render("ha.yaml").get("Cluster/postgres").findValuesAsText("helm.sh/resource-policy"))
                .containsExactly("keep");
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
            patchService.replica=2                                           | replica
            proxy.url=http://me:secret@proxy.example:3128                    | /proxy/url
            proxy.credentialsSecret=login                                    | needs proxy.url
            ingress.host=a.example console.ingress.host=a.example            | also the host of console
            database.type=mysql                                              | /database/type
            database.type=external                                           | database.external.host must name
            database.type=external database.external.host=db database.external.sslMode=verify-ca | need each other
            oidc.issuer=https://id.contoso.example                           | oidc.keys must be
            backup.yaml                                                      | backups need database.type
            ha.yaml database.cloudnativepg.backup.schedule=daily             | /backup/schedule
            ha.yaml database.cloudnativepg.recovery.from=old                 | needs backup.objectStore
            ha.yaml backup.yaml database.cloudnativepg.recovery.from=postgres | needs a new
            """)
    void wrongValuesAreRefused(String values, String message) {
        Cli.Result result = Rendering.template(CHART, options(values));

        assertThat(result.exitCode()).isNotZero();
        assertThat(String.join("\n", result.err())).contains(message);
    }

    /// Removes the intended differences: Helm creates no Namespace, replaces the Job, uses annotations of its own,
    /// and has no accounts for people.
    private static Rendering comparable(Rendering rendering) {
        Map<String, JsonNode> objects = new TreeMap<>();
        rendering.objects().forEach((name, object) -> {
            removeAnnotation(object.path("metadata"), "helm.sh/resource-policy");
            removeAnnotation(object.at("/spec/template/metadata"), "checksum/settings");
            // Kustomize does not label what an overlay adds to the base.
            ((ObjectNode) object)
                    .withObject("/metadata/labels")
                    .remove(List.of("app.kubernetes.io/part-of", "app.kubernetes.io/version"));
            if (object.path("data") instanceof ObjectNode settings) {
                settings.remove("HOTFLEET_ACCESS_USER_ACCOUNTS");
            }
            if (name.startsWith("Job/bootstrap")) {
                ((ObjectNode) object.path("metadata")).remove("name");
                ((ObjectNode) object.path("spec")).remove("ttlSecondsAfterFinished");
                objects.put("Job/bootstrap", object);
            } else if (!name.startsWith("Namespace/") && !name.startsWith("ServiceAccount/hotfleet-")) {
                objects.put(name, object);
            }
        });
        return new Rendering(objects);
    }

    private static void removeAnnotation(JsonNode metadata, String name) {
        if (metadata instanceof ObjectNode object) {
            object.withObjectProperty("annotations").remove(name);
        }
    }

    private static Map<String, String> settings(Rendering chart, String configMap) {
        Map<String, String> settings = new TreeMap<>();
        chart.get("ConfigMap/" + configMap)
                .path("data")
                .forEachEntry((name, value) -> settings.put(name, value.textValue()));
        return settings;
    }

    /// @param values separated by spaces: `NAME=VALUE`, or a file of the chart's examples
    private static Rendering render(String values) {
        return Rendering.ofChart(CHART, options(values));
    }

    private static String[] options(String values) {
        return Stream.of(values.split(" +", -1)).map(ChartTest::option).toArray(String[]::new);
    }

    private static String option(String value) {
        return value.endsWith(".yaml") ? "--values=" + CHART.resolve("examples/" + value) : "--set=" + value;
    }
}
