package io.hotfleet.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ParallelTest {
    @Test
    void resultsComeInTheOrderOfTheItems() throws Exception {
        List<Integer> items = IntStream.range(0, 100).boxed().toList();

        assertThat(Parallel.map(items, item -> item)).isEqualTo(items);
    }

    @Test
    void aFailureIsToldAsItWasAndEndsTheOtherWork() {
        IOException full = new IOException("the disk is full");
        CountDownLatch never = new CountDownLatch(1);

        assertThatThrownBy(() -> Parallel.map(List.of("fails", "waits", "waits"), item -> {
                    if (item.equals("fails")) {
                        throw full;
                    }
                    never.await();
                    return item;
                }))
                .isSameAs(full);
    }
}
