package io.hotfleet.rehearsal.companies;

import io.hotfleet.rehearsal.companies.Company.Column;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The set-up's batches, soaks and rings cost no server of a generated company a night in any month of a year.
@Tag("thorough")
class CompanyNightsTest {
    private static final int COMPANIES = 12;

    /// Consecutive seeds have a weekly, a split and a monthly schedule.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void noServerIsLaterThanWithoutBatchesAndWaits(int seed) {
        new CompanyYear(GeneratedCompany.of(seed), EnumSet.allOf(Column.class)).checked();
    }

    /// Prints the figures of docs/benchmarks.md. `-Dcompanies=SEED` starts it.
    @Test
    @EnabledIfSystemProperty(named = "companies", matches = "[0-9]+")
    void theSameHoldsForTwelveCompanies() throws InterruptedException {
        System.out.println("| The sheet has | Companies with the assurance | With batches | With two production rings"
                + " | Updates | Late with usual durations | Late with drawn durations | Of those, in spite of the assurance"
                + " | Late with drawn durations, without batches and waits |");
        print("Role and application", Set.of(Column.ROLE, Column.APPLICATION));
        print("Also pool and \"Wait for\"", EnumSet.allOf(Column.class));
    }

    private static void print(String sheet, Set<Column> columns) throws InterruptedException {
        int assured = 0;
        int batched = 0;
        int apart = 0;
        int updates = 0;
        int lateUsually = 0;
        int lateDrawn = 0;
        int lateThoughAssured = 0;
        int lateWithoutWaits = 0;
        for (int i = 0; i < COMPANIES; i++) {
            CompanyYear year = new CompanyYear(GeneratedCompany.of(Long.getLong("companies") + i), columns);
            var planned = year.checked();
            int drawn = year.late(CompanyYear.rehearsed(year.setup.fleet())).size();
            assured += year.isAssured() ? 1 : 0;
            batched += year.setup.fleetFile().contains("batch:") ? 1 : 0;
            apart += year.setup.fleet().policy().rings().size() > 2 ? 1 : 0;
            updates += planned.size();
            lateUsually += year.late(planned).size();
            lateDrawn += drawn;
            lateThoughAssured += year.isAssured() ? drawn : 0;
            lateWithoutWaits +=
                    year.late(CompanyYear.rehearsed(year.setup.withoutWaits())).size();
        }
        System.out.printf(
                "| %s | %d | %d | %d | %d | %d | %d | %d | %d |%n",
                sheet, assured, batched, apart, updates, lateUsually, lateDrawn, lateThoughAssured, lateWithoutWaits);
    }
}
