package io.hotfleet.rehearsal;

import io.hotfleet.domain.cluster.ClusterLoss;
import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.message.TimeText;
import io.hotfleet.planner.rollout.RolloutState;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a policy makes of an update that harms the machines that install it.
///
/// @param role null if the fault affects every machine
/// @param machines of the whole fleet
/// @param reached the names of the machines that installed the update
/// @param ring the last ring that it reached
/// @param groupsDown the names of the groups that had too few members up at some time
/// @param harmed how many machines got the fault
/// @param finding what the signals showed; null if nothing
/// @param stop null if the rollout was neither stopped nor held
/// @param stopAfterHold null unless the rollout was held at first, and stopped later
/// @param undo null if the update is not a hotpatch, so that only an operator can undo it
@NullMarked
public record FaultReport(
        String kb,
        Instant released,
        UpdateFault.Kind fault,
        @Nullable String role,
        long delayMinutes,
        int machines,
        List<String> reached,
        String ring,
        List<Cluster> clusters,
        List<String> groupsDown,
        int harmed,
        Instant firstFault,
        @Nullable String finding,
        @Nullable Stop stop,
        @Nullable Stop stopAfterHold,
        @Nullable Undo undo) {
    private static final int NAMES_MAX = 5;

    /// @param losses of its quorum or pool, in order of time
    public record Cluster(String name, int nodes, int reached, List<ClusterLoss> losses) {}

    public record Stop(
            Instant at, RolloutState.Name state, @Nullable String reason) {}

    /// @param automatic whether the policy starts it; otherwise an operator does, after the last fault
    /// @param finished null if some machines can never restart
    public record Undo(
            boolean automatic, Instant started, @Nullable Instant finished, int restarts) {}

    public String text() {
        List<Cluster> hit =
                clusters.stream().filter(cluster -> cluster.reached() > 0).toList();
        return """
                If %s %s every machine%s %s after its installation, it would reach %d of %d machines and %d of %d clusters.

                Released     %s
                First fault  %s
                Harmed       %d of the machines reached
                Finding      %s
                %s
                Last ring    %s
                Machines     %s
                Clusters     %s
                Quorum       %s
                Groups down  %s
                Undo         %s

                No operator stops the rollout, no fix appears, and the events of the fleet file are ignored.
                """.formatted(
                        kb,
                        fault.effect(),
                        role == null ? "" : " with the role " + role,
                        duration(released, released.plus(Duration.ofMinutes(delayMinutes))),
                        reached.size(),
                        machines,
                        hit.size(),
                        clusters.size(),
                        time(released),
                        time(firstFault),
                        harmed,
                        finding == null ? "none in the signals" : finding,
                        stopAfterHold == null ? stopLine(stop) : stopLine(stop) + "\n" + stopLine(stopAfterHold),
                        ring,
                        some(reached),
                        some(hit.stream()
                                .map(cluster -> "%s (%d of %d nodes)"
                                        .formatted(cluster.name(), cluster.reached(), cluster.nodes()))
                                .toList()),
                        lossText(),
                        some(groupsDown),
                        undoText());
    }

    private String lossText() {
        List<Map.Entry<ClusterLoss, String>> losses = clusters.stream()
                .flatMap(cluster -> cluster.losses().stream().map(loss -> Map.entry(loss, cluster.name())))
                .sorted(Comparator.comparing(loss -> loss.getKey().from()))
                .toList();
        return losses.isEmpty()
                ? "never lost"
                : losses.getFirst().getKey().message(losses.getFirst().getValue())
                        + (losses.size() > 1 ? " (the first of %d losses)".formatted(losses.size()) : "");
    }

    private String stopLine(@Nullable Stop one) {
        boolean isHold = one != null && one.state() == RolloutState.Name.HELD;
        return "%-12s %s".formatted(isHold ? "Held" : "Stopped", stopText(one));
    }

    private String stopText(@Nullable Stop stop) {
        return stop == null
                ? "never, because no evidence had reached the gate's limits before the last machine began"
                : "%s, %s: %s"
                        .formatted(
                                time(stop.at()),
                                stop.at().equals(firstFault)
                                        ? "at the first fault"
                                        : duration(firstFault, stop.at()) + " after the first fault",
                                stop.reason());
    }

    private String undoText() {
        if (undo == null) {
            return "not simulated: an operator starts it with 'hotfleet rollout undo' and the update's KB";
        }
        String start =
                (undo.automatic() ? "started by the policy on " : "if an operator starts it after the last fault, on ")
                        + time(undo.started());
        return undo.finished() == null
                ? "%s: it does not finish, because %s of the machines can restart"
                        .formatted(start, undo.restarts() == 0 ? "none" : "only " + undo.restarts())
                : "%s: it takes %s and %d restart%s, each in its maintenance window; rollout undo --now does not wait for those"
                        .formatted(
                                start,
                                duration(undo.started(), undo.finished()),
                                undo.restarts(),
                                undo.restarts() == 1 ? "" : "s");
    }

    private static String duration(Instant from, Instant to) {
        return TimeText.of(Duration.between(from, to), Locale.ENGLISH);
    }

    private static String time(Instant time) {
        return TimeText.withWeekday(time, Locale.ENGLISH, ZoneId.systemDefault());
    }

    private static String some(List<String> names) {
        return names.isEmpty()
                ? "none"
                : String.join(", ", names.subList(0, Math.min(NAMES_MAX, names.size())))
                        + (names.size() > NAMES_MAX ? " and %d more".formatted(names.size() - NAMES_MAX) : "");
    }
}
