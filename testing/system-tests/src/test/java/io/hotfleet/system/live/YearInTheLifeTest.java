package io.hotfleet.system.live;

import static io.hotfleet.system.live.LiveStack.LICENSING;
import static io.hotfleet.system.live.LiveStack.PATCH;
import static io.hotfleet.system.live.LiveStack.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.live.Vendor.Update;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.CommandBlock;
import io.hotfleet.system.stack.Page;
import io.hotfleet.system.stack.SharedStack;
import java.time.Duration;
import java.time.Instant;
import java.time.Month;
import java.time.Year;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A hotpatch fleet of two clusters and twenty servers gets through a year with the default settings and policy.
///
/// The test is the vendor, whose releases are imported on their day, and the machines, which do what they are told.
/// Nobody hands in entitlements. The year lies after the end of the shipped catalogue, wherever that is.
@BesideSharedStack
@Order(SharedStack.SPOILS_ITS_STACK)
class YearInTheLifeTest {
    @RegisterExtension
    static final LiveStack STACK = LiveStack.toSpoil();

    private static final List<String> SQL = List.of("sql-1", "sql-2", "sql-3");
    private static final List<String> FILES = List.of("files-1", "files-2");
    private static final List<String> SERVERS =
            IntStream.rangeClosed(1, 19).mapToObj("web-%02d"::formatted).toList();

    /// The twentieth server. Its VBS is off, so it takes every cumulative update.
    private static final String LEGACY = "legacy";

    private static final String NEWCOMER = "web-new";
    private static final String LEAVER = "web-07";

    /// While machines install, ten minutes of the fleet pass in a second.
    private static final long WORKING_PACE = 600;

    /// During a soak, the clock runs so fast that it would reach the end in this real time, and slows down on its way.
    private static final Duration SOAK_APPROACH = Duration.ofSeconds(6);

    /// How far licensing-service's clock may be behind; far less than the day for which a list is valid.
    private static final Duration LAG_MAX = Duration.ofHours(8);

    private static final String MISSED = "hotfleet_patch_missed_wakeups_total";

    private final LiveFleet fleet = new LiveFleet(STACK, "year");
    private final Vendor vendor = new Vendor(STACK);
    private final Set<String> machines = new LinkedHashSet<>();
    private final Map<String, List<Update>> expected = new HashMap<>();
    private final Map<String, List<Update>> installed = new HashMap<>();
    private final Map<String, Integer> seqs = new HashMap<>();

    /// The count of missed wake-ups that earlier classes have left.
    private final double missedBefore = STACK.metric(PATCH, MISSED);

    @AfterAll
    static void stopAsTheReadmeSays() {
        List<String> words = Page.words(CommandBlock.DEMO.lines(2).getLast());
        assertThat(words).startsWith("hotfleet");

        Cli.Result result = STACK.cli().run(words.stream().skip(1).toArray(String[]::new));

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).contains("hotfleet: stopped");
    }

    @Test
    void everyEligibleServerGetsEveryUpdateAndRestartsOncePerBaseline() {
        Year year = vendor.lastYear().plusYears(2);
        begin(year);

        for (Month name : Month.values()) {
            YearMonth month = year.atMonth(name);
            switch (name) {
                case MARCH -> patchTuesdayWithoutLicensingService(month);
                case JUNE -> patchTuesday(month, true);
                case JULY -> baselineWithARestartOfPatchService(month);
                default -> patchTuesday(month, month.getMonthValue() % 3 == 1);
            }
            switch (name) {
                case FEBRUARY -> outOfBandHotpatch(month);
                case APRIL -> STACK.restart(LICENSING);
                case AUGUST -> addAMachineAndRemoveOne();
                default -> {}
            }
        }

        assertThat(installed).isEqualTo(expected);
        assertThat(installed.get("sql-1"))
                .hasSize(13)
                .filteredOn(Update::restart)
                .hasSize(5);
        assertThat(fleet.get(PATCH, "/machines").path("items")).hasSize(25).allSatisfy(machine -> {
            List<Update> updates = expected.get(machine.path("machine").asText());
            assertThat(machine.path("kb").asText()).isEqualTo(updates.getLast().kb());
            assertThat(machine.path("restarts").asLong())
                    .isEqualTo(updates.stream().filter(Update::restart).count());
        });
        eventually(() -> assertThat(items("/rollouts"))
                .filteredOn(rollout -> rollout.path("id").asText().startsWith(year.toString()))
                .hasSize(13)
                .allMatch(rollout -> rollout.path("state").asText().equals("FINISHED")));
        assertThat(fleet.get(PATCH, "/summary").path("quorumLosses").asInt()).isZero();
        assertThat(items("/entitlements"))
                .allSatisfy(machine -> assertThat(machine.path("spans")).hasSize(1));
        assertThat(fleet.commands()).isEmpty();
        assertThat(STACK.metric(PATCH, MISSED)).isZero();
    }

    /// On New Year's Day, every machine has the last update that the catalogue knows.
    private void begin(Year year) {
        Year before = year.minusYears(1);
        vendor.publishBaseline(before.atMonth(10));
        vendor.publishHotpatch(before.atMonth(11));
        Vendor.Offer december = vendor.publishHotpatch(before.atMonth(12));

        String clock = "'clock': {'at': '%s-01-01T00:00:00Z', 'factor': 0}".formatted(year);
        fleet.call(PATCH, "PUT", "", "{'heartbeatSeconds': 300, %s}".formatted(clock));
        fleet.call(LICENSING, "PUT", "", "{%s}".formatted(clock));
        fleet.cluster("sql", "none", SQL, december.eligible().kb());
        fleet.cluster("files", "cloud", FILES, december.eligible().kb());
        fleet.register(SERVERS, null, december.eligible().kb());
        fleet.register(List.of(LEGACY), null, december.others().kb());
        List.of(SQL, FILES, SERVERS).forEach(machines::addAll);
        fleet.facts(List.copyOf(machines), "running");
        fleet.facts(List.of(LEGACY), "off");
        machines.add(LEGACY);
    }

    private void patchTuesday(YearMonth month, boolean baseline) {
        waitUntil(Vendor.patchTuesday(month));
        expect(baseline ? vendor.publishBaseline(month) : vendor.publishHotpatch(month));
        installEverything();
    }

    private void outOfBandHotpatch(YearMonth month) {
        Instant day = Vendor.patchTuesday(month).plus(Duration.ofDays(9));
        waitUntil(day);
        Update fix = vendor.publishOutOfBandHotpatch(day);
        expectOfEligible(fix);
        installEverything();
    }

    /// The lists expire during the outage, and the month's updates appear after that.
    private void patchTuesdayWithoutLicensingService(YearMonth month) {
        waitUntil(Vendor.patchTuesday(month).minus(Duration.ofDays(1)));
        Instant expiry = fleet.now(LICENSING).plus(Duration.ofDays(1));
        // a list that was signed while the clock ran fast would outlast the outage
        eventually(() -> assertThat(
                        Instant.parse(fleet.renewal().path("validUntil").asText()))
                .isAfter(fleet.now(PATCH))
                .isBeforeOrEqualTo(expiry));

        STACK.suspend(LICENSING);
        fleet.advance(expiry, PATCH);
        Vendor.Offer offer = vendor.publishHotpatch(month);
        // off the hotpatch track, it takes the cumulative update whatever its entitlement says
        expect(LEGACY, offer.others());
        fleet.pace(PATCH, WORKING_PACE);
        eventually(() -> {
            fleet.heartbeats(List.copyOf(machines));
            carryOut(fleet.commands());
            assertThat(fleet.renewal().path("state").asText()).isEqualTo("UNAVAILABLE");
            assertThat(items("/rollouts?state=HELD&month=" + month)).hasSize(1);
        });
        assertThat(fleet.commands()).isEmpty();

        STACK.resume(LICENSING);
        expectOfEligible(offer.eligible());
        installEverything();
    }

    /// It is killed while commands are open.
    private void baselineWithARestartOfPatchService(YearMonth month) {
        waitUntil(Vendor.patchTuesday(month));
        expect(vendor.publishBaseline(month));
        eventually(() -> {
            fleet.heartbeats(List.copyOf(machines));
            assertThat(fleet.commands()).isNotEmpty();
        });
        // the counter begins again with the process
        assertThat(STACK.metric(PATCH, MISSED)).isEqualTo(missedBefore);

        STACK.restart(PATCH);

        installEverything();
    }

    /// The newcomer has the baseline and lacks the month's hotpatch. licensing-service learns of it last.
    private void addAMachineAndRemoveOne() {
        List<Update> updates = expected.get(LEAVER);
        fleet.call(PATCH, "DELETE", "/machines/" + LEAVER, null);
        machines.remove(LEAVER);
        fleet.register(List.of(NEWCOMER), null, updates.get(updates.size() - 2).kb());
        machines.add(NEWCOMER);
        fleet.pace(PATCH, WORKING_PACE);
        eventually(() -> assertThat(fleet.renewal().path("state").asText()).isEqualTo("INCOMPLETE"));
        STACK.awaitRound();
        assertThat(fleet.commands()).isEmpty();

        fleet.facts(List.of(NEWCOMER), "running");
        expect(NEWCOMER, updates.getLast());
        installEverything();
    }

    /// Nothing is ordered in the meantime. Both clocks stand afterwards.
    private void waitUntil(Instant time) {
        fleet.advance(time, PATCH, LICENSING);
        for (boolean inStep = false; !inStep; ) {
            Instant licensing = fleet.now(LICENSING);
            Instant patch = fleet.now(PATCH);
            inStep = !licensing.isAfter(patch) && !licensing.isBefore(patch.minus(LAG_MAX));
            fleet.advance(licensing, PATCH);
            fleet.advance(patch.minus(LAG_MAX), LICENSING);
        }
        assertThat(fleet.commands()).as("commands before %s", time).isEmpty();
    }

    private void expect(Vendor.Offer offer) {
        expectOfEligible(offer.eligible());
        expect(LEGACY, offer.others());
    }

    private void expectOfEligible(Update update) {
        machines.stream().filter(machine -> !machine.equals(LEGACY)).forEach(machine -> expect(machine, update));
    }

    private void expect(String machine, Update update) {
        expected.computeIfAbsent(machine, _ -> new ArrayList<>()).add(update);
    }

    private void installEverything() {
        eventually(() -> {
            Instant now = fleet.now(PATCH);
            if (fleet.now(LICENSING).isBefore(now.minus(LAG_MAX))) {
                fleet.advance(now.minus(LAG_MAX.dividedBy(2)), LICENSING);
            }
            fleet.heartbeats(List.copyOf(machines));
            carryOut(fleet.commands());
            fleet.pace(PATCH, Math.max(WORKING_PACE, soakLeft().dividedBy(SOAK_APPROACH)));
            assertThat(installed)
                    .as(() -> "%s%n%s".formatted(items("/rollouts").getLast(), fleet.renewal()))
                    .isEqualTo(expected);
        });
    }

    private Duration soakLeft() {
        return items("/rollouts").stream()
                .map(rollout -> rollout.path("waitingFor"))
                .filter(waiting -> waiting.path("code").asText().equals("SOAK") && waiting.hasNonNull("until"))
                .map(waiting -> Instant.parse(waiting.path("until").asText()))
                .min(Comparator.naturalOrder())
                .map(end -> Duration.between(fleet.now(PATCH), end))
                .orElse(Duration.ZERO);
    }

    /// A wrong command ends the test at once: it throws what `eventually` does not wait for.
    private void carryOut(List<JsonNode> commands) {
        for (List<String> cluster : List.of(SQL, FILES)) {
            if (commands.stream()
                            .filter(one -> cluster.contains(one.path("machine").asText()))
                            .count()
                    > 1) {
                throw new IllegalStateException("Two nodes of a cluster have commands: " + commands);
            }
        }
        List<String> reports = new ArrayList<>();
        for (JsonNode command : commands) {
            String machine = command.path("machine").asText();
            Update update = new Update(
                    command.path("kb").asText(), command.path("restart").asBoolean());
            List<Update> done = installed.computeIfAbsent(machine, _ -> new ArrayList<>());
            done.add(update);
            if (!done.equals(expected.get(machine))) {
                throw new IllegalStateException("Expected %s, but got %s".formatted(expected.get(machine), command));
            }
            reports.add("{'machine': '%s', 'seq': %d, 'command': %s, 'kb': '%s', 'outcome': '%s'}"
                    .formatted(
                            machine,
                            seqs.merge(machine, 1, Integer::sum),
                            command.path("id"),
                            update.kb(),
                            update.restart() ? "RESTARTED" : "INSTALLED"));
        }
        if (!reports.isEmpty()) {
            fleet.call(PATCH, "POST", "/reports", reports.toString());
        }
    }

    private List<JsonNode> items(String below) {
        return fleet.get(PATCH, below).path("items").valueStream().toList();
    }
}
