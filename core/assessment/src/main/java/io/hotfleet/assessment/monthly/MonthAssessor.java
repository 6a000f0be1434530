package io.hotfleet.assessment.monthly;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyCve;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyEvent;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyEventKind;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyExposure;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMachine;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMissing;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecord;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecordKind;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyState;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Turns the log of each machine into its line of a monthly report.
public final class MonthAssessor {
    private static final int EXCEPTIONS_PER_MACHINE_MAX = 20;

    private final PatchMonth period;
    private final Instant to;
    private final List<MonthlyRecord> exceptions;
    private final Function<String, ProductMonth> requirements;
    private final Map<String, ProductMonth> products = new HashMap<>();
    private final Set<String> windowsUpdates;
    private final CveTally cves;

    /// @param to the end of the period, or the present if that is earlier
    /// @param offered whether the fleet installs an out-of-band release
    public MonthAssessor(
            PatchMonth period,
            Instant to,
            Catalogue catalogue,
            Policy policy,
            Predicate<Release> offered,
            List<MonthlyRecord> exceptions) {
        this.period = period;
        this.to = to;
        this.exceptions = exceptions;
        this.requirements = product -> new ProductMonth(product, period, to, catalogue, policy, offered);
        this.windowsUpdates = catalogue.rows().stream().map(Release::kb).collect(Collectors.toSet());
        this.cves = new CveTally(catalogue);
    }

    public MonthlyMachine add(MachineLog log) {
        return add(log, null, null);
    }

    /// @param why the engine's reason at the end of the report; null if it has none
    /// @param now its state; null if the month has ended
    public MonthlyMachine add(MachineLog log, @Nullable Exposure why, @Nullable ServerStatus now) {
        ProductMonth month = products.computeIfAbsent(log.product(), requirements);
        Instant end = Objects.requireNonNullElse(log.left(), to);
        List<MachineLog.Change> changes = log.changesBefore(period.end(), end);
        ExposureTimeline timeline =
                new ExposureTimeline(month, log.firstKb(), Objects.requireNonNullElse(log.joined(), Instant.MIN));
        changes.forEach(timeline::follow);
        OtherExposure others = OtherExposure.of(month, log.others(), period.start(), end);
        MonthlyExposure exposure = timeline.end(end, others, log.searched());
        MonthlyMissing missing = month.missing(timeline.state(), timeline.kb(), others.missing(), log.searched());
        List<String> lacking = Stream.concat(missing.windows().stream(), missing.others().stream())
                .toList();
        String before = changes.stream()
                .map(MachineLog.Change::before)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(timeline.state() == MonthlyState.PATCHED ? null : timeline.kb());
        Integer closed = cves.add(new CveTally.Updates(
                log.product(),
                before,
                timeline.kb(),
                othersClosed(log, others),
                log.left() == null ? lacking : List.of()));
        Instant done = lacking.isEmpty() && missing.outOfBand().isEmpty()
                ? Collections.max(List.of(Objects.requireNonNullElse(exposure.patchedAt(), end), others.done()))
                : end;
        Exposure cause = timeline.state() == MonthlyState.PATCHED ? null : why;
        return new MonthlyMachine(
                log.name(),
                log.cluster(),
                log.ring(),
                log.product(),
                timeline.state(),
                timeline.kb(),
                log.confirmed(),
                exposure,
                (int) log.events().stream().filter(MonthlyEvent::restart).count(),
                log.events(),
                missing,
                closed,
                IntStream.range(0, exceptions.size())
                        .filter(index -> isCause(exceptions.get(index), cause)
                                || ((exceptions.get(index).machine() != null
                                                || !exceptions
                                                        .get(index)
                                                        .since()
                                                        .isAfter(done))
                                        && covers(exceptions.get(index), log, month, others)))
                        .limit(EXCEPTIONS_PER_MACHINE_MAX)
                        .mapToObj(index -> index + 1)
                        .toList(),
                log.joined(),
                log.left(),
                log.patchGroup(),
                cause,
                now != null && now.is(ServerState.PROTECTED) == (timeline.state() == MonthlyState.PATCHED)
                        ? now
                        : null);
    }

    /// Of the machines that have been added.
    public List<MonthlyCve> cves() {
        return cves.cves();
    }

    /// Earlier versions deleted the offers of a machine that left, but kept its installations.
    private Map<String, String> othersClosed(MachineLog log, OtherExposure others) {
        Map<String, String> closed = others.closed();
        for (MonthlyEvent event : log.events()) {
            String kb = event.kb();
            if (event.kind() == MonthlyEventKind.INSTALLED && kb != null && !windowsUpdates.contains(kb)) {
                closed.put(kb, kb);
            }
        }
        others.missing().forEach(closed::remove);
        return closed;
    }

    private static boolean covers(MonthlyRecord exception, MachineLog log, ProductMonth month, OtherExposure others) {
        if (exception.machine() != null) {
            return exception.machine().equalsIgnoreCase(log.name());
        }
        return switch (exception.kind()) {
            case FLEET_PAUSED -> true;
            case HOLD ->
                !log.name().equalsIgnoreCase(exception.exceptMachine())
                        && log.held().test(exception);
            case BLOCK, GLOBAL_BLOCK, EXCLUSION ->
                month.has(exception.subject())
                        || others.gaps().stream()
                                .anyMatch(gap -> gap.update().name().equals(exception.subject()));
            case SKIP, ACCEPTED, ROLLOUT_EXPEDITED, ROLLOUT_PAUSED, ROLLOUT_STOPPED, ROLLOUT_ABORTED, ROLLOUT_UNDONE ->
                exception.concerns(log.product());
            case APPROVAL, TICKET, UPDATE_REQUESTED, RESTART_REQUESTED, UNDO_REQUESTED -> false;
        };
    }

    /// A hold on one machine can keep others waiting.
    private static boolean isCause(MonthlyRecord exception, @Nullable Exposure cause) {
        return cause != null
                && exception.kind() == MonthlyRecordKind.HOLD
                && exception.ended() == null
                && namesHold(cause.reason().words(), exception.subject());
    }

    private static boolean namesHold(Message reason, String hold) {
        if (reason.is(HoldText.HELD_BY) || reason.is(HoldText.HELD_WITHOUT_REASON)) {
            return reason.arguments().getFirst().equals(hold);
        }
        return reason.arguments().stream().anyMatch(part -> part instanceof Message inner && namesHold(inner, hold));
    }
}
