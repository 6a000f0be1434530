package io.hotfleet.report.monthly;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.message.TimeText;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyCve;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyEvent;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMachine;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyState;
import io.hotfleet.report.rehearsal.FirstPage.Tile;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The sentences and figures that begin a monthly report. Servers that were removed count only for restarts and CVEs.
@NullMarked
record MonthlySummary(MonthlyReport report, ZoneId zone) {
    String title() {
        return tr(
                "Patch report for %s, %s",
                report.fleet(),
                Words.period(report.month().toString(), report.month().toString()));
    }

    List<String> verdict() {
        List<String> sentences = new ArrayList<>();
        sentences.add(tr(
                "Servers with the month's Windows security update: %s of %s. Without it: %s. Unknown: %s.",
                Words.count(count(one -> one.state() == MonthlyState.PATCHED)),
                Words.count(present().count()),
                Words.count(count(one -> one.state() == MonthlyState.MISSING)),
                Words.count(count(one -> one.state() == MonthlyState.UNKNOWN))));
        if (!report.leftOut().isEmpty()) {
            sentences.add(tr(
                    "Servers that the fleet's tables list but that are not in the fleet: %s. These figures omit them, and their state is unknown: %s.",
                    Words.count(report.leftOut().size()), Words.names(report.leftOut(), 10)));
        }
        sentences.add(tr("The report covers %s to %s.", time(report.from()), time(report.to())) + " "
                + (report.closed()
                        ? tr("It is final.")
                        : tr(
                                "It is provisional, and becomes final after %s once the catalogue contains the month.",
                                time(report.closesAt()))));
        if (report.simulated()) {
            sentences.add(tr("The servers of this fleet are simulated."));
        }
        note(
                sentences,
                tr("Servers that had a stop error"),
                one -> had(one, MonthlyReport.MonthlyEventKind.STOP_ERROR));
        note(
                sentences,
                tr("Servers from which an update was removed"),
                one -> had(one, MonthlyReport.MonthlyEventKind.REMOVED));
        note(
                sentences,
                tr("Servers that missed the deadline"),
                one -> Boolean.TRUE.equals(one.exposure().late()));
        note(
                sentences,
                tr("Servers that may have missed the deadline"),
                one -> one.exposure().late() == null && one.exposure().due() != null);
        note(
                sentences,
                tr("Servers that lost an earlier update through a removal"),
                one -> one.exposure().lapseMinutes() != null);
        note(sentences, tr("Servers that lack other security updates"), one -> !one.missing()
                .others()
                .isEmpty());
        note(sentences, tr("Servers that reported no search for other updates"), one -> !one.missing()
                .searched());
        note(
                sentences,
                tr("Servers whose update is known only from the inventory"),
                one -> !one.confirmed() && one.kb() != null);
        note(
                sentences,
                tr("Servers whose CVEs are unknown, because their update is unknown or its CVEs were not imported"),
                one -> one.cvesClosed() == null);
        if (report.closed() && count(one -> one.cvesClosed() == null) > 0) {
            sentences.add(tr("A final report does not change, so CVEs that are imported later are not added."));
        }
        note(
                sentences,
                tr("Servers whose open CVEs are not counted, because the catalogue lacks their update"),
                one -> one.state() == MonthlyState.MISSING
                        && one.missing().windows().isEmpty());
        note(
                sentences,
                tr("Servers whose days exposed are those of another security update, because it took longer"),
                one -> one.exposure().days() != null
                        && one.exposure().otherDays() != null
                        && one.exposure().otherDays() > one.exposure().days());
        if (report.recordedSince() != null) {
            sentences.add(tr(
                    "Approvers, exceptions and dates of registration are incomplete before the upgrade of %s.",
                    time(report.recordedSince())));
        }
        if (report.exceptionsOmitted() > 0) {
            sentences.add(tr("Exceptions beyond the limit of the list: %s.", Words.count(report.exceptionsOmitted())));
        }
        return sentences;
    }

    List<Tile> tiles() {
        List<Double> days = present()
                .map(MonthlyMachine::exposure)
                .flatMap(one -> Stream.ofNullable(one.days())
                        .map(windows -> Math.max(windows, Objects.requireNonNullElse(one.otherDays(), 0.0))))
                .sorted()
                .toList();
        List<MonthlyEvent> restarts = report.machines().stream()
                .flatMap(one -> one.events().stream())
                .filter(MonthlyEvent::restart)
                .toList();
        List<MonthlyCve> closed = report.cves().stream()
                .filter(cve -> cve.closed() > 0 && cve.open() == 0)
                .toList();
        boolean unknown =
                report.cves().stream().noneMatch(cve -> cve.closed() > 0) && count(one -> one.cvesClosed() == null) > 0;
        long servers = present().count();
        long patched = count(one -> one.state() == MonthlyState.PATCHED);
        return List.of(
                new Tile(
                        tr("Servers protected"),
                        servers == count(one -> one.state() == MonthlyState.UNKNOWN)
                                ? tr("unknown")
                                : Words.percent(patched, servers),
                        tr("%s of %s", Words.count(patched), Words.count(servers))),
                new Tile(
                        tr("Days exposed, median"),
                        days.isEmpty() ? tr("unknown") : text(median(days)),
                        days.isEmpty() ? "" : tr("longest: %s", text(days.getLast()))),
                new Tile(
                        tr("Restarts"),
                        Words.count(restarts.size()),
                        tr(
                                "ordered by Hotfleet: %s",
                                Words.count(restarts.stream()
                                        .filter(MonthlyEvent::commanded)
                                        .count()))),
                new Tile(
                        tr("Restarts saved"),
                        report.restartsSaved() == null ? tr("unknown") : Words.count(report.restartsSaved()),
                        ""),
                new Tile(tr("CVEs closed"), unknown ? tr("unknown") : Words.count(closed.size()), aboutCves(unknown)),
                new Tile(
                        tr("Exceptions"),
                        Words.count((long) report.exceptions().size() + report.exceptionsOmitted()),
                        tr(
                                "in effect at the end: %s",
                                Words.count(report.exceptions().stream()
                                        .filter(one -> one.ended() == null)
                                        .count()))));
    }

    private String aboutCves(boolean unknown) {
        if (report.cves().isEmpty()) {
            return unknown ? tr("CVEs not imported, or updates unknown") : "";
        }
        return tr(
                "open on some servers: %s",
                Words.count(report.cves().stream().filter(cve -> cve.open() > 0).count()));
    }

    private static boolean had(MonthlyMachine machine, MonthlyReport.MonthlyEventKind kind) {
        return machine.events().stream().anyMatch(event -> event.kind() == kind);
    }

    private static double median(List<Double> sorted) {
        return Math.round((sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) * 5) / 10.0;
    }

    /// A cell of a [MonthlyTable].
    String text(Object cell) {
        return switch (cell) {
            case Instant at -> time(at);
            case Double days -> Words.decimal(BigDecimal.valueOf(days));
            case Integer number -> Words.count(number);
            case MonthlyDocument.Names names -> names.text();
            default -> cell.toString();
        };
    }

    private String time(Instant at) {
        return TimeText.of(at, Language.locale(), zone);
    }

    private void note(List<String> sentences, String label, Predicate<MonthlyMachine> which) {
        if (count(which) > 0) {
            sentences.add(label + ": " + Words.count(count(which)) + ".");
        }
    }

    private long count(Predicate<MonthlyMachine> which) {
        return present().filter(which).count();
    }

    private Stream<MonthlyMachine> present() {
        return report.machines().stream().filter(one -> one.left() == null);
    }
}
