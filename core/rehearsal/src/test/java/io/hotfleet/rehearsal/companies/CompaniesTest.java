package io.hotfleet.rehearsal.companies;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.rehearsal.companies.Company.Column;
import io.hotfleet.rehearsal.companies.Company.Service;
import io.hotfleet.rehearsal.companies.PlanJudge.Restart;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CompaniesTest {
    @Test
    void everyCompanyHas61To76DistinctServers() {
        LongStream.range(0, 200).mapToObj(GeneratedCompany::of).forEach(company -> assertThat(company.servers())
                .map(Company.Server::name)
                .doesNotHaveDuplicates()
                .hasSizeBetween(61, 76));
    }

    @Test
    void aServiceStopsOnlyWhileAllItsMembersAreDown() {
        PlanJudge judge = new PlanJudge(List.of(restart("a", 0, 10), restart("b", 9, 20), restart("c", 10, 30)));

        assertThat(judge.stops(farm("a", "b"))).isTrue();
        assertThat(judge.stops(farm("a", "c"))).isFalse();
        assertThat(judge.stops(farm("a", "b", "c"))).isFalse();
        assertThat(judge.stops(farm("a", "never-restarts"))).isFalse();
    }

    @Test
    void theProposedGroupsKeepEveryFarmUp() {
        Company company = GeneratedCompany.of(4);
        Set<Column> columns = Set.of(Column.ROLE, Column.APPLICATION);

        CompanyMonth accepted = CompanyMonth.of(company, columns, true);

        assertThat(CompanyMonth.of(company, columns, false).stopped(Service.Kind.FARM))
                .isPositive();
        assertThat(accepted.stopped(Service.Kind.FARM)).isZero();
        assertThat(accepted.withoutRestart()).isZero();
    }

    private static Service farm(String... members) {
        return new Service(Service.Kind.FARM, List.of(members));
    }

    private static Restart restart(String server, int from, int until) {
        return new Restart(server, Instant.ofEpochSecond(from), Instant.ofEpochSecond(until));
    }
}
