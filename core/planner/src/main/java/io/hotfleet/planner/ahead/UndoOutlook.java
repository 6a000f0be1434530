package io.hotfleet.planner.ahead;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.action.UndoEffect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Names the machines from which an undo removes nothing, or at no known time. A difference of two plans omits them.
@NullMarked
record UndoOutlook(String kb, UndoEffect effect) {

    List<Message> in(UpdatePlan plan) {
        List<Message> lines = new ArrayList<>();
        Map<String, List<String>> byLaterUpdate = new TreeMap<>();
        Map<String, Message> others = new TreeMap<>();
        effect.keeping().forEach((machine, why) -> {
            if (why.is(WaitText.LATER_BUILDS_ON)) {
                byLaterUpdate
                        .computeIfAbsent(why.arguments().get(1).toString(), absent -> new ArrayList<>())
                        .add(machine);
            } else {
                others.put(machine, why);
            }
        });
        byLaterUpdate.forEach((later, names) ->
                lines.add(ChangeText.EFFECT_KEPT_IN_LATER.of(names.size(), ChangeWords.names(names), kb, later)));
        if (!others.isEmpty()) {
            lines.add(ChangeText.EFFECT_KEPT.of(
                    others.size(),
                    ChangeWords.names(others.keySet()),
                    kb,
                    others.values().iterator().next()));
        }
        List<Entry> replacing = replacing(plan);
        if (!replacing.isEmpty()) {
            Instant last = replacing.stream()
                    .map(Entry::end)
                    .filter(Objects::nonNull)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            lines.add(ChangeText.EFFECT_REPLACED.of(
                    replacing.size(), ChangeWords.names(PlanDifference.names(replacing.stream())), kb, last));
        }
        List<String> unplanned = unplanned(plan);
        if (!unplanned.isEmpty()) {
            lines.add(ChangeText.EFFECT_REMOVAL_UNPLANNED.of(unplanned.size(), ChangeWords.names(unplanned), kb));
        }
        return lines;
    }

    /// The machines whose removal has no time, such as one that is down.
    private List<String> unplanned(UpdatePlan plan) {
        return PlanDifference.names(plan.machines().stream()
                .filter(entry -> entry.action() == UpdatePlan.Action.UNINSTALL && kb.equals(entry.kb()))
                .filter(entry -> entry.start() == null && !effect.keeping().containsKey(entry.name())));
    }

    /// The first installation of each machine that has the update, and gets another one before it can remove it.
    private List<Entry> replacing(UpdatePlan plan) {
        Set<String> waiting = new HashSet<>(effect.restarting());
        plan.timed().stream()
                .filter(entry -> entry.action() == UpdatePlan.Action.UNINSTALL && kb.equals(entry.kb()))
                .forEach(entry -> waiting.remove(entry.name()));
        return plan.timed().stream()
                .filter(entry ->
                        entry.action() == UpdatePlan.Action.INSTALL && entry.kind() != null && !kb.equals(entry.kb()))
                .filter(entry -> waiting.remove(entry.name()))
                .toList();
    }
}
