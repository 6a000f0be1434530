package io.hotfleet.planner.step;

import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.state.StepStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The steps that one round has locked or offered, by machine, and which of them it has changed.
final class ActiveSteps {
    private final Map<Integer, List<StepRun>> byMachine = new TreeMap<>();
    private final Map<Key, StepRun> changed = new LinkedHashMap<>();

    private record Key(long command, String step) {
        static Key of(StepRun run) {
            return new Key(run.offer().command(), run.offer().step());
        }
    }

    void load(List<StepRun> locked) {
        locked.forEach(run -> listOf(run).add(run));
    }

    /// A copy.
    List<StepRun> all() {
        return byMachine.values().stream().flatMap(List::stream).toList();
    }

    /// The steps of a withheld or delivered command, as a copy.
    List<StepRun> of(Command command) {
        return byMachine.getOrDefault(command.machine(), List.of()).stream()
                .filter(run -> run.offer().command() == command.id() || run.delivered() == command.id())
                .toList();
    }

    /// Adds or replaces a step. One that has ended is no longer listed.
    void put(StepRun run) {
        Key key = Key.of(run);
        List<StepRun> own = listOf(run);
        own.removeIf(other -> Key.of(other).equals(key));
        if (run.isActive()) {
            own.add(run);
        }
        changed.put(key, run);
    }

    void save(StepStore store) {
        if (!changed.isEmpty()) {
            store.save(List.copyOf(changed.values()));
            changed.clear();
        }
    }

    private List<StepRun> listOf(StepRun run) {
        return byMachine.computeIfAbsent(run.offer().machine(), unused -> new ArrayList<>());
    }
}
