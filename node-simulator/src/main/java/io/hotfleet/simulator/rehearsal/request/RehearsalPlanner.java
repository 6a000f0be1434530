package io.hotfleet.simulator.rehearsal.request;

import io.hotfleet.assessment.Assessment;
import io.hotfleet.assessment.Assessments;
import io.hotfleet.assessment.Assessor;
import io.hotfleet.assessment.InstalledBuilds;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.SharedHistory;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.DefaultPolicy;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.simulator.client.Licensing;
import io.hotfleet.simulator.client.Licensing.Plan;
import io.hotfleet.simulator.client.Patch;
import io.hotfleet.simulator.client.Patch.Slots;
import io.hotfleet.simulator.forecast.Outlook;
import io.hotfleet.simulator.simulation.Period;
import io.hotfleet.simulator.simulation.SimulationInput;
import io.hotfleet.simulator.simulation.Timeline;
import io.hotfleet.simulator.upload.Uploads;
import io.hotfleet.simulator.vendor.ServedVendorData;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// Where requests are read, checked and refused, before any work begins.
@ApplicationScoped
public class RehearsalPlanner {
    private static final String PLAYS_NO_PART =
            "The further release %s of %s, %s, plays no part: no machine of the fleet"
                    + " takes this product's releases, or the month comes after the period.";

    private final ServedVendorData vendor;
    private final Licensing licensing;
    private final Patch patch;

    RehearsalPlanner(ServedVendorData vendor, @RestClient Licensing licensing, @RestClient Patch patch) {
        this.vendor = vendor;
        this.licensing = licensing;
        this.patch = patch;
    }

    /// @throws ProblemException where anything asked for cannot be run
    public RehearsalPlan prepare(RehearsalRequest request) {
        RehearsalParameters terms = request.terms();
        Instant start = terms.period().start();
        VendorData data = vendor.current().withReleases(request.overlay());
        Catalogue known = data.catalogue();
        Fleet read = DefaultPolicy.during(
                Uploads.reading(() -> new Assessments(data).fleet(request.sources(), request.strict())),
                start,
                terms.period().end());
        Fleet fleet = InstalledBuilds.atStart(read, known, start);
        checkPlan(terms.pricePlan());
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
        List<String> warnings = new ArrayList<>(timeline.warnings());
        request.overlay().stream()
                .filter(release -> !calendars.contains(release.product())
                        || release.month().isAfter(terms.period().to()))
                .map(release -> PLAYS_NO_PART.formatted(release.kb(), release.product(), release.month()))
                .forEach(warnings::add);
        SimulationInput input = SimulationInput.of(fleet, assessment, terms.period(), terms.seed(), timeline.events());
        return new RehearsalPlan(
                input,
                terms,
                request.overlay(),
                outlook(terms.period(), known, calendars, first.orElseThrow()),
                warnings);
    }

    private void checkPlan(String plan) {
        List<String> plans = licensing.plans().items().stream().map(Plan::name).toList();
        if (!plans.contains(plan)) {
            throw ProblemException.invalid(
                    "/pricePlan", "'" + plan + "' is not known; accepted are " + String.join(", ", plans));
        }
    }

    private static void checkBegin(Period period, Optional<YearMonth> firstKnown, Set<String> products) {
        YearMonth first = firstKnown.orElseThrow(() ->
                ProblemException.invalid("/fleet", "the catalogue holds no release of " + String.join(", ", products)));
        if (period.from().isBefore(first)) {
            throw ProblemException.invalid(
                    "/from",
                    period.from() + " lies before the first known release of " + String.join(", ", products) + "; "
                            + first + " or later is accepted");
        }
    }

    private Outlook outlook(Period period, Catalogue known, Set<String> calendars, YearMonth first) {
        List<Slots> slots = calendars.stream()
                .map(product -> patch.slots(product, first, period.to()))
                .toList();
        return Outlook.of(slots, known, period.from());
    }
}
