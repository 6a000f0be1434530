package io.hotfleet.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the overlays must allow on clusters that the tests do not have. [ChartTest] extends it to the chart.
class OverlaysTest {
    @Test
    void namesResolveThroughANodeLocalCacheAndOnOpenShift() {
        JsonNode egress =
                Rendering.ofKustomize("base").get("NetworkPolicy/names").at("/spec/egress");

        assertThat(egress).contains(Json.parse("""
                {"ports": [{"protocol": "UDP", "port": 53}, {"protocol": "TCP", "port": 53}]}"""), Json.parse("""
                {"to": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "openshift-dns"}}}],
                 "ports": [{"protocol": "UDP", "port": 5353}, {"protocol": "TCP", "port": 5353}]}"""));
    }

    @Test
    void apiServersOfMinikubeAndMicroK8sAreReachable() {
        Rendering ha = Rendering.ofKustomize("overlays/ha");

        assertThat(ha.get("NetworkPolicy/kubernetes-api").findValuesAsText("port"))
                .containsExactly("443", "6443", "8443", "16443");
        assertThat(ha.get("NetworkPolicy/postgres-instances").findValuesAsText("port"))
                .contains("443", "6443", "8443", "16443");
    }

    @Test
    void prometheusScrapesEachServiceOnceAndNotTheConsole() {
        Rendering all = Rendering.ofKustomize("overlays/ha", "console");
        JsonNode selector = all.get("ServiceMonitor/hotfleet").at("/spec/selector/matchLabels");

        assertThat(all.objects().keySet())
                .filteredOn(name -> name.startsWith("Service/")
                        && all.get(name).at("/metadata/labels").properties().containsAll(selector.properties()))
                .containsExactly("Service/licensing-service", "Service/node-simulator", "Service/patch-service");
    }

    @ParameterizedTest
    @ValueSource(strings = {"test", "native", "demo"})
    void overlaysForTrialsHaveAccountsForPeopleThatNothingElseUses(String overlay) {
        Rendering trial = Rendering.ofKustomize("overlays/" + overlay);

        assertThat(trial.objects().values())
                .filteredOn(object -> object.path("data").has("HOTFLEET_HTTP_HOST"))
                .extracting(settings ->
                        settings.at("/data/HOTFLEET_ACCESS_USER_ACCOUNTS").asText())
                .containsOnly("hotfleet-viewer=viewer,hotfleet-operator=operator,hotfleet-admin=admin");
        for (String account : List.of("hotfleet-viewer", "hotfleet-operator", "hotfleet-admin")) {
            assertThat(trial.objects().keySet())
                    .filteredOn(name -> trial.get(name).toString().contains('"' + account + '"'))
                    .containsExactly("ServiceAccount/" + account);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"dev", "ha", "ha-backup", "ha-recovery", "proxy", "console"})
    void otherOverlaysSignNobodyInWithKubectl(String overlay) {
        assertThat(Rendering.ofKustomize("overlays/" + overlay).objects().toString())
                .doesNotContain("USER_ACCOUNTS", "hotfleet-admin");
    }

    @Test
    void databaseFailsOverOnlyToAStandbyWithEveryAcknowledgedCommit() {
        assertThat(Rendering.ofKustomize("overlays/ha").get("Cluster/postgres").at("/spec/postgresql/synchronous"))
                .isEqualTo(Json.parse("""
                        {"method": "any", "number": 1, "failoverQuorum": true}"""));
    }

    /// CloudNativePG would stop managing a Cluster that names a plugin which is not installed.
    @Test
    void overlayHaNeedsNoBackupPluginUntilItHasAnObjectStore() {
        Rendering ha = Rendering.ofKustomize("overlays/ha");
        Rendering backup = Rendering.ofKustomize("overlays/ha-backup");

        assertThat(ha.objects().keySet()).noneMatch(name -> name.startsWith("ObjectStore/"));
        assertThat(ha.get("Cluster/postgres").path("spec").has("plugins")).isFalse();
        assertThat(ha.get("ScheduledBackup/hotfleet").findValuesAsText("suspend"))
                .containsExactly("true");
        assertThat(backup.get("ScheduledBackup/hotfleet").findValuesAsText("suspend"))
                .containsExactly("false");
    }
}
