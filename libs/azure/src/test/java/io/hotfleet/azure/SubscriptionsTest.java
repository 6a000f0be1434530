package io.hotfleet.azure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.azure.ArmDouble.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("thorough")
class SubscriptionsTest {
    @AutoClose
    private final ArmDouble azure = new ArmDouble();

    @AutoClose
    private final ArmClient arm = azure.client();

    private final SubscriptionDouble subscription = new SubscriptionDouble(azure);

    @TempDir
    private Path folder;

    @Test
    void refusesASubscriptionThatCannotBeSeen() {
        assertThatThrownBy(() -> Subscriptions.of(arm, List.of("contoso", "fabrikam")))
                .hasMessageContaining("no subscription fabrikam");
    }

    @Test
    void exportsTheRowsOfThePassThatAddsUpAsTheyCame() throws IOException {
        List<JsonNode> rows = List.of(subscription.addMachine("MÜNCHEN-1"), subscription.addMachine("web-1"));
        azure.fault(
                call -> call.is("POST", ArmDouble.GRAPH),
                1,
                Reply.ok("{\"totalRecords\": 2, \"data\": [{\"id\": \"ä\"}]}"));
        Path file = folder.resolve("machines.json");

        Subscriptions.of(arm, List.of()).export(InventoryQuery.MACHINES, file);

        assertThat(ArmDouble.json(Files.readString(file)).path("data")).containsExactlyElementsOf(rows);
    }

    /// The rows with an even number stay. Between two pages, rows with an odd number expire or are added.
    @ParameterizedTest
    @ValueSource(ints = {-700, -150, -1, 1, 150, 700})
    void historyThatChangesBetweenPagesLosesNoRowAndRepeatsNone(int changePerPage) {
        AtomicInteger pages = new AtomicInteger();
        Function<String, List<JsonNode>> table = _ -> {
            int changed = 2 * pages.getAndIncrement() * Math.abs(changePerPage);
            return IntStream.range(0, 5_000)
                    .filter(n -> n % 2 == 0 || (changePerPage < 0 ? n >= changed : n < changed))
                    .<JsonNode>mapToObj(
                            n -> JsonNodeFactory.instance.objectNode().put("id", "%05d".formatted(n)))
                    .toList();
        };
        azure.graph().table("patchinstallationresources", table);
        azure.graph().table("patchassessmentresources", table);

        for (InventoryQuery query : List.of(InventoryQuery.INSTALLATIONS, InventoryQuery.ASSESSMENTS)) {
            pages.set(0);
            List<Integer> rows = Subscriptions.of(arm, List.of())
                    .query(query, row -> Integer.valueOf(row.path("id").asText()));

            assertThat(rows).doesNotHaveDuplicates();
            assertThat(rows.stream().filter(n -> n % 2 == 0).count()).isEqualTo(2_500);
        }
    }

    @Test
    void machinesThatKeepChangingAreAnError() {
        List<JsonNode> rows = IntStream.range(0, 1_100)
                .<JsonNode>mapToObj(i -> subscription.addMachine("web-" + i))
                .toList();
        AtomicInteger pages = new AtomicInteger();
        azure.graph().table("resources", _ -> rows.subList(pages.getAndIncrement(), rows.size()));

        assertThatThrownBy(() -> Subscriptions.of(arm, List.of()).query(InventoryQuery.MACHINES, row -> row))
                .hasMessageContaining("changed during each of 3 attempts");
    }

    @Test
    void aPageOver16MegabytesIsRequestedAgainWithFewerRows() {
        String padding = "x".repeat(30_000);
        IntStream.range(0, 600).forEach(i -> subscription.addMachine("web-" + i).put("padding", padding));

        assertThat(Subscriptions.of(arm, List.of()).query(InventoryQuery.MACHINES, row -> row.path("name")))
                .hasSize(600);

        assertThat(azure.calls("POST", ArmDouble.GRAPH))
                .extracting(call -> call.json().at("/options/$top").asInt())
                .containsExactly(1_000, 500, 500);
    }

    @Test
    void exportsMoreThanAThousandSubscriptionsThoughOneBatchIsReadTwice() throws IOException {
        List<String> ids = IntStream.range(0, 2_001).mapToObj("%04d"::formatted).toList();
        ObjectNode list = JsonNodeFactory.instance.objectNode();
        for (String id : ids) {
            list.withArrayProperty("value").addObject().put("subscriptionId", id);
            subscription.add(SubscriptionDouble.MACHINES.replace(ArmDouble.SUBSCRIPTION, id) + id, "{}");
        }
        azure.route("GET", "/subscriptions", _ -> Reply.ok(list));
        azure.fault(
                call -> call.body().contains("\"1500\""),
                1,
                Reply.ok("{\"totalRecords\": 2, \"data\": [{\"name\": \"discarded\"}]}"));
        Path file = folder.resolve("machines.json");

        Subscriptions.of(arm, List.of()).export(InventoryQuery.MACHINES, file);

        assertThat(ArmDouble.json(Files.readString(file)).findValuesAsText("name"))
                .isEqualTo(ids);
    }

    @Test
    void keepsTheFormerExportWhenAPageCannotBeHad() throws IOException {
        IntStream.rangeClosed(0, 1_000).forEach(i -> subscription.addMachine("web-" + i));
        azure.fault(call -> call.body().contains("$skipToken"), 99, Reply.error(503, "Away"));
        Path file = Files.writeString(folder.resolve("machines.json"), "former");

        assertThatThrownBy(() -> Subscriptions.of(arm, List.of()).export(InventoryQuery.MACHINES, file))
                .hasMessageContaining("503");

        assertThat(file).hasContent("former");
        assertThat(folder.toFile().list()).hasSize(1);
    }
}
