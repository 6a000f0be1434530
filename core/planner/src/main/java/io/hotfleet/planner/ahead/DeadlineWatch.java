package io.hotfleet.planner.ahead;

import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.calendar.Cadence;
import io.hotfleet.domain.calendar.ExpectedReleases;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.CveCoverage;
import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Vulnerabilities;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.Deadlines;
import io.hotfleet.domain.fleet.LateMachines;
import io.hotfleet.domain.fleet.LateMachines.LateCause;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.machine.OtherResult;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.Shortfall;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.Waiting;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Notes the machines that miss a deadline while the engine runs in virtual time, for plans and rehearsals. It looks at
/// the fleet as each deadline passes, so the cause is the one that the engine would show at that moment.
public final class DeadlineWatch implements VirtualTime.Observer {
    private final InMemoryLiveFleet fleet;
    private final LiveContext start;
    private final Set<String> coming = new HashSet<>();
    private final Queue<Obligation> ahead = new PriorityQueue<>(
            Comparator.comparing((Obligation one) -> one.due().at()).thenComparingLong(Obligation::released));
    private final Map<Integer, List<Miss>> misses = new TreeMap<>();

    /// By machine, the last minute in which it restarted for an update.
    private final Map<Integer, Long> restarted = new HashMap<>();

    /// @param kb null for a month's hotpatch or cumulative update
    /// @param other whether it is not a release of Windows
    private record Obligation(
            String product, YearMonth month, @Nullable String kb, long released, Deadlines.Due due, boolean other) {
        long minute() {
            return Minutes.of(due.at());
        }
    }

    record Delay(LateCause cause, @Nullable Message reason) {
        static Delay of(Shortfall why, UnitProgress unit) {
            Rollout rollout = unit.rollout();
            Unit own = unit.facts().snapshot().unit();
            if (why.settled() || rollout.state().halted() || rollout.failedHealthCheck()) {
                return new Delay(LateCause.HELD, why.reason());
            }
            if (!rollout.rings()
                    .isOpen(own.ring(), unit.reader().in().topology().batch(own.number()))) {
                return new Delay(LateCause.EARLIER_RINGS, rollout.state().message());
            }
            Waiting waiting = unit.waiting();
            if (waiting.code().has(WaitCode.Trait.TURN)) {
                return new Delay(LateCause.TURN, null);
            }
            return switch (waiting.code()) {
                case WINDOW ->
                    waiting.message().is(WaitText.WINDOW_AWAITED)
                            ? new Delay(LateCause.WINDOW, null)
                            : new Delay(LateCause.HELD, waiting.message());
                case NODE_REPORT ->
                    unit.held().isEmpty()
                            ? new Delay(LateCause.TURN, null)
                            : new Delay(LateCause.HELD, waiting.message());
                default -> new Delay(LateCause.HELD, waiting.message());
            };
        }
    }

    /// @param installed NEVER until the machine has the update
    private record Miss(Obligation obligation, Delay delay, long installed) {}

    /// @param fleet has all its machines and releases
    /// @param coming by product and KB, when its updates of .NET are released
    public DeadlineWatch(InMemoryLiveFleet fleet, Function<String, Map<String, Instant>> coming) {
        this.fleet = fleet;
        this.start = fleet.context();
        Catalogue catalogue = start.plan().catalogue();
        Deadlines deadlines = new Deadlines(start.policy(), catalogue);
        YearMonth last = start.plan().definition().to();
        for (String product : start.topology().products()) {
            Set<YearMonth> months = new HashSet<>();
            for (Release release : catalogue.releases(product)) {
                boolean outOfBand = release.kind() == Release.Kind.OUT_OF_BAND;
                if (!release.month().isAfter(last) && (outOfBand || months.add(release.month()))) {
                    deadlines
                            .of(release)
                            .ifPresent(due -> ahead.add(new Obligation(
                                    product,
                                    release.month(),
                                    outOfBand ? release.kb() : null,
                                    Minutes.of(release.appears()),
                                    due,
                                    false)));
                }
            }
            if (start.policy().hasDeadline() && start.policy().installsOtherUpdates()) {
                otherUpdates(product, coming.apply(product)).forEach((kb, released) -> deadlines
                        .of(product, kb, released)
                        .map(due -> new Obligation(
                                product,
                                YearMonth.from(released.atZone(ZoneOffset.UTC)),
                                kb,
                                Minutes.of(released),
                                due,
                                true))
                        .filter(one -> !start.policy().excludes(kb)
                                && (one.released() <= start.minute()
                                        || !one.month().isAfter(last)))
                        .ifPresent(ahead::add));
            }
        }
    }

    /// When each was released; if the catalogue lacks that, when a machine was first offered it.
    private Map<String, Instant> otherUpdates(String product, Map<String, Instant> coming) {
        Map<String, Instant> released = new TreeMap<>(coming);
        this.coming.addAll(coming.keySet());
        start.topology()
                .machines()
                .filter(member -> member.product().equals(product))
                .flatMap(member -> fleet.node(member.number()).marks().others().entries().stream())
                .forEach(entry -> Stream.concat(Stream.of(entry.kb()), superseded(product, entry))
                        .forEach(kb -> released.merge(
                                kb,
                                Minutes.instant(entry.since()),
                                BinaryOperator.minBy(Comparator.<Instant>naturalOrder()))));
        start.plan().catalogue().otherUpdates().stream()
                .filter(update -> released.containsKey(update.kb()) && update.releaseDate() != null)
                .forEach(update -> released.put(update.kb(), Release.appears(update.releaseDate())));
        return released;
    }

    /// The earlier updates of .NET that the machine still lacked when this one took their place.
    private Stream<String> superseded(String product, OtherLedger.Entry entry) {
        return entry.replaced().stream().filter(kb -> coverage(product).supersedes(entry.kb(), kb));
    }

    private CveCoverage coverage(String product) {
        return new CveCoverage(start.plan().catalogue(), product);
    }

    static DeadlineWatch ofPlan(InMemoryLiveFleet fleet) {
        LiveContext in = fleet.context();
        return new DeadlineWatch(fleet, product -> in.plan().catalogue().dotNetUpdates(product).stream()
                .filter(update -> Minutes.of(update.appears()) >= in.minute())
                .collect(Collectors.toMap(OtherUpdate::kb, OtherUpdate::appears)));
    }

    @Override
    public void approaching(long minute) {
        while (!ahead.isEmpty() && ahead.element().minute() < minute) {
            Obligation obligation = ahead.remove();
            Leftovers leftovers = new Leftovers(fleet.context(), true);
            start.topology()
                    .machines()
                    .filter(member -> member.product().equals(obligation.product()))
                    .forEach(member -> delay(member, obligation, leftovers)
                            .ifPresent(delay -> misses.computeIfAbsent(member.number(), unused -> new ArrayList<>())
                                    .add(new Miss(obligation, delay, Minutes.NEVER))));
        }
    }

    /// Empty if the machine is not late. Of the deadlines before the start, only the first that it missed counts.
    private Optional<Delay> delay(Member member, Obligation obligation, Leftovers leftovers) {
        if (obligation.other()) {
            return delayOfOther(member, obligation, leftovers);
        }
        Offer.Dated has = start.plan()
                .row(member.product(), fleet.node(member.number()).certainUpdate(start.plan(), member.product()));
        boolean past = obligation.minute() < start.minute();
        if ((has != null && has.appears() >= obligation.released())
                || (past
                        && misses.getOrDefault(member.number(), List.of()).stream()
                                .anyMatch(miss -> !miss.obligation().other()))) {
            return Optional.empty();
        }
        if (has == null && obligation.released() < start.minute()) {
            boolean replaced = RunAhead.patchTuesday(obligation.month().plusMonths(1)) <= start.minute();
            return replaced ? Optional.empty() : Optional.of(new Delay(LateCause.INSTALLED_UNKNOWN, null));
        }
        if (past
                && start.plan().catalogue().releases(member.product()).stream()
                        .anyMatch(row -> row.month().equals(obligation.month()) && ExpectedReleases.isPlaceholder(row))
                && obligation.released() >= start.plan().start()) {
            return Optional.of(new Delay(LateCause.NOT_IMPORTED, null));
        }
        return Optional.of(
                obligation.released() < start.plan().start()
                        ? new Delay(LateCause.BEFORE_START, null)
                        : leftovers.delay(member, obligation.released()));
    }

    /// Empty if the machine has the update, is not offered it, or may get it in time after the last month.
    private Optional<Delay> delayOfOther(Member member, Obligation obligation, Leftovers leftovers) {
        Node node = fleet.node(member.number());
        String kb = Objects.requireNonNull(obligation.kb());
        boolean withRestart = start.policy().addsOtherUpdatesToRestarts();
        Optional<OtherLedger.Entry> offered = Optional.ofNullable(
                        node.marks().others().get(kb))
                .or(() -> node.marks().others().missing().stream()
                        .filter(entry -> superseded(member.product(), entry).anyMatch(kb::equals))
                        .findFirst());
        boolean lacks = offered.map(entry -> !(entry instanceof OtherLedger.Installed))
                .orElse((withRestart || !node.marks().others().missing().isEmpty())
                        && isAssumed(node, obligation)
                        && restarted.getOrDefault(member.number(), 0L) <= obligation.released());
        if (!lacks) {
            return Optional.empty();
        }
        String awaited = offered.map(OtherLedger.Entry::kb).orElse(kb);
        if (start.plan().blocks().has(awaited)
                || offered.filter(OtherLedger.Entry::isGivenUp).isPresent()) {
            return Optional.of(new Delay(
                    LateCause.HELD, start.plan().blocks().reason(awaited).orElse(WaitText.GIVEN_UP.of())));
        }
        if (!withRestart || leftovers.awaitsRestart(member)) {
            return Optional.of(leftovers.delay(member, 0));
        }
        YearMonth next = start.plan().definition().to().plusMonths(1);
        while (Cadence.planned(member.product(), next) == Release.Kind.HOTPATCH) {
            next = next.plusMonths(1);
        }
        return obligation.minute() < RunAhead.patchTuesday(next)
                ? Optional.of(new Delay(LateCause.NEXT_RESTART, null))
                : Optional.empty();
    }

    /// A coming update of .NET that is not offered yet, or that a later one has replaced, comes with the next restart.
    private boolean isAssumed(Node node, Obligation obligation) {
        return node.marks().others().get(Objects.requireNonNull(obligation.kb())) == null
                && coming.contains(obligation.kb());
    }

    public void reported(NodeReport report) {
        if (!start.policy().hasDeadline()
                || !report.outcome().installs()
                || report.kb() == null
                || start.plan().blocks().has(report.kb())) {
            return;
        }
        boolean restart = report.outcome() == NodeReport.Outcome.RESTARTED;
        if (restart) {
            restarted.put(report.machine(), report.at());
        }
        Offer.Dated row = start.plan().row(start.topology().product(report.machine()), report.kb());
        Predicate<Obligation> met = one -> one.other()
                ? Stream.concat(Stream.of(report.kb()), report.others().stream().map(OtherResult::kb))
                                .anyMatch(kb -> kb.equals(one.kb())
                                        || coverage(one.product()).supersedes(kb, Objects.requireNonNull(one.kb())))
                        || (restart && isAssumed(fleet.node(report.machine()), one))
                : row != null && one.released() <= row.appears();
        misses.getOrDefault(report.machine(), new ArrayList<>())
                .replaceAll(miss -> miss.installed() == Minutes.NEVER && met.test(miss.obligation())
                        ? new Miss(miss.obligation(), miss.delay(), report.at())
                        : miss);
    }

    /// The earliest deadline first; null if the policy has none.
    public @Nullable List<LateMachines> late() {
        record Group(Obligation obligation, Delay delay, boolean installed) {}
        Map<Group, List<String>> names = new LinkedHashMap<>();
        Map<Group, Long> lastInstalled = new HashMap<>();
        misses.forEach((machine, own) -> own.forEach(miss -> {
            Group group = new Group(miss.obligation(), miss.delay(), miss.installed() < Minutes.NEVER);
            names.computeIfAbsent(group, unused -> new ArrayList<>())
                    .add(start.topology().machine(machine).name());
            lastInstalled.merge(group, miss.installed(), Math::max);
        }));
        List<LateMachines> late = new ArrayList<>();
        names.forEach((group, machines) -> {
            Obligation one = group.obligation();
            machines.sort(NaturalOrder::compare);
            late.add(new LateMachines(
                    one.product(),
                    one.month().toString(),
                    one.kb(),
                    one.due().at().toString(),
                    one.due().exploitedCve(),
                    group.delay().cause(),
                    Objects.toString(group.delay().reason(), null),
                    group.delay().reason(),
                    group.installed()
                            ? Minutes.instant(Objects.requireNonNull(lastInstalled.get(group)))
                                    .toString()
                            : null,
                    machines));
        });
        late.sort(Comparator.comparing(LateMachines::due)
                .thenComparing(LateMachines::product)
                .thenComparing(LateMachines::cause));
        return start.policy().hasDeadline() ? late : null;
    }

    public List<Diagnostic> warnings() {
        List<Diagnostic> found = new ArrayList<>();
        Objects.requireNonNullElse(late(), List.<LateMachines>of()).stream()
                .filter(group -> group.cause() != LateCause.INSTALLED_UNKNOWN)
                .collect(Collectors.groupingBy(
                        group -> group.cause() == LateCause.NEXT_RESTART
                                ? DiagnosticCode.DEADLINE_BEFORE_RESTART
                                : DiagnosticCode.DEADLINE_MISSED,
                        TreeMap::new,
                        Collectors.toList()))
                .forEach((code, groups) -> found.add(Diagnostic.of(code).about(LateMachines.names(groups))));
        if (start.policy().exploitedDeadlineMinutes() != null && lacksCves()) {
            found.add(Diagnostic.of(DiagnosticCode.DEADLINE_CVES_UNKNOWN));
        }
        return found;
    }

    private boolean lacksCves() {
        Vulnerabilities known = start.plan().catalogue().vulnerabilities();
        return known.exploited().isEmpty()
                || start.topology().products().stream()
                        .flatMap(product -> start.plan().offers(product).stream())
                        .filter(offer -> offer instanceof Offer.Regular
                                && RunAhead.patchTuesday(offer.month().plusMonths(1)) > start.minute())
                        .anyMatch(offer -> offer.rows().stream()
                                .map(Offer.Dated::release)
                                .noneMatch(release -> ExpectedReleases.isPlaceholder(release)
                                        || known.listed(offer.product(), release.kb())
                                                .isPresent()));
    }
}
