package io.hotfleet.report.monthly;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.message.ApplicationOutageText;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.PageText;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.message.StatusText;
import io.hotfleet.report.monthly.MonthlyDocument.Names;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyCve;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMachine;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyOutage;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecord;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecordKind;
import io.hotfleet.report.section.ApplicationOutageTable;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.Section.Column;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One table of a monthly report. A cell is a text, a number, [Names] or an [Instant], which each format writes in its
/// own way.
@NullMarked
record MonthlyTable(String id, String title, List<Column> columns, List<List<Object>> rows) {
    private static final int NAMES_MAX = 20;
    private static final int REASONS_MAX = 3;
    private static final Comparator<MonthlyMachine> WORST_FIRST = Comparator.comparing(
                    (MonthlyMachine one) -> one.left() != null)
            .thenComparing(MonthlyMachine::state)
            .thenComparing(one -> one.missing().others().isEmpty()
                    && !Boolean.TRUE.equals(one.exposure().late()));

    /// The console shows a server's state as on its other pages. Downloads only say whether it was patched.
    enum Reader {
        CONSOLE,
        AUDITOR
    }

    /// The servers that were not patched at the end, with one row for each cause.
    static MonthlyTable unprotected(List<MonthlyMachine> machines, ZoneId zone) {
        return unprotected(machines, tr("Cause"), MonthlyTable::label, MonthlyTable::label, one -> cause(one)
                .reason()
                .words()
                .text(Language.locale(), zone));
    }

    /// The same for the console, with the states and first causes of its other pages.
    static MonthlyTable unprotectedByState(List<MonthlyMachine> machines, ZoneId zone) {
        return unprotected(
                machines,
                tr("Result"),
                one -> row(
                        stateOf(one),
                        one.standing() == null ? label(one) : one.standing().cause()),
                MonthlyTable::stateOf,
                one -> firstCause(one).text(Language.locale(), zone));
    }

    private static Message firstCause(MonthlyMachine machine) {
        FleetProblem.Text reason = machine.shownStatus().reason();
        if (reason == null) {
            return machine.standing() == null ? ExposureText.WHY_NOT_RECORDED.of() : Message.verbatim("");
        }
        return PageText.withoutOptions(reason.words());
    }

    private static MonthlyTable unprotected(
            List<MonthlyMachine> machines,
            String heading,
            Function<MonthlyMachine, Object> kind,
            Function<MonthlyMachine, String> label,
            Function<MonthlyMachine, String> reason) {
        Map<Object, List<MonthlyMachine>> byCause = machines.stream()
                .filter(one -> one.left() == null && one.state() != MonthlyReport.MonthlyState.PATCHED)
                .collect(Collectors.groupingBy(kind, LinkedHashMap::new, Collectors.toList()));
        return new MonthlyTable(
                "unprotected",
                tr("Unprotected servers"),
                List.of(
                        Column.wrapped(heading),
                        Column.number(tr("Servers")),
                        Column.wrapped(tr("Which")),
                        Column.wrapped(tr("Reason"))),
                byCause.values().stream()
                        .sorted(Comparator.comparingInt(same -> -same.size()))
                        .map(same -> row(
                                label.apply(same.getFirst()),
                                same.size(),
                                new Names(
                                        same.stream()
                                                .limit(NAMES_MAX)
                                                .map(MonthlyMachine::name)
                                                .toList(),
                                        same.size() > NAMES_MAX),
                                firstReasons(same.stream().map(reason))))
                        .toList());
    }

    private static Exposure cause(MonthlyMachine machine) {
        return Objects.requireNonNullElseGet(
                machine.cause(),
                () -> Exposure.ExposureCause.NOT_RECORDED.because(ExposureText.WHY_NOT_RECORDED.of(), null));
    }

    private static String label(MonthlyMachine machine) {
        return cause(machine).label().words().text(Language.locale(), ZoneOffset.UTC);
    }

    private static String firstReasons(Stream<String> reasons) {
        List<String> all = reasons.distinct().toList();
        return String.join("; ", all.subList(0, Math.min(REASONS_MAX, all.size())))
                + (all.size() > REASONS_MAX ? "; …" : "");
    }

    /// A server that was removed from the fleet has no page.
    private static Object serverCell(MonthlyMachine machine) {
        return machine.left() == null ? new Names(List.of(machine.name()), false) : machine.name();
    }

    static MonthlyTable approvals(MonthlyReport report) {
        return new MonthlyTable(
                "approvals",
                tr("Approvals and tickets"),
                List.of(
                        Column.wrapped(tr("Rollout")),
                        Column.text(tr("Kind")),
                        Column.wrapped(tr("Reference")),
                        Column.wrapped(tr("By")),
                        Column.wrapped(tr("Time")),
                        Column.wrapped(tr("Withdrawn or replaced"))),
                report.approvals().stream()
                        .map(one -> row(one.subject(), kind(one), one.text(), by(one), one.since(), one.ended()))
                        .toList());
    }

    static MonthlyTable outages(MonthlyReport report) {
        return new MonthlyTable(
                "outages",
                ApplicationOutageTable.title(),
                List.of(
                        Column.text(Language.text(ApplicationOutageText.APP_OUTAGES_APPLICATION.of())),
                        Column.wrapped(tr("Began")),
                        Column.number(tr("Minutes, at least")),
                        Column.wrapped(tr("Ended by")),
                        Column.wrapped(Language.text(ApplicationOutageText.APP_OUTAGES_CAUSES.of())),
                        Column.wrapped(Language.text(ApplicationOutageText.APP_OUTAGES_INTERRUPTED.of()))),
                report.outages().stream()
                        .sorted(Comparator.comparing(MonthlyOutage::application, String.CASE_INSENSITIVE_ORDER))
                        .map(one -> row(
                                one.application(),
                                one.from(),
                                Duration.between(one.from(), one.to()).toMinutes(),
                                orUnknown(one.confirmed()),
                                firstNames(one.causes()),
                                firstNames(one.interrupted())))
                        .toList());
    }

    private static Names firstNames(List<String> all) {
        return new Names(all.stream().limit(NAMES_MAX).toList(), all.size() > NAMES_MAX);
    }

    static MonthlyTable exceptions(MonthlyReport report) {
        return new MonthlyTable(
                "exceptions",
                tr("Exceptions"),
                List.of(
                        Column.number(tr("No.")),
                        Column.wrapped(tr("Exception")),
                        Column.wrapped(tr("By")),
                        Column.wrapped(tr("Reason")),
                        Column.wrapped(tr("Began")),
                        Column.wrapped(tr("Planned end")),
                        Column.wrapped(tr("Ended"))),
                IntStream.range(0, report.exceptions().size())
                        .mapToObj(index -> {
                            MonthlyRecord one = report.exceptions().get(index);
                            return row(
                                    index + 1,
                                    name(one),
                                    by(one),
                                    whatHappened(one),
                                    one.since(),
                                    one.until() == null ? tr("open-ended") : one.until(),
                                    one.ended() == null ? tr("still in effect") : one.ended());
                        })
                        .toList());
    }

    /// A record keeps a rollout's reason as the API gave it at the time: in the present tense, and with advice.
    private static @Nullable String whatHappened(MonthlyRecord one) {
        if (one.text() == null) {
            return null;
        }
        String text = translated(one.text(), one.message());
        boolean quotesRollout = one.kind() == MonthlyRecordKind.ROLLOUT_STOPPED
                || (one.kind() == MonthlyRecordKind.ACCEPTED && one.machine() == null);
        if (!quotesRollout) {
            return text;
        }
        return text.replace(RolloutReason.RESUME_TO_CONTINUE.of("").toString(), "")
                .replace(RolloutReason.ACCEPT_TO_CONTINUE.of("").toString(), "")
                .replace("the update is held back", "the update had been held back");
    }

    /// What an operator has written stays as it is. It can precede the message.
    private static String translated(String text, @Nullable Message message) {
        if (message == null || !text.endsWith(message.toString())) {
            return HoldText.remark(text).text(Language.locale(), ZoneOffset.UTC);
        }
        return text.substring(0, text.length() - message.toString().length())
                + message.text(Language.locale(), ZoneOffset.UTC);
    }

    private static String stateOf(MonthlyMachine machine) {
        ServerStatus status = machine.shownStatus();
        Message state = ServerState.label(status.state());
        return (status.harm() == null ? state : StatusText.STATE_WITH_HARM.of(state))
                .text(Language.locale(), ZoneOffset.UTC);
    }

    private static String resultOf(MonthlyMachine machine) {
        return switch (machine.state()) {
            case PATCHED -> machine.missing().others().isEmpty() ? tr("patched") : tr("partly patched");
            case MISSING -> tr("not patched");
            case UNKNOWN -> tr("unknown");
        };
    }

    static MonthlyTable servers(MonthlyReport report, List<MonthlyMachine> machines, Reader reader) {
        // Where every server is new, saying so of each would bury the other notes.
        boolean firstMonth = report.machines().stream().allMatch(one -> one.joined() != null);
        return new MonthlyTable(
                "servers",
                tr("Servers"),
                List.of(
                        Column.text(tr("Server")),
                        new Column(tr("Ring"), Section.Align.LEFT, true),
                        Column.text(tr("Result")),
                        Column.text(tr("Last update")),
                        Column.wrapped(tr("Patched since")),
                        Column.number(tr("Days exposed")),
                        Column.number(tr("Days, other updates")),
                        Column.number(tr("Restarts")),
                        Column.pageNumber(tr("CVEs closed")),
                        Column.wrapped(tr("Still missing")),
                        Column.wrapped(tr("Notes"))),
                machines.stream()
                        .sorted(WORST_FIRST)
                        .map(one -> row(
                                serverCell(one),
                                TableFindings.label(one.patchGroup(), one.ring()),
                                reader == Reader.CONSOLE ? stateOf(one) : resultOf(one),
                                one.kb(),
                                one.exposure().patchedAt(),
                                orUnknown(one.exposure().days()),
                                orUnknown(one.exposure().otherDays()),
                                one.restarts(),
                                orUnknown(one.cvesClosed()),
                                MissingUpdates.of(one, report).inWords(),
                                notes(one, report.month(), firstMonth, reader == Reader.AUDITOR)))
                        .toList());
    }

    /// @param all false to omit the installation that the table of servers already shows
    static MonthlyTable events(List<MonthlyMachine> machines, boolean all) {
        return new MonthlyTable(
                "events",
                all ? tr("Events") : tr("Other events"),
                List.of(
                        Column.text(tr("Server")),
                        Column.text(tr("Time")),
                        Column.text(tr("Event")),
                        Column.text(tr("Update")),
                        Column.text(tr("Restart")),
                        Column.text(tr("Ordered by Hotfleet"))),
                machines.stream()
                        .flatMap(one -> one.events().stream()
                                .filter(event -> all
                                        || !event.at().equals(one.exposure().patchedAt())
                                        || !Objects.equals(event.kb(), one.kb()))
                                .map(event -> row(
                                        serverCell(one),
                                        event.at(),
                                        switch (event.kind()) {
                                            case INSTALLED -> tr("installed");
                                            case REMOVED -> tr("uninstalled");
                                            case FAILED -> tr("failed");
                                            case FOUND -> tr("found on the server");
                                            case RESTARTED -> tr("restarted");
                                            case STOP_ERROR -> tr("crashed (stop error)");
                                            case POWER_LOSS -> tr("lost power");
                                        },
                                        event.kb(),
                                        yesNo(event.restart()),
                                        yesNo(event.commanded()))))
                        .toList());
    }

    static MonthlyTable cves(List<MonthlyCve> cves) {
        return cves(cves.stream().map(List::of));
    }

    /// A month has over a hundred CVEs, so a page puts those with the same figures into one row.
    static MonthlyTable groupedCves(List<MonthlyCve> cves) {
        return cves(cves.stream()
                .collect(Collectors.groupingBy(
                        one -> row(one.exploited(), one.closedBy(), one.closed(), one.open()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream());
    }

    private static MonthlyTable cves(Stream<List<MonthlyCve>> groups) {
        return new MonthlyTable(
                "cves",
                "CVEs",
                List.of(
                        Column.wrapped("CVE"),
                        Column.text(tr("Exploited (CISA)")),
                        Column.wrapped(tr("Fix contained in")),
                        Column.number(tr("Closed on servers")),
                        Column.number(tr("Known open on servers"))),
                groups.sorted(Comparator.comparing(
                                group -> !Boolean.TRUE.equals(group.getFirst().exploited())))
                        .map(group -> {
                            MonthlyCve first = group.getFirst();
                            return row(
                                    group.stream().map(MonthlyCve::cve).collect(Collectors.joining(", ")),
                                    first.exploited() == null ? tr("unknown") : yesNo(first.exploited()),
                                    String.join(", ", first.closedBy()),
                                    first.closed(),
                                    first.open());
                        })
                        .toList());
    }

    /// Such as `Hold: year-end (role sql)`.
    static String name(MonthlyRecord one) {
        String scope = Stream.of(
                        one.ring() == null ? null : tr("ring %s", one.ring()),
                        one.cluster(),
                        one.role() == null ? null : tr("role %s", one.role()),
                        one.application() == null ? null : tr("application %s", one.application()),
                        one.machine(),
                        one.exceptMachine() == null ? null : tr("except %s", one.exceptMachine()))
                .filter(Objects::nonNull)
                .collect(Collectors.joining(", "));
        return kind(one)
                + (one.subject().isEmpty() ? "" : ": " + one.subject())
                + (scope.isEmpty() ? "" : " (" + scope + ")");
    }

    static String by(MonthlyRecord one) {
        if (one.by() != null) {
            return one.by().isEmpty() ? tr("unknown") : one.by();
        }
        if (one.kind() == MonthlyRecordKind.EXCLUSION) {
            return tr("the fleet's policy");
        }
        return "Hotfleet";
    }

    private static String kind(MonthlyRecord one) {
        return switch (one.kind()) {
            case APPROVAL -> tr("Approval");
            case TICKET -> tr("Ticket");
            case HOLD -> tr("Hold");
            case FLEET_PAUSED -> tr("Fleet paused");
            case BLOCK -> tr("Update blocked");
            case GLOBAL_BLOCK -> tr("Update blocked in all fleets");
            case EXCLUSION -> tr("Update excluded");
            case SKIP -> tr("Server skipped");
            case ACCEPTED -> one.machine() == null ? tr("Held rollout resumed") : tr("Server accepted");
            case ROLLOUT_EXPEDITED -> tr("Rollout expedited");
            case ROLLOUT_PAUSED -> tr("Rollout paused");
            case ROLLOUT_STOPPED -> tr("Rollout stopped");
            case ROLLOUT_ABORTED -> tr("Rollout aborted");
            case ROLLOUT_UNDONE -> tr("Rollout undone");
            case UPDATE_REQUESTED -> tr("Immediate update requested");
            case RESTART_REQUESTED -> tr("Immediate restart requested");
            case UNDO_REQUESTED -> tr("Immediate undo requested");
        };
    }

    private static String notes(MonthlyMachine one, YearMonth month, boolean firstMonth, boolean namesCause) {
        YearMonth since = one.missing().since();
        Long lapse = one.exposure().lapseMinutes();
        return Stream.of(
                        one.cause() == null || !namesCause ? null : label(one),
                        Boolean.TRUE.equals(one.exposure().late())
                                ? tr(
                                        "deadline missed for %s",
                                        String.join(", ", one.exposure().overdue()))
                                : null,
                        one.exposure().late() == null && one.exposure().due() != null
                                ? tr("deadline may have been missed")
                                : null,
                        lapse == null
                                ? null
                                : tr("a removal left it without an earlier update for %s min", Words.count(lapse)),
                        since != null && since.isBefore(month)
                                ? tr("behind since %s", Words.period(since.toString(), since.toString()))
                                : null,
                        one.exposure().atMost() ? tr("may have been exposed for fewer days") : null,
                        one.confirmed() ? null : tr("never reported"),
                        one.confirmed() && !one.missing().searched() && one.left() == null
                                ? tr("other updates unknown")
                                : null,
                        one.joined() == null || firstMonth ? null : tr("registered during the month"),
                        one.left() == null ? null : tr("removed from the fleet"),
                        one.exceptions().isEmpty()
                                ? null
                                : tr(
                                        "exception %s",
                                        one.exceptions().stream()
                                                .map(String::valueOf)
                                                .collect(Collectors.joining(", "))))
                .filter(Objects::nonNull)
                .collect(Collectors.joining("; "));
    }

    private static Object orUnknown(@Nullable Object value) {
        return value == null ? tr("unknown") : value;
    }

    private static String yesNo(boolean yes) {
        return yes ? tr("yes") : tr("no");
    }

    private static List<Object> row(@Nullable Object... cells) {
        return Arrays.stream(cells).map(cell -> cell == null ? "" : cell).toList();
    }
}
