package io.hotfleet.patch.inventory;

import io.hotfleet.api.MachineRow;
import io.hotfleet.api.MachineSecurity;
import io.hotfleet.assessment.compliance.CveCompliance;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.CveCoverage;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.policy.SecurityFixes;
import io.hotfleet.report.check.CveReport.State;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Judges whether machines have the fixes of one KB or CVE. A month's hotpatch and its cumulative update stand for each
/// other, and a CVE is judged as by `hotfleet compliance --cve`.
final class FixFilter {
    private final String fix;
    private final FleetPlan plan;
    private final Catalogue catalogue;
    private final SecurityFixes fixes;
    private final @Nullable CveCompliance cve;
    private boolean isKnown;

    FixFilter(String typed, FleetPlan plan, long minute) {
        String upper = typed.strip().toUpperCase(Locale.ROOT);
        this.fix = upper.replaceFirst("^(?:KB ?)?([0-9]+)$", "KB$1");
        this.plan = plan;
        this.catalogue = plan.catalogue();
        this.fixes = new SecurityFixes(plan, minute);
        this.cve = catalogue.vulnerabilities().fixesOf(fix).isEmpty()
                ? null
                : new CveCompliance(fix, Minutes.instant(minute), catalogue);
        this.isKnown = cve != null
                || catalogue.otherUpdate(fix).isPresent()
                || catalogue.products().stream().anyMatch(product -> plan.row(product, fix) != null);
    }

    boolean mayLack(MachineRow row) {
        State state = judge(row);
        return state != State.FIXED && state != State.NOT_LISTED_FOR_PRODUCT;
    }

    boolean certainlyLacks(MachineRow row) {
        return judge(row) == State.MISSING;
    }

    /// Call it after all machines, because an update may be known only from their searches.
    void requireKnown() {
        if (!isKnown) {
            throw new ProblemException(
                    ProblemType.NOT_FOUND,
                    "It is unknown who lacks '%s': neither the catalogue nor a machine's search for updates lists it. Check the number, or import Microsoft's releases and security documents."
                            .formatted(fix));
        }
    }

    private State judge(MachineRow row) {
        String inEffect = row.updateInEffect(catalogue);
        if (cve != null) {
            return cve.ofLive(
                            row.machine(),
                            row.product(),
                            inEffect,
                            row.security().missing(),
                            row.security().dotNet())
                    .state();
        }
        Offer.Dated release = plan.row(row.product(), fix);
        if (release == null) {
            return judgeOther(row);
        }
        if (plan.row(row.product(), inEffect) == null) {
            return State.UNKNOWN;
        }
        return fixes.isMissing(release.release(), row.product(), inEffect) ? State.MISSING : State.FIXED;
    }

    private State judgeOther(MachineRow row) {
        MachineSecurity security = row.security();
        if (security.missing().stream().anyMatch(fix::equalsIgnoreCase)) {
            isKnown = true;
            return State.MISSING;
        }
        CveCoverage coverage = new CveCoverage(catalogue, row.product());
        if (catalogue
                .otherUpdate(fix)
                .filter(update -> update.secures(row.product()))
                .isEmpty()) {
            return State.NOT_LISTED_FOR_PRODUCT;
        }
        if (security.dotNet() != null && coverage.containsOther(security.dotNet(), fix)) {
            return State.FIXED;
        }
        // A source offers only the newest update of .NET, which hides whether the machine has an earlier one.
        boolean isHidden = security.missing().stream().anyMatch(offered -> coverage.containsOther(offered, fix));
        Instant released = catalogue.otherUpdate(fix).orElseThrow().appears();
        return isHidden
                        || security.searchedAt() == null
                        || security.searchedAt().isBefore(released)
                ? State.UNKNOWN
                : State.FIXED;
    }
}
