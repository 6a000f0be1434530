package io.hotfleet.console.preview;

import io.hotfleet.api.FleetMap;
import io.quarkus.qute.TemplateExtension;

/// A plan of a large fleet takes seconds, so its first page computes one only on request.
public final class UnaskedPlans {
    private static final int MACHINES_MAX = 5_000;

    private UnaskedPlans() {}

    @TemplateExtension
    public static boolean isPlannedUnasked(FleetMap map) {
        return map.machines() <= MACHINES_MAX;
    }
}
