package io.hotfleet.cli.connection;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.Http;
import io.hotfleet.stack.client.ServiceClient;
import java.net.URI;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds out which service each `--server` is. All three have a route `/api/v1/fleets`, so a command that reached the
/// wrong one would get a plausible answer.
final class Addresses {

    private static final String PLACEHOLDER = "{service}";

    private Addresses() {}

    static Map<Service, String> of(List<String> servers) {
        Map<Service, String> addresses = new EnumMap<>(Service.class);
        for (String server : servers) {
            if (server.contains(PLACEHOLDER)) {
                Service.keepingData()
                        .forEach(each -> add(addresses, each, checked(server.replace(PLACEHOLDER, each.module()))));
            } else {
                SharedAddress.detect(server)
                        .ifPresentOrElse(
                                shared -> Service.keepingData().forEach(each -> add(addresses, each, shared.of(each))),
                                () -> add(addresses, identify(checked(server)), checked(server)));
            }
        }
        return addresses;
    }

    static String checked(String server) {
        Http.requireServer(server);
        return server.replaceAll("/+$", "");
    }

    private static void add(Map<Service, String> addresses, Service service, String address) {
        String other = addresses.put(service, address);
        if (other != null && !other.equals(address)) {
            throw Failure.badInput("--server names %s twice: %s and %s".formatted(service.module(), other, address));
        }
    }

    /// By the title of its API description, which needs no token.
    private static Service identify(String address) {
        ServiceClient client = ServiceClient.deployed(
                address, () -> URI.create(address + "/"), Optional::empty, Duration.ofSeconds(1));
        String title;
        try {
            title = new JsonApi(client, "")
                    .get("q/openapi?format=json")
                    .at("/info/title")
                    .asText();
        } catch (Failure e) {
            // Without an HTTP status the request never reached a service, for example because a proxy rejected it.
            // An overloaded or restarting server says nothing about the address either.
            if (e.isUnanswered() || e.status() == 0 || e.status() == 408 || e.status() == 429 || e.status() >= 500) {
                throw e;
            }
            title = "";
        }
        String module = title.replaceFirst("^Hotfleet ", "").replace(' ', '-');
        return Service.keepingData().stream()
                .filter(each -> each.module().equals(module))
                .findAny()
                .orElseThrow(() -> Failure.badInput(
                        "--server %s is not patch-service, licensing-service or node-simulator".formatted(address)));
    }
}
