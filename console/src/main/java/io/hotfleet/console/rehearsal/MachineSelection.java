package io.hotfleet.console.rehearsal;

import io.hotfleet.console.page.Address;
import io.hotfleet.domain.eligibility.Remedy;
import java.util.Locale;
import java.util.Objects;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Which machines of a check or a rehearsal are listed. An empty field selects all.
@NullMarked
public final class MachineSelection {
    /// ELIGIBLE | BLOCKED | UNKNOWN, or AFTER_FIXES for those that are eligible once the work list is done.
    @RestQuery
    public @Nullable String status;

    @RestQuery
    public @Nullable String remedy;

    @RestQuery
    public @Nullable String search;

    /// The number of matching machines to skip.
    @RestQuery
    public int after;

    boolean matches(ResultReader.MachineLine machine) {
        String wanted = Address.orNull(status);
        String needed = Address.orNull(remedy);
        String part = Objects.toString(search, "").strip().toLowerCase(Locale.ROOT);
        return (wanted == null
                        || wanted.equals(machine.status())
                        || (wanted.equals("AFTER_FIXES") && machine.eligibleAfterFixes()))
                && (needed == null || needs(machine, needed))
                && machine.name().toLowerCase(Locale.ROOT).contains(part);
    }

    /// A machine does not list the collector, but the single readings that the collector replaces.
    private static boolean needs(ResultReader.MachineLine machine, String remedy) {
        return remedy.equals(Remedy.COLLECT_INVENTORY.name())
                ? machine.neededRemedies().stream()
                        .flatMap(name -> Remedy.named(name).stream())
                        .anyMatch(Remedy::isCollected)
                : machine.neededRemedies().contains(remedy);
    }
}
