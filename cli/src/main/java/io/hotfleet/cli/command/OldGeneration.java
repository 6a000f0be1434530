package io.hotfleet.cli.command;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Keeps a long command's memory in proportion to its data. Java 25's serial collector grows the old generation up to
/// the heap's limit before it collects it, and that limit is most of the machine's memory.
@NullMarked
final class OldGeneration {
    // With the young generation and the JVM itself, this keeps the year of 10,000 servers within 512 MiB.
    private static final long BYTES_MIN = 180L << 20;
    private static final double GROWTH = 1.6;
    private static final Duration PAUSE = Duration.ofMillis(500);

    private OldGeneration() {}

    static void watch() {
        Thread.ofPlatform().daemon().name("old-generation").start(OldGeneration::collectWhenGrown);
    }

    private static void collectWhenGrown() {
        long limit = BYTES_MIN;
        try {
            while (true) {
                Thread.sleep(PAUSE);
                // The first test saves small runs from loading the management classes.
                if (Runtime.getRuntime().totalMemory() > limit && used() > limit) {
                    System.gc();
                    limit = Math.max(BYTES_MIN, (long) (GROWTH * used()));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// 0 with any other collector.
    private static long used() {
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals("Tenured Gen")) {
                return pool.getUsage().getUsed();
            }
        }
        return 0;
    }
}
