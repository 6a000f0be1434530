package io.hotfleet.planner.ring;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Which offers a live fleet's rollouts have opened for which rings.
///
/// An offer without a rollout of its own, such as a month from before the fleet was created, follows the next rollout
/// of its product. Pausing that rollout therefore does not make machines fall back to the older offer.
@NullMarked
public final class RolloutGates implements RingGate {
    private final FleetPlan plan;
    private final ToIntFunction<String> pilots;
    private final List<Entry> rollouts;
    private final Topology topology;
    private final LastChances lastChances;
    private final Map<String, Expedite> expedited = new HashMap<>();
    private final IdentityHashMap<Offer, Optional<Entry>> byOffer = new IdentityHashMap<>();
    private final IdentityHashMap<Offer, Optional<Offer>> apart = new IdentityHashMap<>();

    private final List<Entry> withShortSoak = new ArrayList<>();
    private final List<Entry> withHarmedMachines = new ArrayList<>();
    private @Nullable MonthFit lastFit;

    public enum Status {
        ACTIVE,
        /// Paused or stopped.
        HALTED,
        ABORTED,
        /// Open for all rings.
        FINISHED
    }

    /// @param opened the minute in which each open ring opened
    /// @param batches how many batches of the last open ring are open
    /// @param hotpatchBatches how many are open to hotpatches, if that is more
    /// @param passed the earlier rings that still have batches of their own
    /// @param soakEnds when the next ring is expected to open; NEVER while the last open ring is not complete
    /// @param ended when it finished or was aborted; otherwise NEVER
    /// @param reopened when it last ran again after it had finished; 0 if it never has
    /// @param harm why unhealthy machines hold it; null if they do not
    public record Entry(
            String id,
            String product,
            long appeared,
            Status status,
            List<Integer> opened,
            int batches,
            int hotpatchBatches,
            List<PassedRing> passed,
            long soakEnds,
            long ended,
            long reopened,
            @Nullable Message harm,
            @Nullable Expedite expedite,
            Clearance clearance) {

        /// How many batches of an open ring are open.
        int batchesOf(int ring) {
            for (PassedRing late : passed) {
                if (late.ring() == ring) {
                    return late.batches();
                }
            }
            return ring < opened.size() - 1 ? Integer.MAX_VALUE : batches;
        }

        int hotpatchBatchesOf(int ring) {
            for (PassedRing late : passed) {
                if (late.ring() == ring) {
                    return late.hotpatchBatches();
                }
            }
            return hotpatchBatches;
        }
    }

    /// @param pilots the last ring that tries the updates of a product for the others
    public RolloutGates(FleetPlan plan, List<Entry> rollouts, ToIntFunction<String> pilots, Topology topology) {
        this.topology = topology;
        this.lastChances = new LastChances(plan.definition(), topology);
        this.pilots = pilots;
        this.plan = plan;
        this.rollouts = rollouts;
        for (Entry rollout : rollouts) {
            if (rollout.clearance().shortSoak() != null) {
                withShortSoak.add(rollout);
            }
            if (!rollout.clearance().harmed().isEmpty()) {
                withHarmedMachines.add(rollout);
            }
            if (rollout.expedite() != null && rollout.status() == Status.ACTIVE) {
                expedited.put(rollout.id(), rollout.expedite());
            }
        }
    }

    @Override
    public List<Entry> withHarmedMachines() {
        return withHarmedMachines;
    }

    @Override
    public Map<String, Expedite> expedited() {
        return expedited;
    }

    @Override
    public long opens(Offer offer, int ring) {
        Entry rollout = of(offer).orElse(null);
        if (rollout == null) {
            // A month's rollout begins with the next round; that of an out-of-band release only if a machine needs it.
            return ring == 0 && offer instanceof Offer.Regular ? offer.appears() : Minutes.NEVER;
        }
        return switch (rollout.status()) {
            case HALTED, ABORTED -> Minutes.NEVER;
            case FINISHED -> offer.appears();
            case ACTIVE ->
                ring == 0
                        ? offer.appears()
                        : ring < rollout.opened().size() ? rollout.opened().get(ring) : Minutes.NEVER;
        };
    }

    @Override
    public long opens(Offer offer, int ring, Member member) {
        Entry rollout = of(offer).orElse(null);
        if (rollout != null && goesAhead(rollout, member) && !follows(offer)) {
            return opens(offer, 0);
        }
        int batch = topology.batchOf(member.number());
        boolean open = batch == 0
                || (rollout != null && (rollout.status == Status.FINISHED || batch < rollout.batchesOf(ring)));
        long opens = open ? opens(offer, ring) : Minutes.NEVER;
        if (rollout == null || ring == 0 || follows(offer)) {
            return opens;
        }
        long impatient = patienceEnds(rollout, topology.unitNumberOf(member.number()), true);
        return Math.min(opens, Math.max(opens(offer, 0), impatient));
    }

    @Override
    public boolean leavesPilots(Offer offer, Member member, String kb, boolean restart, long minute) {
        Entry rollout = of(offer).orElse(null);
        int unit = topology.unitNumberOf(member.number());
        if (rollout == null || patienceEnds(rollout, unit, restart) > minute) {
            return false;
        }
        return rollout.clearance.keepsOneRing()
                || rollout.clearance.hasBrieflyTried(member, kb)
                || fit(rollout).orElseThrow().cannotWait(unit, member, restart);
    }

    @Override
    public long nextImpatience(Unit unit, long minute) {
        long next = Minutes.NEVER;
        for (Entry rollout : unit.ring() == 0 || unit.window() == null ? List.<Entry>of() : withShortSoak) {
            for (boolean restart : new boolean[] {true, false}) {
                long ends = patienceEnds(rollout, unit.number(), restart);
                next = ends > minute ? Math.min(next, ends) : next;
            }
        }
        return next;
    }

    private long patienceEnds(Entry rollout, int unit, boolean restart) {
        if (!plan.definition().policy().hasDefaultRings()) {
            return Minutes.NEVER;
        }
        return rollout.clearance.keepsOneRing()
                ? 0
                : fit(rollout).map(fit -> fit.patienceEnds(unit, restart)).orElse(Minutes.NEVER);
    }

    /// Empty unless the last round has judged the rollout's pilots under the present fit.
    private Optional<MonthFit> fit(Entry rollout) {
        ShortSoak soak = rollout.clearance.shortSoak();
        if (soak == null) {
            return Optional.empty();
        }
        if (lastFit == null || !lastFit.month().equals(soak.month())) {
            lastFit = MonthFit.of(topology, plan.definition(), soak.month());
        }
        return lastFit.digest() == soak.digest() ? Optional.of(lastFit) : Optional.empty();
    }

    public MonthFit fitAt(long minute) {
        if (lastFit == null || !lastFit.contains(minute)) {
            lastFit = MonthFit.at(topology, plan.definition(), minute);
        }
        return lastFit;
    }

    @Override
    public int clusterSoak(Policy policy, int unit, boolean restart, long minute) {
        return policy.clusterSoakMinutes() == null ? fitAt(minute).clusterSoak(unit, restart) : policy.clusterSoak();
    }

    @Override
    public boolean hasRoomForOthers(int unit, long minute) {
        return plan.definition().policy().otherUpdates() != null
                || fitAt(minute).hasRoomForOthers(unit);
    }

    @Override
    public boolean canAwaitOthers(int unit, long minute, long until) {
        return plan.definition().policy().otherUpdates() != null
                || until <= fitAt(minute).latestRestart(unit);
    }

    @Override
    public long latestStart(Unit unit, @Nullable Offer offer, long minute) {
        MonthFit fit = fitAt(minute);
        long own = Math.min(fit.end(), fit.latestRestart(unit.number()));
        Policy policy = plan.definition().policy();
        if (offer == null) {
            return own;
        }
        if (policy.hasDefaultRings()) {
            return policy.isPilotRing(unit.ring()) ? Math.min(own, fit.latestPilotEnd()) : own;
        }
        boolean isAwaited = unit.ring() < policy.rings().size() - 1 || policy.hasBatchesOrOrder();
        return isAwaited ? Math.min(own, lastChances.ofRing(offer, unit.ring(), offer.appears())) : own;
    }

    private boolean goesAhead(Entry rollout, Member member) {
        return (!rollout.clearance.ahead().isEmpty()
                        && rollout.clearance.ahead().contains(member.number()))
                || releases(rollout.id, member.number());
    }

    @Override
    public boolean isOpenToHotpatch(Offer offer, int ring, Member member) {
        Entry rollout = of(offer).orElse(null);
        return rollout != null
                && rollout.hotpatchBatchesOf(ring) > rollout.batchesOf(ring)
                && topology.batchOf(member.number()) < rollout.hotpatchBatchesOf(ring)
                && opens(offer, ring) < Minutes.NEVER;
    }

    @Override
    public boolean followsUndo(Offer offer) {
        return !plan.blocks().undone().isEmpty()
                && of(offer)
                        .filter(rollout -> !rollout.id().equals(offer.rollout()))
                        .filter(rollout -> plan.blocks().undone().containsKey(rollout.id()))
                        .filter(rollout -> rollout.status() == Status.ABORTED)
                        .isPresent();
    }

    @Override
    public boolean isPast(Offer offer) {
        return followsUndo(offer)
                || of(offer)
                        .filter(rollout -> rollout.status() == Status.FINISHED)
                        .isPresent();
    }

    @Override
    public long overtakesFrom(Offer offer, int machine) {
        long proven = opens(offer, pilots.applyAsInt(offer.product()) + 1);
        boolean waits =
                proven < Minutes.NEVER && offer instanceof Offer.Regular && expedite(offer.rollout(), machine) == null;
        return waits ? Math.max(proven, lastChances.ofMachine(offer, machine)) : proven;
    }

    @Override
    public boolean isAssigned(Unit unit) {
        return topology.keptRing(unit.number()) == RingUnit.NEW;
    }

    public LastChances lastChances() {
        return lastChances;
    }

    public List<Entry> rollouts() {
        return rollouts;
    }

    public boolean isAnyHeldForHarm() {
        return rollouts.stream().anyMatch(rollout -> rollout.harm() != null);
    }

    /// Whether the offer's rollout installs this update.
    public boolean covers(Offer offer, String kb) {
        return offer.has(kb) && (offer.isApart() || !part(offer, kb).isApart());
    }

    @Override
    public boolean isFixed() {
        return true;
    }

    @Override
    public boolean hasRollouts() {
        return true;
    }

    @Override
    public Optional<Entry> of(Offer offer) {
        Optional<Entry> found = byOffer.get(offer);
        return found == null ? byOffer.computeIfAbsent(offer, this::find) : found;
    }

    @Override
    public Optional<Offer> apart(Offer month) {
        Optional<Offer> found = apart.get(month);
        return found == null ? apart.computeIfAbsent(month, this::findApart) : found;
    }

    private Optional<Offer> findApart(Offer month) {
        return month.apart().filter(cumulative -> rollouts.stream()
                .anyMatch(rollout -> rollout.id().endsWith(cumulative.ownKb())
                        && rollout.id().equals(cumulative.rollout())));
    }

    private Optional<Entry> find(Offer offer) {
        String id = offer.rollout();
        return rollouts.stream()
                .filter(rollout -> rollout.id().equals(id))
                .findAny()
                .or(() -> rollouts.stream()
                        .filter(rollout -> rollout.product().equals(offer.product()))
                        .filter(rollout -> rollout.appeared() >= offer.appears())
                        .min(Comparator.comparingLong(Entry::appeared)));
    }
}
