package io.hotfleet.cli.live;

import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.report.plan.PlanReport;
import io.hotfleet.report.wording.Language;
import io.hotfleet.stack.Failure;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// When each machine of a live fleet is updated next, by the fleet's plan.
@NullMarked
final class NextUpdates {
    /// A plan has the entries with a time first, and the earliest of them first.
    private final Map<String, Entry> firstByMachine = new HashMap<>();

    private final boolean paused;
    private final @Nullable String whyUnknown;

    NextUpdates(UpdatePlan plan) {
        plan.machines().forEach(entry -> firstByMachine.putIfAbsent(entry.name(), entry));
        paused = plan.paused();
        whyUnknown = plan.endedEarly() ? "the plan ended early" : null;
    }

    private NextUpdates(String whyUnknown) {
        this.paused = false;
        this.whyUnknown = whyUnknown;
    }

    /// patch-service limits a plan's size and time. A fleet that cannot be planned still has its machines shown.
    static NextUpdates of(FleetApi fleet) {
        try {
            return new NextUpdates(fleet.get("/plan", UpdatePlan.class).received());
        } catch (Failure refused) {
            return new NextUpdates(String.valueOf(refused.getMessage()));
        }
    }

    /// Null if the plan is complete.
    @Nullable
    String whyUnknown() {
        return whyUnknown;
    }

    /// For a table.
    String cell(String machine) {
        Entry entry = find(machine);
        if (entry == null) {
            return "unknown";
        }
        if (entry.start() == null) {
            return entry.held() == null ? "" : "held";
        }
        String condition = paused ? " if resumed" : entry.awaitsApproval() ? " if approved" : "";
        return Terminal.time(entry.start()) + condition;
    }

    String sentence(String machine) {
        Entry entry = find(machine);
        if (entry == null) {
            return Terminal.explained("unknown", whyUnknown);
        }
        if (entry.start() == null) {
            return entry.held() == null
                    ? "nothing is due"
                    : Terminal.explained("not planned", Terminal.message(entry.why()));
        }
        PlanReport.Labels labels = PlanReport.labels(entry, Language.EN);
        return "%s, %s, %s%s"
                .formatted(
                        labels.time(),
                        labels.update(),
                        entry.restart() ? "with a restart" : "no restart",
                        conditions(entry));
    }

    private String conditions(Entry entry) {
        String resumed = "the fleet is resumed now";
        if (entry.awaitsApproval()) {
            return ", if the rollout is approved" + (paused ? " and " + resumed : "");
        }
        return paused ? ", if " + resumed : "";
    }

    /// In a plan that is incomplete, only a time is certain.
    private @Nullable Entry find(String machine) {
        Entry entry = firstByMachine.get(machine);
        return entry != null && entry.start() == null && whyUnknown != null ? null : entry;
    }
}
