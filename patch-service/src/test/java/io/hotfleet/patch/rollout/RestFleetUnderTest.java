package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.assessment.monthly.PatchMonth;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MemberCount;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.HeartbeatWriter;
import io.hotfleet.patch.fleet.Listening;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.Restores;
import io.hotfleet.patch.leadership.Terms;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.MovableClock;
import io.hotfleet.patch.testing.Seeds;
import io.hotfleet.patch.testing.SpecBodies;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.Reason;
import io.hotfleet.planner.model.FleetUnderTest;
import io.hotfleet.planner.model.FleetUnderTest.StepVerdict;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.registry.FleetDeclaration;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.slot.SlotCandidate;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.wait.WaitCode;
import io.hotfleet.rest.FleetId;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.arc.Arc;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Drives a live fleet of patch-service over REST. It stops the service's clock, and acts as the leader.
final class RestFleetUnderTest implements FleetUnderTest {
    private final LiveFleets fleets = bean(LiveFleets.class);
    private final ObjectMapper json = bean(ObjectMapper.class);
    private final List<String> names = new ArrayList<>();
    private final List<Release> imported = new ArrayList<>();
    private final MovableClock clock = bean(MovableClock.class);
    private final LiveFleetDriver driver;
    private long term = bean(Terms.class).begin("test");

    RestFleetUnderTest(FleetDefinition definition, List<Release> releases, Instant start) {
        clock.freeze();
        importReleases(releases);
        ObjectNode body = json.valueToTree(definition);
        body.putObject("clock").put("at", start.toString());
        driver = new LiveFleetDriver(body);
    }

    /// Deletes the fleet and its releases.
    void delete() {
        clock.thaw();
        driver.remove();
        imported.reversed()
                .forEach(release -> Api.call("DELETE", "releases/" + release.product() + "/" + release.kb(), null)
                        .ok());
    }

    @Override
    public <T> T with(Function<LiveContext, T> work) {
        // Unlike `change`, it leaves the engine's refusals as they are.
        return fleets.fenced(
                new FleetId(driver.id()), _ -> {}, in -> work.apply(PostgresLiveState.context(in, in.known())));
    }

    /// All tests share the service's clock, and its signing certificates last three years. So it moves only until
    /// every slot has ended, and the fleet's own clock skips the rest.
    @Override
    public void move(Duration time) {
        long real = Math.min(time.toMillis(), 2 * LEASE.toMillis());
        clock.move(Duration.ofMillis(real));
        if (real < time.toMillis()) {
            driver.skip(time.minusMillis(real));
        }
    }

    @Override
    public int round() {
        Counter missed = bean(MeterRegistry.class).counter("hotfleet_patch_missed_wakeups");
        double before = missed.count();
        bean(RolloutController.class).reconcileDue(term).join();
        return (int) (missed.count() - before);
    }

    @Override
    public RestStepRoutes steps() {
        return new RestStepRoutes(driver);
    }

    @Override
    public void restartService() {
        fleets.database().inTransaction(sql -> sql.rows("update listener set alive_at = alive_at - interval '1 day'"));
        bean(Listening.class).publish();
        term = bean(Terms.class).begin("after an outage");
    }

    @Override
    public void register(ClusterSpec cluster) {
        put("/clusters", List.of(SpecBodies.body(cluster)));
    }

    @Override
    public void register(MachineGroup group) {
        // An omitted limit would keep its value.
        GroupLimits defaults = new GroupLimits(MemberCount.ONE, MemberCount.of(0), false);
        put("/groups", List.of(SpecBodies.body(group.stating(group.limits().over(defaults)))));
    }

    @Override
    public void reportFacts(int machine, Membership.Reported facts) {
        fleets.run(new FleetId(driver.id()), in -> in.report(Map.of(name(machine), facts)));
    }

    @Override
    public void register(MachineSpec machine) {
        names.add(machine.name());
        put("/machines?anyTime=true", List.of(SpecBodies.body(machine)));
        if (machine.domain() != null) {
            // It is a fact, which no registration states.
            reportFacts(names.size(), new Membership.Reported(List.of(), null, null, null, machine.domain()));
        }
    }

    @Override
    public void reportGuests(int host, List<ReportedVm> vms) {
        put(
                "/machines/" + name(host) + "/agent/guests",
                Map.of(
                        "vms",
                        vms.stream()
                                .map(vm -> Map.of(
                                        "name",
                                        vm.name(),
                                        "running",
                                        vm.running(),
                                        "clustered",
                                        vm.clustered(),
                                        "autoStart",
                                        !vm.staysOff()))
                                .toList()));
    }

    @Override
    public void dismissGuest(int guest, int host) {
        Api.post(
                        driver.path("/machine-edits"),
                        Map.of("machines", List.of(name(guest)), "placements", "DISMISS", "host", name(host)))
                .ok();
    }

    @Override
    public void remove(int machine) {
        driver.delete("/machines/" + name(machine));
    }

    @Override
    public void setPolicy(Policy policy) {
        String reset = PolicySetting.ALL.stream()
                .map(setting -> "reset=" + setting.field())
                .collect(Collectors.joining("&"));
        put("/policy?" + reset, json.valueToTree(policy));
    }

    @Override
    public void importReleases(List<Release> releases) {
        Api.post("releases", json.valueToTree(releases)).ok();
        imported.addAll(releases);
    }

    @Override
    public void entitle(List<Integer> machines, Entitlement entitlement) {
        driver.entitled(
                machines.stream().map(this::name).toList(),
                Minutes.instant(entitlement.from()).toString(),
                Minutes.instant(entitlement.until()).toString(),
                Map.of(
                        "hotpatch",
                        entitlement.hotpatch(),
                        "gates",
                        entitlement.gates(),
                        "unknown",
                        entitlement.unknown()));
    }

    @Override
    public void requireFix(int machine) {
        Seeds.requireFix(driver.id(), List.of(name(machine)));
        with(in -> {
            // As in a rehearsal, the unit decides in the first minute that has had no round.
            int[] unit = {in.topology().unitNumberOf(machine)};
            in.state().restraints().wakeUnits(unit, in.state().position().clock());
            return null;
        });
    }

    @Override
    public void hold(FleetHold hold) {
        String until = hold.until() == null ? null : hold.until().toString();
        put(
                "/holds/" + hold.hold(),
                json.createObjectNode()
                        .put("ring", hold.ring())
                        .put("cluster", hold.cluster())
                        .put("machine", hold.machine())
                        .put("exceptMachine", hold.exceptMachine())
                        .put("application", hold.application())
                        .put("reason", hold.reason())
                        .put("letRingsContinue", hold.letRingsContinue())
                        .put("until", until));
    }

    @Override
    public void lift(String hold) {
        driver.delete("/holds/" + hold);
    }

    @Override
    public void setPaused(boolean paused) {
        Api.post(driver.path(paused ? "/pause" : "/resume"), "").ok();
    }

    @Override
    public void setApproved(String rollout, boolean approved) {
        if (approved) {
            put("/approvals/" + rollout, Map.of("reference", "test"));
        } else {
            driver.delete("/approvals/" + rollout);
        }
    }

    @Override
    public void setBlocked(String kb, boolean blocked) {
        if (blocked) {
            put("/blocks/" + kb, Map.of("reason", "test"));
        } else {
            driver.delete("/blocks/" + kb);
        }
    }

    @Override
    public void heartbeats(List<FleetUnderTest.Heartbeat> heartbeats) {
        if (!heartbeats.isEmpty()) {
            Api.post(
                            driver.path("/heartbeats"),
                            heartbeats.stream()
                                    .map(one -> Map.of("machine", name(one.machine()), "seq", one.seq()))
                                    .toList())
                    .ok();
            bean(HeartbeatWriter.class).write();
        }
    }

    @Override
    public void report(NodeReport report, boolean canUninstall) {
        List<ObjectNode> body = List.of(json.createObjectNode()
                .put("machine", name(report.machine()))
                .put("seq", report.seq())
                .put("at", Minutes.instant(report.at()).toString())
                .put("command", report.command() == 0 ? null : Long.valueOf(report.command()))
                .put("kb", report.kb())
                .put("outcome", report.outcome().name())
                .put("state", report.state())
                .put("vbs", report.memory() == null ? null : report.memory().vbs())
                .put("downSeconds", report.downSeconds())
                .putPOJO("cause", report.cause())
                .putPOJO("code", report.meaning().code())
                .put("build", report.meaning().build())
                .putPOJO("offered", report.offered())
                .putPOJO("others", report.others()));
        String path = driver.path("/reports");
        (canUninstall ? Api.asAgent("POST", path, body) : Api.post(path, body)).ok();
        bean(HeartbeatWriter.class).write();
    }

    @Override
    public List<Command> feed() {
        return Api.asAgent("GET", driver.path("/changes"), null)
                .ok()
                .get("items")
                .valueStream()
                .map(this::command)
                .toList();
    }

    @Override
    public Optional<WaitCode> requestSlot(int machine, String holder) {
        String path = driver.path("/slots/" + name(machine));
        int status = Api.put(path, Map.of("holder", holder, "seconds", LEASE.toSeconds()))
                .status();
        assertThat(status).isIn(200, 409);
        // The response has no code.
        return status == 200
                ? Optional.empty()
                : Optional.of(with(in -> {
                    SlotGrants grants =
                            new SlotGrants(in, holder, new MaintenanceWindow.Span(in.minute(), in.minute()), in.real());
                    SlotCandidate who =
                            SlotCandidate.of(in.topology(), in.topology().machine(machine));
                    return ((SlotGrants.Refused) grants.judge(List.of(who)))
                            .obstacle()
                            .code();
                }));
    }

    @Override
    public StepVerdict requestStep(int machine, AgentStep step) {
        Api.Answer answer = Api.put(
                driver.path("/slots/" + name(machine) + "?step=" + step),
                Map.of("holder", "agent", "seconds", LEASE.toSeconds()));
        assertThat(answer.status()).isIn(200, 409);
        if (answer.status() == 200) {
            return StepVerdict.GRANTED;
        }
        return answer.body().get("type").asText().endsWith(":command-withdrawn")
                ? StepVerdict.WITHDRAWN
                : StepVerdict.REFUSED;
    }

    @Override
    public void releaseSlot(int machine) {
        driver.delete("/slots/" + name(machine));
    }

    @Override
    public Optional<DeclarationResult> apply(FleetDeclaration declaration) {
        ObjectNode body = json.valueToTree(SpecBodies.body(declaration));
        body.put("yes", true).putPOJO("overwriteEdits", declaration.choices().overwritten());
        Api.Answer answer = Api.put(driver.path("/declaration?anyTime=true&prune=" + declaration.prunes()), body);
        if (answer.status() == 409 && answer.body().path("type").asText().endsWith("machine-busy")) {
            return Optional.empty();
        }
        if (answer.status() == 400) {
            JsonNode fault = answer.body().at("/errors/0");
            throw new InvalidInput(
                    fault.path("pointer").asText(), fault.path("detail").asText());
        }
        declaration.machines().stream()
                .map(machine -> machine.spec().name())
                .filter(name -> !names.contains(name))
                .forEach(names::add);
        return Optional.of(json.convertValue(answer.ok(), DeclarationResult.class));
    }

    @Override
    public void restore() {
        bean(Restores.class).notice(UUID.randomUUID().toString());
    }

    @Override
    public void trustBackup() {
        Api.post(driver.path("/resume?trustBackup=true"), "").ok();
    }

    @Override
    public Map<String, Set<String>> shownAsProtected() {
        Set<String> listed = namesWith(
                Api.get(driver.path("/inventory?limit=1000")).get("items"), "machine", "protection", "PROTECTED");
        assertThat(Api.get(driver.path("/map?brief=true"))
                        .at("/protection/machines/PROTECTED")
                        .asInt())
                .as("the map counts the protected servers of the list")
                .isEqualTo(listed.size());
        String month =
                with(in -> PatchMonth.at(Minutes.instant(in.minute())).month().toString());
        JsonNode report = Api.get(driver.path("/monthly-reports/" + month));
        return Map.of(
                "list by state",
                namesWith(
                        Api.get(driver.path("/inventory?limit=1000&state=PROTECTED"))
                                .get("items"),
                        "machine",
                        "protection",
                        "PROTECTED"),
                "machine list",
                listed,
                "monthly report",
                namesWith(report.get("machines"), "name", "state", "PATCHED"));
    }

    private static Set<String> namesWith(JsonNode rows, String name, String field, String value) {
        return rows.valueStream()
                .filter(row -> row.get(field).asText().equals(value))
                .map(row -> row.get(name).asText())
                .collect(Collectors.toSet());
    }

    private Command command(JsonNode view) {
        return new Command(
                view.get("id").asLong(),
                names.indexOf(view.get("machine").asText()) + 1,
                Minutes.of(Instant.parse(view.get("at").asText())),
                Command.Action.valueOf(view.get("action").asText()),
                view.path("kb").textValue(),
                view.hasNonNull("package")
                        ? Command.Contents.valueOf(view.get("package").asText())
                        : null,
                view.get("restart").asBoolean(),
                view.get("drainRoles").asInt(),
                Reason.of(view.get("reason").asText()),
                view.path("others").valueStream().map(JsonNode::asText).toList());
    }

    private void put(String below, Object body) {
        Api.put(driver.path(below), body).ok();
    }

    private String name(int machine) {
        return names.get(machine - 1);
    }

    private static <T> T bean(Class<T> type) {
        return Arc.container().instance(type).get();
    }
}
