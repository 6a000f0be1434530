package io.hotfleet.rehearsal.companies;

import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.MonthPlan;
import io.hotfleet.rehearsal.companies.Company.Service;
import io.hotfleet.rehearsal.setup.FleetSetup;
import io.hotfleet.rehearsal.setup.GroupOrder;
import io.hotfleet.rehearsal.setup.ServiceAnswers;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A company's spreadsheet after `init --from` and `plan`, in a baseline month.
record CompanyMonth(Company company, List<GroupProposal> proposals, UpdatePlan plan) {
    private static final Instant SET_UP = Instant.parse("2026-10-01T12:00:00Z");
    private static final YearMonth MONTH = YearMonth.of(2026, 10);

    /// @param acceptsGroups whether the proposed groups are accepted, as the answers about columns always are
    static CompanyMonth of(Company company, Set<Company.Column> columns, boolean acceptsGroups) {
        VendorData vendor = VendorFiles.shipped();
        Source sheet = source("servers.csv", company.sheet(columns));
        SetupProposal proposal = new FleetSetup(
                        "company",
                        "Europe/Berlin",
                        List.of(),
                        GroupOrder.SUGGESTED,
                        null,
                        null,
                        false,
                        HotpatchAnswer.YES,
                        null,
                        new ServiceAnswers(List.of(), List.of(), acceptsGroups))
                .propose(
                        List.of(sheet),
                        new FleetSetup.Context(vendor, SET_UP, name -> Optional.empty()),
                        question -> true);
        Source file = source("fleet.yaml", Objects.requireNonNull(proposal.fleetFile(), proposal.problem()));
        Fleet fleet = FleetReader.read(List.of(file, sheet), true, vendor.images());
        return new CompanyMonth(company, proposal.proposedGroups(), MonthPlan.of(fleet, MONTH, 1, vendor, List.of()));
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
        return proposals.stream().filter(GroupProposal::wasAccepted).toList();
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

    private static Source source(String name, String text) {
        return new Source(name, () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }
}
