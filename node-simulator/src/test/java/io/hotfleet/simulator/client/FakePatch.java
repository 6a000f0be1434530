package io.hotfleet.simulator.client;

import io.hotfleet.domain.catalog.KnownIssue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.track.Track;
import io.hotfleet.report.Report.Quantiles;
import io.hotfleet.report.Report.Spread;
import io.hotfleet.rest.FleetId;
import io.hotfleet.simulator.client.Patch.FleetCluster;
import io.hotfleet.simulator.client.Patch.FleetMachine;
import io.hotfleet.simulator.client.Patch.MachinePage;
import io.hotfleet.simulator.client.Patch.MachineRef;
import io.hotfleet.simulator.client.Patch.SignedList;
import io.hotfleet.simulator.client.Patch.Slot;
import io.hotfleet.simulator.client.Patch.Slots;
import io.hotfleet.simulator.client.Patch.Terms;
import io.hotfleet.simulator.client.Standings.Standing;
import io.hotfleet.simulator.vendor.PatchVendorData;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// A patch-service in memory with four releases; [FakeFleet] decides.
@Alternative
@Priority(1)
@ApplicationScoped
@RestClient
public class FakePatch implements Patch, WhatIf, Standings, PatchVendorData {
    public static final List<Release> CATALOGUE = List.of(
            release("2025-01", "2025-01-14", "BASELINE", "KB1"),
            release("2025-02", "2025-02-11", "HOTPATCH", "KB2"),
            release("2025-02", "2025-02-11", "CUMULATIVE", "KB2-CU"),
            release("2025-03", "2025-03-11", "HOTPATCH", "KB3"));

    private final Map<FleetId, FakeFleet> fleets = new ConcurrentHashMap<>();
    private volatile List<Release> shown = CATALOGUE;
    private volatile List<KnownIssue> issues = List.of();
    private volatile CountDownLatch gate = new CountDownLatch(0);

    public FakeFleet fleet(FleetId id) {
        return fleets.get(id);
    }

    public Set<FleetId> fleets() {
        return fleets.keySet();
    }

    /// What it lists from now on; decisions follow the four releases still.
    public void show(List<Release> releases) {
        shown = releases;
    }

    /// The faults of releases that it knows from now on.
    public void know(List<KnownIssue> faults) {
        issues = faults;
    }

    /// Steps wait until the latch is down.
    public void holdSteps(CountDownLatch latch) {
        gate = latch;
    }

    @Override
    public void putFleet(FleetId fleet, Terms terms) {
        List<Release> releases = new ArrayList<>(CATALOGUE);
        releases.addAll(terms.releases());
        fleets.put(fleet, new FakeFleet(terms, releases));
    }

    @Override
    public void putClusters(FleetId fleet, List<FleetCluster> clusters) {
        fleets.get(fleet).clusters.addAll(clusters);
    }

    @Override
    public void putMachines(FleetId fleet, List<FleetMachine> machines) {
        fleets.get(fleet).enter(machines);
    }

    @Override
    public void putEntitlements(FleetId fleet, SignedList entitlements) {
        fleets.get(fleet).log.add("entitlements " + entitlements.jws());
    }

    @Override
    public void putFixes(FleetId fleet, List<MachineRef> machines) {
        fleets.get(fleet).fix(machines.stream().map(MachineRef::machine).toList());
    }

    @Override
    public Step.Answer step(FleetId fleet, Step step) {
        try {
            gate.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("A call was interrupted");
        }
        return fleets.get(fleet).step(step);
    }

    @Override
    public Summary summary(FleetId fleet) {
        FakeFleet of = fleets.get(fleet);
        Quantiles none = new Quantiles(BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO);
        return new Summary(
                "sha256:fake",
                of.restarts(null),
                of.restarts("FIX"),
                new Spread(0, 0, 0),
                of.restarts(null) * 8L,
                0,
                0,
                BigDecimal.ZERO,
                0,
                1,
                none,
                of.months(none),
                List.of(),
                List.of(),
                List.of(new Summary.Warning("TOLD", "told by " + of.terms.strategy())));
    }

    @Override
    public MachinePage machines(FleetId fleet, String after) {
        return new MachinePage(fleets.get(fleet).restartsByMachine(), null);
    }

    @Override
    public Slots slots(String product, YearMonth from, YearMonth to) {
        YearMonth newest = YearMonth.of(2025, 3);
        List<Slot> open = new ArrayList<>();
        for (YearMonth month = from; !month.isAfter(to); month = month.plusMonths(1)) {
            if (month.isAfter(newest)) {
                open.add(new Slot(month, month.getMonthValue() % 3 == 1 ? "BASELINE" : "HOTPATCH", month.atDay(8)));
            }
        }
        return new Slots(product, YearMonth.of(2025, 1), newest, 1, 2, open);
    }

    @Override
    public CataloguePage releases(String after) {
        return new CataloguePage(shown, null);
    }

    @Override
    public IssueList knownIssues() {
        return new IssueList(issues);
    }

    @Override
    public Answer ask(FleetId fleet, String machine, String kb) {
        return new Answer(true, null);
    }

    @Override
    public Standing machine(FleetId fleet, String machine) {
        return new Standing(machine, "windows-server-2025", "KB2", Track.Answer.OFF, false);
    }

    @Override
    public void delete(FleetId fleet) {
        fleets.remove(fleet);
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

    @Override
    public Standings.FleetTime clock(FleetId fleet) {
        return new Standings.FleetTime(Instant.parse("2026-03-01T00:00:00Z"));
    }
}
