package io.hotfleet.simulator.assessment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.inventory.Evidence;
import io.hotfleet.inventory.Evidence.Telling;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.report.Explanation;
import io.hotfleet.report.Explanation.Fact;
import io.hotfleet.report.Explanation.Installed;
import io.hotfleet.report.Explanation.KnownIssue;
import io.hotfleet.report.Explanation.Next;
import io.hotfleet.report.Explanation.Told;
import io.hotfleet.report.Explanation.Track;
import io.hotfleet.report.Explanation.Update;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.simulator.assessment.EligibilityGroup.Status;
import io.hotfleet.simulator.client.KnownIssues;
import io.hotfleet.simulator.client.KnownReleases;
import io.hotfleet.simulator.client.Licensing.Gate;
import io.hotfleet.simulator.client.Patch;
import io.hotfleet.simulator.client.Release;
import io.hotfleet.windows.HostName;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// Answers for single machines why they can hotpatch, or cannot: the same assessment as a check's, with who told what.
@ApplicationScoped
class Explainer {
    private static final String UNKNOWN = "unknown";
    private static final String UPDATES = "updates";

    private final Assessor assessor;
    private final InstalledBuilds builds;
    private final Patch patch;
    private final KnownIssues issues;
    private final ObjectMapper json;

    Explainer(
            Assessor assessor,
            InstalledBuilds builds,
            @RestClient Patch patch,
            @RestClient KnownIssues issues,
            ObjectMapper json) {
        this.assessor = assessor;
        this.builds = builds;
        this.patch = patch;
        this.issues = issues;
        this.json = json;
    }

    /// @param names at least one, each of which the fleet has
    List<Explanation> explain(Evidence evidence, List<String> names, Instant at, List<Release> overlay) {
        names.forEach(name -> require(name, evidence));
        List<Machine> read = evidence.fleet().machines().stream()
                .filter(machine -> evidence.byMachine().containsKey(machine.name()))
                .toList();
        Fleet asked = builds.recognised(evidence.fleet().with(read, List.of()), overlay, at);
        Assessment assessment = assessor.assess(asked, at, overlay);
        Set<String> products =
                read.stream().map(machine -> machine.facts().product()).collect(Collectors.toCollection(TreeSet::new));
        KnownReleases known = KnownReleases.ask(patch, products, overlay);
        OpenIssues open = OpenIssues.ask(issues, known);
        List<Explanation> explanations = new ArrayList<>();
        for (int index = 0; index < read.size(); index++) {
            Machine machine = asked.machines().get(index);
            List<Telling> tellings = evidence.byMachine().get(machine.name());
            EligibilityGroup standing = assessment.of(index);
            Facts holding = machine.facts();
            Set<String> kbs = kbs(read.get(index).facts(), holding.kb());
            OpenIssues.Machine subject = new OpenIssues.Machine(
                    holding.product(), holding.build(), holding.roles(), holding.updateSource(), standing.status());
            Found found = new Found(
                    facts(holding, withWhatFollows(read.get(index).facts(), holding, tellings)),
                    history(holding.product(), kbs, holding.kb(), known),
                    open.of(subject, holding.kb(), kbs),
                    open.update(standing.wayBack(), subject),
                    remarks(machine.name(), assessment.warnings()));
            explanations.add(explanation(Asked.of(machine), standing, at, found));
        }
        return explanations;
    }

    private static void require(String name, Evidence evidence) {
        boolean has = evidence.byMachine().keySet().stream().anyMatch(known -> HostName.mayBeOne(name, known));
        if (!has) {
            List<String> why = remarks(name, evidence.fleet().conflicts());
            throw new ProblemException(
                    ProblemType.UNKNOWN_MACHINE,
                    "'" + name + "' is no machine of these files"
                            + (why.isEmpty() ? "." : ": " + String.join("; ", why)));
        }
    }

    private static List<String> remarks(String machine, List<String> lines) {
        String name = machine.toLowerCase(Locale.ROOT);
        return lines.stream()
                .filter(line -> line.toLowerCase(Locale.ROOT).contains(name))
                .toList();
    }

    /// @param cluster null for a stand-alone machine
    record Asked(String machine, String cluster, String product, String kb) {
        private static Asked of(Machine machine) {
            return new Asked(
                    machine.name(),
                    machine.cluster(),
                    machine.facts().product(),
                    machine.facts().kb());
        }
    }

    /// What is told beside the gates.
    ///
    /// @param issues null where nobody knows what is installed
    /// @param wayBack the baseline that brings the machine back on track; null where none does
    record Found(
            List<Fact> facts, List<Installed> history, List<KnownIssue> issues, Update wayBack, List<String> remarks) {}

    static Explanation explanation(Asked asked, EligibilityGroup standing, Instant at, Found found) {
        List<Explanation.Gate> gates = standing.gates().stream()
                .map(gate -> new Explanation.Gate(
                        gate.gate(),
                        gate.answer(),
                        null,
                        gate.found(),
                        gate.wanted(),
                        gate.remedy(),
                        gate.restart(),
                        gate.command()))
                .toList();
        return new Explanation(
                asked.machine(),
                asked.cluster(),
                asked.product(),
                at.toString(),
                standing.status().name(),
                verdict(asked.machine(), standing, gates),
                found.facts(),
                new Track(track(standing), asked.kb(), found.history()),
                gates,
                standing.first()
                        .filter(gate -> gate.remedy() != null)
                        .map(gate -> next(gate, found.wayBack()))
                        .orElse(null),
                found.issues(),
                found.remarks());
    }

    private static String verdict(String machine, EligibilityGroup standing, List<Explanation.Gate> gates) {
        if (standing.status() == Status.ELIGIBLE) {
            return machine + " can hotpatch: it passes all gates.";
        }
        String first = standing.first().map(Gate::gate).orElseThrow();
        Explanation.Gate deciding = gates.stream()
                .filter(gate -> gate.gate().equals(first))
                .findFirst()
                .orElseThrow();
        String found = deciding.found() == null
                ? ""
                : deciding.wanted() == null
                        ? " (" + deciding.found().replaceAll("\\.$", "") + ")"
                        : " (found " + deciding.found() + ", wanted " + deciding.wanted() + ")";
        String more = gates.size() == 1 ? "" : " " + (gates.size() - 1) + " more not passed.";
        return standing.status() == Status.BLOCKED
                ? machine + " cannot hotpatch: " + deciding.meaning() + found + ", gate " + first + "." + more
                : "Nobody knows whether " + machine + " can hotpatch: " + deciding.meaning() + ", gate " + first + "."
                        + more;
    }

    private static String track(EligibilityGroup standing) {
        if (!standing.tracked()) {
            return "none";
        }
        return standing.gates().stream()
                .filter(gate -> gate.gate().equals(GateOrder.BASELINE))
                .findFirst()
                .map(gate -> gate.answer().equals("FAIL") ? "off" : UNKNOWN)
                .orElse("on");
    }

    private static Next next(Gate gate, Update wayBack) {
        return new Next(
                gate.gate(),
                gate.remedy(),
                null,
                gate.restart(),
                cost(gate),
                gate.command(),
                gate.gate().equals(GateOrder.BASELINE) ? wayBack : null);
    }

    private static String cost(Gate gate) {
        if (gate.answer().equals("UNKNOWN")) {
            return "nothing: it reads, and changes nothing";
        }
        if (gate.gate().equals(GateOrder.BASELINE) && !gate.restart()) {
            return "time: cumulative updates, with a restart each, until then";
        }
        return gate.restart() ? "one restart" : gate.fixable() ? "no restart" : "work by hand, which no command does";
    }

    private List<Fact> facts(Facts holding, List<Telling> tellings) {
        Map<String, String> values = new LinkedHashMap<>();
        json.valueToTree(holding).properties().forEach(fact -> values.put(fact.getKey(), text(fact.getValue())));
        tellings.forEach(telling -> values.putIfAbsent(telling.fact(), UNKNOWN));
        List<Fact> facts = new ArrayList<>();
        values.forEach((fact, value) -> {
            List<Told> told = tellings.stream()
                    .filter(telling -> telling.fact().equals(fact) && tells(telling, value))
                    .map(telling -> new Told(telling.place(), telling.value(), counts(telling, value)))
                    .toList();
            boolean isEmptyList = value.isEmpty() && told.isEmpty();
            if (!isEmptyList) {
                facts.add(new Fact(fact, fact.equals(UPDATES) ? "all that are listed" : value, told));
            }
        });
        return facts;
    }

    /// A place that does not know a fact, such as an empty cell, tells nothing against one that does.
    private static boolean tells(Telling telling, String value) {
        return value.equals(UNKNOWN) || !telling.value().equals(UNKNOWN);
    }

    /// What no place tells, and follows from what was measured.
    private static List<Telling> withWhatFollows(Facts read, Facts holding, List<Telling> tellings) {
        List<Telling> all = new ArrayList<>(tellings);
        if (read.installed() != null
                && holding.kb() != null
                && tellings.stream().noneMatch(one -> one.fact().equals("kb") && tells(one, holding.kb()))) {
            all.add(new Telling("kb", holding.kb(), "the catalogue, from updates and build"));
        }
        if (holding.build() != null
                && holding.osBuild() != null
                && tellings.stream().noneMatch(one -> one.fact().equals("osBuild"))) {
            all.add(new Telling("osBuild", holding.osBuild(), "the list of builds, from the build"));
        }
        return all;
    }

    /// Lists of updates add up.
    private static boolean counts(Telling telling, String value) {
        return telling.fact().equals(UPDATES) || telling.value().equals(value);
    }

    private static String text(JsonNode value) {
        return value.isArray()
                ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(", "))
                : value.asText();
    }

    private static Set<String> kbs(Facts read, String deciding) {
        Set<String> kbs = new TreeSet<>();
        if (read.installed() != null) {
            read.installed().updates().forEach(update -> kbs.add(update.kb()));
        }
        if (deciding != null) {
            kbs.add(deciding);
        }
        return kbs;
    }

    static List<Installed> history(String product, Set<String> kbs, String deciding, KnownReleases known) {
        return known.seenBy(product)
                .filter(release -> kbs.contains(release.kb()))
                .sorted(Comparator.comparing(Release::releaseDate, Comparator.nullsLast(Comparator.naturalOrder()))
                        .thenComparing(Release::kb))
                .map(release -> new Installed(
                        release.kb(),
                        release.releaseDate() == null
                                ? null
                                : release.releaseDate().toString(),
                        release.kind(),
                        release.track(),
                        release.kb().equals(deciding)))
                .toList();
    }
}
