package io.hotfleet.simulator.apply;

import io.hotfleet.apply.ApplyRequest;
import io.hotfleet.apply.DeclaredFleet;
import io.hotfleet.assessment.SimulatedStart;
import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.HotpatchModel;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.inventory.FileEvent;
import io.hotfleet.node.memory.Setup;
import io.hotfleet.node.view.FleetView.AssumptionsForm;
import io.hotfleet.node.view.FleetView.GroupForm;
import io.hotfleet.node.view.FleetView.PolicyForm;
import io.hotfleet.node.view.FleetView.SpanForm;
import io.hotfleet.node.view.FleetView.VbsForm;
import io.hotfleet.rehearsal.simulation.MachineProfile;
import io.hotfleet.rest.FleetId;
import io.hotfleet.simulator.fleet.FleetForm;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/// The simulated nodes that stand in for the machines of the files.
record SimulatedNodes(DeclaredFleet declared) {
    private static final Facts OFF = new Facts(Map.of(Fact.HOT_PATCH_TABLE, "off"));

    /// How each simulated node begins. Licences are left to the entitlements, so every node accepts a hotpatch.
    Map<String, GroupForm> nodes() {
        Map<String, GroupForm> nodes = nodes(this::node);
        // A node cannot gain its hotpatch table later. Until the event, it is not entitled to use it.
        Stream.ofNullable(declared.fleet().scenario())
                .flatMap(scenario -> scenario.events().stream())
                .filter(event -> event.action() instanceof FileEvent.Change(FactChanges facts)
                        && facts.values().containsKey(Fact.HOT_PATCH_TABLE))
                .forEach(event ->
                        nodes.computeIfPresent(event.target(), (_, node) -> node.withTable(Setup.TABLE_BYTES)));
        return nodes;
    }

    /// The same for the nodes that exist. A table does not switch on the hotpatch table by lacking its column.
    Map<String, GroupForm> fixes() {
        return nodes(facts -> node(declared.isPartial() ? OFF.with(facts.values()) : facts));
    }

    private Map<String, GroupForm> nodes(Function<Facts, GroupForm> node) {
        Map<Facts, GroupForm> groups = new HashMap<>();
        Map<String, GroupForm> nodes = new HashMap<>();
        declared.fleet()
                .machines()
                .forEach(machine -> nodes.put(machine.name(), groups.computeIfAbsent(machine.facts(), node)));
        return nodes;
    }

    FleetForm simulation(FleetId id, long seed, ApplyRequest.Simulation wanted) {
        Assumptions assumed = declared.fleet().assumptions();
        return new FleetForm(
                seed,
                declared.simulatedFrom(),
                null,
                PolicyForm.of(Objects.requireNonNullElse(wanted.model(), HotpatchModel.REAPPLY)),
                new AssumptionsForm(
                        span(assumed.hotpatchInstall()),
                        span(assumed.cumulativeInstall()),
                        span(assumed.restart()),
                        span(assumed.drainPerRole())),
                id,
                List.of(),
                null,
                wanted.releases(),
                wanted.faulty());
    }

    /// A node must have some update even if the files leave it unknown, which is what the services are told.
    private GroupForm node(Facts facts) {
        boolean off = facts.is(Fact.VBS, "off");
        return new GroupForm(
                "",
                facts.product(),
                SimulatedStart.firstUpdate(facts, declared.at(), declared.catalogue())
                        .orElse(null),
                MachineProfile.of(facts).shape().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                new VbsForm(off ? List.of() : null, !off && !facts.is(Fact.VBS, "configured")),
                facts.is(Fact.HOT_PATCH_TABLE, "off") ? Integer.valueOf(0) : null,
                true,
                null,
                facts.roles());
    }

    private static SpanForm span(Assumptions.Span span) {
        String text = span.seconds() + "s";
        return new SpanForm(span.fixed() ? Map.of("fixed", text) : text);
    }
}
