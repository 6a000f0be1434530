package io.hotfleet.patch.rollout;

import io.hotfleet.api.Concern;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.NaturalPage;
import io.hotfleet.patch.planner.store.NodeCodec;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.progress.MachineConcern;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The [MachineConcern]s of a fleet. Only units with marks are loaded.
///
/// @param byMachine at most one for each rollout
/// @param unknownOffers KBs that machines are offered and that the catalogue lacks
@NullMarked
public record Concerns(Map<String, List<Concern>> byMachine, List<String> unknownOffers) {
    private static final int UNITS_AT_ONCE = 1_000;
    private static final int OFFERS_MAX = 20;

    private static final String MARKED = """
            select m.unit, m.product, n.marks from node n
            cross join lateral (select unit, product, name from machine where fleet = $1 and machine = n.machine offset 0) m
            where n.fleet = $1 and n.marks is not null and ($2::text is null or m.name = $2)""";

    /// In the rollouts that are active, or have changed in the last five weeks. Recovered machines are left out.
    ///
    /// @param machine the only one that matters; null for all
    public static Concerns recent(LiveTransaction in, @Nullable String machine) {
        return read(in, machine, rollout -> MachineConcern.isRecent(rollout, in.minute()), /* withRecovered= */ false);
    }

    static Page<Concern> page(LiveTransaction in, RolloutId id, PageRequest request) {
        NaturalPage<Concern> found = new NaturalPage<>(request, false);
        read(in, null, rollout -> rollout.key().id().equals(id), /* withRecovered= */ true)
                .all()
                .forEach(concern -> found.add("", concern.machine(), concern));
        return found.page();
    }

    public List<Concern> of(String machine) {
        return byMachine.getOrDefault(machine, List.of());
    }

    public Stream<Concern> all() {
        return byMachine.values().stream().flatMap(List::stream);
    }

    private static Concerns read(
            LiveTransaction in, @Nullable String machine, Predicate<Rollout> wanted, boolean withRecovered) {
        Catalogue catalogue = in.fleets().plan(in.sql(), in.row()).catalogue();
        Set<Integer> units = new TreeSet<>();
        Set<String> unknown = new TreeSet<>();
        in.sql()
                .read(
                        MARKED,
                        row -> {
                            Marks marks = NodeCodec.marks(row.getString(2));
                            if (!marks.areRoutine()) {
                                units.add(row.getInteger(0));
                            }
                            unknown.addAll(marks.unknownOffers(row.getString(1), catalogue));
                        },
                        in.fleet(),
                        machine);
        return new Concerns(
                units.isEmpty() ? Map.of() : judge(in, units, wanted, withRecovered),
                unknown.stream().limit(OFFERS_MAX).toList());
    }

    private static Map<String, List<Concern>> judge(
            LiveTransaction in, Set<Integer> units, Predicate<Rollout> wanted, boolean withRecovered) {
        LiveContext context = PostgresLiveState.context(in, in.known());
        List<Rollout> rollouts = context.state().rollouts().all().get();
        UnitReader reader = new UnitReader(context, context.gates(rollouts));
        List<Rollout> chosen = rollouts.stream().filter(wanted).toList();
        return units.stream()
                .gather(Gatherers.windowFixed(UNITS_AT_ONCE))
                .flatMap(some -> reader.read(some.stream().mapToInt(Integer::intValue)).stream())
                .flatMap(unit -> MachineConcern.in(reader, unit, chosen)
                        .filter(concern -> withRecovered || !concern.isOver(reader.plan(), unit.snapshot())))
                .map(Concern::of)
                .collect(Collectors.groupingBy(Concern::machine));
    }
}
