package io.hotfleet.benchmarks.command;

import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// What one run of a program used, together with the processes that it started.
///
/// Processor time comes from the kernel's account of the children that this process has waited for, so only one program
/// can be measured at a time. Memory is sampled from `/proc`. It is the highest sum over all processes, or the kernel's
/// own high-water mark of a single process if that is higher.
@NullMarked
record ProcessUsage(int exitCode, double seconds, double cpuSeconds, double peakMiB) {
    private static final int SAMPLE_EVERY_MS = 20;
    /// Finding the descendants reads all of `/proc`, which would disturb the measurement if it were done each time.
    private static final int SAMPLES_PER_SEARCH = 25;

    /// Runs the program to its end. If this process is terminated meanwhile, so is the program.
    static ProcessUsage measure(ProcessBuilder program) throws IOException {
        double before = ProcessorTime.ofEndedChildren();
        long start = System.nanoTime();
        Process process = program.start();
        process.getOutputStream().close();
        Thread terminate = new Thread(process::destroy);
        Runtime.getRuntime().addShutdownHook(terminate);
        long peakKiB = peakKiBUntilExit(process);
        double seconds = (System.nanoTime() - start) / 1e9;
        try {
            Runtime.getRuntime().removeShutdownHook(terminate);
        } catch (IllegalStateException e) {
            throw Failure.of("interrupted");
        }
        return new ProcessUsage(
                process.exitValue(), seconds, ProcessorTime.ofEndedChildren() - before, peakKiB / 1024.0);
    }

    private static long peakKiBUntilExit(Process process) {
        long peak = 0;
        List<ProcessHandle> tree = List.of(process.toHandle());
        try {
            for (int sample = 1; !process.waitFor(SAMPLE_EVERY_MS, TimeUnit.MILLISECONDS); sample++) {
                if (sample % SAMPLES_PER_SEARCH == 0) {
                    tree = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                            .toList();
                }
                peak = Math.max(
                        peak,
                        residentKiB(tree.stream().map(ProcessUsage::status).toList()));
            }
            return peak;
        } catch (InterruptedException e) {
            process.destroy();
            Thread.currentThread().interrupt();
            throw Failure.of("interrupted");
        }
    }

    /// Shared memory counts once: every PostgreSQL process maps the same buffers.
    ///
    /// @param statuses the text of `/proc/PID/status` of each process
    static long residentKiB(List<String> statuses) {
        long unshared = 0;
        long shared = 0;
        long highWater = 0;
        for (String status : statuses) {
            unshared += kiB(status, "RssAnon:") + kiB(status, "RssFile:");
            shared = Math.max(shared, kiB(status, "RssShmem:"));
            highWater = Math.max(highWater, kiB(status, "VmHWM:"));
        }
        return Math.max(unshared + shared, highWater);
    }

    private static long kiB(String status, String field) {
        int at = status.indexOf(field);
        return at < 0
                ? 0
                : Long.parseLong(status.substring(at + field.length(), status.indexOf("kB", at))
                        .strip());
    }

    private static String status(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "status"));
        } catch (IOException e) {
            // the process has ended and uses no memory
            return "";
        }
    }
}
