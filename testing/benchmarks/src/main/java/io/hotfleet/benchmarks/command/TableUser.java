package io.hotfleet.benchmarks.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.Multipart;
import io.hotfleet.stack.process.ProgressWait;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Uses one checkout with one table. Each method prepares a wait, and returns the part that is measured.
///
/// Every use has a fleet of another name, so that no version can repeat a stored answer.
@NullMarked
final class TableUser {
    /// A baseline month, and its update of Windows Server 2025.
    static final String MONTH = "2026-10";

    private static final String FAULTY_KB = "KB5126646";
    private static final String ZONE = "Europe/Berlin";
    private static final String TABLE = "servers.csv";
    private static final Pattern ASKED = Pattern.compile("name=\"asked\" value=\"([^\"]*)\"");
    private static final Duration STOP_MAX = Duration.ofMinutes(10);

    private final Checkout checkout;
    private final MeasuredStack stack;
    private final GeneratedTable table;
    private int uses;
    private @Nullable String liveFleet;
    private @Nullable String stoppedFleet;

    TableUser(Checkout checkout, MeasuredStack stack, GeneratedTable table) {
        this.checkout = checkout;
        this.stack = stack;
        this.table = table;
    }

    MeasuredStack stack() {
        return stack;
    }

    int servers() {
        return table.servers();
    }

    Supplier<String> init() {
        String servers = checkout.write(TABLE, table.csv()).toString();
        Path written = checkout.write("init.yaml", "");
        List<String> arguments = List.of(
                "init",
                written.toString(),
                "--force",
                "--zone=" + ZONE,
                "--hotpatching=yes",
                "--accept-proposals",
                "--from",
                servers);
        return () -> {
            checkout.measure(arguments);
            return Checkout.read(written);
        };
    }

    Supplier<String> commandOnFiles(String... words) {
        List<String> arguments = new ArrayList<>(List.of(words));
        arguments.add(checkout.write("fleet.yaml", table.fleetFile(newName())).toString());
        arguments.add(checkout.write(TABLE, table.csv()).toString());
        return () -> checkout.text(arguments);
    }

    Supplier<String> commandOnLiveFleet(String... words) {
        List<String> arguments = new ArrayList<>(List.of(words));
        arguments.addAll(List.of("--local", "--fleet", liveFleet()));
        return () -> checkout.text(arguments);
    }

    Supplier<String> applyCommand() {
        stack.start();
        return commandOnFiles("apply", "--local");
    }

    Supplier<String> postFiles(Service service, String path) {
        return post(service, path, files(newName()));
    }

    /// What the console's card about failures requests.
    Supplier<String> verdicts() {
        return post(Service.SIMULATOR, "/api/v1/stress-tests", files(newName()).field("onlyVerdicts", true));
    }

    /// The table alone, with the answers of `init`.
    Supplier<String> postTable(Service service, String path) {
        return post(service, path, tableWithAnswers().field("acceptProposals", true));
    }

    /// The console's first screen.
    Supplier<String> upload() {
        return post(Service.CONSOLE, "/setup/start", withTable(new Multipart()).field("fleet", newName()));
    }

    /// The console's second screen, which requires that the questions of the first one were shown.
    Supplier<String> confirmTable() {
        Multipart form = tableWithAnswers();
        ASKED.matcher(upload().get()).results().forEach(key -> form.field("asked", key.group(1)));
        return post(Service.CONSOLE, "/setup/preview", form);
    }

    /// @param path with `%s` for the fleet
    Supplier<String> getOfLiveFleet(Service service, String path) {
        String address = path.formatted(liveFleet());
        return () -> stack.get(service, address);
    }

    Supplier<String> monthlyReport() {
        return getOfLiveFleet(Service.PATCH, "/api/v1/fleets/%s/monthly-reports/" + MONTH);
    }

    /// The forecasts of all options, after a faulty update has stopped a rollout of a simulated fleet.
    Supplier<String> decision() {
        if (stoppedFleet == null) {
            stoppedFleet = stopRollout();
        }
        String address = "/fleets/%s/decision".formatted(stoppedFleet);
        return () -> stack.get(Service.CONSOLE, address);
    }

    private String stopRollout() {
        String name = newName();
        simulate(files(name).field("faulty", FAULTY_KB));
        String fleet = "/api/v1/fleets/" + name;
        stack.post(Service.PATCH, fleet + "/resume");
        long start = System.nanoTime();
        while (System.nanoTime() - start < STOP_MAX.toNanos()) {
            ProgressWait.pause(Duration.ofSeconds(1));
            for (JsonNode rollout : MeasuredStack.json(stack.get(Service.PATCH, fleet + "/rollouts"))
                    .path("items")) {
                if (rollout.path("state").asText().equals("STOPPED")) {
                    return name;
                }
            }
        }
        throw Failure.of("the faulty update has stopped no rollout after %d minutes".formatted(STOP_MAX.toMinutes()));
    }

    /// A paused fleet with simulated nodes. Without agents, every server would be held, and a plan would be empty.
    private String liveFleet() {
        if (liveFleet == null) {
            String name = newName();
            simulate(files(name));
            liveFleet = name;
        }
        return liveFleet;
    }

    private void simulate(Multipart files) {
        stack.start();
        stack.post(
                Service.SIMULATOR,
                "/api/v1/apply",
                files.field("simulate", true).field("from", MONTH));
    }

    private Supplier<String> post(Service service, String path, Multipart form) {
        stack.start();
        return () -> stack.post(service, path, form);
    }

    private Multipart files(String name) {
        byte[] fleetFile = table.fleetFile(name).getBytes(StandardCharsets.UTF_8);
        return withTable(new Multipart().file("files", "fleet.yaml", fleetFile));
    }

    private Multipart tableWithAnswers() {
        return withTable(new Multipart())
                .field("fleet", newName())
                .field("zone", ZONE)
                .field("hotpatching", "yes")
                .field("pace", "careful");
    }

    private Multipart withTable(Multipart form) {
        return form.file("files", TABLE, table.csv().getBytes(StandardCharsets.UTF_8));
    }

    private String newName() {
        return "table-%d-%d".formatted(table.servers(), ++uses);
    }
}
