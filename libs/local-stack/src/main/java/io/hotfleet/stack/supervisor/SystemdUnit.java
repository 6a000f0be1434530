package io.hotfleet.stack.supervisor;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Setting;
import io.hotfleet.stack.process.Activity;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.process.WaitLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// The Debian package's unit, whose main process is the supervisor.
///
/// The commands run as the user `hotfleet`, who may not call `systemctl start`. They communicate with systemd through
/// files in the unit's runtime directory, which exists from the unit's first start until the next boot:
///
/// | file | meaning |
/// |---|---|
/// | `home` | the data folder of the unit |
/// | `start` | a request that makes `hotfleet.path` start the unit, which deletes it |
/// | `result` | missing while the unit starts; then empty, or the reason why it failed |
/// | `supervisor.pid` | the main process |
@NullMarked
public record SystemdUnit(Path folder, Home home) {
    private static final Path FOLDER = Path.of("/run/hotfleet");
    private static final String HOME = "home";
    private static final String START = "start";
    private static final String RESULT = "result";

    public static SystemdUnit of(Home home) {
        return new SystemdUnit(FOLDER, home);
    }

    /// Whether the unit runs this data folder's stack, so that it must not be started elsewhere.
    public boolean ownsStack() {
        return read(HOME).equals(Optional.of(home.folder().toString()));
    }

    /// Whether this process is part of the unit, to which systemd names the runtime directory.
    boolean isCaller() {
        return folder.toString().equals(System.getenv("RUNTIME_DIRECTORY"));
    }

    /// For somebody who has probably forgotten to change the user.
    public Optional<String> otherUserHint() {
        return read(HOME)
                .filter(other -> !ownsStack() && Setting.HOTFLEET_HOME.value().isEmpty())
                .filter(other -> home.checkout().equals(Path.of("/usr/lib/hotfleet")))
                .map(other -> "this command uses %s; for the stack of the systemd unit, run it with sudo -u hotfleet"
                        .formatted(home.folder()));
    }

    /// Why the latest start failed. systemd then keeps retrying.
    public Optional<String> failure() {
        return read(RESULT).filter(reason -> ownsStack() && !reason.isEmpty());
    }

    /// The unit's own start. It replaces a stack that was started outside the unit and its sandbox.
    ///
    /// @param start starts the stack, and returns the supervisor's process id
    public void run(LongSupplier start) {
        if (!isCaller()) {
            throw Failure.badInput(
                    "--systemd is for the unit of the Debian package; run: sudo systemctl start hotfleet");
        }
        write(HOME, home.folder().toString());
        try {
            SupervisorClient.find(home).ifPresent(SupervisorClient::stop);
            write("supervisor.pid", start.getAsLong() + "\n");
            write(RESULT, "");
        } catch (Failure e) {
            write(RESULT, String.valueOf(e.getMessage()));
            throw e;
        } finally {
            withdrawRequest();
        }
    }

    /// Has systemd start the stack, and returns as soon as its supervisor responds.
    SupervisorClient start(Consumer<String> progress) {
        progress.accept("starting the systemd unit hotfleet");
        write(START, "");
        try {
            Duration limit = WaitLimits.current().idle();
            String what = "the systemd unit (try: sudo systemctl start hotfleet)";
            new ProgressWait(what, Activity.UNSEEN, new WaitLimits(limit, limit), progress)
                    .until(() -> SupervisorClient.find(home).isPresent()
                            || (!Files.exists(folder.resolve(START))
                                    && read(RESULT).isPresent()));
        } finally {
            // A request that stayed would restart the stack after the next `down`.
            withdrawRequest();
        }
        return SupervisorClient.find(home)
                .orElseThrow(() -> Failure.of(
                        "the systemd unit did not start: " + failure().orElse("see journalctl -u hotfleet")));
    }

    /// systemd would take a stop during the start for a failure, and start the stack again.
    public void awaitStart() {
        if (ownsStack()) {
            Activity activity =
                    SupervisorClient.find(home).map(SupervisorClient::activity).orElse(Activity.UNSEEN);
            new ProgressWait("the systemd unit to start", activity)
                    .comesAbout(() -> read(RESULT).isPresent());
        }
    }

    private void withdrawRequest() {
        try {
            Files.deleteIfExists(folder.resolve(START));
        } catch (IOException e) {
            throw Failure.of("cannot delete " + folder.resolve(START), e);
        }
    }

    private Optional<String> read(String name) {
        try {
            return Optional.of(Files.readString(folder.resolve(name)).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void write(String name, String text) {
        try {
            Files.writeString(folder.resolve(name), text);
            // Other users need the data folder's name for their hint.
            if (name.equals(HOME)) {
                Files.setPosixFilePermissions(folder.resolve(name), PosixFilePermissions.fromString("rw-r--r--"));
            }
        } catch (IOException e) {
            throw Failure.of("cannot write " + folder.resolve(name), e);
        }
    }
}
