package io.hotfleet.rehearsal.companies;

import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.MonthPlan;
import io.hotfleet.rehearsal.companies.Company.Service;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/// A company's spreadsheet after `init --from` and `plan`, in a baseline month.
record CompanyMonth(Company company, List<GroupProposal> proposals, UpdatePlan plan) {
    private static final Instant SET_UP = Instant.parse("2026-10-01T12:00:00Z");
    private static final YearMonth MONTH = YearMonth.of(2026, 10);

    /// @param acceptsGroups false to decline every proposed group
    static CompanyMonth of(Company company, Set<Company.Column> columns, boolean acceptsGroups) {
        CompanySetup setup = CompanySetup.of(company.sheet(columns), SET_UP, acceptsGroups);
        UpdatePlan plan = MonthPlan.of(setup.fleet(), MONTH, 1, VendorFiles.shipped(), List.of());
        return new CompanyMonth(company, setup.proposal().proposedGroups(), plan);
    }

    long stopped(Service.Kind kind) {
        PlanJudge judge = new PlanJudge(restarts().stream()
                .map(entry -> new PlanJudge.Restart(
                        entry.name(), Objects.requireNonNull(entry.start()), Objects.requireNonNull(entry.end())))
                .toList());
        return company.services(kind).stream().filter(judge::stops).count();
    }

    /// A plan that leaves servers out would stop nothing.
    int withoutRestart() {
        return company.servers().size() - nights().size();
    }

    List<GroupProposal> added() {
        return proposals.stream().filter(GroupProposal::applies).toList();
    }

    /// The added groups whose members are not all of one true service.
    long wrong() {
        return added().stream()
                .filter(group -> company.services().stream()
                        .noneMatch(service -> service.members().containsAll(group.machines())))
                .count();
    }

    /// The farms and pairs that no added group has exactly.
    long missed() {
        return company.services(Service.Kind.FARM).stream()
                .filter(farm -> added().stream()
                        .noneMatch(group -> Set.copyOf(group.machines()).equals(Set.copyOf(farm.members()))))
                .count();
    }

    /// How many servers restart in a later night than in the other plan.
    long laterThanIn(CompanyMonth other) {
        Map<String, LocalDate> before = other.nights();
        return nights().entrySet().stream()
                .filter(night -> night.getValue().isAfter(before.getOrDefault(night.getKey(), LocalDate.MAX)))
                .count();
    }

    private Map<String, LocalDate> nights() {
        return restarts().stream()
                .collect(Collectors.toMap(
                        UpdatePlan.Entry::name,
                        entry -> Objects.requireNonNull(entry.night()),
                        (first, later) -> first));
    }

    private List<UpdatePlan.Entry> restarts() {
        return plan.timed().stream().filter(UpdatePlan.Entry::restart).toList();
    }
}
