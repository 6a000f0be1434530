package io.hotfleet.console.map;

import io.hotfleet.api.FleetMap;
import io.hotfleet.planner.progress.MachineState;
import io.quarkus.qute.TemplateExtension;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// When a page shows a fleet's three answers, and when it loads them again.
@NullMarked
@TemplateExtension
final class AnswerParts {
    /// As for an upload: the year of a larger fleet takes long, so it is rehearsed only on request.
    private static final int UNASKED_MACHINES_MAX = 1_000;

    private AnswerParts() {}

    /// Whether it has real servers, and none of their agents has ever reported.
    static boolean awaitsAgents(FleetMap map) {
        boolean noneReported = map.census() == null
                ? !map.protection().anyKnown()
                : map.census().count(MachineState.NO_AGENT) == map.machines();
        return !map.simulated() && map.machines() > 0 && noneReported;
    }

    static boolean isForecastUnasked(FleetMap map) {
        return map.machines() <= UNASKED_MACHINES_MAX;
    }

    /// An open page notices other changes within an hour, and any page that is opened has them at once.
    static int answersRevision(FleetMap map) {
        return Objects.hash(map.at().truncatedTo(ChronoUnit.HOURS), map.machines(), map.paused(), map.freezes());
    }
}
