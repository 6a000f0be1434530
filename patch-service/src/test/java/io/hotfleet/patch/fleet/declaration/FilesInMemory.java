package io.hotfleet.patch.fleet.declaration;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.access.Caller;
import io.hotfleet.apply.ApplyRequest;
import io.hotfleet.apply.Consent;
import io.hotfleet.apply.Declaration;
import io.hotfleet.apply.FleetApplier;
import io.hotfleet.apply.Registry;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.registry.AppliedValues;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.registry.Reconciliation;
import io.hotfleet.planner.registry.RingMove;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.rest.FleetId;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Applies files as `apply` does, to a fleet in the engine's in-memory store. Every loss is confirmed.
final class FilesInMemory implements Registry {
    static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");
    private static final JsonMapper JSON =
            JsonMapper.builder().findAndAddModules().build();

    final Map<String, Facts> facts = new HashMap<>();
    List<String> keepEdits = List.of();
    List<String> overwriteEdits = List.of();
    List<String> renamed = List.of();
    List<String> choices = List.of();
    InMemoryLiveFleet fleet;
    AppliedValues applied = AppliedValues.NONE;

    void move(String machine, String ring) {
        Topology topology = fleet.model().topology();
        fleet.setPolicy(RingMove.of(
                fleet.model().plan().definition().policy(),
                List.of(topology.unitOf(topology.find(machine).orElseThrow().number())),
                ring));
    }

    void setWindow(String name, String window) {
        RegisteredMachine machine = fleet.members().roster().machines.get(name);
        Membership membership =
                new Membership(fleet.model().plan(), fleet.members().extent(), List.of());
        membership.change(machine.with(machine.roles(), window, machine.source()));
        membership.save(fleet.members(), fleet.holds());
    }

    ApplyResult apply(boolean prune, String... texts) {
        List<Source> files = Stream.of(texts)
                .map(text -> new Source(
                        text.startsWith("name") ? "a.csv" : "a.yaml",
                        () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
                        text.contains(",ring\n") ? List.of("ring=ring") : choices))
                .toList();
        return FleetApplier.of(
                        new ApplyRequest(
                                files,
                                "f",
                                false,
                                prune,
                                true,
                                null,
                                null,
                                new Consent(true, null, keepEdits, overwriteEdits, renamed)),
                        Caller.service("test"),
                        VendorFiles.shipped(),
                        NOW,
                        this)
                .apply(this, FleetApplier.Nodes.NONE);
    }

    @Override
    public DeclarationResult apply(FleetId id, Declaration declaration, boolean prune) {
        DeclarationBody sent = JSON.convertValue(declaration, DeclarationBody.class);
        boolean created = fleet == null;
        if (created) {
            fleet = new InMemoryLiveFleet(
                    "f", sent.ofNewFleet(), VendorFiles.shipped().catalogue(), NOW);
        }
        Set<String> retired = applied.retired(sent.machineNames(), fleet.model().topology(), sent.choices());
        DeclarationBody body = sent.without(retired);
        // The installed update is the engine's, which compares it itself.
        body.members().machines().forEach(group -> group.names()
                .forEach(name -> facts.put(name, Facts.fromJson(group.facts()).withKb(null))));
        // This store has no entitlements, and pilots are chosen by them.
        Map<String, Status> unknown =
                facts.keySet().stream().collect(Collectors.toMap(name -> name, _ -> Status.UNKNOWN));
        Reconciliation difference =
                Reconciliation.of(fleet, body.with(unknown, Map.of()).declaration(prune, retired), applied);
        DeclarationResult result = difference.result(created, null);
        applied = difference.written();
        difference.apply(fleet);
        difference.prune(batch -> batch.apply(fleet));
        return result;
    }

    @Override
    public Optional<Registry.Registered> find(FleetId id) {
        return Optional.ofNullable(fleet)
                .map(_ -> new Registry.Registered(
                        false,
                        new Registry.Definition(
                                1,
                                null,
                                List.of(),
                                fleet.model().plan().definition().policy())));
    }

    @Override
    public List<String> machines(FleetId id) {
        return fleet.model().topology().machines().map(Member::name).toList();
    }

    @Override
    public DeclarationResult preview(FleetId id, Declaration declaration, boolean prune) {
        throw new AssertionError("these requests need no preview");
    }

    Policy policy() {
        return fleet.model().plan().definition().policy();
    }
}
