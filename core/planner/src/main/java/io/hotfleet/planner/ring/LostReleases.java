package io.hotfleet.planner.ring;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.Action;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.MonthText;
import io.hotfleet.domain.time.Durations;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The windows and soaks of a fleet cannot carry a release to every ring before the next one replaces it.
///
/// @param remedy a layout that can
/// @param units the numbers of those that the release does not reach
/// @param actions the first step of a remedy that changes only the windows of a few units
/// @param loses whether the release of a month is lost
@NullMarked
public record LostReleases(
        Message cause, Message remedy, List<Integer> units, List<Action> actions, Predicate<YearMonth> loses) {
    private static final int MONTHS_AHEAD_MAX = 12 * 12;

    private static final int NAMES_MAX = 10;
    private static final int SECONDS_A_MINUTE = 60;
    private static final Map<Topology, Known> KNOWN = Collections.synchronizedMap(new WeakHashMap<>());

    private record Known(FleetDefinition fleet, Optional<LostReleases> result) {}

    /// Empty if the policy works. One pass sorts the units into [Cohort]s, and the rest costs the same for any number
    /// of machines. The result is kept for as long as the topology, so that every round can ask.
    public static Optional<LostReleases> of(Topology topology, FleetDefinition fleet) {
        Known known = KNOWN.get(topology);
        if (known == null || !known.fleet().equals(fleet)) {
            known = new Known(fleet, find(topology, withShortestSoaks(fleet), fleet.policy()));
            KNOWN.put(topology, known);
        }
        return known.result();
    }

    /// The soaks that a policy omits shrink, and restarts omit .NET, before a release is lost.
    private static FleetDefinition withShortestSoaks(FleetDefinition fleet) {
        Policy policy = fleet.policy();
        List<Policy.Ring> rings = policy.rings().stream()
                .map(ring -> ring.soakMinutes() == null ? ring.soaking(0) : ring)
                .toList();
        return fleet.with(
                policy.with(PolicySetting.CLUSTER_SOAK, Objects.requireNonNullElse(policy.clusterSoakMinutes(), 0))
                        .with(
                                PolicySetting.OTHER_UPDATES,
                                Objects.requireNonNullElse(policy.otherUpdates(), Policy.OtherUpdates.REPORT))
                        .with(
                                PolicySetting.RINGS,
                                policy.hasDefaultRings() ? rings.subList(policy.broadRing(), rings.size()) : rings));
    }

    /// Where only one ring is left, it has all cohorts.
    private static List<List<Cohort>> byRing(Set<Cohort> cohorts, Policy policy) {
        int last = policy.rings().size() - 1;
        return IntStream.rangeClosed(0, last)
                .mapToObj(ring -> cohorts.stream()
                        .filter(cohort -> Math.min(cohort.ring(), last) == ring)
                        .toList())
                .toList();
    }

    /// With the first month from this minute on whose release is lost.
    public LostReleases from(long minute) {
        Message dated = Stream.iterate(
                        YearMonth.from(Minutes.instant(minute).atZone(ZoneOffset.UTC)), month -> month.plusMonths(1))
                .limit(MONTHS_AHEAD_MAX)
                .filter(loses)
                .findFirst()
                .map(month -> MonthText.FIRST_LOST_IN.of(cause, month))
                .orElse(cause);
        return new LostReleases(dated, remedy, units, actions, loses);
    }

    public List<String> machines(Topology topology) {
        return machines(topology, units);
    }

    private static List<String> machines(Topology topology, List<Integer> units) {
        return topology.machinesOf(units).stream()
                .map(machine -> topology.machine(machine).name())
                .sorted()
                .toList();
    }

    public Diagnostic diagnostic(Topology topology) {
        return Diagnostic.of(DiagnosticCode.RINGS_LOSE_RELEASES, cause, remedy).about(machines(topology));
    }

    /// Whether a warning is a [#diagnostic] whose remedy changes this window.
    public static boolean changes(Diagnostic warning, MaintenanceWindow window) {
        return warning.messages().values().stream()
                .anyMatch(text -> moves(text, Window.of(window).words()));
    }

    private static boolean moves(Message remedy, Message window) {
        if (remedy.is(MonthText.MOVE_WINDOW)) {
            // After the ring comes the present window, which may have a name.
            return remedy.arguments().get(1) instanceof Message from
                    && (from.equals(window) || from.arguments().contains(window));
        }
        return remedy.arguments().stream().anyMatch(part -> part instanceof Message step && moves(step, window));
    }

    /// The freezes that touch the releases of some months, and the machines that lose a release only because of them.
    /// A freeze is intended and ends, so it is no fault of the policy.
    public static List<Diagnostic> toFreezes(
            Topology topology, FleetDefinition stated, YearMonth first, YearMonth last) {
        FreezeCalendar freezes = FreezeCalendar.of(stated.policy());
        FleetDefinition fleet = withShortestSoaks(stated);
        List<Diagnostic> found = new ArrayList<>();
        for (YearMonth month = first; !month.isAfter(last); month = month.plusMonths(1)) {
            MonthWalk.Interval frozen = MonthWalk.Interval.of(month, freezes);
            if (found.addAll(freezes.periods().stream()
                    .filter(period -> period.start() < frozen.next() && period.end() > frozen.release())
                    .map(period -> Diagnostic.of(DiagnosticCode.FREEZE, period.why()))
                    .toList())) {
                Map<Cohort, List<Integer>> cohorts = Cohort.of(topology, fleet.policy());
                List<List<Cohort>> rings = byRing(cohorts.keySet(), fleet.policy());
                cohorts.keySet().retainAll(lost(topology, fleet, rings, frozen));
                cohorts.keySet()
                        .removeAll(lost(topology, fleet, rings, MonthWalk.Interval.of(month, FreezeCalendar.NONE)));
                if (!cohorts.isEmpty()) {
                    found.add(Diagnostic.of(DiagnosticCode.FREEZE_SKIPS_RELEASE, month)
                            .about(machines(
                                    topology,
                                    cohorts.values().stream()
                                            .flatMap(List::stream)
                                            .toList())));
                }
            }
        }
        return found.stream().distinct().toList();
    }

    private static Set<Cohort> lost(
            Topology topology, FleetDefinition fleet, List<List<Cohort>> rings, MonthWalk.Interval month) {
        return MonthWalk.begin(fleet, month, false, topology.products()).lostIn(rings);
    }

    /// @param stated the policy whose rings have the units
    private static Optional<LostReleases> find(Topology topology, FleetDefinition fleet, Policy stated) {
        Policy policy = fleet.policy();
        Map<Cohort, List<Integer>> cohorts = Cohort.of(topology, policy);
        List<List<Cohort>> rings = byRing(cohorts.keySet(), policy);
        List<MonthWalk.Interval> months = MonthWalk.Interval.typical(cohorts.keySet());
        Set<Cohort> lost = new HashSet<>();
        months.forEach(month -> lost.addAll(lost(topology, fleet, rings, month)));
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = lost.stream()
                .map(Cohort::ring)
                .distinct()
                .sorted()
                .map(stated::ringName)
                .toList();
        List<String> products = topology.products();
        Optional<LayoutSearch.Layout> found = new LayoutSearch(fleet, products, rings, months)
                .find(some -> units(some, cohorts).size() <= NAMES_MAX);
        Map<YearMonth, Boolean> losing = new ConcurrentHashMap<>();
        Message remedy = found.map(layout -> MonthText.WORKING_LAYOUT.of(Message.joined(
                        "; ",
                        Stream.concat(
                                        soaks(policy, layout.policy()).stream(),
                                        windows(layout, cohorts, topology, stated))
                                .toList())))
                .orElseGet(MonthText.NO_LAYOUT::of);
        return Optional.of(new LostReleases(
                MonthText.RELEASES_ARE_LOST.of(names.size(), String.join(", ", names)),
                remedy,
                units(lost, cohorts),
                found.filter(layout -> layout.policy().equals(policy)
                                && units(layout.windows().keySet(), cohorts).size() <= NAMES_MAX)
                        .map(layout -> firstStep(layout, cohorts, topology))
                        .orElse(List.of()),
                // It must not refer to the topology, which is the weak key of the cache.
                month -> losing.computeIfAbsent(month, unused -> !MonthWalk.begin(
                                fleet, MonthWalk.Interval.of(month, FreezeCalendar.NONE), false, products)
                        .lostIn(rings)
                        .isEmpty())));
    }

    private static List<Integer> units(Collection<Cohort> some, Map<Cohort, List<Integer>> cohorts) {
        return some.stream()
                .flatMap(cohort -> cohorts.getOrDefault(cohort, List.of()).stream())
                .sorted()
                .toList();
    }

    private static List<Action> firstStep(
            LayoutSearch.Layout layout, Map<Cohort, List<Integer>> cohorts, Topology topology) {
        return cohorts.entrySet().stream()
                .filter(entry -> layout.windows().containsKey(entry.getKey()))
                .limit(1)
                .map(entry -> {
                    Unit unit = topology.unit(entry.getValue().getFirst());
                    MaintenanceWindow window = Objects.requireNonNull(layout.window(entry.getKey()));
                    String text = Window.of(new MaintenanceWindow(window.rules(), window.zone(), null))
                            .text();
                    ActionKind kind =
                            unit.cluster() ? ActionKind.CHANGE_CLUSTER_WINDOW : ActionKind.CHANGE_MACHINE_WINDOW;
                    return kind.with("unit", unit.name())
                            .with("window", URLEncoder.encode(text, StandardCharsets.UTF_8));
                })
                .toList();
    }

    private static List<Message> soaks(Policy before, Policy now) {
        List<Message> steps = new ArrayList<>();
        if (before.clusterSoak() != now.clusterSoak()) {
            steps.add(MonthText.SET_IN_POLICY.of(setting("clusterSoak", now.clusterSoak())));
        }
        for (int ring = 0; ring < now.rings().size(); ring++) {
            Policy.Ring was = before.rings().get(ring);
            Policy.Ring is = now.rings().get(ring);
            if (was.soak() != is.soak()) {
                steps.add(MonthText.SET_IN_RING.of(now.ringName(ring), setting("soak", is.soak())));
            }
            if (!Objects.equals(was.batchPercent(), is.batchPercent())) {
                steps.add(MonthText.REMOVE_BATCHES.of(now.ringName(ring)));
            } else if (is.batchSoakMinutes() != null && !is.batchSoakMinutes().equals(was.batchSoakMinutes())) {
                steps.add(MonthText.SET_IN_RING.of(now.ringName(ring), setting("batchSoak", is.batchSoakMinutes())));
            }
        }
        return steps;
    }

    private static String setting(String name, int minutes) {
        return name + ": " + Durations.spelled(minutes * SECONDS_A_MINUTE);
    }

    private static Stream<Message> windows(
            LayoutSearch.Layout layout, Map<Cohort, List<Integer>> cohorts, Topology topology, Policy stated) {
        record Move(int ring, Message from, Message to) {}
        Map<Move, List<Integer>> moves =
                new TreeMap<>(Comparator.comparingInt(Move::ring).thenComparing(move -> move.from() + " " + move.to()));
        cohorts.forEach((cohort, units) -> {
            MaintenanceWindow from = cohort.window();
            if (from != null) {
                Move move = new Move(
                        cohort.ring(), spelled(from), spelled(layout.windows().getOrDefault(cohort, from)));
                moves.computeIfAbsent(move, absent -> new ArrayList<>()).addAll(units);
            }
        });
        moves.keySet().removeIf(move -> move.from().equals(move.to()));
        return moves.entrySet().stream()
                .map(move -> MonthText.MOVE_WINDOW.of(
                        stated.ringName(move.getKey().ring()),
                        move.getKey().from(),
                        move.getKey().to(),
                        names(move.getValue(), topology)));
    }

    /// As a fleet file, a table's cell and the console accept it.
    private static Message spelled(MaintenanceWindow schedule) {
        Message words = Window.of(schedule).words();
        return schedule.name() == null ? words : CommonText.EXPLAINED.of(schedule.name(), words);
    }

    private static Message names(List<Integer> units, Topology topology) {
        String first = units.stream()
                .sorted()
                .limit(NAMES_MAX)
                .map(unit -> topology.unit(unit).name())
                .collect(Collectors.joining(", "));
        return units.size() <= NAMES_MAX
                ? Message.verbatim(first)
                : CommonText.SPACED.of(first, CommonText.AND_MORE.of(units.size() - NAMES_MAX));
    }
}
