package io.hotfleet.patch.slot.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.azure.ArmClient;
import io.hotfleet.azure.ArmDouble;
import io.hotfleet.azure.SubscriptionDouble;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.Pool;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
@Tag("seeds")
@Tag("thorough")
class RunWatchTest extends LiveTest {

    private static final int RUNS_OF_A_SEED = 20;
    private static final int CLUSTERS = 12;
    private static final Duration STEP = Duration.ofMinutes(2);

    /// Of the 15 before the cut-off. After them Azure can be reached, and the instance lives.
    private static final int DISTURBED_STEPS = 8;

    @Inject
    LiveFleets fleets;

    @Inject
    Pool pool;

    private Schedules schedules;
    private ArmClient arm;
    private Clock ours;
    private RunWatch watch;

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("hotfleet.gate.runs", 120) / RUNS_OF_A_SEED);
    }

    @BeforeEach
    void begin() {
        inJanuary("{'installer': 'external'}").cluster("SQL", 2, "null");
        schedules = new Schedules(clock);
        arm = schedules.arm.client();
        ours = clock;
        restart();
    }

    @AfterEach
    void close() {
        databaseAway(false);
        arm.close();
        schedules.close();
    }

    @Test
    void anAllowedRunHoldsItsSlotsUntilItHasEnded() {
        String run = judged("sql-1");

        assertThat(verdicts().get(run)).startsWith("ALLOWED");
        assertThat(fleet.slot("SQL-2").status()).isEqualTo(409);
        send(MaintenanceEvent.POST, run);
        send(MaintenanceEvent.PRE, run);
        watch.look();
        fleet.slot("SQL-2").ok();
        assertThat(schedules.manager.cancelled()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Failed", "TimedOut", "CancelFailed", "Cancelling", ""})
    void aRunThatDidNotSucceedKeepsItsSlots(String status) {
        MaintenanceEvent end = schedules.event(MaintenanceEvent.POST, judged("sql-1"));
        end.event().withObjectProperty("data").put("Status", status);

        watch.hear(List.of(end.run(new FleetId(fleet.id()), clock.instant())));
        watch.look();

        assertThat(fleet.slot("SQL-2").body().path("detail").asText()).contains("SQL-1 has not released");
    }

    @Test
    void aYesIsTakenBackWhenASecondNodeTurnsUpInTheRun() {
        judged("sql-1");

        String run = judged("sql-2");

        assertThat(verdicts().get(run))
                .isEqualTo("CANCELLED SQL-2 may not restart: SQL-1 of SQL would go down with it.");
        assertThat(Api.get(fleet.path("/slots")).get("items")).isEmpty();
    }

    @Test
    void theSlotGoesToTheHostAndNotToTheMachineWithTheResourcesName() {
        fleet.cluster("web", 2, "null").cluster("app", 2, "null");
        schedules.subscription.addMachine("sql-2", "WEB-1");
        schedules.subscription.addVirtualMachine("vm-sql-weu-01", "SQL-1", "AutomaticByPlatform", true);
        schedules
                .subscription
                .addVirtualMachine("renamed", "app-1", "AutomaticByPlatform", true)
                .withObject("/properties/extended/instanceView")
                .put("computerName", "APP-2");

        judgedResources(
                SubscriptionDouble.MACHINES + "sql-2",
                SubscriptionDouble.VIRTUAL_MACHINES + "vm-sql-weu-01",
                SubscriptionDouble.VIRTUAL_MACHINES + "renamed");

        assertThat(Api.get(fleet.path("/slots")).findValuesAsText("machine"))
                .containsExactlyInAnyOrder("web-1", "SQL-1", "app-2");
    }

    @Test
    void machinesThatAreRegisteredUnderTheirResourceNamesAreJudgedAsSuch() {
        schedules.subscription.addMachine("sql-1", "WIN-A");
        schedules.subscription.addVirtualMachine("sql-2", "WIN-B", "AutomaticByPlatform", true);
        schedules.subscription.addMachine("sql-10", "sql-11");

        String run = judgedResources(SubscriptionDouble.MACHINES + "sql-1");

        assertThat(verdicts().get(run)).startsWith("ALLOWED");
        assertThat(Api.get(fleet.path("/slots")).findValuesAsText("machine")).containsExactly("SQL-1");
        judgedResources(SubscriptionDouble.VIRTUAL_MACHINES + "sql-2");
        assertThat(verdicts().get(run)).startsWith("CANCELLED SQL-2 may not restart: SQL-1");
    }

    /// The virtual machine is not part of the run.
    @ParameterizedTest
    @CsvSource({
        "sql-1, stranger, vm-7, SQL-1, CANCELLED",
        "sql-1, stranger, sql-1, other, CANCELLED",
        "sql-1, stranger, sql-1, SQL-2, ALLOWED",
        "sql-1, SQL-2, sql-2, other, CANCELLED",
        "sql-1, SQL-2, sql-2, SQL-2, CANCELLED",
        "sql-1, SQL-2, sql-2, SQL-1, ALLOWED",
        "i-0, SQL-1, sql-1, other, ALLOWED"
    })
    void aResourceNameIsInDoubtIfAnotherResourceCouldBeTheSameMachine(
            String resource, String host, String otherResource, String otherHost, String state) {
        schedules.subscription.addMachine(resource, host);
        schedules.subscription.addVirtualMachine(otherResource, otherHost, "AutomaticByPlatform", true);

        String run = judgedResources(SubscriptionDouble.MACHINES + resource);

        assertThat(verdicts().get(run))
                .startsWith(state)
                .contains(state.equals("ALLOWED") ? ": 1" : "virtualmachines/" + otherResource + " could be");
    }

    @ParameterizedTest
    @ValueSource(strings = {"witness", "hv-2", "member"})
    void aResourceNameIsRefusedIfAClusterOrGroupListsTheHostName(String host) {
        String cluster = """
                [{"cluster": "hv", "witness": "file-share", "witnessHost": "witness", "nodes": ["hv-1", "hv-2"]}]""";
        Api.put(fleet.path("/clusters"), cluster).ok();
        fleet.machines(null, List.of("vm-7", "a"));
        Api.put(fleet.path("/groups"), List.of(Map.of("group", "g", "machines", List.of("a", "member"))))
                .ok();
        schedules.subscription.addMachine("vm-7", host);

        String run = judgedResources(SubscriptionDouble.MACHINES + "vm-7");

        assertThat(verdicts().get(run)).startsWith("CANCELLED " + host).contains("lists this host name");
    }

    @Test
    void onlyAResourceNameWaitsForTheQueryForOtherMachinesOfThatName() {
        fleet.machines(null, List.of("web"));
        schedules.subscription.addMachine("sql-1", "stranger");
        schedules.arm.fault(
                call -> call.body().contains("matches regex"),
                Integer.MAX_VALUE,
                ArmDouble.Reply.error(400, "BadRequest"));
        String byHostName = schedules.run(2, List.of("web"));
        send(MaintenanceEvent.PRE, byHostName);

        String run = judgedResources(SubscriptionDouble.MACHINES + "sql-1");

        assertThat(verdicts().get(byHostName)).startsWith("ALLOWED");
        assertThat(verdicts().get(run)).startsWith("PENDING").contains("query failed");
        schedules.arm.reset();
        watch.look();
        assertThat(verdicts().get(run)).startsWith("ALLOWED");
    }

    @Test
    void twoResourcesWithOneHostNameAreRefused() {
        schedules.subscription.addMachine("a", "sql-1");
        schedules.subscription.addMachine("b", "sql-1");

        String run = judgedResources(SubscriptionDouble.MACHINES + "a", SubscriptionDouble.MACHINES + "b");

        assertThat(verdicts().get(run)).startsWith("CANCELLED").contains("have this host name");
    }

    @Test
    void anApprovalDoesNotCoverAResourceThatAppearsLaterAndIsUnknown() {
        judged("sql-1");
        String run = judgedResources(SubscriptionDouble.MACHINES + "unreadable");

        clock.move(Duration.ofMinutes(10));
        watch.look();

        assertThat(verdicts().get(run)).startsWith("CANCELLED").contains("/unreadable, so its host name is unknown");
    }

    @Test
    void aLateEventWithoutAVerdictIsCancelledBeforeTheTenMinuteCutOff() {
        clock.move(Schedules.TO_CUT_OFF.minusMinutes(4));

        String run = judgedResources();

        assertThat(schedules.manager.cancelled()).containsExactly(run);
    }

    @Test
    void aRunThatWasCancelledInAzureReturnsItsSlotsWithoutAPostEvent() {
        String run = judged("sql-1");
        clock.move(Schedules.TO_CUT_OFF.plusMinutes(1));
        schedules.manager.cancel(run);

        restart();
        watch.look();

        assertThat(verdicts().get(run)).isEqualTo("CANCELLED Azure lists the run as cancelled");
        fleet.slot("SQL-2").ok();
    }

    @Test
    void aCancellationWhoseResponseWasLostCausesNoHold() {
        clock.move(Schedules.TO_CUT_OFF.minusMinutes(4));
        schedules.manager.cancel(schedules.run(1, List.of()));

        String run = judged("stranger");

        assertThat(schedules.arm.calls("PUT", ".*")).hasSize(1);
        assertThat(verdicts().get(run)).startsWith("CANCELLED stranger");
        assertThat(Api.get(fleet.path("/holds")).get("items")).isEmpty();
    }

    @Test
    void aRunWithAWitnessHostAndANodeOfItsClusterIsRefused() {
        witnessOnFiles();

        String run = judged("files", "hv-1");

        assertThat(verdicts().get(run)).startsWith("CANCELLED").containsIgnoringCase("witness");
        assertThat(Api.get(fleet.path("/slots")).get("items")).isEmpty();
    }

    @Test
    void aRunWithAWitnessHostIsRefusedWhileAnotherRunHasANodeOfItsCluster() {
        witnessOnFiles();
        String first = judged("hv-1");
        String second = schedules.run(2, List.of("files"));

        send(MaintenanceEvent.PRE, second);
        watch.look();

        assertThat(verdicts().get(first)).startsWith("ALLOWED");
        assertThat(verdicts().get(second)).startsWith("CANCELLED").containsIgnoringCase("witness");
    }

    @ParameterizedTest
    @ValueSource(strings = {"general", "domain-controllers", "availability-group"})
    void aRunWithTwoMembersOfAGroupIsRefused(String kind) {
        fleet.machines(null, List.of("a", "b"));
        Api.put(fleet.path("/groups"), """
                        [{"group": "pair", "kind": "%s", "machines": ["a", "b"]}]""".formatted(kind)).ok();
        String run = judged("a", "sql-1");
        assertThat(verdicts().get(run)).startsWith("ALLOWED");

        judged("b");

        assertThat(verdicts().get(run)).startsWith("CANCELLED").contains("pair");
    }

    @Test
    void aRunHasToEndWithinTheWindow() {
        fleet.cluster("files", 2, "{\"day\": \"tuesday\", \"start\": \"19:00\", \"hours\": 2, \"zone\": \"UTC\"}");

        String run = judged("files-1");

        assertThat(verdicts().get(run)).startsWith("CANCELLED").contains("the window of files");
    }

    @Test
    void whatCannotBeStoppedIsNotCalledCancelled() {
        clock.move(Schedules.TO_CUT_OFF.plusSeconds(1));

        String run = judged("stranger");

        assertThat(verdicts().get(run)).startsWith("REFUSED");
        send(MaintenanceEvent.POST, run);
        assertThat(verdicts().get(run)).startsWith("MISSED").contains("is not registered in the fleet");
    }

    @Test
    void aRunThatGoesOnWithoutAYesHoldsTheFleet() {
        clock.move(Schedules.TO_CUT_OFF.plusSeconds(1));
        judged("stranger");

        clock.move(Duration.ofMinutes(61));
        watch.look();
        assertThat(fleet.slot("SQL-2").body().path("detail").asText()).contains("proceeded without approval");

        fleet.delete("/holds/run-not-stopped");
        watch.look();
        fleet.slot("SQL-2").ok();
    }

    @ParameterizedTest
    @CsvSource({
        "403, {}",
        "400, {\"error\": {\"code\": \"NoRegisteredProviderFound\"}}",
        "200, {\"properties\": {\"status\": \"InProgress\"}}"
    })
    void nobodyElseGoesDownWhileAnUrgentRunIsNotCancelled(int status, String answer) {
        schedules.arm.fault(
                call -> call.method().equals("PUT"), Integer.MAX_VALUE, new ArmDouble.Reply(status, Map.of(), answer));
        String run = schedules.run(1, List.of("sql-1", "stranger"));
        send(MaintenanceEvent.PRE, run);
        watch.look();
        assertThat(Api.get(fleet.path("/holds")).get("items")).isEmpty();

        clock.move(Duration.ofMinutes(10));
        watch.look();
        assertThat(fleet.slot("SQL-2").body().path("detail").asText()).contains("is not cancelled yet");

        schedules.arm.reset();
        watch.look();
        assertThat(verdicts().get(run)).startsWith("CANCELLED");
        fleet.slot("SQL-2").ok();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void underDisturbancesEachRunHasAYesOrIsCancelledWithAReason(int seed) {
        RandomGenerator random = new SplittableRandom(seed);
        IntStream.range(0, CLUSTERS).forEach(n -> fleet.cluster("c" + n, 2, "null"));
        Map<String, List<String>> runs = new TreeMap<>();
        for (int i = 0; i < RUNS_OF_A_SEED; i++) {
            List<String> machines = Stream.generate(
                            () -> "c%d-%d".formatted(random.nextInt(CLUSTERS + 1), random.nextInt(1, 3)))
                    .limit(random.nextInt(3))
                    .distinct()
                    .toList();
            runs.put(schedules.run(i, machines), machines);
        }
        ours = Clock.offset(clock, Duration.ofMinutes(random.nextInt(-90, 40)));
        restart();

        disturb(runs.keySet(), random, seed % 5 == 0);

        Map<String, String> verdicts = verdicts();
        assertThat(verdicts)
                .as("seed %d", seed)
                .containsOnlyKeys(runs.keySet())
                .allSatisfy((run, verdict) -> assertThat(verdict)
                        .matches(
                                schedules.manager.cancelled().contains(run)
                                        ? "(?s)CANCELLED .*(c\\d+-\\d|could not be evaluated in time|lists the run as cancelled).*"
                                        : "ALLOWED .*"));
        runs.keySet().removeAll(schedules.manager.cancelled());
        List<String> restarted = runs.values().stream().flatMap(List::stream).toList();
        assertThat(Api.get(fleet.path("/slots")).findValuesAsText("machine"))
                .containsExactlyInAnyOrderElementsOf(restarted);
        assertThat(restarted).map(machine -> machine.split("-")[0]).doesNotHaveDuplicates();
        System.out.printf(
                "gate, seed %d: %d runs allowed, %d cancelled%n",
                seed, runs.size(), schedules.manager.cancelled().size());
    }

    /// Events come late, twice, and again until they are acknowledged.
    ///
    /// @param longOutage the database stays away until the cut-off; then nobody is killed
    private void disturb(Set<String> runs, RandomGenerator random, boolean longOutage) {
        Map<String, Integer> due = new TreeMap<>();
        runs.forEach(run -> due.put(run, random.nextInt(DISTURBED_STEPS)));
        for (int step = 0; step < Schedules.TO_CUT_OFF.dividedBy(STEP); step++) {
            int chance = step < DISTURBED_STEPS ? 25 : 0;
            databaseAway(random.nextInt(100) < chance || (longOutage && step > 2));
            schedules.arm.reset();
            schedules.arm.fault(_ -> true, random.nextInt(100) < chance ? Integer.MAX_VALUE : 0, ArmDouble.Reply.CUT);
            int now = step;
            due.entrySet()
                    .removeIf(event -> event.getValue() <= now
                            && send(MaintenanceEvent.PRE, event.getKey())
                            && random.nextBoolean());
            if (random.nextInt(100) < chance && !longOutage) {
                restart();
            }
            watch.look();
            clock.move(STEP);
        }
        databaseAway(false);
        watch.look();
        schedules.manager.cancelled().forEach(run -> send(MaintenanceEvent.POST, run));
    }

    private void witnessOnFiles() {
        fleet.machines(null, List.of("files"));
        String cluster = """
                [{"cluster": "hv", "witness": "file-share", "witnessHost": "files", "nodes": ["hv-1", "hv-2"]}]""";
        Api.put(fleet.path("/clusters"), cluster).ok();
        fleet.machines("hv", List.of("hv-1", "hv-2"));
    }

    private String judged(String... machines) {
        String run = schedules.run(1, List.of(machines));
        send(MaintenanceEvent.PRE, run);
        watch.look();
        return run;
    }

    private String judgedResources(String... ids) {
        String run = schedules.runOfResources(1, List.of(ids));
        send(MaintenanceEvent.PRE, run);
        watch.look();
        return run;
    }

    /// All that was in memory is gone.
    private void restart() {
        watch = new RunWatch(new FleetId(fleet.id()), fleets, new AzureRuns(arm), ours);
    }

    /// Every transaction of the gate fails then.
    private void databaseAway(boolean away) {
        Transaction.await(pool.query("alter table if exists "
                        + (away ? "maintenance_run rename to away" : "away rename to maintenance_run"))
                .execute());
    }

    private boolean send(String type, String run) {
        try {
            watch.hear(List.of(schedules.event(type, run).run(new FleetId(fleet.id()), ours.instant())));
            return true;
        } catch (PgException away) {
            return false;
        }
    }

    private Map<String, String> verdicts() {
        return Api.get(fleet.path("/maintenance-runs"))
                .get("items")
                .valueStream()
                .collect(Collectors.toMap(
                        run -> run.get("run").asText(),
                        run -> run.get("state").asText() + " "
                                + run.get("reason").asText()));
    }
}
