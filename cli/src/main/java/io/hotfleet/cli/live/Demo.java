package io.hotfleet.cli.live;

import io.hotfleet.api.DemoStory;
import io.hotfleet.api.FleetMap;
import io.hotfleet.api.FleetView;
import io.hotfleet.api.RolloutView;
import io.hotfleet.cli.connection.Connection;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.rehearsal.DemoFleet;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.InputFile;
import io.hotfleet.stack.client.Simulator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Runs the demo fleet on a stack, and prints what happens to it.
public record Demo(Connection connection) {

    private static final Duration POLL = Duration.ofMillis(500);

    /// Several times what the whole demo takes on a busy computer.
    private static final Duration WATCH_MAX = Duration.ofMinutes(20);

    private static final String FLEET = "fleets/" + DemoFleet.NAME;

    /// Creates the fleet and resumes it. The fleet of an earlier demo is deleted first, but never a real one.
    public void start() {
        JsonApi patch = connection.api(Service.PATCH);
        for (FleetView fleet : Listing.of(patch.list("fleets"), FleetView.class).items()) {
            if (fleet.fleet().equals(DemoFleet.NAME)) {
                if (!fleet.simulated()) {
                    throw Failure.badInput(
                            "this stack has a fleet 'demo' that is not simulated; delete it, or set HOTFLEET_HOME to another folder");
                }
                patch.delete(FLEET);
            }
        }
        try (InputStream content = DemoFleet.file().opener().open()) {
            Path file = Files.createTempFile("hotfleet-demo", ".yaml");
            file.toFile().deleteOnExit();
            Files.write(file, content.readAllBytes());
            new Simulator(connection.client(Service.SIMULATOR))
                    .apply(
                            List.of(new InputFile(DemoFleet.file().name(), file)),
                            Map.of("simulate", true, "faulty", DemoFleet.FAULTY_KB),
                            null,
                            "application/json")
                    .close();
        } catch (IOException e) {
            throw Failure.of("cannot apply the demo fleet", e);
        }
        patch.post(FLEET + "/resume", null);
    }

    /// Prints each rollout when it begins and whenever its state changes, until the last one has ended.
    public void watch() {
        JsonApi patch = connection.api(Service.PATCH);
        DemoTranscript transcript = new DemoTranscript();
        long start = System.nanoTime();
        while (Duration.ofNanos(System.nanoTime() - start).compareTo(WATCH_MAX) < 0) {
            List<RolloutView> rollouts = patch.client()
                    .patiently(
                            () -> new FleetApi(patch, DemoFleet.NAME).rollouts().items());
            transcript.newLines(rollouts).forEach(Terminal::line);
            if (rollouts.stream()
                    .anyMatch(one -> one.id().equals(DemoFleet.LAST_ROLLOUT) && !RolloutText.isActive(one))) {
                DemoStory.of(rollouts, Responses.read(patch.get(FLEET + "/map?brief=true"), FleetMap.class))
                        .ifPresent(Demo::printResult);
                return;
            }
            RolloutWatch.pause(POLL);
        }
        throw Failure.of(
                "the demo has not ended after %d minutes; 'hotfleet rollout status demo' shows what it waits for"
                        .formatted(WATCH_MAX.toMinutes()));
    }

    private static void printResult(DemoStory story) {
        Terminal.line("");
        Terminal.line(
                "Restarts saved: %d. There were %d, including the crash and the undo, instead of %d without hotpatching."
                        .formatted(story.saved(), story.restarts(), story.usualRestarts()));
    }
}
