package io.hotfleet.patch.slot.maintenance;

import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.slot.SlotRefused;
import io.hotfleet.patch.slot.SlotRequest;
import io.hotfleet.patch.slot.maintenance.MaintenanceRun.RunState;
import io.hotfleet.planner.Member;
import io.hotfleet.planner.policy.MaintenanceWindow;
import io.hotfleet.windows.HostName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The machines of some runs, as Resource Graph knows them.
///
/// @param resources ids of machines by run, both in lower case
/// @param failure why Resource Graph could not be asked; null if it could
record RunMachines(Map<String, Set<String>> resources, String failure) {

    /// The run with its verdict; a yes has written the slots.
    MaintenanceRun judge(LiveTransaction in, MaintenanceRun run, Instant now) {
        Set<String> ids = resources.getOrDefault(run.run(), Set.of());
        // what the identity may not read is left out without a word
        boolean isWhole = !ids.isEmpty()
                && run.subscriptions().stream()
                        .allMatch(each -> ids.stream().anyMatch(id -> id.startsWith("/subscriptions/" + each + "/")));
        if (!isWhole) {
            return run.undecided(
                    failure != null
                            ? failure
                            : "Resource Graph does not show machines of the run in each of its subscriptions",
                    now);
        }
        KnownFleet known = in.known();
        FleetClock clock = in.live().clock();
        try {
            new SlotRequest(
                            in,
                            run.run(),
                            new MaintenanceWindow.Span(clock.minute(run.starts()), clock.minute(run.ends())),
                            run.ends())
                    .forMachines(known, members(known, ids));
            return run.with(RunState.ALLOWED, "machines that may go down: " + ids.size());
        } catch (SlotRefused refused) {
            return run.with(RunState.REFUSED, refused.getMessage());
        }
    }

    /// Azure spells names in any case, and without their domain.
    private static List<Member> members(KnownFleet known, Set<String> ids) {
        List<String> names = ids.stream()
                .map(id -> id.substring(id.lastIndexOf('/') + 1))
                .sorted()
                .toList();
        Set<String> stems = names.stream().map(HostName::stem).collect(Collectors.toSet());
        Map<String, List<Member>> alike = known.topology()
                .machines()
                .filter(member -> stems.contains(HostName.stem(member.name())))
                .collect(Collectors.groupingBy(member -> HostName.stem(member.name())));
        return names.stream()
                .map(name -> member(name, alike.getOrDefault(HostName.stem(name), List.of())))
                .toList();
    }

    private static Member member(String name, List<Member> alike) {
        List<Member> fitting = alike.stream()
                .filter(member -> HostName.mayBeOne(member.name(), name))
                .toList();
        if (fitting.size() != 1) {
            throw new SlotRefused(name, "the fleet has %d machines of this name".formatted(fitting.size()));
        }
        return fitting.getFirst();
    }
}
