package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.eligibility.Clearance;
import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Fixes;
import io.hotfleet.domain.eligibility.Timeline;
import io.hotfleet.domain.eligibility.Verdict;
import io.hotfleet.domain.pricing.Bill;
import io.hotfleet.domain.pricing.BillingPeriod;
import io.hotfleet.domain.pricing.Costs;
import io.hotfleet.domain.pricing.PricePlans;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.inventory.Machine;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.report.rehearsal.Report;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// What licensing-service keeps for a rehearsal: the timeline of each machine's facts. Machines with the same history
/// share one timeline, whose entitlement and cost are computed once. A machine is its index in the fleet.
@NullMarked
public final class Licences {
    private final Period period;
    private final Account[] accounts;
    private final Map<Facts, Account> byFirstFacts = new HashMap<>();
    private final Map<Change, Account> byChange = new HashMap<>();

    /// A history and what follows from it. Instances are shared, so they are compared by identity.
    private final class Account {
        final Timeline timeline;
        final FactChanges fixesAtRestart;
        final Entitlement entitlement;

        Account(Timeline timeline, FactChanges fixesAtRestart) {
            this.timeline = timeline;
            this.fixesAtRestart = fixesAtRestart;
            // The units of a rehearsal advance independently, so the facts that were recorded last are the present
            // ones.
            Clearance clearance = Clearance.of(timeline, Instant.MAX);
            this.entitlement = new Entitlement(
                    Minutes.of(clearance.since()),
                    Minutes.of(period.settled()),
                    clearance.hotpatch(),
                    clearance.gates().stream().map(Gate::of).toList(),
                    clearance.unknown(),
                    clearance.extendedUpdates());
        }
    }

    private record Change(Account before, long minute, FactChanges facts) {}

    /// @param fix whether machines that can be made eligible are: facts that need no restart change when the period
    ///     starts, and the others are left to [#fixesAtRestart]
    public Licences(List<Machine> machines, Period period, boolean fix) {
        this.period = period;
        this.accounts = new Account[machines.size()];
        Arrays.setAll(
                accounts, i -> byFirstFacts.computeIfAbsent(machines.get(i).facts(), facts -> open(facts, fix)));
    }

    private Account open(Facts facts, boolean fix) {
        Timeline timeline = Timeline.from(period.entered(), facts);
        Verdict verdict = Eligibility.decide(facts);
        if (!fix || !verdict.fixable()) {
            return new Account(timeline, FactChanges.NONE);
        }
        Fixes fixes = Fixes.of(verdict);
        return new Account(
                timeline.with(period.start(), fixes.now().values()),
                new FactChanges(fixes.atRestart().values()));
    }

    FactChanges fixesAtRestart(int machine) {
        return accounts[machine].fixesAtRestart;
    }

    public Entitlement entitlement(int machine) {
        return accounts[machine].entitlement;
    }

    public void change(int machine, long minute, FactChanges facts) {
        Account before = accounts[machine];
        accounts[machine] = byChange.computeIfAbsent(
                new Change(before, minute, facts),
                change -> new Account(
                        before.timeline.with(Minutes.instant(minute), facts.values()), before.fixesAtRestart));
    }

    Report.Cost cost(PricePlans plans, String plan) {
        Map<Account, long[]> machines = new HashMap<>();
        for (Account account : accounts) {
            machines.computeIfAbsent(account, first -> new long[1])[0]++;
        }
        BillingPeriod months = BillingPeriod.of(period.from(), period.to());
        Bill bill = new Bill(plans.require(plan), months);
        Bill updateManager = new Bill(plans.require(PricePlans.UPDATE_MANAGER), months);
        machines.forEach((account, count) -> {
            bill.add(account.timeline, count[0]);
            updateManager.add(account.timeline, count[0]);
        });
        Costs costs = Costs.of(bill, updateManager);
        Map<String, BigDecimal> byMonth = new TreeMap<>();
        costs.byMonth().forEach((month, amount) -> byMonth.put(month.toString(), new BigDecimal(amount)));
        return new Report.Cost(
                costs.currency(),
                new BigDecimal(costs.total()),
                new BigDecimal(costs.wasted()),
                byMonth,
                costs.updateManager() == null
                        ? null
                        : new BigDecimal(costs.updateManager().total()));
    }
}
