package io.hotfleet.simulator.client;

import io.hotfleet.assessment.Explainer;
import io.hotfleet.assessment.LiveMachine;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.KnownIssue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.track.Track;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.vendor.PatchVendorData;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// What patch-service stores: five releases, known issues, and the state of a live machine.
@Alternative
@Priority(1)
@ApplicationScoped
@RestClient
public class FakePatch implements Standings, PatchVendorData {
    public static final List<Release> CATALOGUE = List.of(
            release("2025-01", "2025-01-14", "BASELINE", "KB1"),
            release("2025-02", "2025-02-11", "HOTPATCH", "KB2"),
            release("2025-02", "2025-02-11", "CUMULATIVE", "KB2-CU"),
            release("2025-03", "2025-03-11", "HOTPATCH", "KB3"),
            release("2025-03", "2025-03-11", "CUMULATIVE", "KB3-CU"));

    private volatile List<Release> shown = CATALOGUE;
    private volatile List<KnownIssue> issues = List.of();

    /// What it lists from now on.
    public void show(List<Release> releases) {
        shown = releases;
    }

    /// The faults of releases that it knows from now on.
    public void know(List<KnownIssue> faults) {
        issues = faults;
    }

    @Override
    public CataloguePage releases(String after) {
        return new CataloguePage(shown, null);
    }

    @Override
    public UpdateList otherUpdates() {
        return new UpdateList(List.of());
    }

    @Override
    public FixedList fixedCves() {
        return new FixedList(List.of());
    }

    @Override
    public ExploitedList exploitedCves() {
        return new ExploitedList(List.of());
    }

    @Override
    public IssueList knownIssues() {
        return new IssueList(issues);
    }

    @Override
    public MachineDetails machine(FleetId fleet, String machine) {
        if (fleet.equals(new FleetId("nowhere"))) {
            throw new CallRefused("patch-service", "GET", 404, "There is no such fleet.");
        }
        Facts facts = Facts.passing().with(Fact.VBS, "configured");
        Catalogue catalogue = Catalogue.of(shown).withKnownIssues(issues);
        Instant at = Instant.parse("2026-03-01T00:00:00Z");
        LiveMachine stored = new LiveMachine(
                machine, null, "windows-server-2025", facts.json(), Instant.EPOCH, "KB2", Track.Answer.OFF, false);
        return new MachineDetails(
                fleet.equals(new FleetId("live")) ? "CURRENT" : "UNAVAILABLE",
                Explainer.explain(stored, Eligibility.decide(facts), catalogue, at));
    }

    public static Release release(String month, String date, String kind, String kb) {
        boolean hotpatch = "HOTPATCH".equals(kind);
        return new Release(
                "windows-server-2025",
                YearMonth.parse(month),
                LocalDate.parse(date),
                Release.Kind.valueOf(kind),
                kb,
                26100,
                1,
                true,
                hotpatch ? Release.Restart.NEVER : Release.Restart.ALWAYS,
                hotpatch
                        ? Release.TrackEffect.KEEPS
                        : "BASELINE".equals(kind) ? Release.TrackEffect.SETS : Release.TrackEffect.BREAKS,
                "KB1",
                "primary",
                "test",
                null,
                null);
    }
}
