package io.hotfleet.planner.progress;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.rollout.HarmLimits;
import io.hotfleet.planner.selection.CumulativeChoice;
import io.hotfleet.planner.selection.LiveSelector;
import io.hotfleet.planner.selection.Selection;
import io.hotfleet.planner.selection.Situation;
import io.hotfleet.planner.wait.Evidence;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The machines of one rollout by their traits (see [Clearance]).
@NullMarked
public final class TraitCount {
    /// Waits that end without the trial of the unit that waits. If a partner's withdrawn command waived the trial, that
    /// partner would get the command again, and lose it again.
    private static final Set<WaitCode> PASSING_WAITS =
            Set.of(WaitCode.DEFERRED, WaitCode.PILOT_AWAITED, WaitCode.WITHDRAWN_COMMAND);

    private static final long OUTDATED = Long.MIN_VALUE;

    private final Map<String, Trait> traits = new HashMap<>();
    private final List<@Nullable Entry> byMachine = new ArrayList<>();
    private final Map<Entry, Entry> shared = new HashMap<>();
    private final Map<Situation, List<String>> bySituation = new HashMap<>();
    private final Map<Situation, Boolean> lackingFacts = new HashMap<>();

    private final Set<String> updates = new HashSet<>();

    /// The machines that have a later release, and thus no longer show which of the [#updates] they had.
    private final BitSet movedOn = new BitSet();

    private @Nullable Map<String, Long> lastSoaked;
    private List<String> unsoaked = List.of();
    private int harmed;

    public enum Part {
        /// A pilot that has the update or is about to get it.
        PILOT,
        STAND_IN,
        /// A stand-in that is no longer expected to try the update.
        LAPSED,
        /// A pilot that has failed, or has missed its window.
        ABSENT,
        /// One that is not waited for, because of an operator's decision.
        WAIVED,
        /// A pilot that skips the update, because of a known issue or its end of servicing. Another machine stands in
        /// if one can, and otherwise nobody waits.
        UNFIT,
        /// An untroubled machine beyond the pilots that lacks the update.
        SPARE,
        /// The same with trouble of its own. It cannot stand in, but it runs, so another is not the last of its role.
        RESERVE,
        OTHER
    }

    /// @param healthySince NEVER unless it has the update without any evidence against it
    private record Entry(List<String> traits, Part part, long healthySince, boolean harmed) {}

    public final class Trait {
        private final Map<Part, BitSet> machines = new EnumMap<>(Part.class);
        private final BitSet healthy = new BitSet();
        private long firstHealthy = Minutes.NEVER;
        private int updated;
        private int harmed;

        public BitSet machines(Part part) {
            return machines.computeIfAbsent(part, absent -> new BitSet());
        }

        /// When the first of its healthy machines installed the update; or NEVER.
        public long healthySince() {
            if (firstHealthy == OUTDATED) {
                firstHealthy = healthy.stream()
                        .mapToLong(machine -> Objects.requireNonNull(byMachine.get(machine)).healthySince)
                        .min()
                        .orElse(Minutes.NEVER);
            }
            return firstHealthy;
        }
    }

    public Map<String, Trait> all() {
        return traits;
    }

    /// The traits that have not soaked, in order of name. Every round asks, and mostly with the same instance.
    @SuppressWarnings("ReferenceEquality")
    public List<String> except(Map<String, Long> soaked) {
        if (soaked != lastSoaked) {
            lastSoaked = soaked;
            unsoaked = traits.keySet().stream()
                    .filter(name -> !soaked.containsKey(name))
                    .sorted()
                    .toList();
        }
        return unsoaked;
    }

    public List<String> of(int machine) {
        return Objects.requireNonNull(byMachine.get(machine)).traits;
    }

    /// Whether too many of the updated machines of one trait, or all of them, have more than weak evidence.
    boolean reachesThreshold() {
        return harmed > 0
                && traits.entrySet().stream()
                        .filter(trait -> trait.getValue().harmed > 0)
                        .anyMatch(trait -> {
                            int updated = trait.getValue().updated
                                    + (updates.contains(trait.getKey()) ? movedOn.cardinality() : 0);
                            return trait.getValue().harmed == updated
                                    || HarmLimits.reachesThreshold(trait.getValue().harmed, updated);
                        });
    }

    /// @param unchanged the machines whose entries are still right
    void put(UnitProgress unit, IntPredicate unchanged) {
        for (Member member : unit.facts().snapshot().unit().members()) {
            if (!unchanged.test(member.number())
                    && member.product().equals(unit.rollout().key().product())) {
                put(member.number(), entry(unit, member));
            }
        }
    }

    public void standIn(int machine) {
        put(machine, new Entry(of(machine), Part.STAND_IN, Minutes.NEVER, false));
    }

    public boolean hasLapsed(int machine) {
        Entry entry = find(machine);
        return entry != null && entry.part == Part.LAPSED;
    }

    /// False for a machine that has left the fleet.
    public boolean has(int machine, String trait) {
        Entry entry = find(machine);
        return entry != null && entry.traits.contains(trait);
    }

    private @Nullable Entry find(int machine) {
        return machine < byMachine.size() ? byMachine.get(machine) : null;
    }

    /// For a [Part#LAPSED] stand-in that returns to its ring.
    public void dismiss(int machine) {
        put(machine, new Entry(of(machine), Part.OTHER, Minutes.NEVER, false));
    }

    private void put(int machine, Entry now) {
        while (byMachine.size() <= machine) {
            byMachine.add(null);
        }
        Entry before = byMachine.get(machine);
        if (!now.equals(before)) {
            if (before != null) {
                count(machine, before, -1);
            }
            count(machine, now, 1);
            movedOn.set(machine, now.healthySince < Minutes.NEVER && Collections.disjoint(updates, now.traits));
            byMachine.set(machine, shared.computeIfAbsent(now, entry -> entry));
        }
    }

    private void count(int machine, Entry entry, int sign) {
        harmed += entry.harmed ? sign : 0;
        for (String name : entry.traits) {
            Trait trait = traits.get(name);
            if (trait == null) {
                trait = new Trait();
                traits.put(name, trait);
                lastSoaked = null;
            }
            trait.machines(entry.part).set(machine, sign > 0);
            trait.harmed += entry.harmed ? sign : 0;
            trait.updated += entry.harmed || entry.healthySince < Minutes.NEVER ? sign : 0;
            if (entry.healthySince < Minutes.NEVER) {
                trait.healthy.set(machine, sign > 0);
                boolean wasFirst = sign < 0 && entry.healthySince == trait.firstHealthy;
                trait.firstHealthy = wasFirst ? OUTDATED : Math.min(trait.firstHealthy, entry.healthySince);
            }
        }
    }

    private Entry entry(UnitProgress unit, Member member) {
        Node node = unit.facts().snapshot().node(member.number());
        UnitReader reader = unit.reader();
        Situation situation = Situation.of(node, member, reader.in().model().entitlements(), reader.minute());
        List<Evidence> evidence = unit.evidence(member);
        if (evidence.isEmpty() && unit.isSpared(member)) {
            return new Entry(List.of(), Part.OTHER, Minutes.NEVER, false);
        }
        // Marks decide the traits only through evidence, or in a month that has two rollouts.
        Situation unmarked = situation == null
                        && evidence.isEmpty()
                        && reader.plan().blocks().isEmpty()
                        && unit.covers(member)
                ? Situation.of(
                        CumulativeChoice.alone(reader.plan(), node, member.product(), reader.minute()),
                        member,
                        reader.in().model().entitlements(),
                        reader.minute())
                : situation;
        List<String> own = unmarked == null
                ? traits(unit, member, node, evidence)
                : bySituation.computeIfAbsent(unmarked, absent -> traits(unit, member, node, evidence));
        Blame blame = new Blame(unit, member);
        // A machine that waits in an order cannot stand in, because its firsts would wait for it in turn.
        boolean standsIn = blame.isAhead()
                && reader.in().topology().dependencies().firsts(member.number()).isEmpty();
        Part trying = blame.isPilot() ? Part.PILOT : standsIn ? Part.STAND_IN : Part.OTHER;
        if (!evidence.isEmpty()) {
            Optional<Evidence> counting = UnitProgress.strongest(evidence);
            return new Entry(
                    own,
                    counting.isPresent() ? trying : trying == Part.PILOT ? Part.WAIVED : Part.OTHER,
                    Minutes.NEVER,
                    counting.filter(one -> one.weight() != Evidence.Weight.WEAK).isPresent());
        }
        if (unit.isDone(member, node)) {
            return new Entry(
                    own,
                    trying,
                    node.marks().installedAt() == 0
                            ? unit.rollout().started()
                            : node.marks().installedAt(),
                    false);
        }
        if (trying == Part.PILOT && skipsUpdate(unit, member, node, own, blame)) {
            Stream<String> kbs = Objects.requireNonNull(unit.offer()).rows().stream()
                    .map(row -> row.release().kb());
            return new Entry(Stream.concat(member.roles().stream(), kbs).toList(), Part.UNFIT, Minutes.NEVER, false);
        }
        UnitProgress.Stage stage = situation == null ? unit.stage(member) : UnitProgress.Stage.PENDING;
        if (stage == UnitProgress.Stage.SUPERSEDED && trying != Part.OTHER && getsSuccessor(unit, member, node)) {
            stage = UnitProgress.Stage.PENDING;
        }
        Blocks blocks = reader.plan().blocks();
        boolean blocked = !blocks.isEmpty() && own.stream().anyMatch(blocks::has);
        Part part = blocked ? Part.OTHER : lacking(stage, blame, trying, node.online());
        if (part == Part.SPARE && lacksFacts(unit, member, node, situation)) {
            part = Part.RESERVE;
        }
        return new Entry(own, part, Minutes.NEVER, false);
    }

    private static boolean skipsUpdate(UnitProgress unit, Member member, Node node, List<String> traits, Blame blame) {
        UnitReader reader = unit.reader();
        if (!(unit.offer() instanceof Offer.Regular month)) {
            return false;
        }
        return traits.isEmpty()
                ? month.equals(reader.plan().monthAt(member.product(), reader.minute()))
                        && reader.in()
                                .selector(reader.gates())
                                .whySkipped(node, member, reader.minute())
                                .isPresent()
                : blame.mayLackLicence();
    }

    /// Whether an unknown fact would hold the machine. Its unit shows that only once the update is open to it.
    private boolean lacksFacts(UnitProgress unit, Member member, Node node, @Nullable Situation situation) {
        Offer offer = unit.offer();
        BooleanSupplier isHeld = () -> offer != null
                && unit.reader()
                        .towards(offer, node, member)
                        .map(Selection::doubt)
                        .filter(doubt -> doubt.code().isOwnTrouble())
                        .isPresent();
        return situation == null
                ? isHeld.getAsBoolean()
                : lackingFacts.computeIfAbsent(situation, absent -> isHeld.getAsBoolean());
    }

    /// A superseded pilot still tries the update, as a part of the later release that is open to it.
    private static boolean getsSuccessor(UnitProgress unit, Member member, Node node) {
        UnitReader reader = unit.reader();
        return node.failure() == null
                // Its peers may be waiting for this very trial.
                && unit.held()
                        .filter(held -> !PASSING_WAITS.contains(held.code()))
                        .isEmpty()
                && new LiveSelector(reader.in().selector(reader.gates()))
                        .select(node, member, unit.facts().snapshot().unit().ring(), reader.minute())
                        .filter(next ->
                                next.update().row().appears() > unit.rollout().appeared())
                        .isPresent();
    }

    private static Part lacking(UnitProgress.Stage stage, Blame blame, Part trying, boolean online) {
        if (trying == Part.OTHER) {
            if (stage != UnitProgress.Stage.PENDING || !online) {
                return Part.OTHER;
            }
            return blame.isTroubled() || blame.isAbsent() || blame.isExcused() ? Part.RESERVE : Part.SPARE;
        }
        Part part =
                switch (stage) {
                    case PENDING -> blame.isExcused() ? Part.WAIVED : blame.isAbsent() ? Part.ABSENT : trying;
                    case FAILED, GIVEN_UP -> blame.isTolerated() ? Part.WAIVED : Part.ABSENT;
                    case SKIPPED, SUPERSEDED, NOT_OFFERED, DONE -> Part.WAIVED;
                };
        // Only a pilot leaves a gap. A harmed machine also goes ahead, in roles that may have no pilot at all.
        return trying == Part.PILOT || part == trying ? part : Part.LAPSED;
    }

    /// Empty if the rollout has nothing for the machine. A later release, or a missed baseline, is no trait.
    private List<String> traits(UnitProgress unit, Member member, Node node, List<Evidence> evidence) {
        Offer offer = unit.offer();
        if (offer == null || !unit.covers(member)) {
            return List.of();
        }
        String kb = !evidence.isEmpty()
                ? evidence.getFirst().kb()
                : unit.isDone(member, node)
                        ? node.kb()
                        : unit.reader()
                                .towards(
                                        offer,
                                        CumulativeChoice.alone(
                                                unit.reader().plan(),
                                                node,
                                                member.product(),
                                                unit.reader().minute()),
                                        member)
                                .map(step -> step.update().kb())
                                .orElse(null);
        if (kb != null && offer.has(kb)) {
            updates.add(kb);
        }
        return kb == null
                ? List.of()
                : Stream.concat(member.roles().stream(), Stream.of(kb).filter(offer::has))
                        .toList();
    }
}
