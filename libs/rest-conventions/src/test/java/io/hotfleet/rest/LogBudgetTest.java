package io.hotfleet.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogBudgetTest {
    private final List<String> log = new ArrayList<>();
    private final LogBudget budget = new LogBudget("refusals", log::add);

    @Test
    void floodFromOneSourceHidesNoOther() {
        for (int i = 0; i < 1_000; i++) {
            budget.write("noisy", () -> "noisy");
        }
        budget.write("quiet", () -> "quiet");

        assertThat(log).hasSize(LogBudget.SOURCE_ENTRIES_MAX + 1).endsWith("quiet");
    }

    @Test
    void floodFromManySourcesIsCountedAndTheNextPeriodBeginsAfresh() {
        for (int i = 0; i < LogBudget.ENTRIES_MAX + 7; i++) {
            budget.write("source " + i, () -> "entry");
        }
        budget.endPeriod();
        budget.write("source 0", () -> "later");
        budget.endPeriod();

        assertThat(log)
                .hasSize(LogBudget.ENTRIES_MAX + 2)
                .endsWith("Omitted 7 further refusals of the last minute from the log", "later");
    }
}
