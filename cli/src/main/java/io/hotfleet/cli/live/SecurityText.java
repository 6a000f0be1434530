package io.hotfleet.cli.live;

import io.hotfleet.api.MachineRow;
import io.hotfleet.api.MachineSecurity;
import io.hotfleet.api.OfferedUpdate;
import io.hotfleet.api.SecurityCounts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Missing security updates and other offered updates, as text.
final class SecurityText {
    private SecurityText() {}

    /// For example `no: KB5066131; restart pending`.
    static String upToDate(MachineRow row) {
        MachineSecurity security = row.security();
        List<String> missing = new ArrayList<>(security.missing());
        if (row.compliance().equals("MISSING")) {
            missing.addFirst("Windows");
        }
        String state = security.state().equals(MachineSecurity.SecurityState.UP_TO_DATE.name()) ? "yes" : "unknown";
        return (missing.isEmpty() ? state : "no: " + Deployment.some(missing))
                + (security.restartPending() ? "; restart pending" : "");
    }

    static void print(MachineRow row) {
        Instant searched = row.security().searchedAt();
        Terminal.field("Up to date", upToDate(row));
        Terminal.field("Last search", searched == null ? "none reported" : Terminal.time(searched));
    }

    static String counts(SecurityCounts counts) {
        return "%d yes, %d no, %d unknown".formatted(counts.upToDate(), counts.missing(), counts.unknown())
                + (counts.restartPending() > 0 ? "; restart pending on " + counts.restartPending() : "");
    }

    static void printOffered(List<OfferedUpdate> offered) {
        Table table = new Table("ALSO OFFERED", "CLASS", "RESTART", "INSTALLED BY", "TITLE");
        offered.forEach(one -> table.add(
                one.kb(),
                Terminal.word(one.classification()),
                one.mayRestart() ? "maybe" : "no",
                installer(one),
                one.title()));
        table.printIfAny();
    }

    static void printMissing(SecurityCounts counts) {
        Table table = new Table("ALSO MISSING", "MACHINES", "INSTALLED BY", "TITLE");
        counts.updates()
                .forEach(one -> table.add(
                        one.update().kb(),
                        one.machines(),
                        installer(one.update()),
                        one.update().title()));
        table.printIfAny();
    }

    private static String installer(OfferedUpdate update) {
        return switch (update.handling()) {
            case "INSTALL" -> "Hotfleet";
            case "WITH_RESTART" -> "Hotfleet, with the next update's restart";
            case "REPORTED" -> "nobody: set policy.otherUpdates";
            case "WITHHELD" -> "nobody: excluded or blocked";
            case "NOT_IN_CATALOGUE" -> "nobody: import it into the catalogue";
            case "ADMINISTRATOR" -> "you or another tool";
            default -> Terminal.word(update.handling());
        };
    }
}
