package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.ahead.ChangeTrial;
import io.hotfleet.planner.ahead.FleetChange;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.memory.StateCopy;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// What the plans and previews of a live fleet say about its applications.
class ApplicationPreviewTest extends ApplicationStory {
    private static final PlanScope JANUARY = new PlanScope.Through(YearMonth.of(2025, 1));

    @Test
    void aPreviewNamesTheOutagesThatTheChangeAdds() {
        createTiers();
        new Holds(fleet).pause("operator", null);
        settle();

        assertThat(summary(new FleetChange.ResumeFleet(false)))
                .anyMatch(line ->
                        line.matches("The application erp is down from .*, for \\d+ minutes. Restarting: db-1"));
    }

    @Test
    void aPreviewOmitsTheOutagesThatStayAsTheyAre() {
        createTiers();
        settle();

        assertThat(plan().outages()).hasSize(1);
        assertThat(summary(new FleetChange.ResumeFleet(false))).noneMatch(line -> line.contains("application"));
    }

    @Test
    void anOpenReconnectCommandIsNoWorkOfAPlan() {
        createTiers();
        withScripts("app-1", "web-1");
        complete("db-1");
        assertThat(open()).singleElement().asString().startsWith("app-1 reconnect");

        UpdatePlan plan = plan();

        assertThat(plan.totals()).isEqualTo(new UpdatePlan.Totals(3, 0, 0, 0));
        assertThat(plan.machines()).extracting(UpdatePlan.Entry::action).containsOnly(UpdatePlan.Action.NONE);
    }

    private UpdatePlan plan() {
        return RunAhead.plan(StateCopy.of(fleet.context()), JANUARY, () -> false);
    }

    private List<String> summary(FleetChange change) {
        return ChangeTrial.of(fleet, fleet.context(), change).preview(JANUARY, () -> false).summary().stream()
                .map(text -> text.words().text(Locale.ENGLISH, ZoneOffset.UTC))
                .toList();
    }
}
