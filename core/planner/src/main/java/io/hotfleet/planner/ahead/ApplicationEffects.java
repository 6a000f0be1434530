package io.hotfleet.planner.ahead;

import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.message.ApplicationOutageText;
import io.hotfleet.domain.message.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Says which outages of applications a change adds or moves, the earliest first.
final class ApplicationEffects {

    private static final int APPLICATIONS_MAX = 5;

    private ApplicationEffects() {}

    static List<Message> between(UpdatePlan before, UpdatePlan after) {
        Set<ApplicationOutage> known = Set.copyOf(before.outages());
        Map<String, List<ApplicationOutage>> changed = after.outages().stream()
                .filter(outage -> !known.contains(outage))
                .collect(
                        Collectors.groupingBy(ApplicationOutage::application, LinkedHashMap::new, Collectors.toList()));
        List<Message> lines = new ArrayList<>();
        changed.values().stream().limit(APPLICATIONS_MAX).forEach(outages -> lines.add(sentence(outages)));
        List<String> others = changed.keySet().stream().skip(APPLICATIONS_MAX).toList();
        if (!others.isEmpty()) {
            lines.add(ApplicationOutageText.EFFECT_MORE_APPS_DOWN.of(others.size(), ChangeWords.names(others)));
        }
        return lines;
    }

    private static Message sentence(List<ApplicationOutage> outages) {
        String application = outages.getFirst().application();
        Instant first = outages.getFirst().from();
        Duration total = Duration.ofMinutes(
                outages.stream().mapToLong(ApplicationOutage::minutes).sum());
        Set<String> causes = new TreeSet<>();
        outages.forEach(outage -> causes.addAll(outage.causes()));
        return outages.size() == 1
                ? ApplicationOutageText.EFFECT_APP_DOWN.of(application, first, total, ChangeWords.names(causes))
                : ApplicationOutageText.EFFECT_APP_DOWN_OFTEN.of(
                        application, outages.size(), first, total, ChangeWords.names(causes));
    }
}
