package io.hotfleet.rehearsal.companies;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.LocalRehearsal;
import io.hotfleet.rehearsal.MonthPlan;
import io.hotfleet.rehearsal.RehearsalParameters;
import io.hotfleet.rehearsal.RehearsalPlanner;
import io.hotfleet.report.rehearsal.Report;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A company that is set up on New Year's Day of 2026, and then meets that year's real releases of Windows and .NET.
final class CompanyYear {
    private static final List<YearMonth> MONTHS = IntStream.rangeClosed(1, 12)
            .mapToObj(month -> YearMonth.of(2026, month))
            .toList();

    /// A server's update of one month.
    ///
    /// @param end null if it does not get the update
    record Update(String server, YearMonth month, Instant end) {}

    final CompanySetup setup;
    private final Map<String, MaintenanceWindow> windows;

    CompanyYear(Company company, Set<Company.Column> columns) {
        setup = CompanySetup.of(company.sheet(columns), Instant.parse("2026-01-01T12:00:00Z"), true);
        windows = company.servers().stream().collect(Collectors.toMap(Company.Server::name, server -> Window.parse(
                        server.window() + " " + CompanySetup.ZONE)
                .resolve()));
    }

    /// Returns the planned updates, after checking them against the fleet without waits and against the notes.
    List<Update> checked() {
        Fleet plain = setup.withoutWaits();
        assertThat(plain.policy().rings()).allMatch(ring -> ring.batchPercent() == null);
        List<Update> planned = planned(setup.fleet());
        Map<List<?>, Long> possible = new HashMap<>();
        planned(plain).forEach(update -> possible.put(List.of(update.server, update.month), night(update)));

        assertThat(planned).as(setup.fleetFile()).hasSize(windows.size() * MONTHS.size());
        assertThat(planned)
                .as("later than without waits, with %s", setup.fleetFile())
                .filteredOn(update -> night(update) > possible.get(List.of(update.server, update.month)))
                .isEmpty();
        if (isAssured()) {
            assertThat(late(planned)).as("late in spite of the assurance").isEmpty();
        } else {
            assertThat(setup.proposal().notes()).anyMatch(note -> note.is(SetupText.LATER_THAN_FIRST_WINDOW));
        }
        return planned;
    }

    boolean isAssured() {
        return setup.proposal().notes().stream().anyMatch(note -> note.is(SetupText.SCHEDULE_KEPT));
    }

    /// Those that miss the first window after their Patch Tuesday.
    List<Update> late(List<Update> updates) {
        return updates.stream()
                .filter(update -> night(update)
                        > windows.get(update.server)
                                .at(Minutes.of(PatchTuesday.releaseInstant(PatchTuesday.of(update.month))))
                                .start())
                .toList();
    }

    /// The updates of a rehearsal, whose durations are drawn.
    static List<Update> rehearsed(Fleet fleet) throws InterruptedException {
        Report report = new LocalRehearsal(RehearsalPlanner.prepare(
                        despiteKnownIssues(fleet),
                        RehearsalParameters.parse("2026-01", "2026-12", "1", "", "", "true"),
                        VendorFiles.shipped(),
                        List.of()))
                .run();
        List<Update> updates = new ArrayList<>();
        for (Report.MachineLine machine : report.machinesInDetail()) {
            Map<YearMonth, Instant> ends = new HashMap<>();
            for (Report.PredictedInstall install : machine.installs()) {
                Instant end = Instant.parse(install.at());
                // The catalogue does not have a release that is only forecast.
                YearMonth month = VendorFiles.shipped()
                        .catalogue()
                        .find(machine.product(), install.kb())
                        .map(Release::month)
                        .orElse(PatchTuesday.nextMonth(end).minusMonths(1));
                ends.putIfAbsent(month, end);
            }
            MONTHS.forEach(month -> updates.add(new Update(machine.name(), month, ends.get(month))));
        }
        return updates;
    }

    /// A server that skips an update with a known issue has no night in that month.
    private static Fleet despiteKnownIssues(Fleet fleet) {
        return fleet.withPolicy(fleet.statedPolicy().with(PolicySetting.KNOWN_ISSUES, Policy.KnownIssues.WARN));
    }

    private static List<Update> planned(Fleet fleet) {
        List<Update> updates = new ArrayList<>();
        for (YearMonth month : MONTHS) {
            Map<String, Instant> ends =
                    MonthPlan.of(despiteKnownIssues(fleet), month, 1, VendorFiles.shipped(), List.of()).timed().stream()
                            .filter(entry -> month.equals(entry.month()))
                            .collect(Collectors.toMap(
                                    UpdatePlan.Entry::name, UpdatePlan.Entry::end, (first, later) -> first));
            ends.forEach((server, end) -> updates.add(new Update(server, month, end)));
        }
        return updates;
    }

    /// When the window opens in which the update ends.
    private long night(Update update) {
        return update.end == null
                ? Minutes.NEVER
                : windows.get(update.server).at(Minutes.of(update.end) - 1).start();
    }
}
