package io.hotfleet.patch.rollout;

import io.hotfleet.planner.ring.PassedRing;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/// The column `rollout.passed_rings`: the components of each [PassedRing], in their order.
@NullMarked
final class PassedRingsColumn {
    private static final int NUMBERS_A_RING = 5;

    private PassedRingsColumn() {}

    static Long[] write(List<PassedRing> rings) {
        return rings.stream()
                .flatMapToLong(ring -> LongStream.of(
                        ring.ring(),
                        ring.batches(),
                        ring.batchSoakFrom(),
                        ring.hotpatchBatches(),
                        ring.hotpatchSoakFrom()))
                .boxed()
                .toArray(Long[]::new);
    }

    static List<PassedRing> read(Long[] numbers) {
        List<PassedRing> rings = new ArrayList<>();
        for (int i = 0; i < numbers.length; i += NUMBERS_A_RING) {
            rings.add(new PassedRing(
                    numbers[i].intValue(),
                    numbers[i + 1].intValue(),
                    numbers[i + 2],
                    numbers[i + 3].intValue(),
                    numbers[i + 4]));
        }
        return List.copyOf(rings);
    }
}
