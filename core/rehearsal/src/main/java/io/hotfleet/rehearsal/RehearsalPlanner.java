package io.hotfleet.rehearsal;

import io.hotfleet.assessment.Assessment;
import io.hotfleet.assessment.Assessor;
import io.hotfleet.assessment.InstalledBuilds;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.calendar.Slots;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.SharedHistory;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.pricing.PricePlan;
import io.hotfleet.domain.pricing.PricePlans;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.DefaultPolicy;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.rehearsal.forecast.Outlook;
import io.hotfleet.rehearsal.simulation.DotNetCalendar;
import io.hotfleet.rehearsal.simulation.Period;
import io.hotfleet.rehearsal.simulation.SimulationInput;
import io.hotfleet.rehearsal.simulation.Timeline;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Where requests are read, checked and refused, before any work begins.
public final class RehearsalPlanner {
    private RehearsalPlanner() {}

    /// @param files the fleet as its files describe it
    /// @param overlay releases that count beside those of the vendor data
    /// @throws InvalidInput where anything asked for cannot be run
    public static RehearsalPlan prepare(
            Fleet files, RehearsalParameters terms, VendorData vendor, List<Release> overlay) {
        Instant start = terms.period().start();
        Catalogue known = vendor.catalogue().overlaid(overlay);
        Fleet read = DefaultPolicy.during(files, start, terms.period().end());
        Fleet fleet = InstalledBuilds.atStart(read, known, start);
        checkPlan(terms.pricePlan(), vendor.pricePlans());
        Set<String> products = new TreeSet<>();
        fleet.machines().forEach(machine -> products.add(machine.facts().product()));
        Set<String> calendars = new TreeSet<>();
        products.forEach(product -> calendars.add(SharedHistory.calendarOf(product)));
        Optional<YearMonth> first = calendars.stream()
                .flatMap(product -> known.releases(product).stream())
                .map(Release::month)
                .min(Comparator.naturalOrder());
        checkBegin(terms.period(), first, products);
        Assessment assessment = Assessor.assess(fleet, known, start);
        Timeline timeline =
                Timeline.of(fleet, terms.period(), known::find, product -> known.releases(product).stream());
        List<Diagnostic> warnings = new ArrayList<>(timeline.warnings());
        overlay.stream()
                .filter(release -> !calendars.contains(release.product())
                        || release.month().isAfter(terms.period().to()))
                .map(release ->
                        Diagnostic.of(DiagnosticCode.RELEASE_UNUSED, release.kb(), release.product(), release.month()))
                .forEach(warnings::add);
        List<Slots> slots = calendars.stream()
                .map(product ->
                        Slots.of(product, first.orElseThrow(), terms.period().to(), vendor.catalogue()))
                .toList();
        SimulationInput input = SimulationInput.of(fleet, assessment, terms.period(), terms.seed(), timeline.events())
                .with(DotNetCalendar.of(products, terms.period(), fleet.policy(), vendor.catalogue()));
        return new RehearsalPlan(
                input,
                terms,
                vendor,
                overlay,
                Outlook.of(slots, known, terms.period().from()),
                warnings);
    }

    private static void checkPlan(String plan, PricePlans known) {
        List<String> plans = known.all().stream().map(PricePlan::name).toList();
        if (!plans.contains(plan)) {
            throw new InvalidInput(
                    "/pricePlan",
                    "'" + plan + "' is not a known price plan; expected one of " + String.join(", ", plans));
        }
    }

    private static void checkBegin(Period period, Optional<YearMonth> firstKnown, Set<String> products) {
        YearMonth first = firstKnown.orElseThrow(
                () -> new InvalidInput("/fleet", "the catalogue has no releases of " + String.join(", ", products)));
        if (period.from().isBefore(first)) {
            throw new InvalidInput(
                    "/from",
                    period.from() + " is before the first known release of " + String.join(", ", products) + "; "
                            + first + " or later is accepted");
        }
    }
}
