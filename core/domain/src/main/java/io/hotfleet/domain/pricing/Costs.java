package io.hotfleet.domain.pricing;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.YearMonth;
import java.util.Map;

/// What a fleet costs. `wasted` is the part of the total that was paid for days on which another gate kept a machine
/// from hotpatching; `unknownCores` counts machines that were billed nothing because nobody knows their cores.
/// `updateManager` is what Azure Update Manager charges where it assesses or patches the fleet.
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Costs(
        String plan,
        String currency,
        YearMonth from,
        YearMonth to,
        String total,
        String wasted,
        Map<YearMonth, String> byMonth,
        Long unknownCores,
        Beside updateManager) {
    /// What another product charges for the same servers; in no other figure.
    ///
    /// @param plan its prices and their conditions
    public record Beside(String plan, String total, Map<YearMonth, String> byMonth) {}

    public static Costs of(Bill bill, Bill updateManager) {
        return new Costs(
                bill.plan().name(),
                bill.plan().currency(),
                bill.period().from(),
                bill.period().to(),
                bill.total(),
                bill.wasted(),
                bill.byMonth(),
                bill.unknownCores() == 0 ? null : bill.unknownCores(),
                new Beside(updateManager.plan().name(), updateManager.total(), updateManager.byMonth()));
    }
}
