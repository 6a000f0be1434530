package io.hotfleet.planner.problem;

import io.hotfleet.domain.fleet.OfferAge;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.planner.intake.NotOffered;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.policy.Offer.Dated;
import io.hotfleet.planner.selection.LiveSelector;
import io.hotfleet.planner.selection.WithoutRings;
import io.hotfleet.planner.state.LiveView;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Finds the machines whose update source does not offer their next update, before a command wastes their window.
@NullMarked
public record MissingOffers(LiveView in, LiveSelector ahead) {
    /// A WSUS server needs time to synchronise, and its administrator to approve.
    private static final long SOURCE_DELAY_MINUTES = Duration.ofDays(2).toMinutes();

    /// A machine's last complete search.
    ///
    /// @param kbs the cumulative updates and hotpatches that it found
    public record Search(int machine, long at, List<String> kbs) {}

    public static void addTo(Problems list, LiveView in, List<Search> searches) {
        if (searches.isEmpty()) {
            return;
        }
        MissingOffers rule = new MissingOffers(
                in,
                new LiveSelector(WithoutRings.selector(
                        in.selector(in.gates(in.state().rollouts().all().get())), false)));
        Map<Integer, List<Search>> byUnit = searches.stream()
                .collect(Collectors.groupingBy(search -> in.topology().unitNumberOf(search.machine())));
        for (UnitSnapshot unit : in.state()
                .load(byUnit.keySet().stream()
                        .mapToInt(number -> number)
                        .sorted()
                        .toArray())) {
            for (Search search : byUnit.getOrDefault(unit.unit().number(), List.of())) {
                rule.of(unit, search).ifPresent(problem -> list.add(search.machine(), unit.unit(), problem));
            }
        }
    }

    private Optional<Problem> of(UnitSnapshot unit, Search search) {
        Node node = unit.node(search.machine());
        Member member = unit.unit().member(search.machine());
        Mark.Deferrals deferrals = node.marks().deferrals();
        boolean isListedAsDeferred = deferrals != null && deferrals.code() == ReportCode.NOT_OFFERED;
        boolean isOutdated = search.at() <= node.marks().installedAt()
                || (unit.state().open() != null && unit.state().open().machine() == search.machine());
        if (isListedAsDeferred || isOutdated || node.marks().isReportOnly()) {
            return Optional.empty();
        }
        return ahead.select(node, member, unit.unit().ring(), in.minute())
                .filter(next -> next.doubt() == null)
                .map(next -> next.update().row())
                .filter(due -> search.at() >= due.appears() + SOURCE_DELAY_MINUTES)
                .filter(due -> search.kbs().stream()
                        .noneMatch(kb -> explains(kb, due, member)
                                && !OfferAge.predates(kb, node.kb(), in.plan().catalogue(), member.product())))
                .map(due -> problem(due, search, member).on(member.name(), 0));
    }

    /// A KB that the catalogue lacks may be a successor too.
    private boolean explains(String offered, Dated due, Member member) {
        Dated row = in.plan().row(member.product(), offered);
        return row == null
                ? in.plan().catalogue().releasesAndPreviews(member.product()).stream()
                        .noneMatch(release -> release.kb().equals(offered))
                : row.equals(due) || NotOffered.supersedes(row, due);
    }

    private Problem problem(Dated due, Search search, Member member) {
        String kb = due.release().kb();
        Optional<String> cumulative = search.kbs().stream()
                .filter(offered -> due.release().patchesInMemory() && in.plan().isCumulative(member.product(), offered))
                .findFirst();
        Message cause = cumulative
                .map(offered -> ProblemText.CAUSE_HOTPATCH_NOT_OFFERED.of(kb, offered))
                .orElse(ProblemText.CAUSE_NOT_OFFERED.of(kb));
        return cumulative.isPresent()
                ? Problem.of(ProblemKind.NOT_READY, "ENROLMENT_" + kb, cause, ProblemText.DO_CHECK_ENROLMENT.of())
                : Problem.of(ProblemKind.NOT_READY, "NOT_OFFERED_" + kb, cause, ProblemText.DO_OFFER_AT_SOURCE.of());
    }
}
