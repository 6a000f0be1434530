package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.planner.rollout.RolloutProgress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// CloudEvents 1.0 in structured mode, signed as https://www.standardwebhooks.com has it.
record CloudEvents(Endpoint endpoint) {

    private static final String ENCODED = "whsec_";
    private static final String HMAC = "HmacSHA256";

    /// Sends an event of a restart, and returns its id.
    String tell(Notice notice, Restart restart, Instant now) {
        ObjectNode data = endpoint.object()
                .put("machine", notice.subject())
                .put("until", Objects.toString(restart.until(), null));
        restart.guests().forEach(data.putArray("guests")::add);
        restart.interrupts().forEach(data.putArray("interrupts")::add);
        return send(notice, data, now);
    }

    /// Sends an event of a rollout, and returns its id.
    String tell(Notice notice, Instant now) {
        ObjectNode data = notice.data().deepCopy();
        data.remove(List.of("rings", "health"));
        RolloutProgress.Ring totals = notice.totals();
        data.put("machines", totals.machines())
                .put("done", totals.done())
                .put("failed", totals.failed())
                .put("unhealthy", totals.unhealthy())
                .put("stopErrors", totals.stopErrors())
                .put("accepted", totals.accepted())
                .put("skipped", totals.skipped())
                .put("superseded", totals.superseded());
        return send(notice, data, now);
    }

    private String send(Notice notice, ObjectNode data, Instant now) {
        String body = endpoint.object()
                .put("specversion", "1.0")
                .put("id", notice.id())
                .put("type", "io.hotfleet." + notice.type())
                .put("source", URI.create("/api/v1/fleets/" + notice.fleet()).toASCIIString())
                .put("subject", notice.subject())
                .put("time", notice.at().toString())
                .set("data", data)
                .toString();
        String time = Long.toString(now.getEpochSecond());
        Map<String, String> headers = new HashMap<>(Map.of(
                "Content-Type", "application/cloudevents+json", "webhook-id", notice.id(), "webhook-timestamp", time));
        if (endpoint.target().signingSecret() != null) {
            headers.put(
                    "webhook-signature",
                    signature(
                            endpoint.secrets().read(endpoint.target().signingSecret()),
                            String.join(".", notice.id(), time, body)));
        }
        endpoint.post(body, headers);
        return notice.id();
    }

    /// The value of `webhook-signature`. It is exactly one signature, because receivers may compare the whole header.
    static String signature(String secret, String content) {
        return sign(isStandard(secret) ? decode(secret) : secret.getBytes(StandardCharsets.UTF_8), content);
    }

    /// Whether the key is the Base64 after `whsec_`. Otherwise it is the secret's own bytes, which existing receivers
    /// rely on, whereas the libraries of Standard Webhooks decode a secret with or without the prefix.
    static boolean isStandard(String secret) {
        return secret.startsWith(ENCODED);
    }

    private static byte[] decode(String secret) {
        byte[] key;
        try {
            key = Base64.getDecoder().decode(secret.substring(ENCODED.length()));
        } catch (IllegalArgumentException notBase64) {
            key = new byte[0];
        }
        if (key.length == 0) {
            throw new DeliveryFailed("the signing secret is not valid Base64 after whsec_");
        }
        return key;
    }

    private static String sign(byte[] key, String content) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(content.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The JVM does not support " + HMAC, e);
        }
    }
}
