package io.hotfleet.domain.eligibility;

import io.hotfleet.domain.message.CheckText;
import io.hotfleet.domain.message.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The decision: which gates of its route a machine passes.
public final class Eligibility {
    private Eligibility() {}

    public static Verdict decide(Facts facts) {
        Route route = Route.of(facts);
        List<Finding> findings = new ArrayList<>();
        for (Gate gate : route.gates()) {
            Answer answer = gate.answer(facts, route);
            if (facts.isProductGuessed() && (gate == Gate.EDITION || gate == Gate.BUILD)) {
                Message wanted = CheckText.HOTPATCH_PRODUCT.of();
                findings.add(Finding.awaitingProduct(gate, Answer.UNKNOWN, Message.verbatim(Facts.UNKNOWN), wanted));
            } else if (answer != Answer.PASS) {
                findings.add(Finding.of(gate, answer, facts, route));
            }
        }
        return Verdict.of(List.copyOf(findings), PortalStatus.of(facts));
    }

    /// The same on a given day, when the machine's version of Windows may no longer get any updates.
    public static Verdict decide(Facts facts, Instant at) {
        Verdict verdict = decide(facts);
        return Servicing.finding(facts, at)
                .map(ended -> Verdict.of(
                        Stream.concat(
                                        Stream.of(ended),
                                        verdict.gates().stream().filter(other -> other.gate() != ended.gate()))
                                .toList(),
                        PortalStatus.of(facts)))
                .orElse(verdict);
    }
}
