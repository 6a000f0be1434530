package io.hotfleet.console.map;

import io.hotfleet.api.FleetMap;
import io.hotfleet.api.FleetView;
import io.hotfleet.api.ProtectionTotals;
import io.hotfleet.api.RolloutView;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.rest.Page;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One page of the live fleets, summed up for the overview.
public record Estate(List<FleetMap> fleets, @Nullable String next) {

    public static Estate read(Page<FleetView> page, Maps maps) {
        return new Estate(
                page.items().stream()
                        // a fleet may be deleted between the calls
                        .flatMap(fleet -> Trouble.unlessMissing(() -> maps.map(fleet.fleet(), true)).stream())
                        .sorted(Comparator.comparing(FleetMap::simulated))
                        .toList(),
                page.next());
    }

    /// The real fleets, or the simulated ones if there are no others.
    public List<FleetMap> counted() {
        return fleets.stream()
                .filter(map -> map.simulated() == fleets.getFirst().simulated())
                .toList();
    }

    public ProtectionTotals totals() {
        return counted().stream().map(FleetMap::totals).reduce(ProtectionTotals.NONE, ProtectionTotals::plus);
    }

    public int harmed() {
        return counted().stream().mapToInt(FleetMap::harmed).sum();
    }

    /// A simulation never displaces a problem of real servers.
    public List<Need> needs() {
        Set<String> counted = counted().stream().map(FleetMap::fleet).collect(Collectors.toSet());
        return fleets.stream()
                .flatMap(map -> Need.asNeeds(map.problems(), map.fleet()).stream())
                .sorted(Comparator.comparing((Need need) -> !counted.contains(need.fleet()))
                        .thenComparingInt(
                                need -> ProblemKind.rank(need.problem().kind())))
                .toList();
    }

    /// The month whose update protects a server; null if simulated fleets are in different ones.
    public @Nullable YearMonth month() {
        List<YearMonth> months =
                counted().stream().map(FleetMap::month).distinct().toList();
        return months.size() == 1 ? months.getFirst() : null;
    }

    /// The fleets whose three answers are shown, because none of their agents has reported.
    public List<FleetMap> withoutAgents() {
        return fleets.stream().filter(AnswerParts::awaitsAgents).toList();
    }

    /// False while the answers take the place of the figures, which could only be unknown.
    public boolean hasFigures() {
        return !counted().stream().allMatch(AnswerParts::awaitsAgents);
    }

    public boolean complete() {
        return fleets.stream().allMatch(map -> map.census() != null);
    }

    public boolean hasOneFleet() {
        return counted().size() == 1;
    }

    /// Where a figure leads: to a page of the only counted fleet, or to the table that splits it up.
    public String link(String page) {
        return hasOneFleet() ? "/fleets/" + fleets.getFirst().fleet() + page : "#fleets";
    }

    /// Changes when the parts that are not polled should be loaded again.
    public int revision() {
        return counted().stream()
                .map(map -> Arrays.asList(
                        map.at().truncatedTo(ChronoUnit.HOURS),
                        map.protection(),
                        map.paused(),
                        map.freezes(),
                        map.unapproved(),
                        map.rollouts().stream().map(RolloutView::state).toList()))
                .toList()
                .hashCode();
    }
}
