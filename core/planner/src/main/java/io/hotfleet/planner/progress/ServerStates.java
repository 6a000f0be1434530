package io.hotfleet.planner.progress;

import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.fleet.Exposure.ExposureCause;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Protection;
import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.domain.fleet.ServerStatus.StatusCause;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StatusText;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.rollout.Rollout;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Derives the [ServerStatus] that every page shows for a server. No other class decides one.
///
/// The monthly report's rule comes first, and says who is protected or unknown. The engine only divides the other
/// servers. So a protected server stays protected while it restarts, is down or has crashed, and its status says that
/// beside the state.
@NullMarked
public final class ServerStates {
    private final UnitReader reader;
    private final List<Rollout> recent;
    private final ProtectionRule protection;
    private final MachineStates activities;
    private final Exposures exposures;
    private final FirstCauses causes;

    /// The monthly report's rule, which is in another module.
    @FunctionalInterface
    public interface ProtectionRule {
        /// @param kb the update that is in effect; null if it is unknown
        Protection of(Member member, @Nullable String kb);
    }

    public ServerStates(UnitReader reader, List<Rollout> rollouts, ProtectionRule protection) {
        this.reader = reader;
        this.recent = rollouts.stream()
                .filter(rollout -> MachineConcern.isRecent(rollout, reader.minute()))
                .toList();
        this.protection = protection;
        this.activities = new MachineStates(reader, rollouts);
        this.exposures = new Exposures(reader, rollouts);
        this.causes = new FirstCauses(reader, exposures, rollouts);
    }

    /// Changes whenever the state of a server may have changed although its unit has not.
    public List<Object> basis() {
        // No unit has the number 0, so these are the pause, the holds and the approvals.
        Restraints restraints =
                reader.in().state().restraints().restraints(List.of(0)).get();
        return List.of(
                restraints.holds(),
                restraints.approved(),
                reader.plan().freezes().inForce(reader.minute()),
                PatchTuesday.nextMonth(Minutes.instant(reader.minute())),
                recent.stream()
                        .map(rollout -> Arrays.asList(
                                rollout.clearance().suspicion(),
                                rollout.clearance().ringWait(),
                                rollout.gate(reader.in().policy()).harm()))
                        .toList());
    }

    /// @param neverSeen includes the unit's machines that have sent neither a report nor a heartbeat
    public ServerStatus of(UnitReader.Facts unit, Member member, Set<Integer> neverSeen) {
        Node node = unit.snapshot().node(member.number());
        String inEffect = node.doubtsHotpatch(reader.plan(), member.product()) ? null : node.kb();
        Exposure exposure = exposures.find(unit, member).orElse(null);
        StatusCause activity = activity(unit, member, !neverSeen.contains(member.number()));

        ServerStatus status =
                switch (protection.of(member, inEffect)) {
                    case PROTECTED -> withUpdate(unit, member, exposure, activity);
                    case UNKNOWN -> ServerStatus.of(ServerState.UNKNOWN, activity, whyUnknown(exposure));
                    case NO_UPDATE ->
                        failed(exposure, activity)
                                .orElseGet(() -> ServerStatus.of(
                                        ServerState.NO_UPDATE, activity, ExposureText.WHY_NOT_IMPORTED.of()));
                    case WAITING, FAILED ->
                        failed(exposure, activity)
                                .orElseGet(() -> withoutUpdate(unit, member, exposure, activity, neverSeen));
                };
        return status.withHarm(harm(unit, member));
    }

    /// Null while nothing is going on.
    private @Nullable StatusCause activity(UnitReader.Facts unit, Member member, boolean seen) {
        boolean goesWithHost = unit.snapshot().node(member.number()).marks().restartsWithHost();
        boolean needsAgent = reader.in().policy().installer() != Policy.Installer.EXTERNAL;
        return switch (activities.apartFromHarm(unit, member, seen)) {
            case INSTALLING -> StatusCause.INSTALLING;
            case RESTARTING -> goesWithHost ? null : StatusCause.RESTARTING;
            case OVERDUE -> StatusCause.NO_RESULT;
            case OFFLINE -> StatusCause.OFFLINE;
            case NO_AGENT -> needsAgent ? StatusCause.NO_AGENT : null;
            case FAILED -> StatusCause.OTHER_FAILURE;
            case DONE, WAITING, NOT_UPDATED, UNHEALTHY -> null;
        };
    }

    /// It may still lack an out-of-band fix, which a search by CVE shows.
    private ServerStatus withUpdate(
            UnitReader.Facts unit, Member member, @Nullable Exposure exposure, @Nullable StatusCause activity) {
        String kb = unit.snapshot().node(member.number()).kb();
        if (kb != null && reader.plan().removes(member.product(), kb)) {
            return ServerStatus.of(
                    ServerState.PROTECTED,
                    Objects.requireNonNullElse(activity, StatusCause.REMOVAL_DUE),
                    StatusText.UNDONE_UPDATE_INSTALLED.of(kb));
        }
        if (exposure == null) {
            return ServerStatus.of(ServerState.PROTECTED, activity, null);
        }
        Message reason = causes.of(unit, member, exposure)
                .map(FirstCause::reason)
                .orElseGet(() -> exposure.reason().words());
        return ServerStatus.of(ServerState.PROTECTED, activity, StatusText.LACKS_LATER_FIX.of(reason));
    }

    private static Message whyUnknown(@Nullable Exposure exposure) {
        return exposure != null && exposure.is(ExposureCause.UNKNOWN, ExposureCause.HOTPATCH_UNCONFIRMED)
                ? exposure.reason().words()
                : ExposureText.WHY_UPDATE_UNKNOWN.of();
    }

    private static Optional<ServerStatus> failed(@Nullable Exposure exposure, @Nullable StatusCause activity) {
        if (exposure == null || !exposure.is(ExposureCause.FAILED) || isWork(activity)) {
            return Optional.empty();
        }
        return Optional.of(ServerStatus.of(
                ServerState.FAILED,
                activity == StatusCause.OTHER_FAILURE ? null : activity,
                exposure.reason().words()));
    }

    private ServerStatus withoutUpdate(
            UnitReader.Facts unit,
            Member member,
            @Nullable Exposure exposure,
            @Nullable StatusCause activity,
            Set<Integer> neverSeen) {
        if (isWork(activity) && isInstalling(unit, member)) {
            return ServerStatus.of(ServerState.INSTALLING, activity == StatusCause.RESTARTING ? activity : null, null);
        }
        if (activity == StatusCause.NO_AGENT) {
            return ServerStatus.of(ServerState.WAITING, activity, StatusText.AWAITS_AGENT.of());
        }
        if (activity == StatusCause.NO_RESULT) {
            return ServerStatus.of(ServerState.WAITING, activity, StatusText.AWAITS_RESULT.of());
        }
        if (exposure == null) {
            return ServerStatus.of(ServerState.WAITING, StatusCause.LATER_UPDATE, reader.whyWithheld(unit, member));
        }

        FirstCause cause = causes.of(unit, member, exposure)
                .or(() -> causes.unseenPeer(unit, member, neverSeen))
                .orElse(null);
        if (activity == StatusCause.OFFLINE && (cause == null || cause.kind() == StatusCause.NOT_READY)) {
            return ServerStatus.of(ServerState.WAITING, activity, WaitText.MACHINE_DOWN.of(member.name()));
        }
        return cause == null
                ? ServerStatus.of(ServerState.PLANNED, null, exposure.reason().words())
                : ServerStatus.of(ServerState.WAITING, cause.kind(), cause.reason())
                        .awaiting(cause.rollout());
    }

    private static boolean isWork(@Nullable StatusCause activity) {
        return activity == StatusCause.INSTALLING || activity == StatusCause.RESTARTING;
    }

    /// A removal or a requested restart is work too, but brings no update. Another tool has a slot and no command.
    private static boolean isInstalling(UnitReader.Facts unit, Member member) {
        Command open = unit.snapshot().state().open();
        return open == null || open.machine() != member.number() || open.action() == Command.Action.INSTALL;
    }

    private @Nullable String harm(UnitReader.Facts unit, Member member) {
        if (!activities.isHarmed(unit, member)) {
            return null;
        }
        return MachineConcern.in(reader, unit, recent)
                .filter(concern -> concern.machine().equals(member.name()) && !concern.accepted())
                .map(MachineConcern::kind)
                .filter(kind ->
                        kind != MachineConcern.ConcernKind.SKIPPED && kind != MachineConcern.ConcernKind.SUPERSEDED)
                .min(Comparator.naturalOrder())
                .orElse(MachineConcern.ConcernKind.SUSPECTED)
                .name();
    }
}
