package io.hotfleet.benchmarks.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The launchers are scripts. `WaitsTest` among the system tests runs every wait on the real product.
@Tag("service")
class WaitBenchTest {
    private static final String ANSWERS = "[ $1 = init ] && echo 'ring=Patch group' >$2; echo '3 of 3,000 servers'";

    @TempDir
    Path folder;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @Test
    void featuresAreSelectedByWayByNameOrByBoth() {
        assertThat(UserWait.selected(List.of())).isEqualTo(UserWait.ALL);
        assertThat(UserWait.selected(List.of("rest"))).map(UserWait::way).containsOnly("rest");
        assertThat(UserWait.selected(List.of("plan", "command/init")))
                .map(UserWait::name)
                .containsExactly("command/init", "command/plan", "console/plan", "rest/plan");
    }

    @Test
    void twoCheckoutsTakeTurnsAndTheirFirstCommandsAreAddedUp() throws IOException {
        boolean right = run(checkout("own", ANSWERS), checkout("other", ANSWERS));

        assertThat(right).isTrue();
        assertThat(Files.readAllLines(folder.resolve("calls")))
                .startsWith(
                        "own build", "other build", "own init", "other init", "own init", "other init", "own check");
        assertThat(printed.toString(UTF_8))
                .containsPattern("\ninit, check and plan +3000 .*\n  the other checkout .*\n  other / this +[0-9.]+x")
                .doesNotContain("the three answers");
    }

    @Test
    void anOutputWithoutTheAnswerGetsNoFigures() throws IOException {
        boolean right = run(checkout("own", ANSWERS.replace("3,000", "2,999")), checkout("other", ANSWERS));

        assertThat(right).isFalse();
        assertThat(printed.toString(UTF_8))
                .containsPattern(
                        "command/check +3000  FAILED: the output lacks .*, and begins with: 3 of 2,999 servers")
                .doesNotContain("init, check and plan");
    }

    @Test
    void aFailureOfTheOtherCheckoutIsOnlyReported() throws IOException {
        boolean right = run(checkout("own", ANSWERS), checkout("other", "[ $1 = build ] || { echo old >&2; exit 2; }"));

        assertThat(right).isTrue();
        assertThat(printed.toString(UTF_8)).contains("exited with code 2: old").doesNotContain("other / this");
    }

    private boolean run(Checkout own, Checkout other) {
        List<UserWait> waits = UserWait.selected(List.of("command/init", "command/check", "command/plan"));
        return new WaitBench(waits, 2, new PrintStream(printed, true, UTF_8)).run(List.of(3_000), List.of(own, other));
    }

    private Checkout checkout(String name, String commands) throws IOException {
        Path root = Files.createDirectory(folder.resolve(name));
        Path launcher = Files.writeString(
                root.resolve("hotfleet"),
                "#!/bin/sh\necho %s $1 >>'%s'\n%s\n".formatted(name, folder.resolve("calls"), commands));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        return new Checkout(root, root.resolve("scratch"));
    }
}
