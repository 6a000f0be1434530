package io.hotfleet.planner.action;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An action as the command and the console send it to the preview. An edit carries the body that its own route takes.
///
/// @param body of `POST …/change-preview`
@NullMarked
public record PreviewRequest(Map<String, Object> body) {

    public static PreviewRequest of(RolloutAction action, String rollout) {
        if (action instanceof RolloutAction.Cumulative chosen) {
            return named(action.kind().name())
                    .with("rollout", rollout)
                    .with("machines", chosen.machines().isEmpty() ? null : chosen.machines());
        }
        return named(action.kind().name())
                .withOptionsOf(action)
                .with("rollout", rollout)
                .with("kb", action instanceof RolloutAction.Undo undo ? undo.kb() : null);
    }

    /// A resume of the rollout if it is paused. It can only follow another action.
    public static PreviewRequest endPause(String rollout) {
        return named("END_PAUSE").with("rollout", rollout);
    }

    /// Actions on rollouts, one after the other.
    public static PreviewRequest sequence(List<PreviewRequest> steps) {
        List<Map<String, Object>> following =
                steps.stream().skip(1).map(PreviewRequest::body).toList();
        return new PreviewRequest(new LinkedHashMap<>(steps.getFirst().body()))
                .with("then", following.isEmpty() ? null : following);
    }

    /// @param fix a CVE or a month
    public static PreviewRequest expediteFix(String fix, Urgency urgency) {
        return named("EXPEDITE_FIX").withOptionsOf(urgency).with("fix", fix);
    }

    /// @param trustBackup null to omit it
    public static PreviewRequest resumeFleet(@Nullable Boolean trustBackup) {
        return named("RESUME_FLEET").with("trustBackup", trustBackup);
    }

    public static PreviewRequest resumeMonth(String month) {
        return named("RESUME_MONTH").with("month", month);
    }

    public static PreviewRequest setPolicy(Object policy, List<String> reset) {
        return named("SET_POLICY").with("policy", policy).with("reset", reset);
    }

    public static PreviewRequest placeHold(String name, Object hold) {
        return named("PLACE_HOLD").with("name", name).with("hold", hold);
    }

    public static PreviewRequest liftHold(String name) {
        return named("LIFT_HOLD").with("name", name);
    }

    public static PreviewRequest addFreeze(Object freeze) {
        return named("ADD_FREEZE").with("freeze", freeze);
    }

    public static PreviewRequest addMachine(Object machine, List<?> groups, @Nullable Object edit) {
        return named("ADD_MACHINE")
                .with("machine", machine)
                .with("groups", groups)
                .with("edit", edit);
    }

    public static PreviewRequest editMachines(Object edit) {
        return named("EDIT_MACHINES").with("edit", edit);
    }

    public static PreviewRequest removeMachines(List<String> machines) {
        return named("REMOVE_MACHINES").with("machines", machines);
    }

    /// @param window null to remove it
    public static PreviewRequest setWindow(boolean ofCluster, String name, @Nullable Object window) {
        return named(ofCluster ? "SET_CLUSTER_WINDOW" : "SET_MACHINE_WINDOW")
                .with("name", name)
                .with("window", window);
    }

    public static PreviewRequest setWitness(String cluster, Object witness) {
        return named("SET_WITNESS").with("name", cluster).with("witness", witness);
    }

    public static PreviewRequest setGroup(Object group) {
        return named("SET_GROUP").with("group", group);
    }

    public static PreviewRequest removeGroup(String name) {
        return named("REMOVE_GROUP").with("name", name);
    }

    private static PreviewRequest named(String action) {
        return new PreviewRequest(new LinkedHashMap<>()).with("action", action);
    }

    private PreviewRequest withOptionsOf(RolloutAction action) {
        action.parameters().forEach((name, values) -> body.put(name, values.getFirst()));
        return this;
    }

    private PreviewRequest with(String field, @Nullable Object value) {
        if (value != null) {
            body.put(field, value);
        }
        return this;
    }
}
