package io.hotfleet.report;

import static io.hotfleet.report.Language.tr;

import io.hotfleet.report.Report.Eligibility;
import io.hotfleet.report.Report.Strategy;
import io.hotfleet.report.Report.WorkItem;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a report comes down to, in a few sentences: the unknown first, then the answer, then what spoils it.
final class Verdict {
    private static final int NODES_MAX = 5;

    private Verdict() {}

    static List<String> of(Report report) {
        if (report.servers() == 0) {
            return List.of(tr("The fleet has no servers: there is nothing to rehearse."));
        }
        List<String> sentences = new ArrayList<>();
        unknown(sentences, report.eligibility(), report.servers());
        sentences.add(eligible(report.eligibility(), report.servers(), tr("on %s-01", report.from())) + more(report)
                + "; " + saved(report.saved().restarts(), report) + ", " + price(report, Words.HOTPATCH) + ".");
        down(sentences, report.eligibility());
        worth(sentences, report);
        Strategy hotpatch = report.strategies().get(Words.HOTPATCH);
        if (hotpatch.cost().wasted().signum() > 0) {
            sentences.add(tr(
                    "%s of the cost is wasted: it pays for days on which another gate kept the server from "
                            + "hotpatching.",
                    Words.money(hotpatch.cost().currency(), hotpatch.cost().wasted())));
        }
        trouble(sentences, hotpatch);
        gaps(sentences, report);
        CatalogueEnd.sentence(report.catalogueEnds(), report.to()).ifPresent(sentences::add);
        return sentences;
    }

    static List<String> of(CheckReport report) {
        if (report.servers() == 0) {
            return List.of(tr("The fleet has no servers: there is nothing to check."));
        }
        List<String> sentences = new ArrayList<>();
        unknown(sentences, report.eligibility(), report.servers());
        String day =
                tr("on %s", report.at().substring(0, Math.min(10, report.at().length())));
        sentences.add(eligible(report.eligibility(), report.servers(), day) + more(report) + ".");
        if (!report.leftOut().isEmpty()) {
            sentences.add(tr(
                    "Not counted: %s more, named in the files and left out; the warnings tell why.",
                    Words.count(report.leftOut().size())));
        }
        down(sentences, report.eligibility());
        CatalogueEnd.sentence(
                        report.catalogueEnds(),
                        report.at().substring(0, Math.min(7, report.at().length())))
                .ifPresent(sentences::add);
        return sentences;
    }

    /// Restarts saved against CUMULATIVE once the work list is done.
    static int savedAfterFixes(Report report) {
        return report.strategies().get(Words.CUMULATIVE).restarts()
                - report.strategies().get(Words.AFTER_FIXES).restarts();
    }

    private static void unknown(List<String> sentences, Eligibility eligibility, int servers) {
        if (eligibility.unknown() > 0) {
            sentences.add(tr(
                    "Unknown: %s of %s (%s). Their files do not tell what a gate asks for, so they count as "
                            + "not able to hotpatch.",
                    Words.count(eligibility.unknown()),
                    Words.counted(servers, "server"),
                    Words.percent(eligibility.unknown(), servers)));
        }
    }

    /// Months in which nothing was played make every figure too small.
    private static void gaps(List<String> sentences, Report report) {
        Set<String> played = report.strategies().values().stream()
                .flatMap(strategy -> strategy.months().stream())
                .map(Report.Month::month)
                .collect(Collectors.toSet());
        YearMonth last = YearMonth.parse(report.to());
        List<String> gaps = Stream.iterate(
                        YearMonth.parse(report.from()), month -> !month.isAfter(last), month -> month.plusMonths(1))
                .map(YearMonth::toString)
                .filter(month -> !played.contains(month))
                .toList();
        if (!gaps.isEmpty()) {
            sentences.add(tr("Not counted: %s, for which the catalogue has no release.", Words.ranges(gaps)));
        }
    }

    private static void down(List<String> sentences, Eligibility eligibility) {
        List<String> nodes = eligibility.nodesDown();
        if (!nodes.isEmpty()) {
            sentences.add(tr(
                    "%s of clusters %s down (%s%s): what is down takes no update and no role, and no other "
                            + "node of its cluster should restart before it is up.",
                    Words.counted(nodes.size(), "node"),
                    (nodes.size() == 1 ? tr("is") : tr("are")),
                    String.join(", ", nodes.subList(0, Math.min(nodes.size(), NODES_MAX))),
                    (nodes.size() > NODES_MAX ? ", …" : "")));
        }
    }

    private static String eligible(Eligibility eligibility, int servers, String when) {
        String able;
        if (eligibility.eligible() == servers) {
            able = servers == 1 ? tr("The only server can") : tr("All %s servers can", Words.count(servers));
        } else if (eligibility.eligible() == 0) {
            able = servers == 1 ? tr("The only server cannot") : tr("None of %s servers can", Words.count(servers));
        } else {
            able = tr("%s of %s servers can", Words.count(eligibility.eligible()), Words.count(servers));
        }
        return tr("%s hotpatch %s", able, when);
    }

    /// A rehearsal has counted the restarts that the fixes need.
    private static String more(Report report) {
        int more = gained(report.eligibility());
        int restarts = report.strategies().get(Words.AFTER_FIXES).fixRestarts();
        if (restarts == 0 || restarts >= more) {
            return more(more, report.servers(), restarts > 0, restartless(report.servers(), report.workList()));
        }
        return more(more, report.servers(), false, tr("%s of them with a restart", Words.count(restarts)));
    }

    /// A check only knows which remedies restart, not which machines need several.
    private static String more(CheckReport report) {
        List<WorkItem> work = report.workList();
        boolean any = work.stream().anyMatch(WorkItem::restart);
        return more(
                gained(report.eligibility()),
                report.servers(),
                work.stream().allMatch(WorkItem::restart),
                any ? tr("%swith a restart", some(report.servers())) : restartless(report.servers(), work));
    }

    /// @param each whether each of them needs one restart, and no more is to be said
    private static String more(int more, int servers, boolean each, String how) {
        if (more == 0) {
            return "";
        }
        String who = servers == 1 ? tr(", but can after ") : tr(", %s more after ", Words.count(more));
        return who
                + (each
                        ? (servers == 1 ? tr("one restart") : tr("one restart each"))
                        : tr("the work listed below, %s", how));
    }

    /// What needs no restart of its own may still wait for that of a baseline.
    private static String restartless(int servers, List<WorkItem> work) {
        return work.stream().anyMatch(item -> item.remedy().equals(FleetSections.WAIT_FOR_BASELINE))
                ? tr("%swith the restart of the next baseline", some(servers))
                : tr("without a restart");
    }

    private static String some(int servers) {
        return servers == 1 ? "" : tr("some of them ");
    }

    private static int gained(Eligibility eligibility) {
        return eligibility.afterFixes() - eligibility.eligible();
    }

    private static String saved(int restarts, Report report) {
        String during = Words.during(report.from(), report.to());
        if (restarts == 0) {
            return tr("not one restart fewer %s", during);
        }
        int amount = Math.abs(restarts);
        String noun = amount == 1 ? tr("restart") : tr("restarts");
        return restarts > 0
                ? tr("%s fewer %s %s", Words.count(amount), noun, during)
                : tr("%s more %s %s", Words.count(amount), noun, during);
    }

    private static String price(Report report, String strategy) {
        Report.Cost cost = report.strategies().get(strategy).cost();
        return cost.total().signum() == 0 ? tr("at no cost") : tr("for %s", Words.money(cost.currency(), cost.total()));
    }

    private static void worth(List<String> sentences, Report report) {
        boolean nobody = report.eligibility().eligible() == 0;
        int afterFixes = savedAfterFixes(report);
        // servers that no gate lets through at the start may still come back with the period's first baseline
        int unknown = report.eligibility().unknown();
        if (report.saved().restarts() <= 0 && unknown > 0) {
            sentences.add(tr(
                    "Nobody can tell yet whether hotpatching is worth it: the %s may pass all gates. The work"
                            + " list says how to read what is missing.",
                    Words.counted(unknown, "unknown server")));
        } else if (report.saved().restarts() <= 0) {
            BigDecimal spent = report.saved().cost().negate();
            sentences.add(tr(
                    "As the fleet stands, hotpatching is not worth it: %s%s",
                    (nobody ? tr("no server passes all gates") : tr("it saves no restart")),
                    (spent.signum() > 0 ? tr(", and it costs money.") : ".")));
        }
        if (gained(report.eligibility()) > 0 && afterFixes > 0) {
            sentences.add(tr(
                    "With the work list done first: %s fewer %s, those for the fixes counted, %s.",
                    Words.count(afterFixes),
                    (afterFixes == 1 ? tr("restart") : tr("restarts")),
                    price(report, Words.AFTER_FIXES)));
        }
    }

    private static void trouble(List<String> sentences, Strategy hotpatch) {
        if (hotpatch.quorumLosses() > 0) {
            sentences.add(tr(
                    "Clusters lose their quorum %s while hotpatching.",
                    Words.counted(hotpatch.quorumLosses(), "time")));
        }
        int failed = sum(hotpatch, Report.Month::failed);
        int pending = sum(hotpatch, Report.Month::pending);
        if (failed + pending > 0) {
            sentences.add(tr(
                    "%s failed, %s are still open 60 days after the period.",
                    Words.counted(failed, "installation"), Words.count(pending)));
        }
        if (hotpatch.forecast() != null) {
            sentences.add(tr(
                    "Part of this is a forecast: the catalogue does not know %s.",
                    Words.ranges(hotpatch.forecast().months())));
        }
    }

    private static int sum(Strategy strategy, ToIntFunction<Report.Month> figure) {
        return strategy.months().stream().mapToInt(figure).sum();
    }
}
