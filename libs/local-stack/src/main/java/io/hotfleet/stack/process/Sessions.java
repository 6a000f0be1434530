package io.hotfleet.stack.process;

import io.hotfleet.stack.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The sessions of a stack's processes, and their share of the processors.
///
/// Linux's autogroups divide the processors between sessions first, and `nice` counts only within a session. So a
/// stack that trains start caches stays in one session, whose autogroup gets the lowest priority.
@NullMarked
public final class Sessions {
    /// A kernel without autogroups has no such file, and `nice` is enough there.
    private static final String YIELD = "{ echo 19 >/proc/self/autogroup; } 2>/dev/null; exec nice -n 19 \"$@\"";

    private Sessions() {}

    /// The command in a session of its own, so that Ctrl-C in the terminal does not reach it. In a stack that trains,
    /// it stays in this process's session.
    public static List<String> separate(List<String> command) {
        return Setting.isLearning()
                ? command
                : Stream.concat(Stream.of("setsid"), command.stream()).toList();
    }

    /// The command at the lowest priority. It must begin a session, as a [Child] does, because it lowers all of it.
    public static List<String> yielding(List<String> command) {
        return Stream.concat(Stream.of("sh", "-c", YIELD, "sh"), command.stream())
                .toList();
    }

    /// Ends every process of a yielding session, and waits for that.
    ///
    /// A JVM that learns takes long to stop, so those are killed. PostgreSQL has to release its shared memory.
    public static void end(ProcessMark leader) {
        if (!leader.alive()) {
            return;
        }
        try {
            // On a busy machine, even ending a process takes long at the lowest priority.
            Files.writeString(Path.of("/proc/" + leader.pid() + "/autogroup"), "0");
        } catch (IOException e) {
            // The process has just ended, or the kernel has no autogroups.
        }
        new ProgressWait("the training to end", Activity.UNSEEN).comesAbout(() -> {
            List<ProcessHandle> members = ProcessHandle.allProcesses()
                    .filter(process -> ProcessMark.runsInSession(process.pid(), leader.pid()))
                    .toList();
            for (ProcessHandle member : members) {
                if (member.info().command().orElse("").endsWith("/java")) {
                    member.destroyForcibly();
                } else {
                    member.destroy();
                }
            }
            return members.isEmpty();
        });
    }
}
