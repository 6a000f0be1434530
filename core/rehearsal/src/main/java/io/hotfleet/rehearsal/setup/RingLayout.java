package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Arranges patch groups into rings that keep every server's window.
///
/// Rings open one after another, so a ring that ends late delays all that follow. The measure is the flat layout: one
/// ring of pilots, their soak, and one ring of all others, in which only the windows decide. No server may get a later
/// window than it has there, in any of twelve months.
///
/// 1. The pilots, and then the other groups, are ordered by when their main windows open. Numbered groups keep their
///    order, unless the windows contradict it in most months.
/// 2. A group that would still miss its window shares a ring with the group before it.
/// 3. Servers with another window than their group's join the nearest ring in which they delay nobody.
/// 4. Each ring gets the most batches, and then the longest soak, for which the windows leave room.
///
/// The times are estimates for a restart with an update of .NET, once in its usual and once in its longest time. They
/// know nothing of hosts and order, so [RingChoice] has the engine confirm the result.
final class RingLayout {
    static final int SOAK_MINUTES = Policy.PILOT_SOAK_MINUTES;
    static final int MONTHS = 12;

    private static final Assumptions ASSUMED = Assumptions.DEFAULTS;
    private static final int SECONDS_A_MINUTE = 60;
    private static final long LONGEST_SECONDS = ASSUMED.longestSeconds(ASSUMED.cumulativeInstall(), true, 0);
    static final int BATCHED_MACHINES_MIN = 10;
    /// Beyond it, the search would take too long, and the layout is the flat one.
    private static final int SLOTS_MAX = 150;

    private static final int VERDICT_MINUTES = (int) Policy.VERDICT_SOAK.toMinutes();
    private static final List<Integer> SOAKS = List.of(SOAK_MINUTES, VERDICT_MINUTES, 240, 60);
    private static final List<Batches> BATCHES =
            List.of(new Batches(4, 60), Batches.HALVES, new Batches(2, 30), new Batches(2, 0));

    /// The servers of one group that have the same window.
    ///
    /// @param turns how many of them must restart one after another
    /// @param soaks after how many of these turns `clusterSoak` follows
    /// @param main whether it decides the place of its group
    /// @param followsRing whether some of them have no window of their own
    record Slot(
            String group,
            MaintenanceWindow window,
            List<String> machines,
            int turns,
            int soaks,
            boolean main,
            boolean followsRing) {
        Slot asException() {
            return new Slot(group, window, machines, turns, soaks, false, followsRing);
        }
    }

    /// @param slots the main one first
    record Group(boolean pilot, List<Slot> slots) {}

    record Batches(int count, int soakMinutes) {
        static final Batches ONE = new Batches(1, 0);
        static final Batches HALVES = new Batches(2, 60);
    }

    /// A future ring. Its first slot is that of its largest group.
    record Stage(List<Slot> slots, boolean pilot, int soakMinutes, Batches batches) {
        String name() {
            return slots.getFirst().group();
        }

        int machines() {
            return slots.stream().mapToInt(slot -> slot.machines().size()).sum();
        }

        Stage with(List<Slot> more) {
            return new Stage(Stream.concat(slots.stream(), more.stream()).toList(), pilot, soakMinutes, batches);
        }

        /// Takes the soak and batches of the larger one.
        Stage joining(Stage later) {
            return machines() >= later.machines() ? with(later.slots()) : later.with(slots);
        }

        Stage soaking(int minutes) {
            return new Stage(slots, pilot, minutes, batches);
        }

        Stage in(Batches others) {
            return new Stage(slots, pilot, soakMinutes, others);
        }
    }

    /// The openings of the windows in which a slot's updates begin and end, and the minute at which they are done.
    private record Run(long first, long last, long done) {}

    /// @param slow whether every update takes its longest time
    private record Month(long release, boolean slow) {}

    /// The twelve with the usual times come first.
    private final List<Month> months;

    private int pilotSoak = SOAK_MINUTES;
    private List<IdentityHashMap<Slot, Run>> measure = List.of();

    RingLayout(YearMonth first) {
        months = Stream.of(false, true)
                .flatMap(slow ->
                        IntStream.range(0, MONTHS).mapToObj(month -> new Month(release(first.plusMonths(month)), slow)))
                .toList();
    }

    static long release(YearMonth month) {
        return Minutes.of(PatchTuesday.releaseInstant(PatchTuesday.of(month)));
    }

    /// The first window that has room for an update from this minute on.
    static MaintenanceWindow.Span usable(MaintenanceWindow window, long minute) {
        MaintenanceWindow.Span span = window.at(minute);
        return minute <= span.start() || minute + longestMinutes(window) <= span.end() ? span : window.at(span.end());
    }

    /// How much of its window an update needs before the engine begins it.
    static long longestMinutes(MaintenanceWindow window) {
        long dotNet = hasRoomForDotNet(window) ? ASSUMED.furtherInstall().longestSeconds() : 0;
        return Math.ceilDiv(LONGEST_SECONDS + dotNet, SECONDS_A_MINUTE);
    }

    private static long usualMinutes(MaintenanceWindow window) {
        long dotNet = hasRoomForDotNet(window) ? ASSUMED.furtherInstall().seconds() : 0;
        return Math.ceilDiv(
                ASSUMED.cumulativeInstall().seconds() + ASSUMED.restart().seconds() + dotNet, SECONDS_A_MINUTE);
    }

    /// Otherwise the engine installs the Windows update alone.
    private static boolean hasRoomForDotNet(MaintenanceWindow window) {
        return LONGEST_SECONDS + ASSUMED.furtherInstall().longestSeconds() <= window.seconds();
    }

    /// The most careful layout for which the windows seem to leave room.
    ///
    /// @param groups their order decides between equal windows
    /// @param numbered whether that is the order of their numbers
    List<Stage> derived(List<Group> groups, boolean numbered) {
        List<Slot> pilots = new ArrayList<>(mainSlots(groups, true));
        List<Slot> production = new ArrayList<>(mainSlots(groups, false));
        List<Slot> exceptions =
                groups.stream().flatMap(group -> group.slots().stream().skip(1)).toList();
        groups.stream()
                .filter(group -> !group.pilot())
                .forEach(group ->
                        production.addAll(group.slots().stream().skip(1).toList()));
        choosePilotSoak(flat(pilots, production));
        // A test server with a late window must not delay all production servers.
        List<Slot> moved = new ArrayList<>();
        measure = runs(flat(pilots, production));
        for (Slot slot :
                exceptions.stream().filter(one -> !production.contains(one)).toList()) {
            boolean harmless = isUsuallyOnTime(
                    flat(Stream.concat(pilots.stream(), Stream.of(slot)).toList(), production));
            (harmless ? pilots : moved).add(slot);
        }
        production.addAll(moved);
        List<Stage> flat = flat(pilots, production);
        measure = runs(flat);
        if (pilots.size() + production.size() > SLOTS_MAX || groups.size() > Policy.RINGS_MAX) {
            return flat;
        }
        List<Stage> stages = mergedUntilOnTime(Stream.of(true, false)
                .flatMap(pilot -> sorted(mainSlots(groups, pilot), numbered && !pilot)
                        .map(slot -> new Stage(List.of(slot), pilot, 0, Batches.ONE)))
                .toList());
        for (Group group : groups) {
            for (Slot slot : group.slots().stream().skip(1).toList()) {
                stages = placed(stages, slot, group.slots().getFirst(), pilots.contains(slot));
            }
        }
        return slowed(stages);
    }

    private Stream<Slot> sorted(List<Slot> slots, boolean numbered) {
        boolean contradicted = IntStream.range(1, slots.size())
                .anyMatch(i -> measure.stream()
                                .filter(month -> opening(month, slots.get(i)) < opening(month, slots.get(i - 1)))
                                .count()
                        > months.size() / 2);
        return numbered && !contradicted
                ? slots.stream()
                : slots.stream().sorted(Comparator.comparingLong(slot -> measure.stream()
                        .mapToLong(month -> opening(month, slot))
                        .sum()));
    }

    private static long opening(IdentityHashMap<Slot, Run> month, Slot slot) {
        return Objects.requireNonNull(month.get(slot)).first();
    }

    /// The same for groups whose order and members are given.
    List<Stage> ordered(List<Group> groups) {
        List<Stage> stages = groups.stream()
                .map(group -> new Stage(group.slots(), group.pilot(), 0, Batches.ONE))
                .toList();
        choosePilotSoak(stages);
        measure = runs(stages);
        return slowed(stages);
    }

    /// Whether the windows seem to leave room for these batches in a ring of their own.
    boolean hasRoomFor(List<Slot> slots, Batches batches) {
        Stage whole = new Stage(slots, false, 0, Batches.ONE);
        measure = runs(List.of(whole));
        return firstLate(List.of(whole.in(batches))) < 0;
    }

    private static List<Slot> mainSlots(List<Group> groups, boolean pilot) {
        return groups.stream()
                .filter(group -> group.pilot() == pilot)
                .map(group -> group.slots().getFirst())
                .toList();
    }

    private List<Stage> flat(List<Slot> pilots, List<Slot> production) {
        return withPilotSoak(Stream.of(
                        new Stage(List.copyOf(pilots), true, 0, Batches.ONE),
                        new Stage(List.copyOf(production), false, 0, Batches.ONE))
                .filter(stage -> !stage.slots().isEmpty())
                .toList());
    }

    /// A day, unless that costs somebody a window which the shortest useful soak does not. If even that one costs a
    /// month, it stays a day, which is the default and therefore shrinks.
    private void choosePilotSoak(List<Stage> stages) {
        pilotSoak = VERDICT_MINUTES;
        measure = runs(stages);
        pilotSoak = SOAK_MINUTES;
        pilotSoak = isUsuallyOnTime(stages) || losesMonth(measure) ? SOAK_MINUTES : VERDICT_MINUTES;
    }

    private boolean losesMonth(List<IdentityHashMap<Slot, Run>> runs) {
        return IntStream.range(0, MONTHS - 1).anyMatch(month -> runs.get(month).entrySet().stream()
                .anyMatch(run -> run.getValue().first() >= months.get(month + 1).release()
                        && usable(run.getKey().window(), months.get(month).release())
                                        .start()
                                < months.get(month + 1).release()));
    }

    private List<Stage> withPilotSoak(List<Stage> stages) {
        int last = (int) stages.stream().filter(Stage::pilot).count() - 1;
        return last < 0 ? stages : changed(stages, last, stage -> stage.soaking(pilotSoak));
    }

    private List<Stage> mergedUntilOnTime(List<Stage> layout) {
        List<Stage> stages = new ArrayList<>(layout);
        for (int late = firstLate(stages); late > 0; late = firstLate(stages)) {
            // The first production ring waits only for the pilots, so these must finish sooner.
            int later = stages.get(late).pilot() == stages.get(late - 1).pilot() ? late : late - 1;
            if (later == 0) {
                break;
            }
            Stage second = stages.remove(later);
            stages.set(later - 1, stages.get(later - 1).joining(second));
        }
        return stages;
    }

    private List<Stage> placed(List<Stage> stages, Slot slot, Slot main, boolean pilot) {
        int own = IntStream.range(0, stages.size())
                .filter(i -> stages.get(i).slots().contains(main))
                .findFirst()
                .orElseThrow();
        List<Stage> best = List.of();
        for (int index : IntStream.range(0, stages.size())
                .filter(i -> stages.get(i).pilot() == pilot)
                .boxed()
                .sorted(Comparator.comparingInt(i -> Math.abs(i - own)))
                .toList()) {
            if (best.size() < stages.size()) {
                List<Stage> tried = mergedUntilOnTime(changed(stages, index, stage -> stage.with(List.of(slot))));
                best = tried.size() > best.size() ? tried : best;
            }
        }
        return best;
    }

    /// Batches come before soaks, and large rings before small ones, because they limit the harm of an update most.
    private List<Stage> slowed(List<Stage> layout) {
        List<Stage> stages = withPilotSoak(layout);
        for (int index : IntStream.range(0, layout.size())
                .filter(i -> layout.get(i).machines() >= BATCHED_MACHINES_MIN)
                .boxed()
                .sorted(Comparator.comparingInt(i -> -layout.get(i).machines()))
                .toList()) {
            stages = firstOnTime(stages, index, BATCHES.stream().map(batches -> stage -> stage.in(batches)));
        }
        for (int index = 0; index < layout.size() - 1; index++) {
            if (stages.get(index).soakMinutes() == 0) {
                stages = firstOnTime(stages, index, SOAKS.stream().map(minutes -> stage -> stage.soaking(minutes)));
            }
        }
        return stages;
    }

    private List<Stage> firstOnTime(List<Stage> stages, int index, Stream<UnaryOperator<Stage>> changes) {
        return changes.map(change -> changed(stages, index, change))
                .filter(tried -> firstLate(tried) < 0)
                .findFirst()
                .orElse(stages);
    }

    private static List<Stage> changed(List<Stage> stages, int index, UnaryOperator<Stage> change) {
        List<Stage> copy = new ArrayList<>(stages);
        copy.set(index, change.apply(stages.get(index)));
        return copy;
    }

    /// The pilots give up a server or a part of their soak only for a delay that needs no slow update.
    private boolean isUsuallyOnTime(List<Stage> stages) {
        return firstLate(stages, MONTHS) < 0;
    }

    private int firstLate(List<Stage> stages) {
        return firstLate(stages, months.size());
    }

    /// The first stage in which a slot gets a later window than in the measure; -1 if there is none.
    private int firstLate(List<Stage> stages, int monthCount) {
        List<IdentityHashMap<Slot, Run>> runs = runs(stages);
        return IntStream.range(0, stages.size())
                .filter(index -> stages.get(index).slots().stream().anyMatch(slot -> IntStream.range(0, monthCount)
                        .anyMatch(month -> isLate(
                                stages.get(index),
                                runs.get(month).get(slot),
                                measure.get(month).get(slot)))))
                .findFirst()
                .orElse(-1);
    }

    /// Any server can be in the last batch, so all batches must fit into the first window.
    private static boolean isLate(Stage stage, @Nullable Run run, @Nullable Run allowed) {
        return run != null
                && allowed != null
                && (run.first() > allowed.first()
                        || run.last() > (stage.batches().count() > 1 ? allowed.first() : allowed.last()));
    }

    private List<IdentityHashMap<Slot, Run>> runs(List<Stage> layout) {
        List<Stage> stages = withPilotSoak(layout);
        List<IdentityHashMap<Slot, Run>> all = new ArrayList<>();
        for (Month month : months) {
            IdentityHashMap<Slot, Run> runs = new IdentityHashMap<>();
            long opens = month.release();
            for (Stage stage : stages) {
                opens = runStage(stage, month, opens, runs) + stage.soakMinutes();
            }
            all.add(runs);
        }
        return all;
    }

    /// Returns the minute at which the stage is done. The engine fills batches in the order of the windows.
    private static long runStage(Stage stage, Month month, long opens, IdentityHashMap<Slot, Run> runs) {
        Batches batches = stage.batches();
        int batchSize = Math.ceilDiv(stage.machines(), batches.count());
        long done = opens;
        int before = 0;
        for (Slot slot : stage.slots().stream()
                .sorted(Comparator.comparingLong(
                        slot -> slot.window().at(month.release()).start()))
                .toList()) {
            int firstBatch = before / batchSize;
            before += slot.machines().size();
            int lastBatch = (before - 1) / batchSize;
            long previous = lastBatch == 0 ? opens : done + batches.soakMinutes();
            Run run = runSlot(
                    slot, month, done == opens ? opens : previous, lastBatch - firstBatch, batches.soakMinutes());
            runs.put(slot, run);
            done = Math.max(done, run.done());
        }
        return done;
    }

    private static Run runSlot(Slot slot, Month month, long from, int furtherBatches, int batchSoak) {
        long minutes = month.slow() ? longestMinutes(slot.window()) : usualMinutes(slot.window());
        long first = usable(slot.window(), from).start();
        long last = first;
        long done = from;
        for (int step = -furtherBatches; step < slot.turns(); step++) {
            last = usable(slot.window(), done).start();
            done = Math.max(done, last) + minutes;
            if (step < 0) {
                done += batchSoak;
            } else if (step < slot.soaks()) {
                done += Policy.CLUSTER_SOAK_MINUTES;
            }
        }
        return new Run(first, last, done);
    }
}
