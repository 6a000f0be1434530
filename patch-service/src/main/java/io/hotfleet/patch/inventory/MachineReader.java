package io.hotfleet.patch.inventory;

import io.hotfleet.api.AgentStatus;
import io.hotfleet.api.FactsState;
import io.hotfleet.api.MachineDetails;
import io.hotfleet.api.MachineRow;
import io.hotfleet.api.MachineWindow;
import io.hotfleet.api.MachineWindow.WindowOrigin;
import io.hotfleet.api.OfferedUpdate;
import io.hotfleet.assessment.EligibilityGroup;
import io.hotfleet.assessment.Explainer;
import io.hotfleet.assessment.LiveAssessor;
import io.hotfleet.assessment.LiveMachine;
import io.hotfleet.assessment.compliance.LiveCompliance;
import io.hotfleet.assessment.monthly.ProtectionAssessor;
import io.hotfleet.domain.eligibility.Answer;
import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Finding;
import io.hotfleet.domain.eligibility.Span;
import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Track;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.offered.OfferTables;
import io.hotfleet.patch.offered.OfferTables.StoredOffer;
import io.hotfleet.patch.planner.store.NodeCodec;
import io.hotfleet.patch.rollout.Concerns;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.patch.track.TrackColumns;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.progress.Exposures;
import io.hotfleet.planner.progress.MachineState;
import io.hotfleet.planner.progress.MachineStates;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.report.check.ComplianceReport;
import io.quarkus.runtime.annotations.RegisterResources;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads a fleet's machines and judges them. The list, the counts and a machine's page all get their verdicts here.
/// Machines with equal facts and updates are judged once.
@RegisterResources(globs = {"report/*", "report/de/*"}) // the texts of the explanation
final class MachineReader {

    private static final String ALL = """
            select m.name, c.name, m.product, m.roles, n.kb, n.on_track, n.vbs, n.online, n.seq, n.reported,
              nullif(abs(h.seen_ms), h.registered_ms), n.failed_kb, n.restarts, n.hotpatches, a.status as agent,
              m.machine, s.searched, s.restart_pending, n.others, a.condition
            from machine m join node n using (fleet, machine) left join heartbeat h using (fleet, machine)
                left join agent_status a using (fleet, machine) left join update_search s using (fleet, machine)
            left join cluster c on c.fleet = m.fleet and c.unit = m.unit
            where m.fleet = $1""";

    private final LiveTransaction in;
    private final FleetFacts facts;
    private final Concerns concerns;
    private final Instant at;
    private final Policy policy;
    private final Topology topology;
    private final Map<String, String> patchGroups;
    private final LiveAssessor assessor;
    private final DueBaselines baselines;
    private final SecurityReader security;
    private final ProtectionAssessor protection;
    private final Map<String, AgentStatus> agents = new HashMap<>();
    private final Map<MaintenanceWindow, Window> windows = new HashMap<>();
    private final Map<Inputs, Judgement> judged = new HashMap<>();
    private final Map<List<Object>, ComplianceReport.State> compliance = new HashMap<>();

    /// @param vbs as the machine reported it
    private record Inputs(
            String product,
            String roles,
            @Nullable String kb,
            Track.Answer track,
            @Nullable String vbs,
            @Nullable Facts facts) {}

    private record Judgement(
            Inputs inputs,
            Facts facts,
            EligibilityGroup group,
            List<MachineRow.ClosedGate> gates,
            List<String> roles,
            boolean baselineDue) {}

    MachineReader(LiveTransaction in, FleetFacts facts, Concerns concerns) {
        FleetPlan plan = in.fleets().plan(in.sql(), in.row());
        this.in = in;
        this.policy = plan.definition().policy();
        this.topology = in.known().topology();
        this.patchGroups = TableFindings.of(policy.tables()).groupByMachine();
        this.facts = facts;
        this.security = new SecurityReader(in, plan);
        this.concerns = concerns;
        this.baselines = new DueBaselines(plan, in.minute());
        this.at = Minutes.instant(in.minute());
        this.protection = new ProtectionAssessor(at, plan.catalogue(), policy);
        this.assessor = new LiveAssessor(plan.catalogue(), at, plan.definition().policy()::missedBaseline);
    }

    List<String> unknownOffers() {
        return concerns.unknownOffers();
    }

    boolean anyPatched() {
        return CommandedUpdates.exist(in);
    }

    int failingMessageTargets() {
        return FailingTargets.count(in);
    }

    Instant at() {
        return at;
    }

    FactsState factsState() {
        return facts.state();
    }

    @FunctionalInterface
    interface Visitor {
        /// @param gates those that the machine does not pass
        /// @param missing its other security updates
        void accept(MachineRow row, List<Finding> gates, List<OfferedUpdate> missing);
    }

    /// Visits the machines in no particular order.
    void forEach(Visitor action) {
        Map<Integer, List<StoredOffer>> offers = new OfferTables(in.sql(), in.fleet()).security();
        in.sql()
                .read(
                        ALL,
                        row -> {
                            Judgement judgement = judge(row);
                            List<OfferedUpdate> missing =
                                    offered(row, offers.getOrDefault(row.getInteger("machine"), List.of()));
                            action.accept(
                                    line(row, judgement, missing),
                                    judgement.group().gates(),
                                    missing);
                        },
                        in.fleet());
    }

    MachineSearch search(String typed) {
        return new MachineSearch(typed, topology);
    }

    FixFilter lacking(String fix) {
        return new FixFilter(fix, in.fleets().plan(in.sql(), in.row()), in.minute());
    }

    /// Adds the engine's reasons, which is too costly for more than the rows that are shown.
    static List<MachineRow> explained(LiveTransaction in, List<MachineRow> rows) {
        LiveContext context = PostgresLiveState.context(in, in.known());
        Map<String, Integer> numbers = new HashMap<>();
        rows.forEach(row -> context.topology()
                .find(row.machine())
                .ifPresent(member -> numbers.put(row.machine(), member.number())));
        Map<Integer, Exposure> exposures = Exposures.of(context).byMachine(numbers.values());
        Map<Integer, ServerStatus> states =
                ServerStatuses.ofUnits(in, numbers.values().stream().mapToInt(context.topology()::unitNumberOf));
        return rows.stream()
                .map(row -> {
                    int number = numbers.getOrDefault(row.machine(), 0);
                    return row.with(exposures.get(number), states.get(number));
                })
                .toList();
    }

    /// Has the engine judge every machine.
    Set<String> namesIn(ServerState state) {
        return ServerStatuses.ofAll(in).entrySet().stream()
                .filter(one -> one.getValue().is(state))
                .map(one -> topology.machine(one.getKey()).name())
                .collect(Collectors.toSet());
    }

    Optional<MachineDetails> find(String name) {
        return in.sql().list(ALL + " and m.name = $2", row -> row, in.fleet(), name).stream()
                .findFirst()
                .map(this::details);
    }

    private MachineDetails details(Row row) {
        Judgement judgement = judge(row);
        List<OfferedUpdate> offered = offered(row, new OfferTables(in.sql(), in.fleet()).of(row.getInteger("machine")));
        MachineRow line = line(row, judgement, offered);
        Span span = facts.byMachine().get(line.machine());
        LiveMachine machine = new LiveMachine(
                line.machine(),
                line.cluster(),
                line.product(),
                span == null ? Map.of() : judgement.facts().json(),
                span == null ? at : span.since(),
                line.kb(),
                judgement.inputs().track(),
                !line.has(MachineRow.Contact.OFFLINE));
        return new MachineDetails(
                facts.state().name(),
                explained(in, List.of(line)).getFirst(),
                Explainer.explain(machine, judgement.group(), assessor.catalogue(), at),
                offered,
                state(row.getInteger("machine")).name());
    }

    private MachineState state(int machine) {
        LiveContext context = PostgresLiveState.context(in, in.known());
        List<Rollout> rollouts = PostgresLiveState.rolloutsOf(in);
        UnitReader reader = new UnitReader(context, context.gates(rollouts));
        UnitReader.Facts unit =
                reader.read(IntStream.of(topology.unitNumberOf(machine))).getFirst();
        boolean seen = !Problems.neverSeen(context, List.of(unit)).contains(machine);
        return new MachineStates(reader, rollouts)
                .of(unit, unit.snapshot().unit().member(machine), seen);
    }

    private Judgement judge(Row row) {
        Span span = facts.byMachine().get(row.getString(0));
        Inputs inputs = new Inputs(
                row.getString(2),
                row.getString(3),
                row.getString(4),
                new TrackColumns(row.getBoolean(5), null).track().answer(),
                row.getString(6),
                span == null ? null : span.facts());
        return judged.computeIfAbsent(inputs, this::judge);
    }

    private Judgement judge(Inputs inputs) {
        Facts known =
                Objects.requireNonNullElseGet(inputs.facts(), () -> new Facts(Map.of(Fact.PRODUCT, inputs.product())));
        // As for the scheduler, a machine's own report can close the VBS gate, but not open it.
        if (Node.Memory.ofVbs(inputs.vbs()).deniesVbs()) {
            known = known.with(Fact.VBS, Objects.requireNonNull(inputs.vbs()));
        }
        EligibilityGroup group = assessor.assess(
                inputs.product(), Eligibility.decide(known, assessor.at()), inputs.kb(), inputs.track());
        List<MachineRow.ClosedGate> gates = group.gates().stream()
                .sorted(Comparator.comparing(finding -> finding.answer() != Answer.FAIL))
                .map(finding -> new MachineRow.ClosedGate(
                        finding.gate().name(),
                        finding.answer().name(),
                        finding.remedy().name()))
                .toList();
        List<String> roles = Stream.concat(Stream.of(inputs.roles().split(",")), known.roles().stream())
                .filter(role -> !role.isEmpty())
                .distinct()
                .toList();
        return new Judgement(
                inputs, known, group, gates, roles, baselines.isDue(inputs.product(), inputs.kb(), group.gates()));
    }

    private MachineRow line(Row row, Judgement judgement, List<OfferedUpdate> offered) {
        Inputs inputs = judgement.inputs();
        Facts known = judgement.facts();
        String inEffect = Node.Memory.ofVbs(inputs.vbs()).inEffect(assessor.catalogue(), inputs.product(), inputs.kb());
        ComplianceReport.State windows = compliance.computeIfAbsent(
                Arrays.asList(inputs.product(), inEffect),
                _ -> LiveCompliance.of(inputs.product(), inEffect, at, assessor.catalogue()));
        Instant lastSeen = lastSeen(row.getOffsetDateTime(9), row.getLong(10));
        int unit = topology.unitNumberOf(row.getInteger("machine"));
        return new MachineRow(
                row.getString(0),
                row.getString(1),
                inputs.product(),
                judgement.group().status().name(),
                judgement.gates(),
                LiveAssessor.track(judgement.group()),
                inputs.kb(),
                windows.name(),
                contact(lastSeen != null || row.getInteger(8) > 0, row.getBoolean(7))
                        .name(),
                lastSeen,
                row.getString(11),
                row.getInteger(12),
                row.getInteger(13),
                known.edition(),
                known.build(),
                known.vbs(),
                known.cores(),
                judgement.roles(),
                policy.rings().size() > 1 ? policy.ringName(topology.ring(unit)) : null,
                concerns.of(row.getString(0)),
                judgement.baselineDue(),
                agent(row),
                AgentConditions.current(row.getString("condition"), in.real()),
                security.security(
                        windows,
                        offered,
                        row.getInteger("searched"),
                        Boolean.TRUE.equals(row.getBoolean("restart_pending")),
                        NodeCodec.ledger(row.getString("others"))),
                window(unit, row.getString(1) != null),
                patchGroups.get(row.getString(0)),
                protection
                        .of(inputs.product(), inEffect, row.getString(11) != null)
                        .name(),
                protection.isOverdue(inputs.product(), inEffect),
                null,
                known.isProductGuessed(),
                null,
                topology.applications().applicationOf(row.getString(0)),
                topology.applications().needsOf(row.getString(0)));
    }

    private List<OfferedUpdate> offered(Row row, List<StoredOffer> stored) {
        return security.offered(stored, row.getString(2), agent(row));
    }

    private @Nullable AgentStatus agent(Row row) {
        String agent = row.getString("agent");
        return agent == null ? null : agents.computeIfAbsent(agent, AgentStatuses::parse);
    }

    private MachineWindow window(int unit, boolean clustered) {
        MaintenanceWindow window = topology.window(unit);
        if (window == null) {
            return new MachineWindow(null, WindowOrigin.NONE.name(), null);
        }
        WindowOrigin own = clustered ? WindowOrigin.CLUSTER : WindowOrigin.MACHINE;
        return new MachineWindow(
                windows.computeIfAbsent(window, Window::of),
                (topology.hasOwnWindow(unit) ? own : WindowOrigin.RING).name(),
                window.extra() == null ? null : windows.computeIfAbsent(window.extra(), Window::of));
    }

    private static @Nullable Instant lastSeen(@Nullable OffsetDateTime report, @Nullable Long heartbeatMs) {
        long latest = Math.max(
                report == null ? 0 : report.toInstant().toEpochMilli(), Objects.requireNonNullElse(heartbeatMs, 0L));
        return latest == 0 ? null : Instant.ofEpochMilli(latest);
    }

    private static MachineRow.Contact contact(boolean seen, boolean online) {
        if (!seen) {
            return MachineRow.Contact.NEVER;
        }
        return online ? MachineRow.Contact.ONLINE : MachineRow.Contact.OFFLINE;
    }
}
