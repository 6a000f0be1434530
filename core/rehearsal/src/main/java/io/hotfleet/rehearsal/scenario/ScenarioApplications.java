package io.hotfleet.rehearsal.scenario;

import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.outage.ApplicationLayout;
import io.hotfleet.planner.outage.ApplicationOutages;
import io.hotfleet.planner.outage.Recovery;
import io.hotfleet.planner.outage.ServerHistory;
import io.hotfleet.planner.outage.UnmetNeed;
import io.hotfleet.report.scenario.ClusterTimeline.Loss;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// What the applications of a scenario went through, by the logs of their machines.
final class ScenarioApplications {

    private final ScenarioTerms terms;
    private final Map<String, MachineLog> logs;
    private final ApplicationOutages counted;
    private final List<ApplicationOutage> outages;

    /// By server, the applications that do not reconnect by themselves.
    private final Map<String, String> fragile = new HashMap<>();

    ScenarioApplications(ScenarioTerms terms, Map<String, MachineLog> logs, ScenarioOutages services) {
        this.terms = terms;
        this.logs = logs;
        ApplicationLayout layout = terms.applications().layout();
        for (ApplicationLayout.Server server : layout.servers()) {
            String application = server.application();
            if (application != null && terms.applications().doesNotReconnect().contains(application)) {
                fragile.put(server.name(), application);
            }
        }
        this.counted = new ApplicationOutages(
                layout,
                layout.hasApplications() ? history(logs, services) : new ServerHistory(),
                server -> fragile.containsKey(server) ? Recovery.NEVER_BY_ITSELF : Recovery.BY_ITSELF,
                Minutes.of(terms.start()),
                Minutes.of(terms.end()));
        this.outages = counted.outages();
    }

    private static ServerHistory history(Map<String, MachineLog> logs, ScenarioOutages services) {
        ServerHistory history = new ServerHistory();
        logs.forEach((machine, log) -> {
            for (Downtime down : services.downtimesOf(machine)) {
                history.addDowntime(
                        machine, Minutes.notBefore(down.fromSeconds()), Minutes.notBefore(down.toSeconds()));
            }
            log.reconnections().forEach(at -> history.addReconnection(machine, Minutes.notBefore(at)));
        });
        for (ScenarioOutages.ServiceOutage outage : services.all()) {
            Loss loss = outage.loss();
            if (!outage.isOfGroup()) {
                history.addLoss(outage.subject(), Minutes.of(loss.from()), Minutes.of(loss.to()), loss.machines());
            }
        }
        return history;
    }

    /// In order of time.
    List<ApplicationOutage> outages() {
        return outages;
    }

    /// The interruptions that have left a server running without its connection beyond that night. One that lasts until
    /// the end is not among them, because there was nothing to reconnect to.
    Stream<UnmetNeed> notReconnected() {
        return counted.interruptions().stream()
                .filter(one -> fragile.containsKey(one.server()) && !one.isRenewedThatNight())
                .filter(one -> one.to() < Minutes.of(terms.end()))
                .filter(one -> Objects.requireNonNull(logs.get(one.server()))
                        .downtimeAt(Minutes.instant(one.to()))
                        .isEmpty());
    }

    String applicationOf(UnmetNeed notReconnected) {
        return Objects.requireNonNull(fragile.get(notReconnected.server()));
    }
}
