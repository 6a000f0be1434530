package io.hotfleet.planner.ahead;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.registry.FleetSettings;
import io.hotfleet.planner.registry.ServiceRisks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Says how a change affects the single failures that would stop a service.
@NullMarked
final class ServiceEffects {
    private static final int ENDANGERED_MAX = 3;

    private ServiceEffects() {}

    static List<Message> between(FleetSettings before, FleetSettings after) {
        Map<String, List<String>> earlier = causesByService(before);
        List<String> cured = new ArrayList<>();
        List<Message> lines = new ArrayList<>();
        causesByService(after).forEach((service, causes) -> {
            List<String> former = earlier.getOrDefault(service, List.of());
            if (causes.isEmpty() && !former.isEmpty()) {
                cured.add(service);
            } else if (!former.containsAll(causes) && lines.size() < ENDANGERED_MAX) {
                lines.add(HostText.EFFECT_ENDANGERED.of(service, causes.size(), ChangeWords.names(causes)));
            }
        });
        if (!cured.isEmpty()) {
            lines.add(HostText.EFFECT_CURED.of(ChangeWords.names(cured)));
        }
        return lines;
    }

    private static Map<String, List<String>> causesByService(FleetSettings fleet) {
        ServiceRisks risks = ServiceRisks.of(fleet.topology(), fleet.policy());
        Map<String, List<String>> causes = new TreeMap<>();
        risks.all().stream()
                .filter(risk -> risk.verdict() != ServiceRisks.Verdict.GUESS)
                .forEach(risk -> causes.put(risk.service().name(), risks.causes(risk)));
        return causes;
    }
}
