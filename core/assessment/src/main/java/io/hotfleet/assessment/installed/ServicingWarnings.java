package io.hotfleet.assessment.installed;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.catalog.EndOfServicing;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Servicing;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.windows.WindowsBuild;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Warns of machines that are past their end of servicing, and of servers that are close to it.
@NullMarked
public final class ServicingWarnings {
    /// Replacing a server takes months, and a rehearsal usually covers the year after its start.
    private static final int NOTICE_MONTHS = 12;

    private ServicingWarnings() {}

    public static Fleet noted(Fleet fleet, Instant at) {
        Map<Facts, Optional<Diagnostic>> byFacts = new HashMap<>();
        DiagnosticGroups groups = new DiagnosticGroups();
        for (Machine machine : fleet.machines()) {
            byFacts.computeIfAbsent(
                            machine.facts(),
                            facts -> Product.isClient(facts.product()) ? ofClient(facts, at) : ofServer(facts, at))
                    .ifPresent(warning -> groups.add(warning, machine.name()));
        }
        List<Diagnostic> warnings = groups.toList();
        return warnings.isEmpty() ? fleet : fleet.with(fleet.machines(), warnings);
    }

    private static Optional<Diagnostic> ofClient(Facts facts, Instant at) {
        return Servicing.ended(facts, at)
                .map(day -> Diagnostic.of(
                        DiagnosticCode.SERVICING_ENDED,
                        WindowsBuild.name(WindowsBuild.number(facts.build()), false),
                        facts.value(Fact.EDITION),
                        day));
    }

    /// Unlike a client's, a server's date depends on neither its build nor its edition.
    private static Optional<Diagnostic> ofServer(Facts facts, Instant at) {
        LocalDate today = LocalDate.ofInstant(at, ZoneOffset.UTC);
        return EndOfServicing.of(facts.shownProduct(), null, null)
                .filter(end -> !facts.is(Fact.EXTENDED_SECURITY_UPDATES, "true"))
                .filter(end -> today.isAfter(end.latest().minusMonths(NOTICE_MONTHS)))
                .map(end -> Diagnostic.of(code(facts, end.hasPassed(today)), facts.product(), end.latest()));
    }

    private static DiagnosticCode code(Facts facts, boolean hasEnded) {
        if (facts.is(Fact.EXTENDED_SECURITY_UPDATES, "false")) {
            return DiagnosticCode.SERVER_OUT_OF_SUPPORT;
        }
        return hasEnded ? DiagnosticCode.SERVER_SERVICING_ENDED : DiagnosticCode.SERVER_SERVICING_ENDS;
    }
}
