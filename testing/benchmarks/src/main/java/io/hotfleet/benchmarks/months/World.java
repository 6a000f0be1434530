package io.hotfleet.benchmarks.months;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.rollout.Rollout;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One fleet in virtual time. Heartbeats and rounds happen only in the minutes in which a server or the operator does
/// something or the engine is due, and when problems are listed. The leader's sweep, which would hide a unit that the
/// engine forgot to wake, is off.
final class World implements VirtualTime.Observer {
    static final int HOUR = 60;
    static final int DAY = 24 * HOUR;

    final Scenario scenario;
    final Vendor vendor;
    final List<Server> servers;
    final InMemoryLiveFleet fleet;
    final Agents agents;
    final Operator operator;
    final List<MonthResult> results = new ArrayList<>();
    final VirtualTime time;
    private final Set<String> loggedStates = new HashSet<>();
    private long lastHeartbeats;
    private final Consumer<String> trace;

    @Nullable
    BadUpdate bad;

    long now;
    int month = -1;

    World(Scenario scenario, int months, Consumer<String> trace) {
        this.scenario = scenario;
        this.trace = trace;
        this.vendor = new Vendor(
                YearMonth.of(2025, 1 + scenario.dice("start", 0, 0).nextInt(12)),
                months,
                month -> scenario.conditions().busy()
                        && scenario.dice("out-of-band", 0, month).nextInt(4) == 0);
        Site site = new Site(scenario, vendor);
        this.servers = site.servers;
        this.fleet = site.register();
        this.now = fleet.minute();
        this.time = new VirtualTime(fleet);
        time.observe(this);
        this.agents = new Agents(this);
        this.operator = new Operator(this);
    }

    /// From one Patch Tuesday to the next.
    void runMonth() {
        if (month < 0) {
            runUntil(vendor.appears(0));
        }
        month++;
        MonthResult result = new MonthResult(this);
        results.add(result);
        new Noise(this).schedule();
        if (scenario.conditions().busy() && scenario.dice("dotnet", 0, month).nextBoolean()) {
            servers.forEach(server -> agents.findDotNet(server, "KB" + (9_200_000 + month)));
        }
        runUntil(now + 1);
        if (bad != null) {
            bad.notePilots();
        }
        runUntil(vendor.appears(month) + MonthResult.DAYS * DAY);
        result.judge();
        runUntil(vendor.appears(month + 1));
    }

    void after(long minutes, Runnable event) {
        time.changeAt(time.minute() + minutes, () -> {
            sendHeartbeats();
            event.run();
        });
    }

    /// Also has a round in the minutes in which the silence can be noticed, with and without a command.
    void silence(Server server, long minutes) {
        server.silentUntil = Math.max(server.silentUntil, now + minutes);
        for (long later : new long[] {6, 16, minutes}) {
            after(later, () -> {});
        }
    }

    void log(Object subject, Object event) {
        if (!trace.equals(MonthsBench.NO_TRACE)) {
            trace.accept("%s month %d %s: %s".formatted(Minutes.instant(now), month, subject, event));
        }
    }

    /// The states and reasons of a month's rollouts.
    String reasons(int of) {
        return fleet.rollouts().stream()
                .filter(rollout -> vendor.monthOf(rollout.key().month()) == of)
                .map(World::describe)
                .collect(Collectors.joining("; "));
    }

    static String describe(Rollout rollout) {
        return "%s %s %s"
                .formatted(
                        rollout.key().id(),
                        rollout.state().name(),
                        Objects.requireNonNullElse(
                                rollout.state().reason(),
                                rollout.waiting() == null
                                        ? ""
                                        : rollout.waiting().reason()))
                .strip();
    }

    /// The agents fetch their commands themselves, because they are not always reachable.
    private void runUntil(long end) {
        after(0, () -> {});
        time.runUntil(end, _ -> {});
        now = end;
    }

    @Override
    public void approaching(long minute) {
        now = minute;
    }

    @Override
    public void beforeRounds() {
        sendHeartbeats();
    }

    @Override
    public void afterRounds() {
        if (!trace.equals(MonthsBench.NO_TRACE)) {
            fleet.rollouts().stream()
                    .filter(rollout -> loggedStates.add(rollout.key().id() + " " + rollout.version()))
                    .forEach(rollout -> log("rollout", describe(rollout)));
        }
        fleet.feed(0).forEach(agents::receive);
        // The last look of a day is in its last minute, so that the next working day is the right one.
        int every = scenario.lookHours() * HOUR;
        if ((now + 1) % every == 0) {
            operator.readMessages();
        }
        after(every - (now + 1) % every, () -> {});
    }

    private void sendHeartbeats() {
        if (lastHeartbeats < now) {
            lastHeartbeats = now;
            for (Server server : servers) {
                if (server.isReachable(now)) {
                    agents.run(server);
                }
            }
        }
    }
}
