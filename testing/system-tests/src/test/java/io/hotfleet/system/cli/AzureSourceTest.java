package io.hotfleet.system.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.azure.ArmDouble;
import io.hotfleet.azure.SubscriptionDouble;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A fleet of licensing-service that follows a subscription.
@BesideSharedStack
@Tag("slow")
class AzureSourceTest {
    private static final Cli CLI = Cli.inTarget("azure home");
    private static final String MACHINES = "/api/v1/fleets/contoso/machines/";

    @AutoClose
    private final ArmDouble azure = new ArmDouble();

    @AfterEach
    void down() {
        CLI.run("down");
    }

    @Test
    void machinesComeAndGoThoughARefreshFails() throws IOException {
        SubscriptionDouble subscription = new SubscriptionDouble(azure);
        Stream.of("stays", "goes").forEach(subscription::addMachine);
        azure.fault(call -> call.is("POST", ArmDouble.GRAPH), 1, ArmDouble.Reply.error(403, "AuthorizationFailed"));
        Map<String, String> environment = new HashMap<>(azure.environment());
        environment.putAll(Map.of(
                "HOTFLEET_AZURE_SOURCES", "contoso=" + ArmDouble.SUBSCRIPTION, "HOTFLEET_AZURE_REFRESH_EVERY", "1s"));
        SharedStack.up(CLI, environment);
        ServiceClient licensing = new ServiceClient(
                "licensing-service",
                SharedStack.member(CLI, "licensing-service").path("address").asText(),
                SharedStack.token(CLI),
                new CompletableFuture<>());
        OwnStack.await(() -> licensing.answers(MACHINES + "goes"));

        subscription.addMachine("comes");
        subscription.removeMachine("goes");

        OwnStack.await(() -> licensing.answers(MACHINES + "comes")
                && !facts(licensing, "goes").has("arc"));
        assertThat(facts(licensing, "stays").path("arc").asText()).isEqualTo("connected");
        assertThat(facts(licensing, "comes")).isEqualTo(facts(licensing, "stays"));
    }

    private static JsonNode facts(ServiceClient licensing, String machine) {
        return ServiceClient.json(
                        licensing.send(licensing.request(MACHINES + machine).build()))
                .path("facts");
    }
}
