package io.hotfleet.planner.simulation;

import io.hotfleet.domain.catalog.UpdateSource;
import io.hotfleet.planner.intake.NotOffered;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.topology.FleetModel;
import java.util.List;

/// The update source of simulated machines. Windows Update offers only the newest month, and the baseline of its
/// hotpatch. Other sources offer whatever was approved.
public final class Supersession {
    private Supersession() {}

    /// What the machine is offered in place of the commanded update; empty if that is still offered.
    public static List<String> offeredInstead(FleetModel model, Command command, long minute) {
        if (command.action() != Command.Action.INSTALL || command.isForOthers()) {
            return List.of();
        }
        String product = model.topology().product(command.machine());
        Offer.Dated wanted = model.plan().row(product, command.kb());
        Offer newest = model.plan().monthAt(product, minute);
        if (wanted == null || newest == null || newest.appears() <= wanted.appears()) {
            return List.of();
        }
        boolean usesWindowsUpdate = model.topology().machine(command.machine()).source() == UpdateSource.WINDOWS_UPDATE
                || model.entitlements().gates(command.machine(), minute).isEmpty();
        boolean isCurrentBaseline = newest.rows().stream()
                .anyMatch(row -> command.kb().equals(row.release().baseline()));
        return !usesWindowsUpdate || isCurrentBaseline
                ? List.of()
                : newest.rows().stream()
                        .filter(row -> row.appears() <= minute && NotOffered.supersedes(row, wanted))
                        .map(row -> row.release().kb())
                        .toList();
    }
}
