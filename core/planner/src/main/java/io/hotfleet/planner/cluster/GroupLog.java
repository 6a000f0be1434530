package io.hotfleet.planner.cluster;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The recent outages of the machines of a live fleet's group, and the totals of the earlier times in which too few of
/// them were up. It is stored like an [OutageLog].
///
/// @param needed how many of the machines the group needs
/// @param log has no nodes, so it only merges the reports and bounds their list
@NullMarked
public record GroupLog(List<String> machines, int needed, Totals earlier, OutageLog log) {
    public static final GroupLog NONE = new GroupLog(
            List.of(),
            1,
            new Totals(0, 0, 0, false),
            OutageLog.of(new ClusterLayout(
                    "", List.of(), List.of(), ClusterLayout.Witness.NONE, null, Quorum.Mode.DEFAULT, 0)));

    /// @param until the minute before which the totals count
    /// @param lasting whether the group was still down then
    public record Totals(int outages, long minutes, long until, boolean lasting) {}

    public Totals totals(long end) {
        return counted(log.recent(), end);
    }

    public GroupLog after(UnaryOperator<OutageLog> change) {
        OutageLog now = change.apply(log);
        List<Outage> known =
                Stream.concat(log.recent().stream(), now.recent().stream()).toList();
        return new GroupLog(machines, needed, counted(known, now.earlier().since()), now);
    }

    /// The group has other machines from a minute on.
    ///
    /// @param down those of them that are down
    public GroupLog regrouped(List<String> nowMachines, List<String> down, long minute) {
        OutageLog now = NONE.log;
        for (String machine : down) {
            now = now.began(Outage.Part.MACHINE, machine, Outage.Kind.SILENCE, minute);
        }
        return new GroupLog(nowMachines, needed, machines.isEmpty() ? earlier : totals(minute), now);
    }

    /// The group needs this many machines from a minute on. Its earlier outages are not counted again.
    public GroupLog needing(int nowNeeded, long minute) {
        if (nowNeeded == needed) {
            return this;
        }
        return new GroupLog(machines, nowNeeded, machines.isEmpty() ? earlier : totals(minute), log);
    }

    private Totals counted(List<Outage> outages, long end) {
        if (machines.isEmpty() || end <= earlier.until()) {
            return earlier;
        }
        Map<String, List<Outage>> byName = outages.stream().collect(Collectors.groupingBy(Outage::name));
        List<List<Outage>> members = machines.stream()
                .map(name -> byName.getOrDefault(name, List.of()))
                .toList();
        List<Outage> times = FleetOutages.tooFewUp("", members, needed, earlier.until(), end);
        boolean continues =
                earlier.lasting() && !times.isEmpty() && times.getFirst().from() == earlier.until();
        return new Totals(
                earlier.outages() + times.size() - (continues ? 1 : 0),
                earlier.minutes()
                        + times.stream()
                                .mapToLong(time -> time.to() - time.from())
                                .sum(),
                end,
                !times.isEmpty() && times.getLast().to() == end);
    }
}
