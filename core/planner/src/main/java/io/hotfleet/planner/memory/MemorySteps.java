package io.hotfleet.planner.memory;

import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.state.StepStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The steps of a fleet in memory. One that has ended without being fetched is forgotten, so a plan keeps only those
/// of its open commands.
@NullMarked
public final class MemorySteps implements StepStore {
    private final Map<Key, StepRun> all = new LinkedHashMap<>();
    private final Map<Integer, Map<Key, StepRun>> activeByMachine = new HashMap<>();
    private final Set<Key> news = new LinkedHashSet<>();
    private boolean isSimulated = true;
    private boolean isRestored;

    private record Key(long command, String step) {}

    void awaitScripts() {
        isSimulated = false;
    }

    boolean hasNews() {
        return !news.isEmpty();
    }

    /// See [RestoreStore#withdrawCommands].
    void noteRestore() {
        isRestored = true;
        save(all.values().stream()
                .filter(StepRun::isActive)
                .map(StepRun::withChange)
                .toList());
    }

    @Override
    public boolean isSimulated(String step) {
        return isSimulated;
    }

    @Override
    public boolean takeLoss() {
        boolean wasRestored = isRestored;
        isRestored = false;
        return wasRestored;
    }

    @Override
    public boolean hasActive() {
        return !activeByMachine.isEmpty();
    }

    @Override
    public List<Integer> answeredMachines() {
        return all.isEmpty()
                ? List.of()
                : news.stream()
                        .map(key -> Objects.requireNonNull(all.get(key)).offer().machine())
                        .toList();
    }

    @Override
    public List<StepRun> active(List<Integer> machines) {
        List<StepRun> found = new ArrayList<>();
        for (int machine : activeByMachine.isEmpty() ? List.<Integer>of() : machines) {
            found.addAll(activeByMachine.getOrDefault(machine, Map.of()).values());
        }
        return found;
    }

    @Override
    public List<StepRun> lockActive(List<Integer> machines) {
        return active(machines);
    }

    @Override
    public List<StepRun> owed(List<Integer> machines) {
        return owed().filter(run -> machines.contains(run.offer().machine())).toList();
    }

    @Override
    public List<StepRun> lockOwed(String step, String machine) {
        return owed().filter(run -> run.offer().step().equals(step))
                .filter(run -> Objects.requireNonNull(run.subject()).machine().equals(machine))
                .toList();
    }

    @Override
    public List<StepRun> owedBefore(long minute, int limit) {
        return owed().filter(run -> cleanUp(run).due() < minute)
                .sorted(Comparator.comparingLong(run -> cleanUp(run).due()))
                .limit(limit)
                .toList();
    }

    @Override
    public List<StepRun> lockOffered(String step, long minute, int limit) {
        return named(step).filter(run -> run.offersBefore(minute)).limit(limit).toList();
    }

    @Override
    public List<StepRun> lockDue(String step, long minute, int limit) {
        return named(step)
                .filter(run -> run.offersAfterwards(minute))
                .sorted(Comparator.comparingLong(run -> cleanUp(run).next()))
                .limit(limit)
                .toList();
    }

    /// Those that exist, of some withheld commands.
    public List<StepRun> find(String step, List<Long> commands) {
        return commands.stream()
                .flatMap(command -> Stream.ofNullable(all.get(new Key(command, step))))
                .toList();
    }

    @Override
    public boolean hasOpen(String step) {
        return named(step).anyMatch(run -> run.state() != StepRun.State.CLOSED);
    }

    @Override
    public void noteChange(int machine) {
        save(active(List.of(machine)).stream()
                .filter(run -> run.delivered() != 0)
                .map(StepRun::withChange)
                .toList());
    }

    @Override
    public void save(Collection<StepRun> runs) {
        runs.forEach(this::save);
    }

    private void save(StepRun run) {
        Key key = new Key(run.offer().command(), run.offer().step());
        int machine = run.offer().machine();
        Map<Key, StepRun> active = activeByMachine.computeIfAbsent(machine, unused -> new LinkedHashMap<>());
        all.put(key, run);
        active.put(key, run);
        news.add(key);
        if (!run.hasNews()) {
            news.remove(key);
        }
        if (!run.isActive()) {
            active.remove(key);
        }
        if (active.isEmpty()) {
            activeByMachine.remove(machine);
        }
        if (!run.isActive() && !run.isFetched()) {
            all.remove(key);
        }
    }

    private Stream<StepRun> named(String step) {
        return all.values().stream().filter(run -> run.offer().step().equals(step));
    }

    private Stream<StepRun> owed() {
        return all.values().stream().filter(run -> run.state() == StepRun.State.OWED);
    }

    private static StepRun.CleanUp cleanUp(StepRun run) {
        return Objects.requireNonNull(run.cleanUp());
    }
}
