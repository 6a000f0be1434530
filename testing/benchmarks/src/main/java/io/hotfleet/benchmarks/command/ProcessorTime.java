package io.hotfleet.benchmarks.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The user and system time of running processes, from `/proc`.
///
/// @param compilerSeconds the part of it in the threads of Java's compilers
@NullMarked
record ProcessorTime(double seconds, double compilerSeconds) {
    /// `USER_HZ`, which is the same on all architectures that run Java.
    private static final double TICKS_PER_SECOND = 100;

    /// Positions of `utime` and `cutime` in `stat`, counted from the field after the name. The system time follows.
    private static final int OWN_TICKS = 11;

    private static final int CHILDREN_TICKS = 13;

    /// Includes their descendants, such as PostgreSQL's connections, also those that have ended.
    static ProcessorTime of(List<ProcessHandle> roots) {
        double seconds = 0;
        double compilers = 0;
        for (ProcessHandle process : roots.stream()
                .flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
                .toList()) {
            Path folder = Path.of("/proc", Long.toString(process.pid()));
            String stat = stat(folder);
            seconds += seconds(stat, OWN_TICKS) + seconds(stat, CHILDREN_TICKS);
            compilers += compilerSeconds(folder);
        }
        return new ProcessorTime(seconds, compilers);
    }

    /// Of the children of this process that have ended.
    static double ofEndedChildren() {
        return seconds(stat(Path.of("/proc/self")), CHILDREN_TICKS);
    }

    ProcessorTime since(ProcessorTime before) {
        // With many processors, Java ends spare compiler threads, and their time is then no longer listed.
        return new ProcessorTime(seconds - before.seconds, Math.max(0, compilerSeconds - before.compilerSeconds));
    }

    private static double compilerSeconds(Path process) {
        try (Stream<Path> threads = Files.list(process.resolve("task"))) {
            return threads.map(ProcessorTime::stat)
                    .filter(stat -> stat.contains(" Compiler"))
                    .mapToDouble(stat -> seconds(stat, OWN_TICKS))
                    .sum();
        } catch (IOException ended) {
            return 0;
        }
    }

    private static double seconds(String stat, int position) {
        if (stat.isEmpty()) {
            return 0;
        }
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[position]) + Long.parseLong(fields[position + 1])) / TICKS_PER_SECOND;
    }

    /// Empty if the process or thread has ended.
    private static String stat(Path folder) {
        try {
            return Files.readString(folder.resolve("stat"));
        } catch (IOException ended) {
            return "";
        }
    }
}
