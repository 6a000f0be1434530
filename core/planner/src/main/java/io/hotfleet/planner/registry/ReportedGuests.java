package io.hotfleet.planner.registry;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.cluster.PlacementLists;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.topology.TopologyChange;
import io.hotfleet.planner.unit.Unit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Stores the virtual machines that a host reports, and an operator's decisions about them.
public final class ReportedGuests {

    /// How long a dismissed or stopped virtual machine is remembered after its host has ceased to list it. A host that
    /// has just started may list none.
    private static final Duration OMISSION_MAX = Duration.ofHours(1);

    private final FleetTransaction in;
    private final FleetModel model;

    /// An instance serves one change.
    public ReportedGuests(FleetTransaction in) {
        this.in = in;
        this.model = in.model();
    }

    /// Whether [#report] would change nothing. Stores nothing.
    public boolean isRepeated(RegisteredMachine host, List<ReportedVm> listed) {
        List<ReportedVm> stored = host.hardware().vms();
        return stored.stream().allMatch(ReportedVm::listed)
                && stored.stream().map(ReportedVm::asEntry).toList().equals(listed)
                && !isContradicted(host)
                && new StoppedCopies(in, placements()).on(host.number()).isEmpty();
    }

    /// Replaces the host's list.
    public void report(RegisteredMachine host, List<ReportedVm> listed) {
        Set<ReportedVm> before = Set.copyOf(host.hardware().vms());
        List<ReportedVm> merged = merged(host, listed, isContradicted(host));
        boolean hasNewStop = merged.stream().anyMatch(vm -> vm.listed() && !vm.running() && !before.contains(vm));
        TopologyChange matched = hasNewStop ? change(with(host, merged)) : null;
        Set<ReportedVm> copies =
                new StoppedCopies(in, matched == null ? placements() : placements(matched.after())).on(host.number());
        List<ReportedVm> now = merged.stream()
                .map(vm -> copies.contains(vm) ? vm.asCopy() : vm)
                .toList();
        if (!Set.copyOf(now).equals(before)) {
            RegisteredMachine changed = with(host, now);
            new ReportedChanges(in, membership(List.of(changed)))
                    .save(() -> matched != null && copies.isEmpty() ? matched : change(changed));
        }
    }

    private TopologyChange change(RegisteredMachine host) {
        return ReportedChanges.of(model.topology(), List.of(host));
    }

    /// @param confirms whether the running ones count as newly listed
    private List<ReportedVm> merged(RegisteredMachine host, List<ReportedVm> listed, boolean confirms) {
        long listedMs = in.real().toEpochMilli();
        Set<ReportedVm> notBack = Set.copyOf(notBack(host));
        List<ReportedVm> remembered = host.hardware().vms().stream()
                .filter(vm ->
                        vm.listed() || notBack.contains(vm) || listedMs - vm.unlistedMs() < OMISSION_MAX.toMillis())
                .toList();
        Map<String, List<ReportedVm>> unmatched = remembered.stream()
                .collect(Collectors.groupingBy(ReportedVm::name, Collectors.toCollection(ArrayList::new)));
        List<ReportedVm> now = new ArrayList<>();
        for (ReportedVm entry : listed) {
            ReportedVm vm = entry.listedAt(listedMs);
            // An imported copy can have the name and the id of its original, so each earlier entry is used once.
            List<ReportedVm> namesakes = unmatched.getOrDefault(vm.name(), new ArrayList<>());
            Optional<ReportedVm> earlier =
                    namesakes.stream().filter(vm::isSameAs).findFirst();
            earlier.ifPresent(namesakes::remove);
            ReportedVm merged = earlier.map(vm::after).orElse(vm);
            now.add(confirms && merged.running() ? merged.listedAt(listedMs) : merged);
        }
        for (ReportedVm vm : remembered) {
            boolean isKept = notBack.contains(vm) || vm.dismissed() || (!vm.running() && !vm.clustered());
            if (isKept && listed.stream().noneMatch(vm::isSameAs) && now.size() < 2 * ReportedVm.PER_HOST_MAX) {
                now.add(notBack.contains(vm) && !vm.running() ? vm : vm.omittedAt(listedMs));
            }
        }
        return now;
    }

    /// Whether a guest that this host or its cluster has listed as running has since been listed as stopped elsewhere.
    private boolean isContradicted(RegisteredMachine host) {
        Placements known = placements();
        return known.guests().stream()
                .filter(guest -> guest.report() != null && !guest.report().running())
                .flatMap(stopped -> known.hostsOf(stopped.place().machine()).stream())
                .anyMatch(other -> other.report() != null
                        && other.report().running()
                        && other.host().unit() == host.unit());
    }

    /// Declares the hosts that report the machines.
    ///
    /// @param host null for any that reports them
    /// @throws ActionRefused if several hosts report one machine
    public void record(Collection<Member> guests, @Nullable Member host) {
        List<Placements.Guest> reported = reported(guests, host);
        Map<Integer, String> hostOf = new HashMap<>();
        for (Placements.Guest guest : reported) {
            String other = hostOf.put(guest.place().machine(), hostName(guest));
            if (other != null && !other.equals(hostName(guest))) {
                throw new ActionRefused(
                        ActionRefused.Why.MACHINE_REFUSED,
                        "Both %s and %s report %s. Name the right host, or wait for their next reports."
                                .formatted(other, hostName(guest), name(guest)));
            }
        }
        FleetDefinition before = model.plan().definition();
        if (!reported.isEmpty()) {
            PolicyChange.apply(in, before, before.policy().with(PolicySetting.PLACEMENTS, declaredWith(reported)));
        }
    }

    /// The declared placements as they would be if all reported ones were recorded.
    public List<Placement> asIfRecorded() {
        return declaredWith(placements().guests().stream()
                .filter(guest -> guest.report() != null)
                .toList());
    }

    private List<Placement> declaredWith(List<Placements.Guest> reported) {
        Set<Integer> placed = new HashSet<>();
        Map<String, List<Placements.Guest>> byHost = reported.stream()
                .filter(guest -> placed.add(guest.place().machine()))
                .collect(Collectors.groupingBy(this::hostName, TreeMap::new, Collectors.toList()));
        List<Placement> stated = new ArrayList<>();
        byHost.forEach((host, guests) -> {
            List<String> pinned = guests.stream()
                    .filter(guest ->
                            guest.stays() && placements().drains(guest.host().machine()))
                    .map(this::name)
                    .toList();
            stated.add(Placement.on(host, guests.stream().map(this::name).toList(), pinned));
        });
        return PlacementLists.merged(model.plan().definition().policy().allPlacements(), stated);
    }

    /// A guest that migrates is placed on its host's cluster.
    private String hostName(Placements.Guest guest) {
        Unit unit = model.topology().unit(guest.host().unit());
        return guest.stays() ? unit.member(guest.host().machine()).name() : unit.name();
    }

    private String name(Placements.Guest guest) {
        return model.topology().machine(guest.place().machine()).name();
    }

    /// The machines no longer count as guests of the hosts that report them now, for as long as those list them.
    ///
    /// @param reporter the only host whose report is dismissed; null for all
    public void dismiss(Collection<Member> guests, @Nullable Member reporter) {
        Roster roster = in.members().roster();
        Map<String, RegisteredMachine> changed = new TreeMap<>();
        for (Placements.Guest guest : reported(guests, reporter)) {
            String name = model.topology().machine(guest.host().machine()).name();
            RegisteredMachine host = Objects.requireNonNull(changed.getOrDefault(name, roster.machines.get(name)));
            changed.put(
                    name,
                    with(
                            host,
                            host.hardware().vms().stream()
                                    .map(vm -> vm.equals(guest.report()) ? vm.asDismissed() : vm)
                                    .toList()));
        }
        membership(changed.values()).save(in.members(), in.holds());
    }

    private List<Placements.Guest> reported(Collection<Member> guests, @Nullable Member host) {
        return guests.stream()
                .flatMap(guest -> placements().hostsOf(guest.number()).stream())
                .filter(guest -> guest.report() != null)
                .filter(guest -> host == null || guest.host().machine() == host.number())
                .toList();
    }

    /// A host that has just started may list no virtual machine yet, so between its slot and a guest's return, no
    /// report withdraws that guest.
    private List<ReportedVm> notBack(RegisteredMachine host) {
        List<Placements.Guest> guests = placements().guestsOf(host.number());
        if (guests.isEmpty()) {
            return List.of();
        }
        Command open =
                in.members().unit(model.topology().unit(host.unit())).state().open();
        boolean isAboutToAsk = open != null
                && open.restart()
                && open.machine() == host.number()
                && in.members().updating(List.of(host.name())).isEmpty()
                && in.context()
                        .state()
                        .withPendingReports(List.of(host.number()))
                        .get()
                        .isEmpty();
        Map<Integer, Node> nodes = in.members()
                .nodes(guests.stream()
                        .map(guest -> guest.place().machine())
                        .distinct()
                        .toList());
        List<ReportedVm> kept = new ArrayList<>();
        for (Placements.Guest guest : guests) {
            HostOutage outage = Objects.requireNonNull(nodes.get(guest.place().machine()))
                    .marks()
                    .hostOutage();
            boolean isAway = outage != null && outage.phase() != HostOutage.Phase.BACK && takesDown(outage, host);
            if (guest.report() != null && guest.stays() && isAway && !isAboutToAsk) {
                kept.add(guest.report());
            }
        }
        return kept;
    }

    private boolean takesDown(HostOutage outage, RegisteredMachine host) {
        return outage.host() == HostOutage.ANY_HOST
                || outage.host() == host.number()
                || model.topology().dependencies().hosts().carries(outage.host(), host.number());
    }

    private static RegisteredMachine with(RegisteredMachine host, List<ReportedVm> vms) {
        return host.with(host.hardware().listing(vms));
    }

    private Membership membership(Collection<RegisteredMachine> hosts) {
        Membership membership = new Membership(model.plan(), in.members().extent(), List.of());
        hosts.forEach(membership::change);
        return membership;
    }

    private Placements placements() {
        return placements(model.topology());
    }

    private static Placements placements(Topology topology) {
        return topology.dependencies().serviceMap().placements();
    }
}
