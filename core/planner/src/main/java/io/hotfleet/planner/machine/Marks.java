package io.hotfleet.planner.machine;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Mark.Event;
import io.hotfleet.planner.machine.Mark.Kind;
import io.hotfleet.planner.machine.Mark.Ruling;
import io.hotfleet.planner.policy.Offer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What has happened to a live machine and still affects its updates, in order of occurrence. The marks are stored with
/// the node, so every decision sees them as soon as their report is committed, without a further query.
///
/// Every decision about every machine looks marks up, so the lookups use indexed loops, which allocate nothing.
///
/// @param installedAt the minute in which it installed its last Windows update; 0 if that is unknown
/// @param others ignored by [#isEmpty]
/// @param kinds derived from the entries: one bit for each kind of event and for each ruling among them
@NullMarked
public record Marks(long installedAt, List<Mark> entries, OtherLedger others, long kinds) {
    public static final Marks NONE = new Marks(0, List.of(), OtherLedger.UNKNOWN);

    /// The shortest time for which a machine is watched after an installation.
    public static final long WATCH_MINUTES = Duration.ofDays(7).toMinutes();

    /// A superseded update is tried again after this time, in case its successor was withdrawn.
    public static final long SUPERSEDED_MINUTES = Duration.ofDays(7).toMinutes();

    /// An outage ends this long after most machines are back, so that the slower ones can follow.
    public static final long OUTAGE_GRACE_MINUTES = 30;

    /// After this time, the machines of an outage count as staying away.
    public static final long OUTAGE_MINUTES_MAX = Duration.ofDays(1).toMinutes();

    /// A check that fails for this long after an update is evidence against it.
    public static final long CHECK_MINUTES = 60;

    /// A node that has just started reports its restart within this time.
    public static final long REJOIN_MINUTES = 5;

    static final int ENTRIES_MAX = 128;

    /// The events that say nothing about a machine's health.
    private static final long HARMLESS = bit(Kind.DEFERRED)
            | bit(Kind.SLOT_TAKEN)
            | bit(Kind.LICENCE_REFUSED)
            | bit(Kind.OVERRUN_ACCEPTED)
            | bit(Kind.SUPERSEDED)
            | bit(Kind.SUCCESSOR)
            | bit(Kind.MISSED_WINDOW)
            | bit(Kind.UNANSWERED)
            | bit(Kind.RECONNECT_WITHDRAWN)
            | bit(Kind.ON_HOLD)
            | bit(Kind.WINDOW_HELD)
            | bit(Kind.CUMULATIVE_CHOSEN)
            | bit(Kind.CUMULATIVE_EXPEDITED);

    public Marks(long installedAt, List<Mark> entries, OtherLedger others) {
        this(installedAt, entries, others, kindsOf(entries));
    }

    private static long kindsOf(List<Mark> entries) {
        long kinds = 0;
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) instanceof Event event) {
                kinds |= bit(event.kind());
            } else if (entries.get(i) instanceof Mark.Ruled ruled) {
                kinds |= bit(ruled.ruling());
            }
        }
        return kinds;
    }

    @SuppressWarnings("EnumOrdinal") // the bits are not stored
    private static long bit(Kind kind) {
        return 1L << kind.ordinal();
    }

    @SuppressWarnings("EnumOrdinal")
    private static long bit(Ruling ruling) {
        return Long.MIN_VALUE >>> ruling.ordinal();
    }

    /// The order in which marks are dropped beyond [#ENTRIES_MAX].
    private enum Importance {
        /// No decision depends on it.
        INFORMATION,
        /// Evidence and its acceptance share a level, so that a crash is dropped before the mark that accepts it.
        HISTORY,
        /// It keeps an update from the machine.
        PROHIBITION,
        PRESENT_STATE
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /// False if it has no marks, or only those about reconnecting its application.
    public boolean mayConcernUpdates() {
        for (int i = 0; i < entries.size(); i++) {
            if (!(entries.get(i) instanceof Interruption || entries.get(i) instanceof Mark.ReconnectScript)) {
                return true;
            }
        }
        return false;
    }

    /// False if no mark is evidence against an update or a ruling, as on a machine whose update was superseded.
    public boolean mayConcernHealth() {
        return (kinds & ~HARMLESS) != 0;
    }

    public <T extends Mark> @Nullable T first(Class<T> type) {
        for (int i = 0; i < entries.size(); i++) {
            if (type.isInstance(entries.get(i))) {
                return type.cast(entries.get(i));
            }
        }
        return null;
    }

    public @Nullable Event first(Kind kind) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) instanceof Event event && event.kind() == kind) {
                return event;
            }
        }
        return null;
    }

    private @Nullable Event last(Kind kind, @Nullable String kb) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i) instanceof Event event && event.kind() == kind && Objects.equals(event.kb(), kb)) {
                return event;
            }
        }
        return null;
    }

    public boolean has(Kind kind) {
        return (kinds & bit(kind)) != 0;
    }

    public boolean has(Kind kind, @Nullable String kb) {
        return has(kind) && last(kind, kb) != null;
    }

    public boolean has(Ruling ruling, String rollout) {
        return has(ruling) && indexOf(ruling, rollout) >= 0;
    }

    public boolean has(Ruling ruling) {
        return (kinds & bit(ruling)) != 0;
    }

    /// Whether an operator has ruled so in any rollout, and the machine has installed no update since.
    public boolean stillHas(Ruling ruling) {
        return has(ruling)
                && entries.stream()
                        .anyMatch(mark -> mark instanceof Mark.Ruled ruled
                                && ruled.ruling() == ruling
                                && ruled.at() > installedAt);
    }

    /// Since when the machine is down or carries out no commands; NEVER if it has no such trouble of its own.
    public long troubledSince() {
        long since = Minutes.NEVER;
        for (int i = 0; i < entries.size(); i++) {
            since = Math.min(
                    since,
                    switch (entries.get(i)) {
                        case Event event when isOwnAbsence(event) -> event.at();
                        case Mark.Deferrals series -> series.first();
                        case Mark.ReportOnly mode -> mode.at();
                        case StepDelay delay -> delay.since();
                        default -> Minutes.NEVER;
                    });
        }
        return since;
    }

    /// NEVER if the machine is up.
    public long downSince() {
        Event down = first(has(Kind.DOWN) ? Kind.DOWN : Kind.SILENT);
        return down == null ? Minutes.NEVER : down.at();
    }

    private boolean isOwnAbsence(Event event) {
        boolean isAbsence = event.kind() == Kind.DOWN || (event.kind() == Kind.SILENT && !has(Kind.OUTAGE));
        return isAbsence && !isExcusedByHost();
    }

    public @Nullable HostOutage hostOutage() {
        return first(HostOutage.class);
    }

    /// See [HostOutage#excuses].
    public boolean isExcusedByHost() {
        HostOutage outage = hostOutage();
        return outage != null && outage.excuses();
    }

    /// Whether the machine was up, and its host's restart is going as expected.
    public boolean restartsWithHost() {
        HostOutage outage = hostOutage();
        return outage != null && outage.wasUp() && outage.isOnTime();
    }

    /// Keeps a power loss or unexplained restart only as the first of a possible series, which the next update ends.
    ///
    /// @param kb the update that the machine has now
    public Marks excusing(Event restart, @Nullable String kb) {
        Marks rest = without(restart::equals);
        boolean hasNextUpdate = restart.at() < installedAt && !Objects.equals(restart.kb(), kb);
        return hasNextUpdate
                ? rest
                : rest.with(new Event(Kind.EXCUSED_RESTART, restart.kb(), restart.at(), restart.soon()));
    }

    /// -1 if there is no such mark.
    public int indexOf(Ruling ruling, String rollout) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i) instanceof Mark.Ruled mark
                    && mark.ruling() == ruling
                    && mark.rollout().equals(rollout)) {
                return i;
            }
        }
        return -1;
    }

    /// Whether a mark of this kind names one of the offer's updates.
    public boolean hasIn(Kind kind, Offer offer) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) instanceof Event event && event.kind() == kind && offer.has(event.kb())) {
                return true;
            }
        }
        return false;
    }

    /// The updates that the marks of this kind name. This allocates, so frequent callers check [#has(Kind)] first.
    public Stream<String> kbs(Kind kind) {
        return entries.stream().mapMulti((mark, found) -> {
            if (mark instanceof Event event && event.kind() == kind && event.kb() != null) {
                found.accept(event.kb());
            }
        });
    }

    /// The KBs that the machine is offered, and that the catalogue still lacks.
    public List<String> unknownOffers(String product, Catalogue catalogue) {
        return kbs(Kind.UNKNOWN_OFFER)
                .filter(kb -> catalogue.find(product, kb).isEmpty())
                .toList();
    }

    /// Whether none of the marks can be evidence, a ruling or a reason to lack an update.
    public boolean areRoutine() {
        return ended(MarkEnd.ANSWER)
                .withoutDeferrals()
                .without(mark -> mark instanceof Mark.ReportOnly || mark instanceof Mark.Unordered)
                .without(Kind.UNKNOWN_OFFER)
                .without(mark -> mark instanceof OpenRequest || mark instanceof Mark.UnknownBuild)
                .without(mark -> mark instanceof HostOutage || mark instanceof Mark.ClaimTurn)
                .without(mark -> mark instanceof AwaitedGuests)
                .without(mark -> mark instanceof Interruption || mark instanceof Mark.ReconnectScript)
                .without(mark -> mark instanceof StepDelay || mark instanceof StepSkip)
                .isEmpty();
    }

    public boolean isSuperseded(String kb, long minute) {
        Event superseded = last(Kind.SUPERSEDED, kb);
        return superseded != null && minute < superseded.at() + SUPERSEDED_MINUTES;
    }

    /// When the machine's last command was given back or lost; NEVER if it was not.
    public long deferredAt() {
        Event deferred = first(Kind.DEFERRED);
        Mark.LostCommand lost = first(Mark.LostCommand.class);
        return lost != null ? lost.at() : deferred != null ? deferred.at() : Minutes.NEVER;
    }

    /// Whether it gave its last command back for a reason that every node of its cluster would give.
    public boolean waitsWithCluster() {
        Mark.Deferrals series = deferrals();
        return has(Kind.DEFERRED)
                && first(Mark.LostCommand.class) == null
                && series != null
                && series.code() == ReportMeaning.ReportCode.CLUSTER_NOT_READY;
    }

    /// Unlike [#deferredAt], this outlasts failed and lost commands.
    public Mark.@Nullable Deferrals deferrals() {
        return first(Mark.Deferrals.class);
    }

    /// Whether it has installed an update, and had to defer the restart because its window was over.
    public boolean owesRestart() {
        Mark.Deferrals series = has(Kind.DEFERRED) ? deferrals() : null;
        return series != null && series.code() == ReportMeaning.ReportCode.WINDOW_ENDED;
    }

    public Marks withoutDeferrals() {
        return without(mark -> mark instanceof Mark.Deferrals);
    }

    public boolean isReportOnly() {
        return first(Mark.ReportOnly.class) != null;
    }

    public boolean hasRequest() {
        return first(OpenRequest.class) != null;
    }

    /// Null unless such a request is in force. One that has expired or was cancelled justifies nothing, so only the
    /// bookkeeping of requests reads it.
    public OpenRequest.@Nullable Granted request(RequestAction action, long minute) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) instanceof OpenRequest.Granted request
                    && request.action() == action
                    && minute < request.until()) {
                return request;
            }
        }
        return null;
    }

    public boolean isRequested(RequestAction action, long minute) {
        return request(action, minute) != null;
    }

    /// The minute up to which the machine may begin a step outside its window; 0 if no request in force covers it.
    public long freeUntil(RequestStep step, long minute) {
        long until = 0;
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) instanceof OpenRequest.Granted request
                    && minute < request.until()
                    && request.steps().contains(step)) {
                until = Math.max(until, request.until());
            }
        }
        return until;
    }

    public boolean isRequested(RequestStep step, long minute) {
        return freeUntil(step, minute) > 0;
    }

    public boolean passesFreezes(RequestStep step, long minute) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) instanceof OpenRequest.Granted request
                    && minute < request.until()
                    && request.passesFreeze()
                    && request.steps().contains(step)) {
                return true;
            }
        }
        return false;
    }

    /// Whether the request for the machine's open command was cancelled or fulfilled otherwise. Its expiry does not
    /// call off a command, because a request limits only when its work may begin.
    public boolean isCalledOff(Command open) {
        boolean isRestartUnwanted = open.reason() == Reason.Due.REQUESTED
                && entries.stream()
                        .noneMatch(mark -> mark instanceof OpenRequest.Granted request
                                && request.action() == RequestAction.RESTART);
        return isRestartUnwanted
                || entries.stream()
                        .anyMatch(mark -> mark instanceof OpenRequest.Cancelled request
                                && request.action() != RequestAction.RESTART
                                && request.isCommanded(open, open.machine()));
    }

    /// Whether a request to restart has not been ended by a restart or a round yet.
    boolean awaitsRequestedRestart() {
        return entries.stream()
                .anyMatch(mark -> mark instanceof OpenRequest request && request.action() == RequestAction.RESTART);
    }

    /// The first minute after this one in which time alone may change a mark or its meaning; or NEVER.
    public long nextChange(long minute) {
        long next = Minutes.NEVER;
        for (int i = 0; i < entries.size(); i++) {
            long at =
                    switch (entries.get(i)) {
                        case OpenRequest.Granted request -> request.until();
                        case HostOutage outage -> outage.nextChange(minute);
                        case Mark.ClaimTurn turn -> turn.until();
                        case Interruption one
                        when one.state() == Interruption.State.OWED -> one.at() + Interruption.OVERDUE_MINUTES;
                        case AwaitedGuests awaited -> awaited.until();
                        case StepDelay delay -> delay.until();
                        case Event event
                        when event.kind() == Kind.POST_SCRIPT_FAILED || event.kind() == Kind.CHECK_FAILED ->
                            checkCountsFrom(event);
                        case Event event when event.kind() == Kind.LEAVING_CLUSTER -> event.at() + REJOIN_MINUTES;
                        case Event event
                        when event.kind() == Kind.RECONNECT_WITHDRAWN -> event.at() + Command.RECONNECT_MINUTES;
                        case Event event when event.kind() == Kind.SUPERSEDED -> event.at() + SUPERSEDED_MINUTES;
                        case Event event
                        when event.kind() == Kind.OUTAGE ->
                            event.at() + (has(Kind.SILENT) ? OUTAGE_MINUTES_MAX : OUTAGE_GRACE_MINUTES);
                        default -> Minutes.NEVER;
                    };
            next = at > minute ? Math.min(next, at) : next;
        }
        return next;
    }

    /// When the machine installed the Windows update that it has, or after that an other update; 0 if that is unknown.
    public long changedAt(@Nullable String kb) {
        return kb == null ? installedAt : Math.max(installedAt, others.lastInstalledOn(kb));
    }

    /// Whether a minute is within the watch after the machine's last Windows update.
    public boolean isSoon(long at) {
        return installedAt > 0 && at <= installedAt + WATCH_MINUTES;
    }

    public Marks with(Kind kind, @Nullable String kb, long at) {
        long other = others.lastInstalledOn(kb);
        return with(new Event(kind, kb, at, isSoon(at) || (other > 0 && at <= other + WATCH_MINUTES)));
    }

    /// Appends a mark. Beyond the limit, the oldest of the least important marks is dropped. The newer half can lose
    /// only information, so that years of old prohibitions cannot displace a recent crash.
    public Marks with(Mark added) {
        if (isEmpty()) {
            return new Marks(installedAt, List.of(added), others);
        }
        List<Mark> all = new ArrayList<>(entries);
        all.removeIf(added::replaces);
        all.add(added);
        if (all.size() > ENTRIES_MAX) {
            all.remove(Stream.concat(
                            all.stream().limit(ENTRIES_MAX / 2),
                            all.stream().filter(mark -> importance(mark) == Importance.INFORMATION))
                    .sorted(Comparator.comparing(Marks::importance))
                    .findFirst()
                    .orElseThrow());
        }
        return new Marks(installedAt, List.copyOf(all), others);
    }

    public Marks with(OtherLedger now) {
        return now.equals(others) ? this : new Marks(installedAt, entries, now, kinds);
    }

    private static Importance importance(Mark mark) {
        return switch (mark) {
            case Event event ->
                switch (event.kind()) {
                    case UNKNOWN_OFFER, HOTPATCH_OFFERED, ONLY_CUMULATIVE_OFFERED -> Importance.INFORMATION;
                    case STOP_ERROR,
                            POWER_LOSS,
                            UNEXPLAINED_RESTART,
                            EXCUSED_RESTART,
                            REPEATED_RESTART,
                            SUPERSEDED,
                            SUCCESSOR,
                            LEFT_CLUSTER,
                            LEFT_CLUSTER_AGAIN,
                            GUESTS_OFF,
                            REVERTED -> Importance.HISTORY;

                    case REMOVED, UNDONE, UNINSTALLED, RETURNED_WITHOUT, FOUND_GONE, REVERTED_AGAIN, LICENCE_REFUSED ->
                        Importance.PROHIBITION;
                    case DOWN,
                            SILENT,
                            OUTSIDE_CLUSTER,
                            STARTED,
                            SLOT_TAKEN,
                            OVERRUN_ACCEPTED,
                            DEFERRED,
                            ABANDONED,
                            OVERDUE,
                            OUTAGE,
                            MISSED_WINDOW,
                            UNANSWERED,
                            RECONNECT_WITHDRAWN,
                            POST_SCRIPT_FAILED,
                            CHECK_FAILED,
                            STILL_FAILING,
                            LEAVING_CLUSTER,
                            ON_HOLD,
                            WINDOW_HELD,
                            CUMULATIVE_CHOSEN,
                            CUMULATIVE_EXPEDITED,
                            PAUSED -> Importance.PRESENT_STATE;
                };
            case Mark.Ruled ruled -> ruled.ruling() == Ruling.SKIPPED ? Importance.PROHIBITION : Importance.HISTORY;
            case Interruption one when one.state() == Interruption.State.ENDED -> Importance.INFORMATION;
            default -> Importance.PRESENT_STATE;
        };
    }

    public Marks without(Kind kind) {
        return has(kind) ? without(mark -> mark instanceof Event event && event.kind() == kind) : this;
    }

    public Marks without(Kind kind, String kb) {
        return has(kind, kb)
                ? without(mark -> mark instanceof Event event && event.kind() == kind && kb.equals(event.kb()))
                : this;
    }

    /// Itself if no mark is unwanted.
    public Marks without(Predicate<Mark> unwanted) {
        for (int i = 0; i < entries.size(); i++) {
            if (unwanted.test(entries.get(i))) {
                List<Mark> kept = new ArrayList<>(entries);
                kept.removeIf(unwanted);
                return new Marks(installedAt, List.copyOf(kept), others);
            }
        }
        return this;
    }

    /// The machine's own check that is failing; null if there is none.
    public @Nullable Event failedCheck() {
        return first(has(Kind.POST_SCRIPT_FAILED) ? Kind.POST_SCRIPT_FAILED : Kind.CHECK_FAILED);
    }

    /// From when a check that keeps failing is evidence against the update; NEVER while an interruption explains it.
    public long checkCountsFrom(Event failed) {
        long from = failed.at();
        for (Interruption one : Interruption.among(this)) {
            from = one.since() <= from ? Math.max(from, one.excusesUntil()) : from;
        }
        return from == Minutes.NEVER ? from : from + CHECK_MINUTES;
    }

    /// Whether a check is still failing, or the host's virtual machines are still off, after an update.
    public boolean stillMalfunctions(String kb) {
        AwaitedGuests awaited = has(Kind.GUESTS_OFF, kb) ? first(AwaitedGuests.class) : null;
        return has(Kind.STILL_FAILING, kb) || (awaited != null && awaited.isMalfunction());
    }

    /// Without the marks that this occurrence ends.
    public Marks ended(MarkEnd end) {
        return isEmpty() ? this : without(mark -> mark.endsWith(end));
    }

    /// The same for the marks that name one update.
    public Marks ended(MarkEnd end, String kb) {
        return without(mark -> mark instanceof Event event && kb.equals(event.kb()) && event.endsWith(end));
    }

    /// Counts a loss of the Cluster service that has stayed unexplained.
    public Marks withClusterLossCounted() {
        Event loss = first(Kind.LEAVING_CLUSTER);
        if (loss == null || has(Kind.OUTAGE)) {
            return without(Kind.LEAVING_CLUSTER);
        }
        Kind kind = has(Kind.LEFT_CLUSTER, loss.kb()) ? Kind.LEFT_CLUSTER_AGAIN : Kind.LEFT_CLUSTER;
        return without(Kind.LEAVING_CLUSTER).with(new Event(kind, loss.kb(), loss.at(), loss.soon()));
    }

    public Marks withRequestsCancelled() {
        List<Mark> all = new ArrayList<>(entries);
        all.replaceAll(mark -> mark instanceof OpenRequest request ? request.cancelled() : mark);
        return hasRequest() ? new Marks(installedAt, List.copyOf(all), others) : this;
    }

    /// The machine has another update now, so what its source offered before is out of date.
    public Marks installed(@Nullable String kb, long at) {
        Marks now = new Marks(at, entries, others)
                .ended(MarkEnd.NEXT_UPDATE)
                .without(mark -> mark instanceof Interruption one && one.endsWithUpdateAt(at));
        return kb == null ? now : now.ended(MarkEnd.ITS_UPDATE, kb).without(mark -> mark instanceof Mark.UnknownBuild);
    }
}
