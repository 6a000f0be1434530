package io.hotfleet.planner.decision;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.Assumptions.Span;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Channel;
import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.catalog.ShippedReleases;
import io.hotfleet.domain.catalog.UpdateSource;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Policy.IfRestartNeeded;
import io.hotfleet.domain.fleet.Policy.KnownIssues;
import io.hotfleet.domain.fleet.Policy.OutOfBand;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Entitlements;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.Node.Memory;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.ring.RingGate;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitState;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/// A unit on the shipped releases of 2025, for tests of decisions.
public final class Scene {
    public static final String SERVER = "windows-server-2025";

    private static final Catalogue CATALOGUE = ShippedReleases.catalogue();

    private Strategy strategy = Strategy.HOTPATCH;
    private OutOfBand outOfBand = OutOfBand.NONE;
    private IfRestartNeeded ifRestartNeeded = IfRestartNeeded.FALL_BACK;
    private KnownIssues knownIssues;
    private MissedBaseline missedBaseline;
    private int soakMinutes;
    private String product = SERVER;
    private Set<String> roles = Set.of();
    private List<Gate> gates = List.of();
    private UpdateSource source = UpdateSource.WINDOWS_UPDATE;
    private String kb = "KB5066835";
    private String window;
    private String vbs;
    private boolean live;
    private Catalogue catalogue = CATALOGUE;

    public Scene strategy(Strategy value) {
        strategy = value;
        return this;
    }

    public Scene outOfBand(OutOfBand value) {
        outOfBand = value;
        return this;
    }

    public Scene hold() {
        ifRestartNeeded = IfRestartNeeded.HOLD;
        return this;
    }

    public Scene warnOfKnownIssues() {
        knownIssues = KnownIssues.WARN;
        return this;
    }

    public Scene holdKnownIssues() {
        knownIssues = KnownIssues.HOLD;
        return this;
    }

    public Scene missedBaseline(MissedBaseline value) {
        missedBaseline = value;
        return this;
    }

    Scene soak(int minutes) {
        soakMinutes = minutes;
        return this;
    }

    public Scene product(String value) {
        product = value;
        return this;
    }

    public Scene role(String value) {
        roles = Set.of(value);
        return this;
    }

    /// A release that comes through these channels alone.
    public Scene only(String release, Channel... channels) {
        catalogue = CATALOGUE.overlaid(
                List.of(CATALOGUE.find(product, release).orElseThrow().withChannels(List.of(channels))));
        return this;
    }

    /// @param value null where nobody knows
    public Scene source(UpdateSource value) {
        source = value;
        return this;
    }

    public Scene gates(String... values) {
        gates = Arrays.stream(values).map(Gate::new).toList();
        return this;
    }

    public Scene has(String value) {
        kb = value;
        return this;
    }

    /// A live fleet, whose machines told this of their VBS.
    public Scene live(String told) {
        live = true;
        vbs = told;
        return this;
    }

    /// A rehearsal, whose machines told this of their VBS.
    public Scene vbs(String told) {
        vbs = told;
        return this;
    }

    Scene window(String value) {
        window = value;
        return this;
    }

    public FleetPlan plan() {
        Span fixedInstall = new Span(1_500, true);
        Assumptions assumptions = new Assumptions(new Span(120, true), fixedInstall, new Span(480, true), null, null);
        Policy policy = new Policy(outOfBand, ifRestartNeeded, soakMinutes, null)
                .with(PolicySetting.MISSED_BASELINE, missedBaseline)
                .with(PolicySetting.KNOWN_ISSUES, knownIssues);
        FleetDefinition definition = live
                ? new FleetDefinition(strategy, null, null, 1L, policy, assumptions, null, null, null, null)
                : FleetDefinition.rehearsal(
                        strategy, YearMonth.of(2025, 1), YearMonth.of(2025, 12), policy, assumptions);
        return new FleetPlan(definition, catalogue);
    }

    public UpdateSelector selector() {
        List<Entitlements.Entry> entries = new ArrayList<>();
        for (int machine = 1; machine <= 64; machine++) {
            entries.add(new Entitlements.Entry(machine, new Entitlement(0, Minutes.NEVER, gates.isEmpty(), gates)));
        }
        return new UpdateSelector(plan(), Entitlements.NONE.with(entries, 1), RingGate.ALL);
    }

    public Member member() {
        return new Member(1, "a", product, roles, 0, 0, source);
    }

    public Node node(int machine) {
        Track track = CATALOGUE.find(product, kb).map(Track::of).orElseGet(() -> new Track.OnTrack(null));
        Node fresh = Node.fresh(machine, kb, track);
        return vbs == null ? fresh : fresh.withSeq(1, new Memory(vbs, 0, 0, 0));
    }

    /// A stand-alone machine.
    UnitSnapshot alone() {
        Unit unit = new Unit(1, "a", false, parsed(), 0, List.of(member()));
        return new UnitSnapshot(unit, UnitState.fresh(1, 0), List.of(node(1)), null);
    }

    /// A cluster whose first nodes have one role each, the others none.
    UnitSnapshot cluster(int nodes, int withRole, boolean witness) {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            members.add(new Member(i + 1, "n-%02d".formatted(i), product, roles, i, i < withRole ? 1 : 0, source));
        }
        members.sort(Comparator.comparingInt(Member::clusteredRoles).thenComparing(Member::name));
        Unit unit = new Unit(1, "c", true, parsed(), 0, members);
        List<Node> states =
                members.stream().map(member -> node(member.number())).toList();
        return new UnitSnapshot(
                unit,
                UnitState.fresh(1, 0),
                states,
                new ClusterSpec(
                                "c",
                                witness,
                                null,
                                null,
                                members.stream().map(Member::name).toList(),
                                List.of())
                        .initialState());
    }

    public static long minute(String instant) {
        return Minutes.of(Instant.parse(instant));
    }

    private MaintenanceWindow parsed() {
        return window == null ? null : MaintenanceWindow.parse(window);
    }
}
