package io.hotfleet.benchmarks.months;

import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.simulation.Randoms;
import java.util.Map;
import java.util.SplittableRandom;

/// What one simulated fleet is made from.
///
/// @param monthlyDay the days from Patch Tuesday to the monthly window of servers that are not pilots
/// @param oldAgent whether an unreachable source and a full disk are reported as failures, as in version 0.3
/// @param lookHours the time between two readings of the list of problems
record Scenario(
        int servers,
        long seed,
        Policy policy,
        Windows windows,
        int monthlyDay,
        Map<Fault, Double> rates,
        boolean oldAgent,
        int lookHours,
        Conditions conditions) {
    /// How the fleet and its year differ from the plain case.
    ///
    /// @param reportedRoles whether the fleet declares no roles and groups, so that only its agents report some
    /// @param busy whether there are freezes, out-of-band hotpatches and updates of .NET
    /// @param undoes whether the operator undoes or blocks an update that is known to be bad
    /// @param harmHours how much later than usual a crash or a stopped service shows
    record Conditions(boolean reportedRoles, boolean busy, boolean undoes, int harmHours, Pace pace) {
        static final Conditions PLAIN = new Conditions(false, false, false, 0, Pace.CAREFUL);
    }

    enum Windows {
        WEEKLY,
        MIXED,
        MONTHLY
    }

    double rate(Fault fault) {
        return rates.getOrDefault(fault, 0.0);
    }

    /// The draws depend only on the seed and these keys, so other rules meet the same faults.
    SplittableRandom dice(String purpose, int server, int month) {
        return new SplittableRandom(Randoms.bits(seed, Randoms.key(purpose), server, month));
    }

    boolean strikes(Fault fault, int server, int month, int attempt) {
        return dice(fault.name() + attempt, server, month).nextDouble(100) < rate(fault);
    }
}
