package io.hotfleet.planner.round;

import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Needs;
import io.hotfleet.planner.decision.WindowCache;
import io.hotfleet.planner.progress.HealthGate;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.TraitCount;
import io.hotfleet.planner.progress.TraitCount.Part;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.rollout.RingState;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the traits (see [Clearance]) whose machines wait for a pilot. Rings pass by
/// pilots that have failed or missed their window, so this is what keeps an untried update from a role.
///
/// 1. A trait has soaked once a healthy machine has had the update for the pilots' soak. For a role, a machine of any
///    product will do.
/// 2. Until then its machines wait, if it has a pilot. A product without any waits for the other products' pilots.
/// 3. If all its pilots are absent or skip the update, or no unit may move to become one, the spare unit with the
///    next window stands in. That is never the last of a role or update, nor one that a ring names or that waits in
///    an order.
/// 4. A stand-in waits for the pilots of its own roles, unless it takes the place of an absent one. If it drops out
///    too, it returns to its ring, so that it does not install together with its replacement. It is not appointed
///    again in that rollout, so the search ends.
///
/// @param month the rollouts of the same month's regular releases, or only that of an out-of-band release
/// @param approved those of them whose pilots may install
/// @param upToDate whether all reports are known, and no outage hides the state of machines
/// @param suspected whether the update has to stay with the pilots that it has
/// @param lacksPilots see [UpdatePilots#areMissing]
@NullMarked
record PilotWaits(
        UnitReader reader,
        RolloutCounts counts,
        List<Rollout> month,
        List<Rollout> approved,
        boolean upToDate,
        boolean suspected,
        boolean lacksPilots) {
    /// After so many stand-ins of one trait have dropped out, the trouble is the fleet's, and needs a person.
    private static final int DISMISSED_MAX = 100;

    Clearance of(Rollout rollout, Set<Integer> ahead) {
        int pilotRing = reader.in().policy().lastPilotRing();
        Map<String, Long> before = rollout.clearance().soaked();
        Map<String, Long> newlySoaked = new HashMap<>();
        Map<String, Clearance.Awaited> awaited = new HashMap<>();
        long review = Minutes.NEVER;
        List<String> traits = counts.of(rollout).traits().except(before);
        for (String trait : traits) {
            for (Rollout source : sources(rollout, trait, month)) {
                long since = healthySince(source, trait);
                if (since == Minutes.NEVER) {
                    continue;
                }
                if (hasSoaked(source, trait, since)) {
                    newlySoaked.merge(trait, since, Math::min);
                } else if (reader.pilotSoakEnds(source, since) > reader.minute()) {
                    review = Math.min(review, reader.pilotSoakEnds(source, since));
                }
            }
        }
        Map<String, Long> soaked = before;
        if (!newlySoaked.isEmpty()) {
            newlySoaked.putAll(before);
            soaked = Map.copyOf(newlySoaked);
        }
        // The stand-in for one trait also tries its other ones, so an appointment changes what those wait for.
        for (int known = -1; known < ahead.size() && !rollout.state().ended(); ) {
            known = ahead.size();
            for (String trait : traits) {
                if (!soaked.containsKey(trait)) {
                    awaited(rollout, trait, ahead, soaked).ifPresent(what -> awaited.put(trait, what));
                }
            }
        }
        Set<Integer> dismissed = new HashSet<>(rollout.clearance().dismissed());
        if (!suspected) {
            dismissed.addAll(dismissLapsed(rollout, awaited, ahead));
        }
        return new Clearance(
                pilotRing,
                soaked,
                Map.copyOf(awaited),
                Set.copyOf(ahead),
                rollout.state().ended() ? Set.of() : Set.copyOf(dismissed),
                null,
                review,
                null,
                false,
                Map.of(),
                Map.of(),
                null,
                false,
                Map.of());
    }

    /// Returns the stand-ins that it has removed from `ahead`. One that no machine can replace stays there.
    private List<Integer> dismissLapsed(Rollout rollout, Map<String, Clearance.Awaited> awaited, Set<Integer> ahead) {
        List<Integer> dismissed = new ArrayList<>();
        TraitCount traits = counts.of(rollout).traits();
        for (int machine : List.copyOf(ahead)) {
            if (traits.hasLapsed(machine)
                    && traits.of(machine).stream().noneMatch(trait -> awaited.get(trait) == Clearance.Awaited.REPAIR)) {
                ahead.remove(machine);
                traits.dismiss(machine);
                dismissed.add(machine);
            }
        }
        return dismissed;
    }

    private long healthySince(Rollout rollout, String name) {
        Long soaked = rollout.clearance().soaked().get(name);
        if (soaked != null) {
            return soaked;
        }
        TraitCount.Trait trait = counts.of(rollout).traits().all().get(name);
        return trait == null ? Minutes.NEVER : trait.healthySince();
    }

    private boolean hasSoaked(Rollout rollout, String trait, long since) {
        return rollout.clearance().soaked().containsKey(trait)
                || (since < Minutes.NEVER && isHealthyAt(rollout, reader.pilotSoakEnds(rollout, since)));
    }

    boolean hasFailingCheck(Rollout rollout) {
        return counts.of(rollout).hasFailingCheck();
    }

    /// Whether a soak has ended, and everything is known that could show harm in it.
    boolean isHealthyAt(Rollout rollout, long soakEnds) {
        return upToDate
                && soakEnds <= reader.minute()
                && !counts.of(rollout).awaitsGuests()
                && new HealthGate(reader.in()).admitsMore(rollout, soakEnds)
                && reader.hasSeenAll(rollout);
    }

    /// @param since when the first healthy machine of the rollout installed the update
    record Trial(Rollout rollout, long since) {}

    /// The installations that the machines with an awaited trait rely on.
    List<Trial> trials(Rollout rollout, String trait) {
        Stream<Trial> all = awaitsOtherProducts(rollout, trait)
                ? approved.stream()
                        .flatMap(other -> pilotedUpdates(other).map(kb -> new Trial(other, healthySince(other, kb))))
                : Stream.empty();
        return Stream.concat(
                        all,
                        sources(rollout, trait, month).stream()
                                .map(source -> new Trial(source, healthySince(source, trait))))
                .filter(trial -> trial.since() < Minutes.NEVER)
                .toList();
    }

    private Optional<Clearance.Awaited> awaited(
            Rollout rollout, String trait, Set<Integer> ahead, Map<String, Long> soaked) {
        List<Rollout> sources = unfrozenSources(rollout, trait, approved);
        if (has(sources, trait, Part.PILOT)) {
            // A wait for the pilots would hide the trouble of a stand-in that has lapsed, so that it seemed to be back.
            int standIns = count(sources, trait, Part.STAND_IN) + count(sources, trait, Part.LAPSED);
            boolean replaceAbsent = standIns > 0 && standIns <= count(sources, trait, Part.ABSENT);
            return Optional.of(replaceAbsent ? Clearance.Awaited.STAND_IN : Clearance.Awaited.PILOT);
        }
        if (has(sources, trait, Part.STAND_IN)) {
            return Optional.of(Clearance.Awaited.STAND_IN);
        }
        if (!has(unfrozenSources(rollout, trait, month), trait, Part.PILOT, Part.ABSENT, Part.WAIVED)) {
            if (awaitsOtherProducts(rollout, trait)) {
                return Optional.of(Clearance.Awaited.PILOT);
            }
            boolean wantsPilot = reader.in().policy().perRoleRing() >= 0 || reader.isUpdate(rollout, trait);
            if (!(lacksPilots || has(sources, trait, Part.UNFIT)) || !wantsPilot || suspected) {
                return Optional.empty();
            }
        }
        Rollout lender = sources.stream()
                .filter(source -> !source.state().ended()
                        && spare(source, trait).findAny().isPresent())
                .findFirst()
                .orElse(null);
        if (lender == null) {
            return has(sources, trait, Part.ABSENT) && !isSecondUpdate(rollout, trait)
                    ? Optional.of(Clearance.Awaited.REPAIR)
                    : Optional.empty();
        }
        if (lender.key().equals(rollout.key()) && mayAppoint(rollout) && !awaitsTest(rollout, soaked)) {
            appoint(rollout, trait, ahead);
        }
        return Optional.of(Clearance.Awaited.STAND_IN);
    }

    private boolean awaitsOtherProducts(Rollout rollout, String trait) {
        return reader.isUpdate(rollout, trait)
                && pilotedUpdates(rollout).findAny().isEmpty()
                && approved.stream().anyMatch(other -> pilotedUpdates(other)
                        .anyMatch(kb -> !hasSoaked(other, kb, healthySince(other, kb))));
    }

    /// Whether the trait is an update whose product has a pilot for the month's other one. Both have the same fixes, so
    /// it gets a stand-in only if that costs no machine the month.
    private boolean isSecondUpdate(Rollout rollout, String trait) {
        return reader.isUpdate(rollout, trait)
                && pilotedUpdates(rollout).findAny().isPresent();
    }

    private Stream<String> pilotedUpdates(Rollout rollout) {
        return counts.of(rollout).traits().all().keySet().stream()
                .filter(trait -> reader.isUpdate(rollout, trait) && has(List.of(rollout), trait, Part.PILOT));
    }

    /// A stand-in goes with the pilots, but not in place of a whole test ring.
    private boolean mayAppoint(Rollout rollout) {
        int ring = reader.in().policy().lastPilotRing();
        return upToDate
                && !suspected
                && !rollout.state().halted()
                && !rollout.failedHealthCheck()
                && rollout.rings().open() > ring
                && !RingState.lacksTest(
                        counts.of(rollout).progress(), ring, reader.in().policy());
    }

    /// Whether only a test ring has the update, and has yet to soak it.
    private boolean awaitsTest(Rollout rollout, Map<String, Long> soaked) {
        int ring = reader.in().policy().lastPilotRing();
        RolloutProgress progress = counts.of(rollout).progress();
        return reader.in().policy().isTestRing(ring)
                && progress.ring(ring).done() > 0
                && progress.first(ring).done() == 0
                && soaked.keySet().stream().noneMatch(trait -> reader.isUpdate(rollout, trait))
                && reader.pilotSoakEnds(rollout, counts.of(rollout).lastInstalled(ring)) > reader.minute();
    }

    private void appoint(Rollout rollout, String trait, Set<Integer> ahead) {
        WindowCache windows = new WindowCache();
        Unit unit = spare(rollout, trait)
                .mapToObj(reader.in().topology()::unitOf)
                .min(Comparator.comparing(this::interruptsOthers)
                        .thenComparing(Unit::cluster)
                        .thenComparingLong(one -> one.window() == null
                                ? 0
                                : windows.at(one.window(), reader.minute()).start())
                        .thenComparing(one -> awaitsOwnPilot(one))
                        .thenComparing(Unit::name))
                .orElseThrow();
        int[] standIns = spare(rollout, trait)
                .filter(machine -> reader.in().topology().unitNumberOf(machine) == unit.number())
                .toArray();
        for (int machine : standIns) {
            ahead.add(machine);
            counts.of(rollout).traits().standIn(machine);
        }
    }

    private boolean interruptsOthers(Unit unit) {
        Needs needs = reader.in().topology().dependencies().needs();
        return unit.members().stream()
                .anyMatch(member -> !needs.interruptedBy(member.number()).isEmpty());
    }

    private boolean awaitsOwnPilot(Unit unit) {
        return unit.members().stream()
                .flatMap(member -> member.roles().stream())
                .anyMatch(role -> has(approved, role, Part.PILOT)
                        && count(approved, role, Part.STAND_IN) >= count(approved, role, Part.ABSENT)
                        && approved.stream()
                                .noneMatch(source -> source.clearance().soaked().containsKey(role)));
    }

    /// The machines that may stand in.
    private IntStream spare(Rollout rollout, String trait) {
        Set<Integer> dismissed = rollout.clearance().dismissed();
        TraitCount traits = counts.of(rollout).traits();
        if (dismissed.stream().filter(machine -> traits.has(machine, trait)).count() >= DISMISSED_MAX) {
            return IntStream.empty();
        }
        Topology topology = reader.in().topology();
        boolean optional = isSecondUpdate(rollout, trait);
        return machines(rollout, trait, Part.SPARE).stream().filter(machine -> {
            int unit = topology.unitNumberOf(machine);
            return topology.keptRing(unit) != RingUnit.NEW
                    && !dismissed.contains(machine)
                    && !(optional && topology.unit(unit).hasMonthlyWindow())
                    && topology.dependencies().firsts(machine).isEmpty()
                    && !topology.dependencies().hosts().isHeld(machine)
                    && traits.of(machine).stream().allMatch(own -> sources(rollout, own, month).stream()
                            .anyMatch(source -> IntStream.concat(
                                            machines(source, own, Part.SPARE).stream(),
                                            machines(source, own, Part.RESERVE).stream())
                                    .anyMatch(other -> topology.unitNumberOf(other) != unit)));
        });
    }

    private List<Rollout> sources(Rollout own, String trait, List<Rollout> all) {
        return reader.isUpdate(own, trait) ? List.of(own) : all;
    }

    /// A hotpatch that passes a freeze does not wait for the frozen pilots of other products.
    private List<Rollout> unfrozenSources(Rollout own, String trait, List<Rollout> all) {
        List<Rollout> sources = sources(own, trait, all);
        return SparedRestarts.exist(own)
                ? sources.stream().filter(SparedRestarts::exist).toList()
                : sources;
    }

    private boolean has(List<Rollout> rollouts, String trait, Part... parts) {
        for (Rollout rollout : rollouts) {
            for (Part part : parts) {
                if (!machines(rollout, trait, part).isEmpty()) {
                    return true;
                }
            }
        }
        return false;
    }

    private int count(List<Rollout> rollouts, String trait, Part part) {
        return rollouts.stream()
                .mapToInt(rollout -> machines(rollout, trait, part).cardinality())
                .sum();
    }

    private BitSet machines(Rollout rollout, String name, Part part) {
        TraitCount.Trait trait = counts.of(rollout).traits().all().get(name);
        return trait == null ? new BitSet() : trait.machines(part);
    }
}
