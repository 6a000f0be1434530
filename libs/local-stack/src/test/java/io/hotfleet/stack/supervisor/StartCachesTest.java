package io.hotfleet.stack.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.Installation;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.process.Activity;
import io.hotfleet.stack.process.ProcessMark;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.process.ServiceJvm;
import io.hotfleet.stack.supervisor.StackStatus.Training;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An installed copy whose `hotfleet learn` is a script.
@Tag("service")
class StartCachesTest {
    private static final Path OWN_AUTOGROUP = Path.of("/proc/self/autogroup");

    @TempDir
    private Path folder;

    private Home home;
    private StartCaches caches;

    @BeforeEach
    void install() throws IOException {
        Path root = folder.resolve("installation");
        Files.createDirectories(root.resolve(Installation.COMMAND_JAR).getParent());
        Files.createFile(root.resolve(Installation.COMMAND_JAR));
        FakeService.packageInto(root);
        home = new Home(folder.resolve("home"), root).prepare();
        caches = new StartCaches(home, home.records());
    }

    @AfterEach
    void cancel() {
        caches.cancel();
    }

    @Test
    void trainingIsShownAndYieldsUntilItIsCancelled() throws IOException {
        assumeTrue(Files.exists(OWN_AUTOGROUP), "the kernel has no autogroups");
        String ownGroup = Files.readString(OWN_AUTOGROUP);
        learnWith("nice; cat /proc/self/autogroup; (sleep 600 & echo \"orphan $! started\"); exec sleep 600");

        caches.createOnce();
        Training training = caches.status();
        await(() -> Files.readString(Path.of(training.log())).contains("started"));
        ProcessMark learner = ProcessMark.of(training.pid()).orElseThrow();
        String log = Files.readString(home.log("learn"));
        ProcessMark orphan = ProcessMark.of(Long.parseLong(log.replaceFirst("(?s).*orphan (\\d+).*", "$1")))
                .orElseThrow();
        caches.cancel();

        assertThat(training.state()).isEqualTo(Training.RUNNING);
        assertThat(home.log("learn")).content().containsPattern("(?m)^19\n/autogroup-\\d+ nice 19$");
        assertThat(OWN_AUTOGROUP).hasContent(ownGroup);
        assertThat(List.of(learner, orphan)).noneMatch(ProcessMark::alive);
    }

    @Test
    void finishedTrainingLeavesTheCachesAndIsNoLongerShown() throws IOException {
        List<Path> expected = Stream.of(Service.values())
                .map(service -> new ServiceJvm(service.module(), service.jar(home.checkout())).cache(home))
                .toList();
        String names = expected.stream().map(cache -> "" + cache.getFileName()).collect(Collectors.joining(" "));
        learnWith("mkdir -p \"$HOTFLEET_HOME/cache/start\" && cd \"$HOTFLEET_HOME/cache/start\" && touch " + names);

        caches.createOnce();
        await(() -> caches.status() == null);

        assertThat(expected).allSatisfy(cache -> assertThat(cache).exists());
    }

    @Test
    void failedTrainingIsShownWithItsLogAndIsNotRepeated() throws IOException {
        learnWith("echo no memory; exit 1");

        caches.createOnce();
        await(() -> caches.status().state().equals(Training.FAILED));
        caches.createOnce();

        assertThat(caches.status())
                .isEqualTo(new Training(Training.FAILED, 0, home.log("learn").toString()));
        assertThat(home.log("learn")).content().containsOnlyOnce("no memory");
    }

    private void learnWith(String commands) throws IOException {
        Path launcher = home.checkout().resolve(Installation.LAUNCHER);
        Files.createDirectories(launcher.getParent());
        Files.writeString(launcher, "#!/bin/sh\n" + commands + "\n");
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static void await(ProgressWait.Condition condition) {
        new ProgressWait("the training", Activity.UNSEEN).until(condition);
    }
}
