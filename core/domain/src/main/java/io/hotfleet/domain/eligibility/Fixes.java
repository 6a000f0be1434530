package io.hotfleet.domain.eligibility;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The facts that make a machine eligible.
///
/// @param gates those that do not pass yet
/// @param now the facts that can be changed without a restart
/// @param atRestart the facts that become true with the next restart
@NullMarked
public record Fixes(List<Gate> gates, Facts now, Facts atRestart) {
    /// @param verdict one that is [Verdict#fixable]
    public static Fixes of(Verdict verdict) {
        Map<Fact, String> now = new EnumMap<>(Fact.class);
        Map<Fact, String> atRestart = new EnumMap<>(Fact.class);
        for (Finding finding : verdict.gates()) {
            Map<Fact, String> when = finding.restart() ? atRestart : now;
            when.put(finding.gate().fact(), finding.gate().passing());
        }
        List<Gate> gates = verdict.gates().stream().map(Finding::gate).toList();
        return new Fixes(gates, new Facts(now), new Facts(atRestart));
    }
}
