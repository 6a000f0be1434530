package io.hotfleet.simulator.client;

import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Verdict;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.CallRefused;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// A licensing-service in memory: VBS is its only gate, opt-in the only fact that is fixed without a restart.
@Alternative
@Priority(1)
@ApplicationScoped
@RestClient
public class FakeLicensing implements Licensing {
    private static final int PAGE = 2;

    private final Map<FleetId, TreeMap<String, MachineFacts>> fleets = new ConcurrentHashMap<>();
    private final Map<FleetId, List<String>> calls = new ConcurrentHashMap<>();

    public List<String> calls(FleetId fleet) {
        return calls.computeIfAbsent(fleet, _ -> new ArrayList<>());
    }

    public Set<FleetId> fleets() {
        return fleets.keySet();
    }

    @Override
    public void putFleet(FleetId fleet, Lifetime lifetime) {
        calls(fleet).add("fleet " + lifetime.at() + " " + lifetime.until());
        fleets.put(fleet, new TreeMap<>());
    }

    @Override
    public void putMachines(FleetId fleet, List<MachineFacts> machines) {
        machines.forEach(machine -> fleets.get(fleet).put(machine.machine(), machine));
    }

    @Override
    public void patchMachines(FleetId fleet, List<FactChange> changes) {
        changes.forEach(change -> calls(fleet)
                .add("patch " + change.machine() + " " + change.at() + " "
                        + change.facts().values()));
    }

    @Override
    public Entitlements entitlements(FleetId fleet, EntitlementRequest request) {
        if (request.page() == null) {
            List<String> machines = request.machines();
            return new Entitlements("renewed:" + String.join(",", machines), machines.size(), null);
        }
        List<String> names = page(fleet, request.page().after());
        String next = names.size() == PAGE ? names.getLast() : null;
        return new Entitlements(String.join(",", names), names.size(), next);
    }

    @Override
    public FixPage fixes(FleetId fleet, String after) {
        List<String> names = page(fleet, after);
        List<Fix> fixes = names.stream()
                .map(fleets.get(fleet)::get)
                .filter(machine -> !passes(machine.facts()))
                .map(machine -> new Fix(
                        machine.machine(),
                        FactChanges.fromJson(Map.of("optIn", true)),
                        FactChanges.fromJson(Map.of("vbs", "running"))))
                .toList();
        return new FixPage(fixes, names.size() == PAGE ? names.getLast() : null);
    }

    @Override
    public Costs costs(FleetId fleet, YearMonth from, YearMonth to, String plan) {
        Map<String, BigDecimal> byMonth = new LinkedHashMap<>();
        for (YearMonth month = from; !month.isAfter(to); month = month.plusMonths(1)) {
            byMonth.put(month.toString(), new BigDecimal("1.50"));
        }
        BigDecimal total = new BigDecimal("1.50").multiply(BigDecimal.valueOf(byMonth.size()));
        return new Costs("USD", total, new BigDecimal("0.00"), byMonth, null);
    }

    @Override
    public KnownMachines machines(FleetId fleet, String after) {
        throw new UnsupportedOperationException("Only a scheduled source lists machines");
    }

    @Override
    public KnownMachine machine(FleetId fleet, String machine) {
        TreeMap<String, MachineFacts> machines = fleets.get(fleet);
        if (machines == null || !machines.containsKey(machine)) {
            throw new CallRefused("licensing-service", "GET", 404, "Fleet '" + fleet + "' has no '" + machine + "'.");
        }
        MachineFacts told = machines.get(machine);
        Verdict verdict = Eligibility.decide(told.facts());
        Map<String, Object> facts = Map.of("vbs", String.valueOf(told.facts().vbs()));
        return new KnownMachine(machine, told.cluster(), Instant.EPOCH, facts, verdict);
    }

    @Override
    public Plans plans() {
        return new Plans(List.of(new Plan("dated"), new Plan("it-administrator-2025-03")));
    }

    @Override
    public void delete(FleetId fleet) {
        fleets.remove(fleet);
    }

    private List<String> page(FleetId fleet, String after) {
        TreeMap<String, MachineFacts> machines = fleets.get(fleet);
        return (after == null ? machines : machines.tailMap(after, false))
                .keySet().stream().limit(PAGE).toList();
    }

    private static boolean passes(Facts facts) {
        return "running".equals(facts.vbs());
    }
}
