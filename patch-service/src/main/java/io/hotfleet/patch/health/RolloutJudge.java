package io.hotfleet.patch.health;

import io.hotfleet.api.RolloutHealth;
import io.hotfleet.api.RolloutHealth.FindingView;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.health.HealthFinding;
import io.hotfleet.health.HealthReport;
import io.hotfleet.health.HealthWords;
import io.hotfleet.health.Observation;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.progress.WatchedMachines.Machine;
import io.hotfleet.rehearsal.health.RolloutAnalysis;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// Computes one verdict, together with those of the product's other rollouts. It reads a few machines at a time, each
/// batch in a transaction of its own, and unpacks one machine at a time, so it holds neither a connection nor the
/// fleet's signals while it works.
final class RolloutJudge {
    private static final int MACHINES_MAX = 20_000;
    private static final int MACHINES_AT_ONCE = 50;
    private static final int FINDINGS_MAX = 100;
    private static final int ID_CHARACTERS = 10;

    private final Map<String, Machine> machines = new LinkedHashMap<>();
    private final RolloutHealth previous;
    private final Set<String> dismissed;
    private final Instant now;
    private final Policy policy;

    /// Of a very large fleet it takes the pilots and a fixed sample of the others.
    RolloutJudge(List<Machine> watched, RolloutHealth previous, Set<String> dismissed, Instant now, Policy policy) {
        watched.stream()
                .sorted(Comparator.comparing((Machine one) -> !one.pilot() || one.updatedAt() == null)
                        .thenComparingInt(one -> Integer.reverse(one.member().number())))
                .limit(MACHINES_MAX)
                .sorted(Comparator.comparingInt(one -> one.member().number()))
                .forEach(one -> machines.put(one.member().name(), one));
        this.previous = previous;
        this.dismissed = dismissed;
        this.now = now;
        this.policy = policy;
    }

    /// Reads and unpacks each machine's days once for all rollouts, and holds the analyses of one product at a time.
    ///
    /// @param signals as [SignalTables#read]
    static <K> Map<K, RolloutHealth> judge(
            Map<K, RolloutJudge> judges, BiFunction<List<Integer>, Instant, Map<Integer, List<byte[]>>> signals) {
        Map<RolloutJudge, RolloutHealth> verdicts = new HashMap<>();
        for (List<RolloutJudge> ofProduct : judges.values().stream()
                .collect(Collectors.groupingBy(RolloutJudge::product))
                .values()) {
            Map<RolloutJudge, RolloutAnalysis> analyses = new HashMap<>();
            ofProduct.forEach(judge -> analyses.put(judge, judge.analysis()));
            ofProduct.stream()
                    .flatMap(judge -> judge.machines.values().stream().map(Machine::member))
                    .distinct()
                    .sorted(Comparator.comparingInt(Member::number))
                    .gather(Gatherers.windowFixed(MACHINES_AT_ONCE))
                    .forEach(some -> read(some, analyses, signals));
            analyses.forEach((judge, analysis) -> verdicts.put(judge, judge.verdict(analysis)));
        }
        Map<K, RolloutHealth> inOrder = new LinkedHashMap<>();
        judges.forEach((key, judge) -> inOrder.put(key, verdicts.get(judge)));
        return inOrder;
    }

    private static void read(
            List<Member> some,
            Map<RolloutJudge, RolloutAnalysis> analyses,
            BiFunction<List<Integer>, Instant, Map<Integer, List<byte[]>>> signals) {
        Instant from = Collections.min(
                analyses.values().stream().map(RolloutAnalysis::from).toList());
        Map<Integer, List<byte[]>> days =
                signals.apply(some.stream().map(Member::number).toList(), from);
        for (Member member : some) {
            List<Observation> hours = new ArrayList<>();
            days.getOrDefault(member.number(), List.of()).forEach(day -> hours.addAll(SignalDay.read(day)));
            analyses.forEach((judge, analysis) -> judge.add(analysis, member.name(), hours));
        }
    }

    private String product() {
        return machines.values().iterator().next().member().product();
    }

    private RolloutAnalysis analysis() {
        return new RolloutAnalysis(
                updateOf(machines.keySet()),
                machines.values(),
                previous.findings().stream().map(FindingView::evidence).toList(),
                now,
                policy);
    }

    private RolloutHealth verdict(RolloutAnalysis analysis) {
        HealthReport report = analysis.report();
        return new RolloutHealth(
                report.verdict(),
                false,
                now,
                report.update(),
                report.updated(),
                report.judged(),
                report.others(),
                findings(report.dismissed(), analysis),
                report.notes(),
                report.plots(),
                report.symptomNotes(),
                report.leaks().stream().map(this::view).toList(),
                report.silent(),
                report.unjudged());
    }

    private void add(RolloutAnalysis analysis, String name, List<Observation> hours) {
        Machine machine = machines.get(name);
        if (machine != null
                && !hours.isEmpty()
                && SignalDay.of(hours.getLast().hour()) >= SignalDay.of(analysis.from())) {
            analysis.add(machine, hours);
        }
    }

    private List<FindingView> findings(List<HealthFinding> found, RolloutAnalysis analysis) {
        Map<String, FindingView> byId = new LinkedHashMap<>();
        found.stream().map(this::view).forEach(one -> byId.putIfAbsent(one.id(), one));
        previous.findings().stream()
                .filter(one -> analysis.keeps(one.evidence()))
                .forEach(one -> byId.putIfAbsent(one.id(), one));
        return byId.values().stream()
                .sorted(Comparator.comparing((FindingView one) -> dismissed.contains(one.id()))
                        .thenComparing(one -> !one.evidence().strong()))
                .limit(FINDINGS_MAX)
                .toList();
    }

    /// A key may contain any character, so its digest names the finding in URLs and commands.
    private static String id(String key) {
        String digest =
                UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString();
        return digest.substring(digest.length() - ID_CHARACTERS);
    }

    private FindingView view(HealthFinding finding) {
        // The machines of an earlier finding may have another update by now.
        String update = previous.findings().stream()
                .filter(one -> one.evidence().equals(finding))
                .map(FindingView::update)
                .findFirst()
                .orElseGet(() -> updateOf(finding.machines()));
        String general = id(finding.generalKey());
        return new FindingView(
                dismissed.contains(general) ? general : id(finding.key()),
                update,
                HealthWords.of(Locale.ENGLISH).finding(update, finding),
                null,
                finding);
    }

    /// A month's rollout has both a hotpatch and a cumulative update.
    private String updateOf(Collection<String> names) {
        return names.stream()
                .map(machines::get)
                .filter(one -> one != null && one.updatedAt() != null)
                .map(Machine::kb)
                .distinct()
                .sorted()
                .collect(Collectors.joining("/"));
    }
}
