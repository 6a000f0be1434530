package io.hotfleet.rehearsal.scenario;

import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.ScenarioFigure;
import io.hotfleet.domain.message.ApplicationOutageText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ScenarioText;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.ahead.MissingUpdate;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.outage.UnmetNeed;
import io.hotfleet.rehearsal.scenario.ScenarioOutages.ServiceOutage;
import io.hotfleet.rehearsal.scenario.ScenarioTerms.Member;
import io.hotfleet.report.scenario.ClusterTimeline;
import io.hotfleet.report.scenario.ScenarioVerdict.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Computes the figures of a scenario that has ended, and compares them with its limits.
///
/// Each figure is the sum of its incidents. A failure names the incident with which that sum passed the limit.
public final class ScenarioJudge {
    private static final int NAMES_SHOWN_MAX = 5;
    private static final int OUTAGE_NOTES_MAX = 100;

    private final ScenarioTerms terms;
    private final Map<String, MachineLog> logs;
    private final ScenarioOutages outages;
    private final ScenarioApplications applications;
    private final Map<String, Message> engineCauses = new HashMap<>();

    /// @param weight what it adds to its figure
    private record Incident(Instant at, List<String> machines, long weight, Message message) {}

    /// @param figures by their keys, in the order of [ScenarioFigure]
    public record Judgement(
            Map<String, Long> figures,
            List<Finding> failures,
            List<Finding> notes,
            List<ClusterTimeline> clusters,
            List<ApplicationOutage> applications) {}

    private ScenarioJudge(ScenarioTerms terms, Map<String, MachineLog> logs, ScenarioOutages outages) {
        this.terms = terms;
        this.logs = logs;
        this.outages = outages;
        this.applications = new ScenarioApplications(terms, logs, outages);
    }

    /// @param logs of every machine, by its name
    /// @param witnessFailures those that events caused
    /// @param missing the engine's reasons; no figure depends on them
    public static Judgement judge(
            ScenarioTerms terms,
            Map<String, MachineLog> logs,
            List<Outage> witnessFailures,
            List<MissingUpdate> missing) {
        ScenarioJudge judge = new ScenarioJudge(terms, logs, new ScenarioOutages(terms, logs, witnessFailures));
        missing.forEach(one -> one.machines().forEach(machine -> judge.engineCauses.put(machine, one.cause())));
        return judge.judgement();
    }

    /// The first few names of a long list.
    public static Message names(List<String> machines) {
        int shown = Math.min(machines.size(), NAMES_SHOWN_MAX);
        String first = String.join(", ", machines.subList(0, shown));
        return shown == machines.size()
                ? Message.verbatim(first)
                : CommonText.SPACED.of(first, CommonText.AND_MORE.of(machines.size() - shown));
    }

    private Judgement judgement() {
        Map<String, Long> figures = new LinkedHashMap<>();
        List<Finding> failures = new ArrayList<>();
        Set<Message> named = new HashSet<>();
        for (ScenarioFigure figure : shownFigures()) {
            List<Incident> incidents =
                    incidents(figure).sorted(Comparator.comparing(Incident::at)).toList();
            long value = incidents.stream().mapToLong(Incident::weight).sum();
            figures.put(figure.key(), value);
            long limit = terms.expect().getOrDefault(figure, Long.MAX_VALUE);
            long sum = 0;
            for (Incident incident : incidents) {
                sum += incident.weight();
                if (sum > limit) {
                    UnaryOperator<Message> sentence =
                            what -> ScenarioText.SCENARIO_EXCEEDED.of(figure.key(), value, limit, what);
                    failures.add(Finding.of(
                                    figure.key(),
                                    incident.at(),
                                    incident.machines(),
                                    sentence.apply(withoutCauses(incident.message())))
                            .explained(sentence.apply(incident.message())));
                    named.add(incident.message());
                    break;
                }
            }
        }
        terms.faulty().stream()
                .filter(this::matchesNoMachine)
                .forEach(faulty -> failures.add(Finding.of(
                        null,
                        null,
                        List.of(),
                        ScenarioText.SCENARIO_FAULTY_UNMATCHED.of(faulty.place(), faulty.text()))));
        return new Judgement(
                figures,
                failures,
                Stream.of(otherOutages(named), failoverNote())
                        .flatMap(notes -> notes)
                        .toList(),
                terms.clusters().stream().map(outages::timeline).toList(),
                applications.outages());
    }

    private List<ScenarioFigure> shownFigures() {
        boolean hasApplications = terms.applications().layout().hasApplications();
        return Stream.of(ScenarioFigure.values())
                .filter(figure -> hasApplications
                        || !figure.isOfApplications()
                        || terms.expect().containsKey(figure))
                .toList();
    }

    /// Programs read the arguments of a failure's message, so the causes must not move them.
    private static Message withoutCauses(Message text) {
        boolean hasCause = text.is(ScenarioText.SCENARIO_CAUSE) || text.is(ScenarioText.SCENARIO_CAUSE_FOR);
        return hasCause ? withoutCauses((Message) text.arguments().getFirst()) : text;
    }

    /// The outages that no failure names, so that a scenario without a limit for them does not hide them.
    private Stream<Finding> otherOutages(Set<Message> named) {
        Set<String> unjudged = new HashSet<>();
        List<Finding> notes = new ArrayList<>();
        for (ServiceOutage outage : outages.all()) {
            boolean isJudged = terms.expect().keySet().stream().anyMatch(outage::countsFor);
            // The headline takes its names from these notes, so the first of each subject is never omitted.
            boolean isFirst = !isJudged && unjudged.add(outage.subject());
            if (!named.contains(outage.message()) && (isFirst || notes.size() < OUTAGE_NOTES_MAX)) {
                Message text = isJudged
                        ? ScenarioText.SCENARIO_OUTAGE.of(outage.message())
                        : ScenarioText.SCENARIO_OUTAGE_UNJUDGED.of(outage.message(), outage.subject());
                notes.add(Finding.of(null, outage.loss().from(), outage.loss().machines(), text));
            }
        }
        return notes.stream();
    }

    /// An update that a stopped rollout or a freeze has kept from its machines does match them.
    private boolean matchesNoMachine(ScenarioTerms.FaultyTerm faulty) {
        Set<String> candidates = Set.copyOf(faulty.machines());
        return terms.machines().stream()
                        .filter(machine -> candidates.contains(machine.name()))
                        .noneMatch(machine -> lacksFixes(machine)
                                || log(machine.name()).periods().stream()
                                        .anyMatch(period -> faulty.kb().equals(period.kb())))
                && (candidates.isEmpty() || harmed().isEmpty());
    }

    private Stream<Finding> failoverNote() {
        List<String> guests = outages.withoutFailover();
        return guests.isEmpty()
                ? Stream.empty()
                : Stream.of(Finding.of(null, null, guests, ScenarioText.SCENARIO_NO_FAILOVER.of(names(guests))));
    }

    private Stream<Incident> incidents(ScenarioFigure figure) {
        return switch (figure) {
            case QUORUM_LOSSES, GROUPS_DOWN ->
                outages.all().stream()
                        .filter(outage -> outage.countsFor(figure))
                        .map(outage -> incident(outage, 1));
            case SERVICE_DOWN_MINUTES -> minutesWithoutService();
            case DOWN_AT_END -> downAtEnd().stream();
            case RESTARTS_PER_MACHINE ->
                terms.machines().stream()
                        .map(this::restarts)
                        .max(Comparator.comparingInt(List::size))
                        .orElseThrow()
                        .stream();
            case RESTARTS_OUTSIDE_WINDOWS -> restartsOutsideWindows();
            case NOT_UPDATED -> notUpdated().stream();
            case HARMED -> harmed().stream();
            case APPLICATION_DOWN_MINUTES -> applications.outages().stream().map(ScenarioJudge::incident);
            case NOT_RECONNECTED -> applications.notReconnected().map(this::notReconnected);
        };
    }

    private static Incident incident(ApplicationOutage outage) {
        Message text = ScenarioText.SCENARIO_CAUSE.of(
                ApplicationOutageText.SCENARIO_APP_DOWN.of(
                        outage.application(), outage.from(), Duration.ofMinutes(outage.minutes())),
                ApplicationOutageText.SCENARIO_APP_CAUSES.of(names(outage.causes())));
        return new Incident(outage.from(), outage.causes(), outage.minutes(), text);
    }

    private Incident notReconnected(UnmetNeed interruption) {
        Instant at = Minutes.instant(interruption.from());
        Message text = ApplicationOutageText.SCENARIO_NOT_RECONNECTED.of(
                interruption.server(),
                applications.applicationOf(interruption),
                names(List.copyOf(interruption.causes())),
                at);
        return new Incident(at, List.of(interruption.server()), 1, text);
    }

    /// The outages of a cluster, its pool and its availability groups may overlap, so each counts only the minutes that
    /// it adds.
    private Stream<Incident> minutesWithoutService() {
        List<Incident> incidents = new ArrayList<>();
        Map<String, Instant> counted = new HashMap<>();
        for (ServiceOutage outage : outages.all()) {
            if (outage.cluster() != null) {
                Instant from = Collections.max(List.of(
                        counted.getOrDefault(outage.cluster(), Instant.EPOCH),
                        outage.loss().from()));
                Instant to = Collections.max(List.of(from, outage.loss().to()));
                counted.put(outage.cluster(), to);
                incidents.add(incident(outage, Duration.between(from, to).toMinutes()));
            }
        }
        return incidents.stream();
    }

    private static Incident incident(ServiceOutage outage, long weight) {
        return new Incident(outage.loss().from(), outage.loss().machines(), weight, outage.message());
    }

    private List<Incident> restarts(Member machine) {
        List<Incident> restarts = new ArrayList<>();
        for (Downtime down : log(machine.name()).downtimes()) {
            if (down.reason().isRestart()) {
                Instant at = Instant.ofEpochSecond(down.fromSeconds());
                Message text = ScenarioText.SCENARIO_CAUSE.of(
                        ScenarioText.SCENARIO_RESTART.of(at, machine.name(), restarts.size() + 1),
                        ScenarioOutages.text(down.reason()).of(machine.name()));
                restarts.add(new Incident(at, List.of(machine.name()), 1, text));
            }
        }
        return restarts;
    }

    private Stream<Incident> restartsOutsideWindows() {
        FreezeCalendar freezes = FreezeCalendar.of(terms.policy());
        return terms.machines().stream().flatMap(machine -> log(machine.name()).ordered().stream()
                .flatMap(restart -> outsideWindow(machine, restart, freezes).stream()));
    }

    /// A restart counts if any minute of it is outside the window, or inside a freeze.
    private Optional<Incident> outsideWindow(Member machine, Downtime restart, FreezeCalendar freezes) {
        long from = Minutes.of(Instant.ofEpochSecond(restart.fromSeconds()));
        long to = Math.min(Minutes.notBefore(restart.toSeconds()), Minutes.of(terms.end()));
        List<String> names = List.of(machine.name());
        MaintenanceWindow window = terms.window(machine);
        if (window != null) {
            MaintenanceWindow.Span open = window.at(from);
            if (open.start() > from || open.end() < to) {
                Instant at = Minutes.instant(open.start() > from ? from : open.end());
                return Optional.of(
                        new Incident(at, names, 1, ScenarioText.SCENARIO_OUTSIDE_WINDOW.of(at, machine.name())));
            }
        }
        return freezes.during(machine.ring(), from, to).map(freeze -> {
            Instant at = Minutes.instant(Math.max(from, freeze.start()));
            String name = freeze.freeze().name();
            return new Incident(at, names, 1, ScenarioText.SCENARIO_IN_FREEZE.of(at, machine.name(), name));
        });
    }

    private boolean lacksFixes(Member machine) {
        return terms.lacksFixes(machine, log(machine.name()));
    }

    private Optional<Incident> notUpdated() {
        return atEnd(
                this::lacksFixes,
                names -> ScenarioText.SCENARIO_NOT_UPDATED.of(terms.end(), terms.lastMonth(), names),
                this::whyNotUpdated);
    }

    private Optional<Incident> downAtEnd() {
        Function<Member, Optional<Message>> cause = machine -> outages.whyDown(machine.name(), terms.end());
        return atEnd(
                machine -> cause.apply(machine).isPresent(),
                names -> ScenarioText.SCENARIO_DOWN_AT_END.of(names, terms.end()),
                cause);
    }

    /// One incident for all machines that end in some state, with their most common causes.
    private Optional<Incident> atEnd(
            Predicate<Member> state, UnaryOperator<Message> sentence, Function<Member, Optional<Message>> cause) {
        List<Member> members = terms.machines().stream().filter(state).toList();
        List<String> machines = members.stream().map(Member::name).toList();
        Map<Message, List<String>> byCause = new LinkedHashMap<>();
        members.forEach(machine -> cause.apply(machine)
                .ifPresent(why -> byCause.computeIfAbsent(why, absent -> new ArrayList<>())
                        .add(machine.name())));
        Message text = sentence.apply(names(machines));
        for (Map.Entry<Message, List<String>> one : byCause.entrySet().stream()
                .sorted(Comparator.comparingInt(entry -> -entry.getValue().size()))
                .limit(NAMES_SHOWN_MAX)
                .toList()) {
            text = one.getValue().equals(machines)
                    ? ScenarioText.SCENARIO_CAUSE.of(text, one.getKey())
                    : ScenarioText.SCENARIO_CAUSE_FOR.of(text, names(one.getValue()), one.getKey());
        }
        return machines.isEmpty()
                ? Optional.empty()
                : Optional.of(new Incident(terms.end(), machines, machines.size(), text));
    }

    private Optional<Message> whyNotUpdated(Member machine) {
        Optional<Message> known = Optional.ofNullable(engineCauses.get(machine.name()));
        List<String> fixes = terms.fixedBy().getOrDefault(machine.product(), List.of());
        boolean hasInstalled = log(machine.name()).periods().stream()
                .anyMatch(period -> period.kb() != null && fixes.contains(period.kb()));
        return outages.whyDown(machine.name(), terms.end())
                .or(() -> known.filter(cause -> cause.is(ScenarioText.SCENARIO_NO_WINDOW))
                        .flatMap(cause -> missedWindow(machine)))
                .or(() -> known)
                .or(() -> hasInstalled ? Optional.of(ScenarioText.SCENARIO_HOTPATCH_INACTIVE.of()) : Optional.empty());
    }

    /// The engine forgets an outage once it is over, although it may have cost a window.
    private Optional<Message> missedWindow(Member machine) {
        MaintenanceWindow window = terms.window(machine);
        for (String peer : outages.withPeers(machine.name())) {
            for (Downtime down : log(peer).downtimes().reversed()) {
                long from = Minutes.notBefore(down.fromSeconds());
                Instant open = Minutes.instant(
                        window == null ? from : Math.max(from, window.at(from).start()));
                if (down.reason() != Downtime.Reason.UPDATE && down.covers(open.getEpochSecond())) {
                    return outages.whyDown(peer, open).map(why -> ScenarioText.SCENARIO_MISSED_WINDOW.of(why, open));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Incident> harmed() {
        List<String> machines = terms.machines().stream()
                .map(Member::name)
                .filter(machine -> log(machine).harmedSince().isPresent())
                .toList();
        return machines.stream()
                .flatMap(machine -> log(machine).harmedSince().stream())
                .min(Comparator.naturalOrder())
                .map(at -> new Incident(
                        at, machines, machines.size(), ScenarioText.SCENARIO_HARMED.of(at, names(machines))));
    }

    private MachineLog log(String machine) {
        return Objects.requireNonNull(logs.get(machine), machine);
    }
}
