package io.hotfleet.report.rehearsal;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.report.wording.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The sentences that qualify a result in the headlines of checks and rehearsals. Each is empty if it does not apply.
@NullMarked
public final class Caveats {
    private static final int NODES_MAX = 5;

    private Caveats() {}

    public static Optional<String> unknown(Report.Eligibility eligibility, int servers) {
        if (eligibility.unknown() == 0) {
            return Optional.empty();
        }
        return Optional.of(tr(
                "For %s of %s (%s) the result is unknown, because the files lack facts that a gate needs.",
                Words.count(eligibility.unknown()),
                Words.counted(servers, "server"),
                Words.percent(eligibility.unknown(), servers)));
    }

    /// How many servers might hotpatch if their facts were known. A server that is off the track counts as blocked,
    /// although only its unknown facts remain after the next baseline. So if no server is ready after the work
    /// list, this includes those that need a fact read and no manual work.
    static int undecided(Report report) {
        int unread = 0;
        int manual = 0;
        for (Report.WorkItem item : WorkListSection.needed(report.workList())) {
            Optional<Remedy> remedy = Remedy.named(item.remedy());
            if (remedy.filter(Remedy::readsAFact).isPresent()) {
                unread = Math.max(unread, item.machines());
            } else if (remedy.filter(Remedy::isByHand).isPresent() && !WorkListSection.isUpgrade(item)) {
                manual += item.machines();
            }
        }
        // No further fact helps a server whose edition or build has no hotpatches. Each counts for its first gate.
        Map<String, Integer> byGate = report.eligibility().byGate();
        int possible = report.servers()
                - byGate.getOrDefault(Gate.EDITION.name(), 0)
                - byGate.getOrDefault(Gate.BUILD.name(), 0);
        return Math.max(
                report.eligibility().unknown(),
                report.eligibility().afterFixes() == 0 ? Math.min(possible, unread - manual) : 0);
    }

    public static Optional<String> nodesDown(Report.Eligibility eligibility) {
        List<String> down = eligibility.nodesDown();
        if (down.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(tr(
                "Cluster nodes that are not up: %s. Do not restart another node of the same cluster until they are.",
                down.stream().limit(NODES_MAX).collect(Collectors.joining(", "))
                        + (down.size() > NODES_MAX ? tr(" and %s more", down.size() - NODES_MAX) : "")));
    }

    /// The facts that were assumed rather than read. A fact that concerns only some of these servers has their number.
    public static Optional<String> assumed(Report.Eligibility eligibility, int servers) {
        Report.Assumed assumed = eligibility.assumed();
        if (assumed == null) {
            return Optional.empty();
        }
        String facts = assumed.facts().entrySet().stream()
                .map(fact -> fact.getValue() == assumed.machines()
                        ? fact.getKey()
                        : fact.getKey() + "\u00a0(" + Words.count(fact.getValue()) + ")")
                .collect(Collectors.joining(", "));
        return Optional.of(tr(
                "For %s of %s, these facts are assumed to pass because no file specifies them: %s.",
                Words.count(assumed.machines()), Words.counted(servers, "server"), facts));
    }
}
