package io.hotfleet.scenarios.kubernetes;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/// Secrets of a namespace, as texts.
public record Secrets(NamespacedKubernetesClient client) {
    public String read(String name, String entry) {
        String encoded = client.secrets().withName(name).require().getData().get(entry);
        return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    /// Makes one, or puts other texts into it.
    public void keep(String name, Map<String, String> entries) {
        SecretBuilder kept =
                new SecretBuilder().withNewMetadata().withName(name).endMetadata();
        entries.forEach((entry, text) ->
                kept.addToData(entry, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
        client.secrets().resource(kept.build()).createOr(NonDeletingOperation::update);
    }
}
