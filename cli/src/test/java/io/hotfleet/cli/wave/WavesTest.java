package io.hotfleet.cli.wave;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("thorough")
class WavesTest {
    @Test
    void smallFleetsGetAsFewWavesAsBruteForceFinds() {
        for (int seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed);
            List<String> machines = machines(3 + random.nextInt(7));
            List<Set<String>> groups = Stream.generate(() -> group(machines, 2 + random.nextInt(2), random))
                    .limit(random.nextInt(16))
                    .toList();

            Waves waves = Waves.of(machines, groups);

            int fewest = IntStream.rangeClosed(1, machines.size())
                    .filter(count -> fits(machines, groups, new HashMap<>(), count))
                    .findFirst()
                    .orElseThrow();
            assertThat(List.of(waves.members().size(), waves.lowerBound()))
                    .as("seed %d", seed)
                    .containsOnly(fewest);
            requireApart(waves, machines, groups);
        }
    }

    /// Clusters of four, and availability groups of three across them.
    @ParameterizedTest(name = "{0} availability groups, which is the seed")
    @ValueSource(ints = {5_000, 2_500, 1_000})
    void tenThousandMachinesAreWithinOneOfTheBound(int availabilityGroups) {
        Random random = new Random(availabilityGroups);
        List<String> machines = machines(10_000);
        List<Set<String>> groups = Stream.concat(
                        IntStream.range(0, 2_500).mapToObj(i -> Set.copyOf(machines.subList(4 * i, 4 * i + 4))),
                        Stream.generate(() -> group(machines, 3, random)).limit(availabilityGroups))
                .toList();
        long startNanos = System.nanoTime();
        long startCpuNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();

        Waves waves = Waves.of(machines, groups);

        System.out.printf(
                "%d groups: %d waves, bound %d, %d ms, of the processor %d ms%n",
                groups.size(),
                waves.members().size(),
                waves.lowerBound(),
                (System.nanoTime() - startNanos) / 1_000_000,
                (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - startCpuNanos) / 1_000_000);
        assertThat(waves.members().size() - waves.lowerBound()).isBetween(0, 1);
        requireApart(waves, machines, groups);
    }

    @Test
    void machinesWithoutAGroupFillTheWavesEvenly() {
        assertThat(Waves.of(machines(9), List.of(Set.of("m0", "m1", "m2"))).members())
                .extracting(List::size)
                .containsExactly(3, 3, 3);
    }

    private static void requireApart(Waves waves, List<String> machines, List<Set<String>> groups) {
        Map<String, Integer> waveOf = new HashMap<>();
        IntStream.range(0, waves.members().size())
                .forEach(wave -> waves.members().get(wave).forEach(machine -> waveOf.put(machine, wave)));
        assertThat(waves.members().stream().flatMap(List::stream).sorted().toList())
                .isEqualTo(machines.stream().sorted().toList());
        assertThat(groups)
                .allMatch(group -> group.stream().map(waveOf::get).distinct().count() == group.size());
    }

    private static boolean fits(
            List<String> machines, List<Set<String>> groups, Map<String, Integer> waveOf, int count) {
        if (waveOf.size() == machines.size()) {
            return true;
        }
        String next = machines.get(waveOf.size());
        Set<Integer> taken = groups.stream()
                .filter(group -> group.contains(next))
                .flatMap(Set::stream)
                .map(waveOf::get)
                .collect(Collectors.toSet());
        for (int wave = 0; wave < count; wave++) {
            waveOf.put(next, wave);
            if (!taken.contains(wave) && fits(machines, groups, waveOf, count)) {
                return true;
            }
        }
        waveOf.remove(next);
        return false;
    }

    private static List<String> machines(int count) {
        return IntStream.range(0, count).mapToObj(i -> "m" + i).toList();
    }

    private static Set<String> group(List<String> machines, int size, Random random) {
        return random.ints(0, machines.size())
                .distinct()
                .limit(size)
                .mapToObj(machines::get)
                .collect(Collectors.toSet());
    }
}
