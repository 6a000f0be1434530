package io.hotfleet.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.stack.Version;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Renumbered;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// A patch night goes on through a plain apply over the previous release, a rolling upgrade to a later one, and
/// `rollout undo`. A host is down whenever one of them begins. The test prints each pause.
@ExtendWith(Cluster.class)
@EnabledIfEnvironmentVariable(named = UpgradeTest.PREVIOUS, matches = ".+")
@EnabledIfEnvironmentVariable(named = DerivedImage.LOADER, matches = ".+")
@Isolated
@Tag("cluster")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class UpgradeTest {
    /// Names a checkout of the previous release, whose images are on the nodes.
    static final String PREVIOUS = "HOTFLEET_TEST_PREVIOUS_RELEASE";

    private static final String SCENARIOS = "http://node-simulator/api/v1/scenarios";
    private static final String SCENARIO = """
            fleet: %s
            defaults: {kb: KB5048667, window: "saturday 22:00-04:00 Europe/Berlin"}
            clusters: [{name: sql, nodes: 3, witness: none}]
            servers: [hv-1, hv-2, hv-3]
            failsTogether:
              - {name: on-hv-1, machines: [sql-1], host: hv-1}
              - {name: on-hv-2, machines: [sql-2], host: hv-2}
              - {name: on-hv-3, machines: [sql-3], host: hv-3}
            scenario: {from: 2025-01, to: 2025-04, seed: 1}
            """;

    /// As in production, an upgrade does not replace PostgreSQL. The quick compiler shortens the starts.
    private static final String OVERLAY = """
            namespace: hotfleet
            resources: [BASE]
            replicas: [{name: patch-service, count: 2}]
            configMapGenerator:
              - {name: hotfleet, behavior: merge, literals: ["JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1"]}
            images:
              - {name: postgres, newName: hotfleet/postgres, newTag: VERSION}
            """;

    private static final String LATER_RELEASE = """
              - {name: hotfleet/licensing-service, newTag: NUMBER}
              - {name: hotfleet/patch-service, newTag: NUMBER}
              - {name: hotfleet/node-simulator, newTag: NUMBER}
            patches:
              - target: {kind: Deployment, name: .*-service}
                patch: |
                  - {op: replace, path: /spec/strategy, value: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}}
            """.replace("NUMBER", Renumbered.NUMBER);

    @TempDir
    Path folder;

    @AfterEach
    void remove() {
        Deployed.remove();
    }

    @Test
    void patchNightLosesNoReportAndRepeatsNoRestart() throws IOException, GeneralSecurityException {
        Deployed.remove();
        loadLaterRelease();
        String previous = overlay(Path.of(System.getenv(PREVIOUS)), "");
        String present = overlay(Cli.ROOT, "");
        String later = overlay(Cli.ROOT, LATER_RELEASE);
        apply(previous);
        awaitPods();

        try (Inside inside = new Inside(folder);
                PatchNight night = new PatchNight(inside)) {
            upgrade(inside, night, "plain", present);
            upgrade(inside, night, "rolling", later);
            undo(inside, night, later);
            night.finish();

            assertThat(inside.require("GET", PatchNight.FLEET + "/reports", "")
                            .required("reports")
                            .asInt())
                    .isEqualTo(night.acknowledged());
            System.out.printf("%d reports were acknowledged and stored%n", night.acknowledged());
            assertThat(inside.serverErrors()).isEmpty();
            inside.upload(SCENARIOS, "undisturbed.yaml", SCENARIO.formatted("undisturbed"));
            JsonNode undisturbed = figures(inside, "undisturbed");
            assertThat(figures(inside, "rolling")).isEqualTo(undisturbed);
            // The previous release may have started its scenario with other defaults.
            assertThat(figures(inside, "plain").required("restartsPerMachine"))
                    .isEqualTo(undisturbed.required("restartsPerMachine"));
        }
    }

    /// The host returns while patch-service is unavailable, and a scenario runs meanwhile.
    private static void upgrade(Inside inside, PatchNight night, String name, String overlay) {
        night.awaitHostDown();
        inside.upload(SCENARIOS, name + ".yaml", SCENARIO.formatted(name));
        try (Pauses pauses = new Pauses(inside)) {
            apply(overlay);
            CompletableFuture<Void> ended =
                    CompletableFuture.runAsync(UpgradeTest::awaitPods, Thread::startVirtualThread);
            night.whileAgentsWork().until(() -> pauses.failures("patch-service") > 0 || ended.isDone());
            night.letHostReturn();
            ended.join();
            assertThat(figures(inside, name).required("notUpdated").asInt()).isZero();
            System.out.printf("Pauses of the %s upgrade: %s%n", name, pauses);
        }
    }

    private static void undo(Inside inside, PatchNight night, String later) {
        night.awaitHostDown();
        try (Pauses pauses = new Pauses(inside)) {
            Cluster.inNamespace("rollout", "undo", "deployment/licensing-service", "deployment/patch-service");
            night.letHostReturn();
            awaitRefusal("licensing-service");
            awaitRefusal("patch-service");
            System.out.printf("Pauses of rollout undo: %s%n", pauses);
            assertThat(pauses.failures("licensing-service") + pauses.failures("patch-service"))
                    .isZero();
        }
        try (Pauses pauses = new Pauses(inside)) {
            // A StatefulSet stops its pod before it starts another, so the simulator stays unavailable.
            Cluster.inNamespace("rollout", "undo", "statefulset/node-simulator");
            awaitRefusal("node-simulator");
            apply(later);
            awaitPods();
            System.out.printf("Pauses of the simulator's undo, and of the way back: %s%n", pauses);
        }
    }

    private static void awaitRefusal(String service) {
        String advice = "Run %s again, or restore a backup".formatted(Renumbered.NUMBER);
        Cluster.patiently().ignoreExceptions().untilAsserted(() -> assertThat(
                        Cluster.inNamespace("logs", "--selector=app=" + service, "--tail=30", "--ignore-errors"))
                .contains(advice));
    }

    private static JsonNode figures(Inside inside, String scenario) {
        return Cluster.patiently()
                .until(
                        () -> inside.require("GET", SCENARIOS + "/" + scenario, ""),
                        verdict -> verdict.required("finished").asBoolean())
                .required("figures");
    }

    private static void apply(String overlay) {
        Cluster.kubectl("apply", "-k", overlay);
    }

    /// Also waits for the former pods and the bootstrap Job to be gone.
    private static void awaitPods() {
        Deployed.awaitWorkloads();
        Cluster.inNamespace("wait", "--for=delete", "job/bootstrap", "--timeout=360s");
        Deployed.awaitDeletions();
    }

    private String overlay(Path checkout, String more) throws IOException {
        Path overlay = Files.createTempDirectory(folder, "overlay").toRealPath();
        Path base = overlay.relativize(checkout.resolve("k8s/overlays/dev").toRealPath());
        String text = OVERLAY.replace("VERSION", Version.number()).replace("BASE", base.toString()) + more;
        Files.writeString(overlay.resolve("kustomization.yaml"), text);
        return overlay.toString();
    }

    private void loadLaterRelease() throws IOException, GeneralSecurityException {
        for (String service : Pauses.SERVICES) {
            Path jar = Cli.ROOT.resolve("target/image-work").resolve(service).resolve(Renumbered.JAR);
            DerivedImage image = DerivedImage.from(service, folder);
            Renumbered.change(image.add(jar, "app/" + Renumbered.JAR));
            image.loadAs("hotfleet/%s:%s".formatted(service, Renumbered.NUMBER));
        }
    }
}
