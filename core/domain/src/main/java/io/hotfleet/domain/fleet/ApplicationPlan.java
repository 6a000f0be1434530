package io.hotfleet.domain.fleet;

import io.hotfleet.domain.application.ApplicationStructure;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The part of a plan that concerns one application: its outages, its machines, and those that interrupt it.
@NullMarked
public final class ApplicationPlan {
    private ApplicationPlan() {}

    public static UpdatePlan of(UpdatePlan plan, ApplicationStructure application) {
        Set<String> machines = application.concerningMachines();
        return PlanExcerpt.of(plan, entry -> machines.contains(entry.name()))
                .withOutages(plan.outages().stream()
                        .filter(outage -> outage.application().equals(application.application()))
                        .toList());
    }
}
