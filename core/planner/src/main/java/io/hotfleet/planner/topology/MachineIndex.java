package io.hotfleet.planner.topology;

import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the registered machines behind a name. Not thread-safe.
///
/// A name that matches no machine exactly stands for every machine that [HostName#mayBeOne] accepts, so that `FS-01`
/// still protects `fs-01.example.com`. A name that matches none is ignored until such a machine is registered.
@NullMarked
final class MachineIndex {
    private final Names names;
    private final int[] unitOf;

    /// Each machine's number below the hash of its name's stem, sorted. Most fleets never need it.
    private long @Nullable [] byStem;

    /// @param unitOf by machine number
    MachineIndex(Names names, int[] unitOf) {
        this.names = names;
        this.unitOf = unitOf;
    }

    Place place(int machine) {
        return new Place(machine, unitOf[machine]);
    }

    String name(Place place) {
        return names.of(place.machine());
    }

    Optional<Place> exactly(String name) {
        int machine = names.find(name);
        return machine == 0 ? Optional.empty() : Optional.of(place(machine));
    }

    List<Place> find(String name) {
        return exactly(name).map(List::of).orElseGet(() -> alike(name));
    }

    /// Without repetitions, in order of number.
    List<Place> findAll(Collection<String> wanted) {
        return wanted.stream()
                .flatMap(name -> find(name).stream())
                .distinct()
                .sorted(Comparator.comparingInt(Place::machine))
                .toList();
    }

    private List<Place> alike(String name) {
        long[] index = byStem;
        if (index == null) {
            index = IntStream.rangeClosed(1, names.last())
                    .filter(names::has)
                    .mapToLong(machine -> key(names.of(machine)) | machine)
                    .sorted()
                    .toArray();
            byStem = index;
        }
        List<Place> found = new ArrayList<>();
        long key = key(name);
        // No machine has the number 0, so the search returns the place before the first candidate.
        for (int i = -Arrays.binarySearch(index, key) - 1;
                i < index.length && index[i] >> Integer.SIZE == key >> Integer.SIZE;
                i++) {
            int machine = (int) index[i];
            if (HostName.mayBeOne(name, names.of(machine))) {
                found.add(place(machine));
            }
        }
        return found;
    }

    private static long key(String name) {
        return (long) HostName.stem(name).hashCode() << Integer.SIZE;
    }
}
