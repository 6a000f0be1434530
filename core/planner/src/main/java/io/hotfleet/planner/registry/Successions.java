package io.hotfleet.planner.registry;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.topology.Roster;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The machines of a declaration that take the place of others, as after a server was renamed.
///
/// A successor joins the groups of the former machine, and takes over its holds and the needs for it. If it is new, it
/// also begins with that machine's ring, window, places, application and needs, so that an edit of them stays as it
/// would have under the former name.
final class Successions {

    private static final List<String> INHERITED_FIELDS = List.of(
            ValueKey.RING,
            ValueKey.WINDOW,
            ValueKey.MIGRATES,
            ValueKey.APPLICATION,
            ValueKey.NEEDS,
            Placement.Kind.RUNS_ON.field(),
            Placement.Kind.SITE.field(),
            Placement.Kind.RACK.field());

    private final Map<String, String> successorOf = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    /// By new successor, the registered machine from which it inherits.
    private final Map<String, String> predecessorOf = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private Successions() {}

    /// @throws InvalidInput if a former machine is still declared, or a successor is not
    static Successions of(FleetDeclaration declared, Roster live) {
        Successions successions = new Successions();
        if (declared.choices().successors().isEmpty()) {
            return successions;
        }
        Map<String, String> declaredNames = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        declared.machines()
                .forEach(machine ->
                        declaredNames.put(machine.spec().name(), machine.spec().name()));
        declared.choices().successors().forEach((former, typed) -> {
            // A registered name may be replaced by one that differs only in case.
            String spelt = declaredNames.get(former);
            if (spelt != null && (spelt.equals(former) || !live.machines.containsKey(former))) {
                throw new InvalidInput("/renamed", "%s is still in the files".formatted(former));
            }
            String successor = declaredNames.get(typed);
            if (successor == null) {
                throw new InvalidInput("/renamed", "%s is not a machine of the files".formatted(typed));
            }
            successions.successorOf.put(former, successor);
        });
        for (String registered : live.machines.keySet()) {
            String successor = successions.successorOf.get(registered);
            if (successor != null && !live.machines.containsKey(successor)) {
                successions.predecessorOf.putIfAbsent(successor, registered);
            }
        }
        return successions;
    }

    boolean hasSuccessor(String machine) {
        return successorOf.containsKey(machine);
    }

    /// The name under which the live fleet has a declared machine's ring, window and places.
    String liveName(String machine) {
        return predecessorOf.isEmpty() ? machine : predecessorOf.getOrDefault(machine, machine);
    }

    /// A machine's successor, or the same name if it has none.
    String present(String machine) {
        return successorOf.getOrDefault(machine, machine);
    }

    /// The successors of those machines that have one.
    List<String> of(Collection<String> machines) {
        return successorOf.isEmpty()
                ? List.of()
                : machines.stream()
                        .flatMap(machine -> Stream.ofNullable(successorOf.get(machine)))
                        .toList();
    }

    /// As if the earlier files had stated for each new successor what they stated for its predecessor.
    AppliedValues inherited(AppliedValues applied) {
        if (predecessorOf.isEmpty()) {
            return applied;
        }
        Map<String, Integer> checksums = new HashMap<>(applied.checksums());
        Set<String> lines = new HashSet<>(applied.lines());
        predecessorOf.forEach((successor, former) -> {
            for (String field : INHERITED_FIELDS) {
                String from = new ValueKey(field, former).stored();
                String to = new ValueKey(field, successor).stored();
                Optional.ofNullable(checksums.get(from)).ifPresent(checksum -> checksums.put(to, checksum));
                if (lines.contains(from)) {
                    lines.add(to);
                }
            }
        });
        return new AppliedValues(checksums, lines);
    }

    /// @param ringOf by machine or cluster
    Map<String, String> inherited(Map<String, String> ringOf) {
        if (predecessorOf.isEmpty()) {
            return ringOf;
        }
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.putAll(ringOf);
        predecessorOf.forEach((successor, former) ->
                Optional.ofNullable(all.get(former)).ifPresent(ring -> all.putIfAbsent(successor, ring)));
        return all;
    }

    Placement inherited(Placement placement) {
        return predecessorOf.isEmpty()
                ? placement
                : new Placement(
                        placement.kind(),
                        placement.name(),
                        placement.host(),
                        withNewSuccessors(placement.machines()),
                        placement.witnesses(),
                        withNewSuccessors(placement.staying()));
    }

    private List<String> withNewSuccessors(List<String> machines) {
        Set<String> all = new LinkedHashSet<>(machines);
        of(machines).stream().filter(predecessorOf::containsKey).forEach(all::add);
        return List.copyOf(all);
    }

    /// The same hold under the same name, for the successor of the machine that it names; empty if there is none.
    Optional<FleetHold> moved(FleetHold hold) {
        return Optional.ofNullable(hold.subject())
                .map(successorOf::get)
                .map(hold::about)
                .filter(moved -> !moved.equals(hold));
    }
}
