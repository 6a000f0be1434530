package io.hotfleet.inventory;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.message.Message;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A whole fleet as its files describe it, ranges expanded and defaults applied.
///
/// @param machines in the order of the files
/// @param groups machines that must never be unavailable together, availability groups and domain controllers included
/// @param diagnostics conflicts between files, and everything else that a person should know before trusting the fleet
/// @param inputMessages what became of each file: one line each
/// @param leftOut what was named and is none of the machines, but for machines without Windows
/// @param statedPolicy the policy settings that the files state
/// @param scenario null unless a file has that section
public record Fleet(
        String name,
        List<Machine> machines,
        List<Cluster> clusters,
        List<MachineGroup> groups,
        List<FailureDomain> failsTogether,
        Assumptions assumptions,
        DeclaredPolicy statedPolicy,
        List<MachineEvent> events,
        List<Diagnostic> diagnostics,
        List<Message> inputMessages,
        List<LeftOut> leftOut,
        Provenance provenance,
        @Nullable Scenario scenario) {
    /// A fleet that came from no file.
    public Fleet(
            String name,
            List<Machine> machines,
            List<Cluster> clusters,
            Assumptions assumptions,
            DeclaredPolicy statedPolicy,
            List<MachineEvent> events,
            List<Diagnostic> diagnostics) {
        this(
                name,
                machines,
                clusters,
                List.of(),
                List.of(),
                assumptions,
                statedPolicy,
                events,
                diagnostics,
                List.of(),
                List.of(),
                Provenance.NONE,
                null);
    }

    /// The policy of checks and rehearsals, which ignore the live-only settings.
    public Policy policy() {
        return statedPolicy
                .withoutLiveOnly()
                .with(PolicySetting.SLOTS_MAX, statedPolicy.slotsMax())
                .ofNewFleet();
    }

    /// The machines whose restart depends on the state of others: witness hosts and the members of groups.
    public Set<String> related() {
        return Stream.concat(
                        clusters.stream().map(Cluster::witnessHost).filter(Objects::nonNull),
                        groups.stream().flatMap(group -> group.machines().stream()))
                .collect(Collectors.toSet());
    }

    /// The same with other events.
    Fleet with(List<MachineEvent> others) {
        return new Fleet(
                name,
                machines,
                clusters,
                groups,
                failsTogether,
                assumptions,
                statedPolicy,
                List.copyOf(others),
                diagnostics,
                inputMessages,
                leftOut,
                provenance,
                scenario);
    }

    /// The same with other machines of the same names.
    ///
    /// @param more diagnostics to append
    public Fleet with(List<Machine> others, List<Diagnostic> more) {
        List<Diagnostic> all =
                Stream.concat(diagnostics.stream(), more.stream()).toList();
        return new Fleet(
                name,
                others,
                clusters,
                groups,
                failsTogether,
                assumptions,
                statedPolicy,
                events,
                all,
                inputMessages,
                leftOut,
                provenance,
                scenario);
    }

    public Fleet withPolicy(DeclaredPolicy other) {
        return new Fleet(
                name,
                machines,
                clusters,
                groups,
                failsTogether,
                assumptions,
                other,
                events,
                diagnostics,
                inputMessages,
                leftOut,
                provenance,
                scenario);
    }

    /// The messages of the diagnostics, in English.
    public List<String> conflicts() {
        return Diagnostic.messages(diagnostics);
    }

    /// [#inputMessages] in English.
    public List<String> inputs() {
        return inputMessages.stream().map(Message::toString).toList();
    }

    /// The patch group of each machine whose ring has another name.
    public Map<String, String> patchGroups() {
        return TableFindings.of(statedPolicy().tables()).groupByMachine();
    }

    public ControllerDomains controllerDomains() {
        return controllerDomains(machines, groups);
    }

    public static ControllerDomains controllerDomains(List<Machine> machines, List<MachineGroup> groups) {
        IdentityHashMap<Facts, Boolean> isController = new IdentityHashMap<>();
        List<String> withRole = new ArrayList<>();
        Map<String, String> domains = new HashMap<>();
        for (Machine machine : machines) {
            if (isController.computeIfAbsent(machine.facts(), facts -> facts.roles().stream()
                    .flatMap(MachineRole::withImplied)
                    .anyMatch(MachineRole.DOMAIN_CONTROLLER::equals))) {
                withRole.add(machine.name());
            }
            if (machine.facts().domain() != null) {
                domains.put(machine.name(), machine.facts().domain());
            }
        }
        return ControllerDomains.of(withRole, groups, domains::get);
    }
}
