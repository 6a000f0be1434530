package io.hotfleet.licensing.machine;

import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.Change.Action;
import io.hotfleet.domain.apply.Change.Subject;
import io.hotfleet.domain.apply.Changes;
import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.domain.eligibility.Timeline;
import io.hotfleet.licensing.fleet.MachineId;
import io.hotfleet.windows.MachineRole;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Merges declared facts into the machines of a live fleet without overwriting what was reported. It writes nothing.
///
/// A declared fact replaces the live one only if that still has the value of the previous declaration, or is unknown
/// and was never declared. Any other value came from the machine, from Azure or from an operator, and stays. So do
/// the known facts that a connected machine measures itself, even if it reported the declared value.
@NullMarked
final class DeclarationMerge {

    /// The facts that the onboarding script cannot measure, or measures only in part.
    private static final Set<Fact> NOT_MEASURED = EnumSet.of(
            Fact.LICENCE,
            Fact.OPT_IN,
            Fact.IMAGE,
            Fact.PATCH_MODE,
            Fact.EXTENSION,
            Fact.ROLES,
            Fact.PRODUCT_GUESSED,
            Fact.DOMAIN);

    private static final Facts NEVER_DECLARED = new Facts(Map.of());

    final List<Machine> written = new ArrayList<>();
    final List<MachineId> removed = new ArrayList<>();

    /// The facts of this declaration, and those of earlier ones for the machines that it omits but does not remove.
    final Map<MachineId, Facts> declaredFacts = new HashMap<>();

    private final Map<MachineId, Facts> previous;
    private final Instant now;
    private final Changes changes = new Changes();
    private final Map<String, Status> statuses = new TreeMap<>();
    private final Map<String, String> domains = new TreeMap<>();
    private final Map<Facts, Status> verdicts = new HashMap<>();
    private final Map<Facts, Timeline> begun = new HashMap<>();

    /// @param changed false if the fleet already matched the declaration
    /// @param statuses of the machines whose live facts give another result than the declared ones, and of those
    ///     that stay although they are not declared
    /// @param domains of the machines that keep another domain than the declared one
    record DeclarationResult(
            boolean changed, List<Change> changes, Map<String, Status> statuses, Map<String, String> domains) {}

    DeclarationMerge(
            List<Machine> live,
            Map<MachineId, Facts> previous,
            List<Inventory.Told> declared,
            boolean partial,
            boolean prune,
            Instant now) {
        this.previous = previous;
        this.now = now;
        Map<MachineId, Machine> undeclared = new LinkedHashMap<>();
        live.forEach(machine -> undeclared.put(machine.id(), machine));
        Set<String> stated = declared.stream()
                .flatMap(item -> Stream.ofNullable(item.cluster()))
                .collect(Collectors.toSet());
        for (Inventory.Told item : declared) {
            declaredFacts.put(item.machine(), item.facts());
            Machine machine = undeclared.remove(item.machine());
            if (machine == null) {
                Timeline timeline = begun.computeIfAbsent(item.facts(), facts -> Timeline.from(now, facts));
                written.add(new Machine(item.machine(), item.cluster(), null, timeline));
                changes.add(Subject.MACHINE, Action.ADD, item.machine().value());
            } else {
                merge(machine, item, partial, prune && (!partial || stated.contains(machine.cluster())));
            }
        }
        for (Machine machine : undeclared.values()) {
            MachineId name = machine.id();
            changes.add(Subject.MACHINE, prune ? Action.REMOVE : Action.EXTRA, name.value());
            if (prune) {
                removed.add(name);
                continue;
            }
            statuses.put(name.value(), status(machine.timeline().at(now).facts()));
            if (previous.containsKey(name)) {
                declaredFacts.put(name, previous.get(name));
            }
        }
    }

    DeclarationResult result() {
        boolean changed = !written.isEmpty() || !removed.isEmpty() || !declaredFacts.equals(previous);
        return new DeclarationResult(changed, changes.toList(), statuses, domains);
    }

    /// @param mayLeave whether the machine leaves its cluster if the declaration names none
    private void merge(Machine machine, Inventory.Told item, boolean partial, boolean mayLeave) {
        String name = machine.id().value();
        Facts live = machine.timeline().at(now).facts();
        Facts before = previous.getOrDefault(machine.id(), NEVER_DECLARED);
        // A guess says nothing new about the product of a registered machine.
        Facts ofProduct = item.facts().isProductGuessed() ? before : item.facts();
        Facts declared = (partial ? completed(item.facts(), before) : item.facts())
                .with(Map.of(
                        Fact.PRODUCT, ofProduct.value(Fact.PRODUCT),
                        Fact.PRODUCT_GUESSED, ofProduct.value(Fact.PRODUCT_GUESSED)));
        declaredFacts.put(machine.id(), declared);
        Map<Fact, String> taken = live.changesTo(declared);
        taken.keySet().removeIf(fact -> {
            boolean measured = machine.hardwareId() != null && !NOT_MEASURED.contains(fact) && !live.isUnknown(fact);
            boolean stays = measured || !live.value(fact).equals(before.value(fact));
            // patch-service lists the product and the update, and a fact that the files leave open is no conflict
            if (fact != Fact.KB
                    && fact != Fact.PRODUCT
                    && fact != Fact.PRODUCT_GUESSED
                    && !(stays && item.facts().isUnknown(fact))) {
                changes.compare(
                        Subject.MACHINE,
                        stays ? Action.KEEP : Action.CHANGE,
                        name,
                        fact.json(),
                        live.orNull(fact),
                        declared.orNull(fact));
            }
            return stays;
        });
        // A connected machine sends its cluster's name only once, so a declaration must not erase it.
        boolean isReported = machine.hasReportedCluster();
        String cluster = isReported || (item.cluster() == null && !mayLeave) ? machine.cluster() : item.cluster();
        if (!taken.isEmpty() || !Objects.equals(cluster, machine.cluster())) {
            written.add(new Machine(
                    machine.id(),
                    cluster,
                    machine.hardwareId(),
                    machine.timeline().with(now, taken),
                    machine.hardwareId() != null && cluster != null && !isReported));
        }
        Facts after = taken.isEmpty() ? live : live.with(taken);
        String domain = after.domain();
        if (domain != null
                && item.facts().domain() != null
                && !domain.equals(item.facts().domain())) {
            domains.put(name, domain);
        }
        Status status = status(after);
        if (status != status(item.facts())) {
            statuses.put(name, status);
        }
    }

    private static Facts completed(Facts stated, Facts before) {
        Map<Fact, String> values = new HashMap<>(stated.values());
        values.remove(Fact.ROLES);
        if (!stated.roles().isEmpty()) {
            values.put(Fact.ROLES, String.join(",", MachineRole.updated(before.roles(), stated.roles())));
        }
        return before.with(values);
    }

    private Status status(Facts facts) {
        return verdicts.computeIfAbsent(facts, one -> Eligibility.decide(one).status());
    }
}
