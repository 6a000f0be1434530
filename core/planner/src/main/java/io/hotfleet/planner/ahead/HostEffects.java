package io.hotfleet.planner.ahead;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.decision.WindowCache;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// What the restarts of hosts in a plan do to their guests.
record HostEffects(Topology topology, List<UpdatePlan.Entry> entries) {

    /// A held host is named even in a month without restarts, so that there is time to move a guest.
    List<Diagnostic> diagnostics() {
        HostedMachines hosts = topology.dependencies().hosts();
        List<Diagnostic> found = new ArrayList<>();
        for (int host : hosts.hosts()) {
            String name = topology.machine(host).name();
            if (hosts.isHeld(host)) {
                found.add(Diagnostic.of(DiagnosticCode.PLAN_HOST_HELD, names(hosts.heldBy(host)))
                        .about(name));
            } else if (!hosts.stoppedBy(host).isEmpty()) {
                found.add(Diagnostic.of(DiagnosticCode.PLAN_HOST_STOPS_SERVICE, names(hosts.stoppedBy(host)))
                        .about(name));
            }
        }
        Set<String> outside = outsideTheirWindows();
        if (!outside.isEmpty()) {
            found.add(Diagnostic.of(DiagnosticCode.PLAN_GUESTS_OUTSIDE_WINDOW).about(outside));
        }
        guestsByHost()
                .forEach((host, guests) -> found.add(
                        Diagnostic.of(DiagnosticCode.PLAN_GUESTS_GO_DOWN, host).about(guests)));
        return found;
    }

    /// For the preview of a change.
    List<Message> sentences() {
        Map<String, List<String>> byHost = guestsByHost();
        if (byHost.isEmpty()) {
            return List.of();
        }
        Set<String> guests = new TreeSet<>();
        byHost.values().forEach(guests::addAll);
        Message down = HostText.GUESTS_GO_DOWN.of(
                guests.size(), ChangeWords.names(byHost.keySet()), ChangeWords.names(guests));
        Set<String> outside = outsideTheirWindows();
        return outside.isEmpty()
                ? List.of(down)
                : List.of(down, HostText.GUESTS_OUTSIDE_WINDOW.of(ChangeWords.names(outside)));
    }

    private Map<String, List<String>> guestsByHost() {
        Map<String, List<String>> byHost = new TreeMap<>();
        restarts().forEach(entry -> byHost.put(entry.name(), topology.guestsOf(number(entry))));
        return byHost;
    }

    /// The restart is the last step of a host's work.
    private Set<String> outsideTheirWindows() {
        Set<String> outside = new TreeSet<>();
        WindowCache windows = new WindowCache();
        for (UpdatePlan.Entry entry : restarts()) {
            long minute = Minutes.of(Objects.requireNonNull(entry.end())) - 1;
            for (HostedMachines.Carried carried :
                    topology.dependencies().hosts().guestsOf(number(entry))) {
                MaintenanceWindow window = topology.window(carried.guest().unit());
                if (window != null && windows.at(window, minute).start() > minute) {
                    outside.add(topology.machine(carried.guest().machine()).name());
                }
            }
        }
        return outside;
    }

    private List<UpdatePlan.Entry> restarts() {
        Set<Integer> hosts = topology.dependencies().hosts().hosts();
        return entries.stream()
                .filter(entry -> !hosts.isEmpty() && entry.restart() && entry.end() != null)
                .filter(entry -> hosts.contains(number(entry)))
                .toList();
    }

    private int number(UpdatePlan.Entry entry) {
        return topology.find(entry.name()).orElseThrow().number();
    }

    private static String names(List<Service> services) {
        return services.stream().map(Service::name).collect(Collectors.joining(", "));
    }
}
