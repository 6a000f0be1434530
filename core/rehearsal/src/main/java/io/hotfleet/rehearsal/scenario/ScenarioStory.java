package io.hotfleet.rehearsal.scenario;

import io.hotfleet.domain.message.ApplicationOutageText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ScenarioText;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.node.view.NodeView;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.node.workflow.Journal;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.simulation.AgentAnswer;
import io.hotfleet.rehearsal.scenario.ScenarioOutages.ServiceOutage;
import io.hotfleet.rehearsal.scenario.ScenarioScript.Occurrence;
import io.hotfleet.report.scenario.ClusterTimeline.Activity;
import io.hotfleet.report.scenario.ClusterTimeline.Loss;
import io.hotfleet.report.scenario.ClusterTimeline.Period;
import io.hotfleet.report.scenario.StoryEvent;
import io.hotfleet.report.scenario.StoryEvent.Kind;
import io.hotfleet.report.scenario.StoryEvent.Votes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists what happened in a small scenario, from the same logs and the same count of outages as its figures.
public final class ScenarioStory {
    private static final int MACHINES_MAX = 12;
    /// Machines that get a hotpatch one after the other within this time share an event.
    private static final Duration HOTPATCH_RUN_MAX = Duration.ofHours(2);

    private final ScenarioTerms terms;
    private final Map<String, MachineLog> logs;
    private final ScenarioOutages outages;
    private final List<StoryEvent> events = new ArrayList<>();

    private ScenarioStory(EndedScenario ended) {
        this.terms = ended.terms();
        this.logs = ended.logs();
        this.outages = ended.outages();
    }

    /// Whether the scenario is small enough for its verdict to show each machine.
    public static boolean fits(ScenarioTerms terms) {
        return terms.machines().size() <= MACHINES_MAX;
    }

    /// In order of time; empty unless the scenario [#fits].
    public static List<StoryEvent> of(EndedScenario ended) {
        if (!fits(ended.terms())) {
            return List.of();
        }
        ScenarioStory story = new ScenarioStory(ended);
        ended.occurrences().stream()
                .sorted(Comparator.comparingInt(Occurrence::number))
                .forEach(story::addScripted);
        // The sort is stable, so events of one kind and minute keep this order, in which causes come first.
        List<String> machines = ended.terms().machines().stream()
                .map(ScenarioTerms.Member::name)
                .toList();
        machines.forEach(story::addDowntimes);
        story.events.sort(Comparator.comparing(StoryEvent::isOfGuest));
        ended.terms().clusters().forEach(story::addWitness);
        machines.forEach(story::addInstallations);
        machines.forEach(story::addReconnections);
        story.outages.all().forEach(story::addOutage);
        story.events.sort(Comparator.comparing(StoryEvent::from).thenComparing(StoryEvent::kind));
        return withHotpatchesJoined(story.events.stream().distinct().toList());
    }

    /// Only the events that the machines' logs do not show.
    private void addScripted(Occurrence occurrence) {
        ScenarioScript.Event event = occurrence.event();
        Message names = ScenarioJudge.names(event.machines());
        Instant from = minute(occurrence.fromSeconds());
        switch (event.kind()) {
            case FAULT -> {
                Fault fault = Objects.requireNonNull(event.fault());
                if (fault != Fault.POWER_LOSS) {
                    Instant to = fault.isLasting() ? minute(occurrence.toSeconds()) : from;
                    add(
                            Kind.DISTURBANCE,
                            from,
                            to,
                            event.machines(),
                            ScenarioText.STORY_FAULT.of(names, NodeView.word(fault)),
                            null);
                }
            }
            case FACTS -> {
                List<String> facts = event.facts().entrySet().stream()
                        .map(fact -> fact.getKey() + ": " + fact.getValue())
                        .sorted()
                        .toList();
                addMoment(
                        Kind.DISTURBANCE,
                        from,
                        event.machines(),
                        ScenarioText.STORY_FACTS.of(names, String.join(", ", facts)));
            }
            // The end of a licence is also a change of facts.
            case OFFLINE, SHUTDOWN, RESTART, HEAL, WITNESS_OFFLINE, INSTALL, LICENCE_ENDS -> {}
        }
    }

    private void addDowntimes(String machine) {
        MachineLog log = Objects.requireNonNull(logs.get(machine));
        Optional<Cluster> cluster = terms.clusters().stream()
                .filter(one -> one.nodes().contains(machine))
                .findFirst();
        Optional<Instant> unlistedHarm = log.harmedSince().map(since -> minute(since.getEpochSecond()));
        for (Downtime down : log.downtimes()) {
            if (down.reason() == Downtime.Reason.CLUSTER_SERVICE && cluster.isEmpty()) {
                continue;
            }
            Instant from = minute(down.fromSeconds());
            Instant to = minute(down.toSeconds());
            Message what = describe(machine, log, down);
            Kind kind = isRoutine(machine, down) ? Kind.RESTART : Kind.DISTURBANCE;
            Votes votes = cluster.map(own -> votes(own, from)).orElse(null);
            Message text = isCutShort(log, down) ? ScenarioText.STORY_CUT_SHORT.of(what) : timed(what, from, to);
            events.add(new StoryEvent(kind, from, to, List.of(machine), text.toString(), text, votes));
            unlistedHarm = unlistedHarm.filter(since -> !since.equals(from));
        }
        unlistedHarm.ifPresent(
                since -> addMoment(Kind.DISTURBANCE, since, List.of(machine), ScenarioText.STORY_HARMED.of(machine)));
    }

    /// Whether it is a restart that Hotfleet has ordered for an installation, or that of its host.
    private boolean isRoutine(String machine, Downtime down) {
        MachineLog log = Objects.requireNonNull(logs.get(machine));
        if (down.reason() != Downtime.Reason.OFFLINE) {
            return log.ordered().contains(down) && !describe(machine, log, down).is(ScenarioText.STORY_REMOVED);
        }
        Instant from = minute(down.fromSeconds());
        return outages.downWith(machine, from)
                .filter(host -> isRoutine(host, from, minute(down.toSeconds())))
                .isPresent();
    }

    /// Whether such a restart of a machine explains the whole time. False for the name of a cluster.
    private boolean isRoutine(@Nullable String host, Instant from, Instant to) {
        MachineLog log = host == null ? null : logs.get(host);
        return host != null
                && log != null
                && log.downtimeAt(from)
                        .filter(down -> !minute(down.toSeconds()).isBefore(to) && isRoutine(host, down))
                        .isPresent();
    }

    /// Whether the machine went down for another reason before it was back from a restart.
    private static boolean isCutShort(MachineLog log, Downtime down) {
        return down.reason() == Downtime.Reason.UPDATE
                && log.downtimes().stream()
                        .anyMatch(next -> next.fromSeconds() == down.toSeconds()
                                && next.reason() != Downtime.Reason.UPDATE
                                && next.reason() != Downtime.Reason.CLUSTER_SERVICE);
    }

    private Message describe(String machine, MachineLog log, Downtime down) {
        Instant from = minute(down.fromSeconds());
        return switch (down.reason()) {
            case UPDATE -> restartForUpdate(machine, log, from);
            case REQUESTED ->
                log.ordered().contains(down)
                        ? ScenarioText.STORY_RESTARTED.of(machine)
                        : ScenarioText.SCENARIO_DOWN_REQUESTED.of(machine);
            case STOP_ERROR -> ScenarioText.STORY_CRASHED.of(machine);
            case POWER_LOSS -> ScenarioText.STORY_LOST_POWER.of(machine);
            case OFFLINE ->
                outages.downWith(machine, from)
                        .map(host -> ScenarioText.STORY_WITH_HOST.of(machine, host))
                        .orElseGet(() -> ScenarioText.STORY_OFFLINE.of(machine));
            case SHUTDOWN -> ScenarioText.SCENARIO_DOWN_SHUTDOWN.of(machine);
            case BOOT_LOOP -> ScenarioText.STORY_BOOT_LOOP.of(machine);
            case CLUSTER_SERVICE -> ScenarioText.STORY_LEFT_CLUSTER.of(machine);
        };
    }

    private Message restartForUpdate(String machine, MachineLog log, Instant at) {
        return updateAt(log, at)
                .map(update -> switch (update.how()) {
                    case UNINSTALLED -> ScenarioText.STORY_REMOVED.of(machine, update.kb());
                    case HOTPATCH -> ScenarioText.STORY_HOTPATCHED_AND_RESTARTED.of(machine, update.kb());
                    case FILES, OTHER -> ScenarioText.STORY_RESTARTED_FOR.of(machine, update.kb());
                })
                .orElseGet(() -> ScenarioText.STORY_RESTARTED.of(machine));
    }

    private void addInstallations(String machine) {
        MachineLog log = Objects.requireNonNull(logs.get(machine));
        for (Journal.Update update : log.updates()) {
            if (update.how() == Journal.How.HOTPATCH && !update.restarted()) {
                addMoment(
                        Kind.HOTPATCH,
                        minute(update.atSeconds()),
                        List.of(machine),
                        ScenarioText.STORY_HOTPATCHED.of(machine, update.kb()));
            }
        }
        for (Period period : log.periods()) {
            boolean isEndedInstallation =
                    period.activity() == Activity.INSTALLING && period.to().isBefore(terms.end());
            if (isEndedInstallation && updateAt(log, period.to()).isEmpty()) {
                addMoment(
                        Kind.DISTURBANCE,
                        period.to(),
                        List.of(machine),
                        unfinished(log.refusals().get(period.to())).of(machine, Objects.requireNonNull(period.kb())));
            }
        }
    }

    private void addReconnections(String machine) {
        for (Instant at : Objects.requireNonNull(logs.get(machine)).reconnections()) {
            addMoment(Kind.RECONNECT, at, List.of(machine), ApplicationOutageText.STORY_RECONNECTED.of(machine));
        }
    }

    /// A failure or an outage has a line of its own.
    private static ScenarioText unfinished(@Nullable AgentAnswer refusal) {
        if (refusal == null) {
            return ScenarioText.STORY_NOT_INSTALLED;
        }
        if (refusal.equals(AgentAnswer.DISK_FULL)) {
            return ScenarioText.STORY_POSTPONED_FOR_DISK;
        }
        if (refusal.equals(AgentAnswer.WITHDRAWN)) {
            return ScenarioText.STORY_WITHDRAWN;
        }
        return refusal.equals(AgentAnswer.HALTED)
                ? ScenarioText.STORY_POSTPONED_FOR_HALT
                : ScenarioText.STORY_POSTPONED_FOR_OTHERS;
    }

    private Optional<Journal.Update> updateAt(MachineLog log, Instant at) {
        return log.updates().stream()
                .filter(update -> minute(update.atSeconds()).equals(at))
                .findFirst();
    }

    private void addWitness(Cluster cluster) {
        Message what = ScenarioText.STORY_WITNESS_DOWN.of(cluster.name());
        for (Period down : outages.timeline(cluster).witnessDown()) {
            Kind kind = isRoutine(cluster.witnessHost(), down.from(), down.to()) ? Kind.RESTART : Kind.DISTURBANCE;
            add(kind, down.from(), down.to(), cluster.nodes(), what, votes(cluster, down.from()));
        }
    }

    private void addOutage(ServiceOutage outage) {
        Loss loss = outage.loss();
        ScenarioText ofCluster = loss.quorum() ? ScenarioText.STORY_QUORUM_LOST : ScenarioText.STORY_POOL_LOST;
        ScenarioText what = outage.isOfGroup() ? ScenarioText.STORY_GROUP_DOWN : ofCluster;
        add(Kind.OUTAGE, loss.from(), loss.to(), loss.machines(), what.of(outage.subject()), null);
    }

    private Votes votes(Cluster cluster, Instant at) {
        Quorum votes = outages.votes(cluster.name(), at);
        return new Votes(votes.present(), votes.basisTotal(), votes.basisWitness() && votes.witnessUp());
    }

    private void addMoment(Kind kind, Instant at, List<String> machines, Message what) {
        add(kind, at, at, machines, what, null);
    }

    private void add(Kind kind, Instant from, Instant to, List<String> machines, Message what, @Nullable Votes votes) {
        Message text = timed(what, from, to);
        events.add(new StoryEvent(kind, from, to, machines, text.toString(), text, votes));
    }

    private Message timed(Message what, Instant from, Instant to) {
        if (!to.isBefore(terms.end())) {
            return ScenarioText.STORY_UNTIL_END.of(what);
        }
        return to.isAfter(from) ? ScenarioText.STORY_LASTED.of(what, Duration.between(from, to)) : what;
    }

    /// Rounds up, as the count of outages does.
    private Instant minute(long seconds) {
        return Minutes.instant(Minutes.notBefore(Math.min(seconds, terms.end().getEpochSecond())));
    }

    private static List<StoryEvent> withHotpatchesJoined(List<StoryEvent> events) {
        List<StoryEvent> joined = new ArrayList<>();
        for (StoryEvent event : events) {
            if (joined.isEmpty() || !continuesRun(joined.getLast(), event) || followsOtherEvent(event, joined)) {
                joined.add(event);
                continue;
            }
            StoryEvent run = joined.removeLast();
            List<String> machines = Stream.concat(run.machines().stream(), event.machines().stream())
                    .toList();
            Message text = ScenarioText.STORY_HOTPATCHED.of(ScenarioJudge.names(machines), kb(event));
            joined.add(new StoryEvent(Kind.HOTPATCH, run.from(), event.to(), machines, text.toString(), text, null));
        }
        return joined;
    }

    private static boolean continuesRun(StoryEvent run, StoryEvent next) {
        return run.kind() == Kind.HOTPATCH
                && next.kind() == Kind.HOTPATCH
                && kb(run).equals(kb(next))
                && next.from().isBefore(run.from().plus(HOTPATCH_RUN_MAX));
    }

    /// A joined line shows only its beginning, so it must not name a machine that may have waited for another event.
    private static boolean followsOtherEvent(StoryEvent hotpatch, List<StoryEvent> earlier) {
        Instant begin = earlier.getLast().from();
        return earlier.stream()
                .anyMatch(event -> event.kind() != Kind.HOTPATCH
                        && event.to().isAfter(begin)
                        && !event.to().isAfter(hotpatch.from()));
    }

    private static Object kb(StoryEvent hotpatch) {
        return hotpatch.message().arguments().getLast();
    }
}
