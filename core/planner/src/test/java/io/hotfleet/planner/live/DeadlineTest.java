package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.ExploitedCve;
import io.hotfleet.domain.catalog.FixedCves;
import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Vulnerabilities;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.LateMachines;
import io.hotfleet.domain.fleet.LateMachines.LateCause;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.machine.OtherOffer;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.restart.FleetHold;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// February's updates appeared on Tuesday the 11th at 18:00 UTC.
class DeadlineTest extends FleetStory {
    private static final String THREE_DAYS = "'deadlineMinutes': 4320";
    private static final String CVE = "CVE-2099-0001";

    @Test
    void eachLateMachineHasWhatItWaitsForAtTheDeadline() {
        create(
                THREE_DAYS,
                "'rings': [{'name': 'broad', 'sharePercent': 100}, {'name': 'last', 'sharePercent': 0, 'machines': ['last-1']}]");
        register(null, List.of("punctual", "frozen", "last-1"));
        fleet.hold(new FleetHold("freeze", null, "frozen", null, "year end", now, now.plus(Duration.ofDays(5))));
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        servers("weekend", 2);
        settle();

        assertThat(plan().late())
                .allMatch(late -> late.due().equals("2025-02-14T18:00:00Z"))
                .extracting(LateMachines::machines, LateMachines::cause, LateMachines::installed)
                .containsExactly(
                        tuple(names("weekend", 2), LateCause.WINDOW, "2025-02-15T22:02:00Z"),
                        tuple(List.of("last-1"), LateCause.EARLIER_RINGS, "2025-02-17T12:04:00Z"),
                        tuple(List.of("frozen"), LateCause.HELD, "2025-02-17T12:02:00Z"));

        fleet.lift("freeze");
        steer(FEBRUARY).expedite(new Urgency(60, 0, false));
        assertThat(plan().late()).isEmpty();
    }

    @Test
    void theShorterDeadlineBeginsWhenTheCveIsBothFixedAndListed() {
        create("'deadlineMinutes': 20160, 'exploitedDeadlineMinutes': 4320");
        servers("s", 1);
        hold("s-1");
        settle();
        assertThat(plan().diagnostics()).anyMatch(one -> one.code() == DiagnosticCode.DEADLINE_CVES_UNKNOWN);

        Map.of(
                        "2025-01-01",
                        tuple("2025-02-14T18:00:00Z", CVE),
                        "2025-02-12",
                        tuple("2025-02-15T18:00:00Z", CVE),
                        "2025-02-24",
                        tuple("2025-02-25T18:00:00Z", null))
                .forEach((listed, expected) -> {
                    importCve(listed, CUMULATIVE);
                    assertThat(plan().late())
                            .extracting(LateMachines::due, LateMachines::exploitedCve)
                            .containsExactly(expected);
                });
        assertThat(plan().diagnostics()).noneMatch(one -> one.code() == DiagnosticCode.DEADLINE_CVES_UNKNOWN);
    }

    @Test
    void anOutOfBandReleaseIsDueOnlyIfItIsTheFirstFixOfACve() {
        release("2025-02-13", Release.Kind.OUT_OF_BAND, FIX);
        create(THREE_DAYS, "'outOfBand': 'none'");
        servers("s", 1);
        settle();

        importCve("2025-02-13", HOTPATCH, FIX);
        assertThat(plan().late()).isEmpty();
        importCve("2025-02-13", FIX);
        assertThat(plan().late())
                .extracting(LateMachines::kb, LateMachines::cause, LateMachines::installed)
                .containsExactly(tuple(FIX, LateCause.NOT_OFFERED, null));
    }

    @Test
    void anOldMachineIsOverdueAndAnUnknownOneStaysUnknown() {
        create(THREE_DAYS);
        installed = OLD;
        servers("old", 1);
        installed = "unknown";
        servers("lost", 1);
        settle();

        assertThat(plan().late())
                .extracting(LateMachines::machines, LateMachines::month, LateMachines::cause)
                .containsExactly(
                        tuple(List.of("old-1"), "2025-01", LateCause.TURN),
                        tuple(List.of("lost-1"), "2025-02", LateCause.INSTALLED_UNKNOWN));
    }

    @Test
    void anOtherUpdateIsLateOnlyIfItsRestartComesAfterTheDeadline() {
        create(THREE_DAYS, "'otherUpdates': 'with-restart'");
        register(null, List.of("hotpatched", "restarting"));
        notEligible("restarting");
        Stream.of("hotpatched", "restarting")
                .forEach(machine -> fleet.offer(number(machine), List.of(new OtherOffer("KB9200001", true))));
        settle();

        assertThat(plan().late())
                .extracting(LateMachines::machines, LateMachines::kb, LateMachines::cause)
                .containsExactly(tuple(List.of("hotpatched"), "KB9200001", LateCause.NEXT_RESTART));
        assertThat(plan().diagnostics()).anyMatch(one -> one.code() == DiagnosticCode.DEADLINE_BEFORE_RESTART);

        fleet.setPolicy(policy("'deadlineMinutes': 129600, 'otherUpdates': 'with-restart'"));
        assertThat(plan().late()).as("April's baseline comes within 90 days").isEmpty();
        fleet.setPolicy(policy(THREE_DAYS, "'otherUpdates': 'install'"));
        assertThat(plan().late()).isEmpty();
    }

    @Test
    void aSupersededDotNetUpdateKeepsItsDeadline() {
        create(THREE_DAYS, "'otherUpdates': 'install'");
        fleet.setCatalogue(Catalogue.of(releases)
                .withOtherUpdates(List.of(dotNet("KB9200001", "2025-01-14"), dotNet("KB9200002", "2025-02-11"))));
        register(null, List.of("behind", "current"));
        fleet.offer(number("behind"), List.of(new OtherOffer("KB9200001", true)));
        Stream.of("behind", "current")
                .forEach(machine -> fleet.offer(number(machine), List.of(new OtherOffer("KB9200002", true))));
        settle();

        assertThat(plan().late())
                .allMatch(late -> late.installed() != null)
                .extracting(LateMachines::machines, LateMachines::kb, LateMachines::due)
                .containsExactly(tuple(List.of("behind"), "KB9200001", "2025-01-17T18:00:00Z"));
    }

    private static OtherUpdate dotNet(String kb, String day) {
        return new OtherUpdate(
                kb,
                OtherUpdate.UpdateKind.DOTNET,
                null,
                LocalDate.parse(day),
                null,
                null,
                null,
                null,
                List.of(PRODUCT));
    }

    private void importCve(String listed, String... kbs) {
        fleet.setCatalogue(Catalogue.of(releases)
                .with(new Vulnerabilities(
                        Stream.of(kbs)
                                .map(kb -> new FixedCves(PRODUCT, kb, List.of(CVE)))
                                .toList(),
                        List.of(new ExploitedCve(CVE, LocalDate.parse(listed), null)))));
    }

    private UpdatePlan plan() {
        return RunAhead.plan(StateCopy.of(fleet.context()), new PlanScope.Next(false), () -> false);
    }
}
