package io.hotfleet.report.rehearsal;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.report.rehearsal.Report.Cost;
import io.hotfleet.report.rehearsal.Report.Month;
import io.hotfleet.report.rehearsal.Report.PriceChange;
import io.hotfleet.report.rehearsal.Report.Strategy;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The result of a rehearsal in a few sentences: the answer first, then everything that qualifies it. The text, HTML
/// and JSON reports and the console all show these sentences.
@NullMarked
public final class Headline {
    private final Report report;
    private final Saving saving;
    private final List<String> sentences = new ArrayList<>();

    private Headline(Report report) {
        this.report = report;
        this.saving = Saving.headline(report);
    }

    public static List<String> of(Report report, Language language) {
        return List.copyOf(language.render(() -> of(report)));
    }

    /// In the language that is being rendered.
    public static List<String> of(Report report) {
        return report.servers() == 0
                ? List.of(tr("The fleet has no servers, so there is nothing to rehearse."))
                : new Headline(report).sentences();
    }

    private List<String> sentences() {
        sentences.add(saving.forecast() ? tr("Forecast: %s", answer()) : answer());
        pastPeriod();
        priceChange();
        days();
        eligibility();
        Caveats.unknown(report.eligibility(), report.servers()).ifPresent(sentences::add);
        Caveats.assumed(report.eligibility(), report.servers()).ifPresent(sentences::add);
        otherStrategy();
        Caveats.nodesDown(report.eligibility()).ifPresent(sentences::add);
        DotNetSection.sentence(report, saving.strategy()).ifPresent(sentences::add);
        waste();
        trouble();
        missingMonths();
        forecast();
        return sentences;
    }

    private String answer() {
        String during = Words.during(report.from(), report.to());
        String price = price(saving);
        if (saving.assumesWorkList()) {
            return tr("Enrolling the fleet in hotpatching would save %s %s %s.", restarts(saving), during, price);
        }
        if (saving.restartsHigh() > 0) {
            return tr("Hotpatching saves %s %s %s.", restarts(saving), during, price);
        }
        if (Caveats.undecided(report) > 0) {
            return tr(
                    "It is unknown whether hotpatching would save restarts %s, because facts about the "
                            + "servers are missing. The work list shows how to collect them.",
                    during);
        }
        return saving.restarts() < 0
                ? tr(
                        "With the fleet as it is, hotpatching adds %s %s %s.",
                        Words.counted(-saving.restarts(), "restart"), during, price)
                : tr("With the fleet as it is, hotpatching saves no restarts %s, %s.", during, price);
    }

    private void days() {
        Report.Quantiles days = report.strategy(saving.strategy()).exposureDays();
        if (days == null) {
            return;
        }
        String figures = tr(
                "Half of the updates protect their server within %s days of the release, and the last after %s days.",
                Words.decimal(days.median()), Words.decimal(days.max()));
        sentences.add(
                report.pace() == null
                        ? figures
                        : figures + " "
                                + tr(
                                        "In the first month, the pace is set by %s.",
                                        Language.text(report.pace(), ZoneOffset.UTC)));
    }

    private static String restarts(Saving saving) {
        String restarts = Words.counted(saving.restarts(), "restart");
        return saving.restartsLow() == saving.restartsHigh()
                ? restarts
                : tr(
                        "%s (median; range %s to %s)",
                        restarts, Words.count(saving.restartsLow()), Words.count(saving.restartsHigh()));
    }

    private String price(Saving of) {
        Cost cost = report.strategy(of.strategy()).cost();
        return cost.total().signum() == 0
                ? tr("at no cost")
                : tr("at a cost of %s", Words.money(cost.currency(), cost.total()));
    }

    /// A report must not depend on the clock, so the catalogue's last month stands in for today.
    private void pastPeriod() {
        if (!saving.forecast()
                && report.catalogueEnds().values().stream().anyMatch(end -> end.compareTo(report.to()) > 0)) {
            sentences.add(
                    tr("This period is in the past. For current figures, rehearse the next twelve months (--next)."));
        }
    }

    private void priceChange() {
        PriceChange change = report.priceChange();
        if (change == null) {
            return;
        }
        String amount = Words.money(report.strategy(Words.HOTPATCH).cost().currency(), change.amount());
        String price =
                switch (change.meter()) {
                    case NONE -> tr("free");
                    case CORE_MONTH -> tr("%s per core and month", amount);
                    case SERVER_MONTH, ARC_SERVER_MONTH -> tr("%s per server and month", amount);
                };
        sentences.add(tr("The price has changed: hotpatching has been %s since %s.", price, change.since()));
    }

    private void eligibility() {
        int eligible = report.eligibility().eligible();
        int more = report.eligibility().afterFixes() - eligible;
        String counts = tr(
                "%s of %s can be hotpatched on %s-01",
                Words.count(eligible), Words.counted(report.servers(), "server"), report.from());
        if (more > 0) {
            sentences.add(tr("%s, and %s more once the work list is done.", counts, Words.count(more)));
        } else if (eligible == 0 && report.eligibility().unknown() > 0 && report.servers() > 1) {
            sentences.add(tr(
                    "None of the %s servers is known to be ready for hotpatching on %s.",
                    Words.count(report.servers()), report.from() + "-01"));
        } else {
            sentences.add(counts + ".");
        }
        if (saving.restartsHigh() > 0 && report.eligibility().unknownByGate().containsKey(Gate.BASELINE.name())) {
            sentences.add(tr("Servers whose installed update is unknown get hotpatches after the next baseline."));
        }
        if (report.workList().stream().anyMatch(item -> item.remedy().equals(Remedy.WAIT_FOR_BASELINE.name()))) {
            sentences.add(tr("Servers that are off the hotpatch track return to it with the next baseline."));
        }
    }

    /// The strategy that the first sentence is not about.
    private void otherStrategy() {
        Saving fixed = Saving.of(report, Words.AFTER_FIXES);
        if (saving.assumesWorkList()) {
            Saving asIs = Saving.of(report, Words.HOTPATCH);
            sentences.add(tr(
                    "The saving assumes that the whole work list is done, and allows for the restarts that"
                            + " this takes. Without it, hotpatching saves %s %s.",
                    restarts(asIs), price(asIs)));
        } else if (report.eligibility().afterFixes() > report.eligibility().eligible()
                && fixed.restartsHigh() > 0
                && fixed.restartsHigh() != saving.restartsHigh()) {
            sentences.add(tr(
                    "With the work list done first, hotpatching saves %s %s, net of the restarts for that " + "work.",
                    restarts(fixed), price(fixed)));
        }
    }

    private void waste() {
        Cost cost = report.strategy(saving.strategy()).cost();
        if (cost.wasted().signum() > 0) {
            sentences.add(tr(
                    "%s of the cost is wasted on days when a licensed server could not be hotpatched.",
                    Words.money(cost.currency(), cost.wasted())));
        }
    }

    private void trouble() {
        Strategy strategy = report.strategy(saving.strategy());
        if (strategy.quorumLosses() > 0) {
            sentences.add(tr("Losses of cluster quorum: %s.", Words.count(strategy.quorumLosses())));
        }
        int pools = report.poolQuorumLosses(saving.strategy());
        if (pools > 0) {
            sentences.add(tr("Losses of storage pool quorum: %s.", Words.count(pools)));
        }
        firstLoss();
        int groups = report.groupOutages(saving.strategy());
        if (groups > 0) {
            sentences.add(tr("Outages in which a group has too few machines up: %s.", Words.count(groups)));
        }
        int failed = strategy.months().stream().mapToInt(Month::failed).sum();
        int pending = strategy.months().stream().mapToInt(Month::pending).sum();
        if (failed + pending > 0) {
            sentences.add(tr(
                    "Failed installations: %s. Still pending 60 days after the period: %s.",
                    Words.count(failed), Words.count(pending)));
        }
    }

    /// Cumulative updates restart in more months, so an outage may cause a loss only with them.
    private void firstLoss() {
        report.firstLoss(saving.strategy())
                .map(loss -> tr("The first loss: %s.", Language.text(loss)))
                .or(() -> report.firstLoss(Words.CUMULATIVE)
                        .map(loss -> tr("The first loss, only without hotpatching: %s.", Language.text(loss))))
                .ifPresent(sentences::add);
    }

    /// Months without a release make every figure too small.
    private void missingMonths() {
        Set<String> simulated = report.strategies().values().stream()
                .flatMap(strategy -> strategy.months().stream())
                .map(Month::month)
                .collect(Collectors.toSet());
        YearMonth last = YearMonth.parse(report.to());
        List<String> missing = Stream.iterate(
                        YearMonth.parse(report.from()), month -> !month.isAfter(last), month -> month.plusMonths(1))
                .map(YearMonth::toString)
                .filter(month -> !simulated.contains(month))
                .toList();
        if (!missing.isEmpty()) {
            sentences.add(
                    tr("The figures exclude %s, for which the catalogue has no releases.", Words.ranges(missing)));
        }
    }

    private void forecast() {
        Report.Forecast forecast = report.strategy(saving.strategy()).forecast();
        if (forecast == null) {
            return;
        }
        sentences.add(tr(
                "The forecast covers %s, which the catalogue does not contain yet.", Words.ranges(forecast.months())));
        if (saving.restartsLow() != saving.restartsHigh()) {
            sentences.add(tr("The range covers nine of ten samples. Its upper end applies if Microsoft releases no "
                    + "unplanned baseline; the monthly tables show that case."));
        }
    }
}
