package io.hotfleet.system.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.stack.Service;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(AccessStack.class)
@BesideSharedStack
@Tag("essential")
class AuditTest {
    private static final String UNGUARD = "alter table audit_entry disable trigger append_only;";
    private static final String RESTORE = """
            delete from audit_entry; insert into audit_entry table entries;
            delete from audit_head; insert into audit_head table head;
            alter table audit_entry enable trigger append_only""";

    @BeforeAll
    static void changeSomething() {
        Tenant.enter("first");
        AccessStack.api(Service.SIMULATOR).ask("DELETE", "fleets/first", null);
        AccessStack.api(Service.SIMULATOR).ask("DELETE", "fleets/second", null);
    }

    @Test
    void aChangeTellsWhoFromWhereAndTheStatesBeforeAndAfter() {
        Tenant fleet = Tenant.enter("paced");

        fleet.patch().change("PUT", fleet.path() + "/clock", "{\"factor\": 2}");

        List<JsonNode> events = AccessStack.CLI
                .run("audit", "export", "--service=patch-service", "--fleet=paced")
                .out()
                .lines()
                .map(line -> Json.parse(line).path("event"))
                .toList();
        assertThat(events).hasSize(6);
        assertThat(events.get(4).path("request")).isEqualTo(events.get(5).path("request"));
        assertThat(events.get(3).findValuesAsText("key")).containsExactly("sql-1", "web-1", "web-2");
        assertThat(Json.differences(Json.parse("""
                {"stage": "DONE", "caller": "anna", "address": "127.0.0.1", "operation": "PUT /api/v1/fleets/paced/clock",
                 "changes": [{"key": "paced", "before": {"factor": 60}, "after": {"factor": 2}}]}"""), events.getLast())).isEmpty();
        assertThat(AccessStack.CLI.run("audit", "--caller=anna").out()).contains("PUT /api/v1/fleets/paced/clock");
    }

    @Test
    void aMachineThatConnectsIsRecordedOnceAndAStrangerNever() {
        Tenant fleet = Tenant.enter("joined");
        assertThat(last(fleet.licensing(), "joined")
                        .at("/changes/0/after/uses_max")
                        .asInt())
                .isEqualTo(10);
        long before = head(fleet.licensing());

        Api node = fleet.node("web-1");
        fleet.connect("web-1", node.key()).json();
        new Tenant(fleet.path(), "guessed", fleet.licensing(), fleet.patch()).connect("web-2", null);

        assertThat(head(fleet.licensing())).isEqualTo(before + 1);
        JsonNode event = last(fleet.licensing(), "joined");
        assertThat(event.path("caller").asText()).startsWith("onboarding-token:");
        assertThat(event.at("/changes/0/after/thumbprint").asText())
                .isEqualTo(node.key().thumbprint());
    }

    @Test
    void theSimulatorRecordsWhatIsDoneToANodeAndWhatFails() {
        Api simulator = AccessStack.api(Service.SIMULATOR);
        simulator.change("PUT", "fleets/played", """
                {"from": "2025-07-09T00:00:00Z", "clock": {"mode": "manual"}, "nodes": [{"names": "web-1"}]}""");

        simulator.change("POST", "fleets/played/nodes/web-1/faults", "{\"fault\": \"disk-full\"}");
        assertThat(last(simulator, "played").at("/changes/0/after").toString()).contains("disk-full");

        simulator.ask("POST", "fleets/played/nodes/nobody/restart", null);
        assertThat(last(simulator, "played").toString()).contains("FAILED", "\"status\":404");
    }

    @Test
    void aRehearsalLeavesWhoAskedAndNothingOfItsMachines() throws IOException {
        Api patch = AccessStack.api(Service.PATCH);

        assertThat(SharedStack.rehearseOnServices(AccessStack.CLI, AccessStack.STACK.shortFleet())
                        .exitCode())
                .isZero();

        assertThat(patch.get("audit?caller=node-simulator").path("items")).isEmpty();
        assertThat(AccessStack.api(Service.SIMULATOR)
                        .get("audit?caller=hotfleet")
                        .findValuesAsText("servers"))
                .contains("1");
    }

    @Test
    void manyWritersMakeOneChainAndLargeEntriesShortPages() {
        Tenant fleet = Tenant.enter("crowded");
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            IntStream.range(0, 8)
                    .mapToObj(batch -> Tenant.machines(IntStream.range(0, 1_000).mapToObj(i -> "m-" + batch + "-" + i)))
                    .map(body -> CompletableFuture.runAsync(
                            () -> fleet.patch().change("PUT", fleet.path() + "/machines", body), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        fleet.patch().change("DELETE", fleet.path(), null);

        assertThat(fleet.patch().get("audit?fleet=crowded").path("next").isTextual())
                .isTrue();
        assertThat(AccessStack.CLI
                        .run("audit", "export", "--service=patch-service", "--fleet=crowded")
                        .out())
                .hasLineCount(22);
        Cli.Result verified = AccessStack.CLI.run("audit", "verify");
        assertThat(verified.exitCode()).as(verified.out()).isZero();
    }

    @Test
    void timesAndCursorsCutTheList() {
        Api patch = AccessStack.api(Service.PATCH);
        String first = patch.get("audit?limit=1").at("/items/0/event/at").asText();

        assertThat(patch.get("audit?until=" + first).path("items")).isEmpty();
        assertThat(patch.get("audit?from=2099-01-01T00:00:00Z").path("items")).isEmpty();
        assertThat(patch.get("audit?limit=2&after=1&from=" + first).findValuesAsText("number"))
                .containsExactly("2", "3");
    }

    @Test
    void whatCannotBeRecordedIsNotDone() throws Exception {
        Tenant fleet = Tenant.enter("unrecorded");
        try (Connection database = AccessStack.database(Service.PATCH);
                Statement sql = database.createStatement()) {
            sql.execute("alter table audit_entry add constraint shut check (fleet_name <> 'unrecorded') not valid");
            int status = fleet.patch().ask("DELETE", fleet.path(), null).status();
            sql.execute("alter table audit_entry drop constraint shut");

            assertThat(status).isEqualTo(500);
            assertThat(fleet.patch().ask("GET", fleet.path(), null).status()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            update audit_entry set event = replace(event, 'caller', 'guest') where number = 2 | entry 2 was changed
            delete from audit_entry where number = 2 | entry 2 was removed
            update audit_entry a set event = e.event, hash = e.hash from audit_entry e where a.number + e.number = 3 | entry 1 was changed or moved
            delete from audit_entry where number > 2 | entries after 2 were removed
            """)
    void verifyFindsAForgery(String forgery, String found) throws Exception {
        assertThat(verifiedAfter(forgery, "0:")).contains(found);
    }

    @Test
    void aHeadThatWasKeptElsewhereFindsATrailThatWasWrittenAnew() throws Exception {
        String hash = AccessStack.api(Service.SIMULATOR)
                .get("audit?limit=1")
                .at("/items/0/hash")
                .asText();

        assertThat(verifiedAfter("""
                delete from audit_entry; update audit_head set number = 1, hash = encode(sha256('{}'), 'hex');
                insert into audit_entry select number, hash, '{}' from audit_head""", "1:" + hash)).contains("entries up to 1 were rewritten");
    }

    /// On the simulator's trail, to which no service writes in the background.
    private static String verifiedAfter(String forgery, String head) throws Exception {
        try (Connection database = AccessStack.database(Service.SIMULATOR);
                Statement sql = database.createStatement()) {
            assertThatThrownBy(() -> sql.execute(forgery)).hasMessageContaining("append-only");
            sql.execute("create temp table entries as select number, hash, event from audit_entry");
            sql.execute("create temp table head as table audit_head;" + UNGUARD + forgery);
            Cli.Result verified = AccessStack.CLI.run("audit", "verify", "--service=node-simulator", "--head=" + head);
            sql.execute(RESTORE);
            assertThat(verified.exitCode()).isOne();
            return verified.out();
        }
    }

    private static long head(Api service) {
        return service.get("audit/head").path("number").asLong();
    }

    private static JsonNode last(Api service, String fleet) {
        return service.get("audit?fleet=" + fleet).findValues("event").getLast();
    }
}
