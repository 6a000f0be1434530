package io.hotfleet.assessment;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotfleet.assessment.actuals.Actuals;
import io.hotfleet.assessment.compliance.Compliance;
import io.hotfleet.assessment.compliance.CveCompliance;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Evidence;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.lint.LintReport;
import io.hotfleet.inventory.lint.Sarif;
import io.hotfleet.inventory.merge.OmittedFacts;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.report.Document;
import io.hotfleet.report.Format;
import io.hotfleet.report.JsonReport;
import io.hotfleet.report.check.CheckReport;
import io.hotfleet.report.check.ComplianceReport;
import io.hotfleet.report.check.CveReport;
import io.hotfleet.report.check.Explanation;
import io.hotfleet.report.rehearsal.ActualsReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Answers questions about inventory files. The commands `check`, `explain`, `compliance`, `lint`, `actuals` and
/// `azure` and the REST resources of node-simulator all call this class, so they cannot disagree.
///
/// A result depends only on the arguments and the vendor data. Each source is read once. Unusable input causes
/// [FleetInvalid], [InvalidInput] or [UnknownMachine].
///
/// With `strict`, the first unreadable file or row fails the call; without it, that file or row is skipped with a
/// warning.
@NullMarked
public final class Assessments {
    public static final int EXPLAINED_MACHINES_MAX = 100;

    private final VendorData vendor;

    public Assessments(VendorData vendor) {
        this.vendor = vendor;
    }

    /// Merges the files into a fleet of at least one machine.
    public Fleet fleet(List<Source> sources, boolean strict) {
        return evidence(sources, strict, List.of(), OmittedFacts.PASS_IN_FLEET_FILES)
                .fleet();
    }

    /// Which machines can be hotpatched at an instant, what blocks the others, and how to fix it.
    public CheckReport check(List<Source> sources, boolean strict, Instant at) {
        Fleet read = evidence(sources, strict, List.of(), OmittedFacts.UNKNOWN).fleet();
        Fleet recognised = InstalledBuilds.recognised(read, vendor.catalogue(), at);
        Fleet fleet =
                recognised.with(recognised.machines(), new OpenIssues(vendor.catalogue()).warnings(read, recognised));
        Assessment assessment = Assessor.assess(fleet, vendor.catalogue(), at);
        FleetRings rings = assessment.rings(FleetRings.DEFAULT_SEED);
        List<Diagnostic> diagnostics =
                Assessment.sorted(Stream.concat(assessment.diagnostics().stream(), rings.warnings().stream())
                        .toList());
        return new CheckReport(
                fleet.name(),
                at.toString(),
                fleet.machines().size(),
                fleet.clusters().size(),
                assessment.catalogueEnds(),
                assessment.eligibility(),
                assessment.workList(),
                Diagnostic.messages(diagnostics).stream().distinct().toList(),
                diagnostics,
                fleet.inputs(),
                fleet.inputMessages(),
                assessment.machines(rings),
                fleet.leftOut().stream()
                        .map(one -> new CheckReport.LeftOut(one.machine(), one.why(), one.cause()))
                        .toList());
    }

    /// The result of [#check] for single machines, in the order of the fleet, with the source of each fact.
    ///
    /// @param machines names, with or without domain
    public List<Explanation> explain(List<String> machines, List<Source> sources, boolean strict, Instant at) {
        if (machines.isEmpty() || machines.size() > EXPLAINED_MACHINES_MAX) {
            throw new InvalidInput(
                    "/machines", "has " + machines.size() + " names; specify 1 to " + EXPLAINED_MACHINES_MAX);
        }
        return Explainer.explain(
                evidence(sources, strict, machines, OmittedFacts.UNKNOWN), machines, vendor.catalogue(), at);
    }

    /// Whether each machine has the security updates of the latest month.
    public ComplianceReport compliance(List<Source> sources, boolean strict, Instant at) {
        Fleet read = fleet(sources, strict);
        if (read.policy().rings().size() == 1) {
            return Compliance.report(PatchLevels.unknown(read), at, vendor.catalogue());
        }
        FleetRings rings = Assessor.assess(
                        InstalledBuilds.recognised(read, vendor.catalogue(), at), vendor.catalogue(), at)
                .rings(FleetRings.DEFAULT_SEED);
        return Compliance.report(PatchLevels.unknown(read), at, vendor.catalogue(), rings::of);
    }

    /// The names of the machines that are known to lack the month's security update.
    public List<String> behind(Fleet read, Instant at) {
        return Compliance.report(PatchLevels.unknown(read), at, vendor.catalogue()).machines().stream()
                .filter(machine -> machine.state() == ComplianceReport.State.MISSING)
                .map(ComplianceReport.Line::name)
                .toList();
    }

    /// Whether each machine has the fix of a CVE.
    public CveReport cve(String cve, List<Source> sources, boolean strict, Instant at) {
        return new CveCompliance(cve, at, vendor.catalogue()).of(PatchLevels.unknown(fleet(sources, strict)));
    }

    /// Compares installation history with a rehearsal.
    ///
    /// @param report what `rehearse --detail --json` wrote
    public ActualsReport actuals(Source report, List<Source> history) {
        return Actuals.compare(report, history, vendor.catalogue());
    }

    /// Contradictory settings in exports, templates and plans.
    public LintReport lint(List<Source> sources) {
        return LintReport.of(sources, vendor.images());
    }

    /// The machines with their facts and Azure resources. Nothing is evaluated.
    public InventoryView inventory(List<Source> sources, boolean strict) {
        return InventoryView.of(FleetReader.azureFleet(sources, strict, vendor));
    }

    /// The formats of a lint report; [Document] has those of the other results.
    public static Document document(LintReport report) {
        return new Document(
                Map.of(
                        Format.JSON, () -> JsonReport.compact(report),
                        Format.SARIF, () -> JsonReport.compact(Sarif.of(report)),
                        Format.TEXT, () -> report.text().getBytes(UTF_8)),
                List.of());
    }

    private Evidence evidence(List<Source> sources, boolean strict, List<String> machines, OmittedFacts omitted) {
        Evidence evidence = FleetReader.evidence(sources, strict, vendor, machines, omitted);
        if (evidence.fleet().machines().isEmpty()) {
            throw new FleetInvalid("The files do not describe any machine");
        }
        return evidence;
    }
}
