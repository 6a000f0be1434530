package io.hotfleet.rehearsal.companies;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.rehearsal.companies.Company.Column;
import io.hotfleet.rehearsal.companies.Company.Service.Kind;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Prints the figures of docs/benchmarks.md, one row for each kind of spreadsheet. `-Dcompanies=SEED` starts it.
@EnabledIfSystemProperty(named = "companies", matches = "[0-9]+")
class CompanyFiguresTest {
    private static final int COMPANIES = 12;

    @Test
    void noFarmThatSharesAnApplicationAndARoleIsStopped() {
        long seed = Long.getLong("companies");
        List<Company> companies = LongStream.range(seed, seed + COMPANIES)
                .mapToObj(GeneratedCompany::of)
                .toList();
        List<CompanyMonth> without = months(companies, Set.of(Column.ROLE, Column.APPLICATION), false);
        System.out.printf(
                "%d servers, %d farms and pairs, %d clusters and groups of controllers%n%n",
                sum(without, month -> month.company().servers().size()),
                sum(without, month -> month.company().services(Kind.FARM).size()),
                sum(without, month -> month.company().services(Kind.CLUSTER).size() + 1));
        System.out.println(
                "| The sheet has | Farms and pairs stopped | Groups added | Of those, wrong"
                        + " | Farms and pairs missed | Servers in a later night | Other services stopped | Servers not planned |");
        System.out.println("|---|--:|--:|--:|--:|--:|--:|--:|");
        print("Role and application, but no group is accepted", without, without);
        List<CompanyMonth> accepted = months(companies, Set.of(Column.ROLE, Column.APPLICATION), true);
        print("Role and application", accepted, without);
        print(
                "Role, application and pool",
                months(companies, Set.of(Column.ROLE, Column.APPLICATION, Column.POOL), true),
                without);
        print("Role", months(companies, Set.of(Column.ROLE), true), without);
        print("Neither", months(companies, Set.of(), true), without);

        assertThat(sum(accepted, month -> month.stopped(Kind.FARM) + month.withoutRestart()))
                .isZero();
    }

    private static List<CompanyMonth> months(List<Company> companies, Set<Column> columns, boolean acceptsGroups) {
        return companies.stream()
                .map(company -> CompanyMonth.of(company, columns, acceptsGroups))
                .toList();
    }

    private static void print(String sheet, List<CompanyMonth> months, List<CompanyMonth> without) {
        System.out.printf(
                "| %s | %d | %d | %d | %d | %d | %d | %d |%n",
                sheet,
                sum(months, month -> month.stopped(Kind.FARM)),
                sum(months, month -> month.added().size()),
                sum(months, CompanyMonth::wrong),
                sum(months, CompanyMonth::missed),
                IntStream.range(0, months.size())
                        .mapToLong(i -> months.get(i).laterThanIn(without.get(i)))
                        .sum(),
                sum(months, month -> month.stopped(Kind.CLUSTER) + month.stopped(Kind.CONTROLLERS)),
                sum(months, CompanyMonth::withoutRestart));
    }

    private static long sum(List<CompanyMonth> months, ToLongFunction<CompanyMonth> figure) {
        return months.stream().mapToLong(figure).sum();
    }
}
