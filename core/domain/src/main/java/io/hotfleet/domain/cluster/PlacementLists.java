package io.hotfleet.domain.cluster;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.cluster.Placement.Kind;
import io.hotfleet.windows.HostName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Merges and checks the declared placements of a fleet. Names are compared without case.
@NullMarked
public final class PlacementLists {

    public static final int ENTRIES_MAX = 100_000;
    public static final int MEMBERS_MAX = 1_000_000;

    private PlacementLists() {}

    /// A machine that gets a host, a site or a rack loses its earlier one, and an entry of `failsTogether` replaces
    /// that of its name. Everything else stays. Returns `live` itself if nothing changes.
    public static List<Placement> merged(List<Placement> live, List<Placement> stated) {
        if (live.isEmpty() || stated.isEmpty()) {
            return live.isEmpty() ? stated : live;
        }
        Map<Kind, Set<String>> moved = new EnumMap<>(Kind.class);
        for (Placement placement : stated) {
            moved.computeIfAbsent(dimension(placement), absent -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER))
                    .addAll(placement.machines());
        }
        moved.remove(Kind.FAILS_TOGETHER);
        Map<String, Placement> all = new LinkedHashMap<>();
        for (Placement placement : live) {
            Set<String> leaving = moved.getOrDefault(dimension(placement), Set.of());
            all.put(id(placement), placement.retaining(machine -> !leaving.contains(machine)));
        }
        stated.forEach(placement -> all.merge(id(placement), placement, PlacementLists::joined));
        return unlessSame(
                live, all.values().stream().filter(Placement::hasMembers).toList());
    }

    /// Returns `live` itself if the other list differs only in order or case.
    public static List<Placement> unlessSame(List<Placement> live, List<Placement> other) {
        return PlacementChange.between(live, other).isEmpty() ? live : other;
    }

    private static Placement joined(Placement earlier, Placement later) {
        if (later.kind() == Kind.FAILS_TOGETHER) {
            return later;
        }
        return new Placement(
                later.kind(),
                later.name(),
                later.host(),
                Stream.concat(earlier.machines().stream(), later.machines().stream())
                        .sorted()
                        .toList(),
                List.of(),
                Stream.concat(earlier.staying().stream(), later.staying().stream())
                        .sorted()
                        .toList());
    }

    private static Kind dimension(Placement placement) {
        return placement.host() == null ? placement.kind() : Kind.RUNS_ON;
    }

    private static String id(Placement placement) {
        return placement.kind() + " " + lower(placement.name());
    }

    /// One spelling for each host that the placements name. A name without a domain means the only one that has it with
    /// a domain. This is for hosts outside the fleet, whose names no machine decides.
    public static UnaryOperator<String> hostSpelling(List<Placement> placements) {
        Map<String, String> spelled = new HashMap<>();
        Map<String, List<String>> qualified = new HashMap<>();
        for (Placement placement : placements) {
            String host = placement.host();
            if (host != null && spelled.putIfAbsent(lower(host), host) == null && host.contains(".")) {
                qualified
                        .computeIfAbsent(lower(host.substring(0, host.indexOf('.'))), absent -> new ArrayList<>())
                        .add(host);
            }
        }
        qualified.values().removeIf(hosts -> hosts.size() > 1);
        qualified.forEach((label, hosts) -> spelled.put(label, hosts.getFirst()));
        return host -> spelled.getOrDefault(lower(host), host);
    }

    /// What is wrong with the list of a request. It may name machines that are registered later.
    public static Optional<String> fault(List<Placement> placements) {
        if (placements.size() > ENTRIES_MAX
                || placements.stream()
                                .filter(Objects::nonNull)
                                .mapToLong(one -> (long) one.machines().size()
                                        + one.witnesses().size())
                                .sum()
                        > MEMBERS_MAX) {
            return Optional.of(
                    "must have at most %d entries, with %d members in all".formatted(ENTRIES_MAX, MEMBERS_MAX));
        }
        Set<String> ids = new HashSet<>();
        Map<Kind, Map<String, String>> places = new EnumMap<>(Kind.class);
        for (Placement placement : placements) {
            if (!isWellFormed(placement) || !ids.add(id(placement))) {
                return Optional.of(
                        "each entry needs a kind, a name of its own and valid members. runs-on has its name as its host, and may list some of its machines as staying; only fails-together has witnesses; a site or rack has no host");
            }
            Map<String, String> placeOf = places.computeIfAbsent(placement.kind(), absent -> new HashMap<>());
            for (String machine : placement.machines()) {
                if (placeOf.put(lower(machine), lower(placement.name())) != null
                        && placement.kind() != Kind.FAILS_TOGETHER) {
                    return Optional.of(
                            "states %s twice for %s".formatted(placement.kind().field(), machine));
                }
            }
        }
        return inCycle(places.getOrDefault(Kind.RUNS_ON, Map.of()))
                .map("%s would run on itself, directly or through other hosts"::formatted);
    }

    /// Why one of some guests cannot run where it is placed: on a cluster that has it as a node, directly or through
    /// other hosts.
    ///
    /// @param nodes by cluster
    public static Optional<String> onOwnCluster(
            List<Placement> placements, List<String> guests, Map<String, List<String>> nodes) {
        Map<String, List<String>> below = new HashMap<>();
        nodes.forEach((cluster, names) -> below.put(lower(cluster), names));
        for (Placement placement : placements) {
            if (placement.kind() == Kind.RUNS_ON) {
                placement.machines().forEach(guest -> below.put(lower(guest), List.of(placement.name())));
            }
        }
        return guests.stream()
                .filter(guest -> restsOnItself(lower(guest), below))
                .findFirst()
                .map("%s would run on itself, through a cluster of which it is a node"::formatted);
    }

    private static boolean restsOnItself(String guest, Map<String, List<String>> below) {
        Set<String> reached = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(below.getOrDefault(guest, List.of()));
        while (!open.isEmpty()) {
            String host = lower(open.remove());
            if (reached.add(host)) {
                open.addAll(below.getOrDefault(host, List.of()));
            }
        }
        return reached.contains(guest);
    }

    private static boolean isWellFormed(@Nullable Placement placement) {
        if (placement == null || placement.kind() == null || placement.name() == null) {
            return false;
        }
        String host = placement.host();
        boolean fitsKind =
                switch (placement.kind()) {
                    case RUNS_ON ->
                        placement.name().equals(host) && placement.witnesses().isEmpty();
                    case FAILS_TOGETHER ->
                        HostName.isValid(placement.name())
                                && placement.staying().isEmpty();
                    case SITE, RACK ->
                        Names.isValid(placement.name())
                                && host == null
                                && placement.witnesses().isEmpty()
                                && placement.staying().isEmpty();
                };
        return fitsKind
                && (host == null || HostName.isValid(host))
                && Stream.concat(placement.machines().stream(), placement.witnesses().stream())
                        .allMatch(name -> name != null && HostName.isValid(name))
                && new HashSet<>(placement.machines()).containsAll(placement.staying());
    }

    /// Each machine is visited once: a walk ends where an earlier one has been.
    private static Optional<String> inCycle(Map<String, String> hostOf) {
        Map<String, String> reachedFrom = new HashMap<>();
        for (String start : hostOf.keySet()) {
            String machine = start;
            while (machine != null && reachedFrom.putIfAbsent(machine, start) == null) {
                machine = hostOf.get(machine);
            }
            if (machine != null && start.equals(reachedFrom.get(machine))) {
                return Optional.of(machine);
            }
        }
        return Optional.empty();
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
