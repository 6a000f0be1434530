package io.hotfleet.system.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Calls the Services from a pod, as an ingress controller does. A port-forward would stay with one of their pods.
final class Inside implements AutoCloseable {
    private static final String IMAGE = "hotfleet/caller:test";
    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata:
              name: caller
              labels:
                app.kubernetes.io/part-of: hotfleet
                hotfleet.io/calls-licensing-service: "true"
                hotfleet.io/calls-patch-service: "true"
                hotfleet.io/calls-node-simulator: "true"
            spec:
              terminationGracePeriodSeconds: 0
              securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
              containers:
                - name: caller
                  image: IMAGE
                  command: [/opt/java/bin/java, -XX:TieredStopAtLevel=1, -Xmx64m, -cp, /classes, CLASS]
                  stdin: true
                  resources: {requests: {cpu: 100m}}
                  securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            ---
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: caller}
            spec:
              podSelector: {matchLabels: {hotfleet.io/calls-patch-service: "true"}}
              policyTypes: [Egress]
              egress: [{to: [{podSelector: {}}]}]
            """;

    private final Map<String, CompletableFuture<Response>> open = new ConcurrentHashMap<>();
    private final List<String> serverErrors = new CopyOnWriteArrayList<>();
    private final AtomicInteger requests = new AtomicInteger();
    private final String token = DeploymentChecks.token("admin");
    private final Process attached;
    private final PrintStream input;

    /// @param status 0 if there was none
    record Response(int status, String body) {
        boolean isOk() {
            return status / 100 == 2;
        }

        boolean isOutage() {
            return status == 0 || status == 503;
        }

        JsonNode json() {
            assertThat(isOk()).as("%s", this).isTrue();
            return Json.parse(body);
        }
    }

    Inside(Path temporary) throws IOException, GeneralSecurityException {
        String classFile = Caller.class.getName().replace('.', '/') + ".class";
        DerivedImage image = DerivedImage.from("bootstrap", temporary);
        image.add(Path.of("target/test-classes", classFile), "classes/" + classFile);
        image.loadAs(IMAGE);
        Cluster.apply(POD.replace("IMAGE", IMAGE).replace("CLASS", Caller.class.getName()));
        Cluster.inNamespace("wait", "pod/caller", "--for=condition=Ready", "--timeout=360s");
        attached = Cluster.start("attach", "-n", Cluster.NAMESPACE, "caller", "--stdin", "--quiet");
        input = new PrintStream(attached.getOutputStream(), true, UTF_8);
        Thread.ofPlatform()
                .daemon()
                .start(() -> attached.inputReader(UTF_8).lines().forEach(this::receive));
    }

    /// Repeats a request while its service is unavailable.
    ///
    /// @param body JSON with single quotes; empty for none
    JsonNode require(String method, String url, String body) {
        return Cluster.patiently()
                .until(() -> send(method, url, body, 0), response -> !response.isOutage())
                .json();
    }

    /// @param lastCommand the highest command that an agent has received
    Response send(String method, String url, String body, long lastCommand) {
        return send(method, url, "application/json", body.replace('\'', '"'), lastCommand);
    }

    JsonNode upload(String url, String file, String content) {
        String form =
                "--part\r\nContent-Disposition: form-data; name=\"files\"; filename=\"%s\"\r\n\r\n%s\r\n--part--\r\n"
                        .formatted(file, content);
        return Cluster.patiently()
                .until(
                        () -> send("POST", url, "multipart/form-data;boundary=part", form, 0),
                        response -> !response.isOutage())
                .json();
    }

    /// Every response so far with a status above 499, other than 503.
    List<String> serverErrors() {
        return serverErrors;
    }

    private Response send(String method, String url, String type, String body, long lastCommand) {
        String id = Integer.toString(requests.incrementAndGet());
        CompletableFuture<Response> pending = new CompletableFuture<>();
        open.put(id, pending);
        input.println(String.join(
                " ",
                id,
                method,
                url,
                token,
                type,
                Long.toString(lastCommand),
                Base64.getEncoder().encodeToString(body.getBytes(UTF_8))));
        Response response = pending.orTimeout(3, TimeUnit.MINUTES).join();
        if (response.status() >= 500 && !response.isOutage()) {
            serverErrors.add(method + " " + url + ": " + response);
        }
        return response;
    }

    private void receive(String line) {
        String[] fields = line.split(" ", -1);
        open.remove(fields[0])
                .complete(new Response(
                        Integer.parseInt(fields[1]),
                        new String(Base64.getDecoder().decode(fields[2]), UTF_8)));
    }

    @Override
    public void close() {
        attached.descendants().forEach(ProcessHandle::destroy);
        attached.destroy();
    }
}
