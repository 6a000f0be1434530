package io.hotfleet.planner.progress;

import io.hotfleet.domain.catalog.CatalogueAge;
import io.hotfleet.domain.fleet.Action;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.fleet.Exposure.ExposureCause;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.rollout.Waiting;
import io.hotfleet.planner.selection.Selection;
import io.hotfleet.planner.state.LiveView;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Why a machine lacks the newest Windows updates, or may lack them. Lists, problems and reports all show this.
///
/// Of several causes it names the one that a person has to end first: that no update is coming, then the machine's own
/// trouble or hold, then the state of its rollout, and last an ordinary wait.
@NullMarked
public final class Exposures {
    private final UnitReader reader;
    private final Map<Rollout, Offer> current;
    private final List<String> notImported;

    public Exposures(UnitReader reader, List<Rollout> rollouts) {
        this.reader = reader;
        this.current = Shortfall.currentRollouts(reader.plan(), rollouts);
        this.notImported = CatalogueAge.lacking(
                reader.plan().catalogue(), reader.in().topology().products(), Minutes.instant(reader.minute()));
    }

    public static Exposures of(LiveView in) {
        List<Rollout> rollouts = in.state().rollouts().all().get();
        return new Exposures(new UnitReader(in, in.gates(rollouts)), rollouts);
    }

    /// Reads the units of these machines. The result omits those that lack nothing.
    public Map<Integer, Exposure> byMachine(Collection<Integer> machines) {
        Set<Integer> wanted = new HashSet<>(machines);
        int[] units = machines.stream()
                .mapToInt(reader.in().topology()::unitNumberOf)
                .distinct()
                .toArray();
        Map<Integer, Exposure> found = new HashMap<>();
        for (int from = 0; from < units.length; from += WorkingSet.UNITS_MAX) {
            for (UnitReader.Facts unit :
                    reader.read(Arrays.stream(units, from, Math.min(units.length, from + WorkingSet.UNITS_MAX)))) {
                for (Member member : unit.snapshot().unit().members()) {
                    if (wanted.contains(member.number())) {
                        find(unit, member).ifPresent(one -> found.put(member.number(), one));
                    }
                }
            }
        }
        return found;
    }

    /// Empty if the machine has all Windows updates that are for it.
    public Optional<Exposure> find(UnitReader.Facts unit, Member member) {
        Node node = unit.snapshot().node(member.number());
        Optional<Exposure> inRollout = lacking(unit, member).map(progress -> inRollout(progress, member, node));
        if (inRollout.isPresent()) {
            return inRollout;
        }
        Offer.Dated has = reader.plan().row(member.product(), node.kb());
        Offer month = reader.plan().monthAt(member.product(), reader.minute());
        if (has == null) {
            return Optional.of(ExposureCause.UNKNOWN.because(ExposureText.WHY_UPDATE_UNKNOWN.of(), null));
        }
        if (node.doubtsHotpatch(reader.plan(), member.product())) {
            return Optional.of(
                    ExposureCause.HOTPATCH_UNCONFIRMED.because(ExposureText.WHY_VBS_STOPPED.of(node.kb()), null));
        }
        if (month == null || notImported.contains(member.product())) {
            return Optional.of(ExposureCause.NOT_IMPORTED.because(ExposureText.WHY_NOT_IMPORTED.of(), null));
        }
        return has.appears() < month.appears()
                ? Optional.of(ExposureCause.SCHEDULED.because(ExposureText.WHY_NOT_BEGUN.of(), null))
                : Optional.empty();
    }

    /// What would end the machine's exposure, apart from an expedite.
    public List<Action> waysOn(UnitReader.Facts unit, Member member, Exposure exposure) {
        List<Action> actions = new ArrayList<>();
        if (exposure.is(ExposureCause.HOTPATCH_MISSING, ExposureCause.NOT_IMPORTED)) {
            actions.add(ActionKind.IMPORT_RELEASES.action());
        }
        CumulativeOffer.to(reader, unit.snapshot().node(member.number()), member)
                .ifPresent(offer -> actions.add(offer.action()));
        if (exposure.is(ExposureCause.ON_HOLD)) {
            actions.add(ActionKind.SHOW_HOLDS.action());
        } else if (exposure.is(ExposureCause.BLOCKED)) {
            actions.add(ActionKind.SHOW_BLOCKS.action());
        } else if (exposure.is(ExposureCause.APPROVAL)) {
            actions.add(ActionKind.APPROVE.with("rollout", Objects.requireNonNull(exposure.rollout())));
        }
        return actions;
    }

    /// Whether an expedite can bring the update sooner, at once or after the approval.
    public static boolean canBeHurried(Exposure exposure) {
        return exposure.is(
                ExposureCause.SCHEDULED, ExposureCause.OTHER_MACHINES, ExposureCause.FROZEN, ExposureCause.APPROVAL);
    }

    /// A rollout that may still update the machine comes before one that will not.
    private Optional<UnitProgress> lacking(UnitReader.Facts unit, Member member) {
        UnitProgress settled = null;
        for (Map.Entry<Rollout, Offer> rollout : current.entrySet()) {
            UnitProgress progress = new UnitProgress(reader, unit, rollout.getKey(), rollout.getValue());
            if (!rollout.getValue().product().equals(member.product())
                    || progress.isDone(member, unit.snapshot().node(member.number()))) {
                continue;
            }
            Shortfall shortfall = Shortfall.of(progress, member, true).orElse(null);
            if (shortfall != null
                    && !shortfall.settled()
                    && !rollout.getKey().state().undoes()) {
                return Optional.of(progress);
            }
            settled = settled == null && shortfall != null ? progress : settled;
        }
        return Optional.ofNullable(settled);
    }

    private Exposure inRollout(UnitProgress unit, Member member, Node node) {
        return withoutUpdate(unit, member, node)
                .or(() -> ownTrouble(unit, member, node))
                .or(() -> standstill(unit, member))
                .orElseGet(() -> waiting(unit, member));
    }

    private Optional<Exposure> withoutUpdate(UnitProgress unit, Member member, Node node) {
        RolloutState state = unit.rollout().state();
        Shortfall shortfall = Shortfall.of(unit, member, true).orElseThrow();
        if (state.undoes()) {
            return found(unit, ExposureCause.UNDONE, Objects.requireNonNullElse(state.message(), shortfall.reason()));
        }
        Node.Failure failure = node.failure();
        if (failure != null && failure.update() != null && !node.marks().has(Mark.Kind.REMOVED, failure.update())) {
            return found(unit, ExposureCause.FAILED, ExposureText.WHY_FAILED.of(failure.update()));
        }
        if (unit.stage(member) != UnitProgress.Stage.PENDING || state instanceof RolloutState.Aborted) {
            return found(unit, ExposureCause.LEFT_OUT, shortfall.reason());
        }
        Selection next = reader.towards(Objects.requireNonNull(unit.offer()), node, member)
                .orElseThrow();
        Obstacle doubt = next.doubt();
        if (doubt != null) {
            return doubt.code() == WaitCode.HOTPATCH_MISSING
                    ? found(
                            unit,
                            ExposureCause.HOTPATCH_MISSING,
                            ExposureText.WHY_HOTPATCH_MISSING.of(
                                    unit.rollout().key().month()))
                    : found(unit, ExposureCause.UNKNOWN, doubt.message());
        }
        return reader.plan()
                .blocks()
                .reason(next.update().kb())
                .flatMap(why -> found(unit, ExposureCause.BLOCKED, why));
    }

    /// A unit whose ring is closed has no stored obstacle yet, so this looks at the holds themselves.
    private Optional<Exposure> ownTrouble(UnitProgress unit, Member member, Node node) {
        Optional<Message> hold = unit.facts()
                .restraints()
                .withoutPause()
                .hold(unit.facts().snapshot().unit(), member, reader.in().policy());
        if (hold.isPresent()) {
            return found(unit, ExposureCause.ON_HOLD, hold.get());
        }
        Command open = unit.facts().snapshot().state().open();
        boolean restarts = (open != null && open.machine() == member.number())
                || node.marks().restartsWithHost();
        if (!node.online() && !restarts) {
            return found(unit, ExposureCause.NOT_READY, WaitText.MACHINE_DOWN.of(member.name()));
        }
        if (node.marks().isReportOnly() && reader.in().policy().installer() != Policy.Installer.EXTERNAL) {
            return found(unit, ExposureCause.NOT_READY, RolloutReason.REPORTS_ONLY.of(member.name()));
        }
        return Optional.empty();
    }

    private Optional<Exposure> standstill(UnitProgress unit, Member member) {
        Rollout rollout = unit.rollout();
        Restraints restraints = unit.facts().restraints();
        if (rollout.state().halted()) {
            return found(
                    unit, ExposureCause.HALTED, Shortfall.pending(unit, true).reason());
        }
        return restraints
                .hold(unit.facts().snapshot().unit(), member, reader.in().policy())
                .or(() -> Optional.ofNullable(rollout.gate(reader.in().policy()).harm()))
                .flatMap(why -> found(unit, ExposureCause.HALTED, why))
                .or(() -> restraints
                        .missingApproval(
                                Objects.requireNonNull(unit.offer()),
                                reader.in().policy())
                        .flatMap(why -> found(unit, ExposureCause.APPROVAL, why)))
                .or(() -> unit.freeze(member).flatMap(freeze -> found(unit, ExposureCause.FROZEN, freeze.why())));
    }

    private Exposure waiting(UnitProgress unit, Member member) {
        Offer offer = Objects.requireNonNull(unit.offer());
        UnitSnapshot own = unit.facts().snapshot();
        int ring = own.unit().ring();
        boolean isOpen = own.state().open() != null
                || reader.gates().opens(offer, ring, member) <= reader.minute()
                || reader.gates().isOpenToHotpatch(offer, ring, member);
        Waiting waiting = isOpen
                ? unit.waiting()
                : Objects.requireNonNullElse(unit.rollout().waiting(), Waiting.NEXT_ROUND);
        if (waiting.code().has(WaitCode.Trait.HARM)) {
            return ExposureCause.HALTED.because(waiting.message(), offer.rollout());
        }
        if (!isOpen) {
            return ExposureCause.OTHER_MACHINES.because(
                    WaitText.EARLIER_MACHINES.of(waiting.message()), offer.rollout());
        }
        ExposureCause cause =
                switch (waiting.code()) {
                    case WINDOW, SCHEDULER, EXTERNAL_INSTALLER, RETRY -> ExposureCause.SCHEDULED;
                    case NODE_REPORT -> unit.held().isEmpty() ? ExposureCause.SCHEDULED : ExposureCause.NOT_READY;
                    case NODE_DOWN ->
                        unit.isRestartingInTime() ? ExposureCause.OTHER_MACHINES : ExposureCause.NOT_READY;
                    case NEVER_SEEN,
                            QUORUM,
                            WINDOW_TOO_SHORT,
                            DEFERRED,
                            HOST_HELD,
                            QUESTION_OPEN,
                            WITNESS_UNKNOWN,
                            STEP -> ExposureCause.NOT_READY;
                    case HOLD ->
                        reader.holdsOnAffected(unit.facts(), member).findAny().isPresent()
                                ? ExposureCause.ON_HOLD
                                : ExposureCause.OTHER_MACHINES;
                    default -> ExposureCause.OTHER_MACHINES;
                };
        return cause.because(waiting.message(), offer.rollout());
    }

    private static Optional<Exposure> found(UnitProgress unit, ExposureCause cause, Message reason) {
        return Optional.of(cause.because(reason, unit.rollout().key().id().value()));
    }
}
