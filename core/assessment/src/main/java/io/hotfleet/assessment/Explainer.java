package io.hotfleet.assessment;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Answer;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Finding;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.domain.eligibility.Step;
import io.hotfleet.domain.eligibility.Target;
import io.hotfleet.domain.eligibility.Verdict;
import io.hotfleet.domain.fleet.PatchLevel;
import io.hotfleet.domain.message.CheckText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.Evidence;
import io.hotfleet.inventory.Evidence.Telling;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.report.check.Explanation;
import io.hotfleet.report.check.Explanation.Fact;
import io.hotfleet.report.check.Explanation.Installed;
import io.hotfleet.report.check.Explanation.KnownIssue;
import io.hotfleet.report.check.Explanation.Next;
import io.hotfleet.report.check.Explanation.Told;
import io.hotfleet.report.check.Explanation.Track;
import io.hotfleet.report.check.Explanation.Update;
import io.hotfleet.windows.HostName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Answers for single machines why they can hotpatch, or cannot: the same assessment as a check's, with who told what.
public final class Explainer {
    private static final String UNKNOWN = "unknown";
    private static final String UPDATES = "updates";

    private Explainer() {}

    /// @param names at least one, each of which the fleet has
    static List<Explanation> explain(Evidence evidence, List<String> names, Catalogue known, Instant at) {
        names.forEach(name -> require(name, evidence));
        List<Machine> read = evidence.fleet().machines().stream()
                .filter(machine -> evidence.byMachine().containsKey(machine.name()))
                .toList();
        Fleet asked = InstalledBuilds.recognised(evidence.fleet().with(read, List.of()), known, at);
        Assessment assessment = Assessor.assess(asked, known, at);
        List<Diagnostic> diagnostics = assessment.diagnostics();
        OpenIssues open = new OpenIssues(known);
        List<Explanation> explanations = new ArrayList<>();
        for (int index = 0; index < read.size(); index++) {
            Machine machine = asked.machines().get(index);
            List<Telling> tellings = evidence.byMachine().get(machine.name());
            EligibilityGroup standing = assessment.of(index);
            Facts holding = machine.facts();
            Set<String> kbs = kbs(read.get(index).facts(), holding.kb());
            OpenIssues.Machine subject = new OpenIssues.Machine(
                    holding.product(), holding.build(), holding.roles(), holding.updateSource(), standing.status());
            List<Diagnostic> own = concerning(machine.name(), diagnostics);
            Found found = new Found(
                    facts(holding, withWhatFollows(read.get(index).facts(), holding, tellings)),
                    history(holding.product(), kbs, holding.kb(), known),
                    open.of(subject, holding.shownProduct().equals(UNKNOWN) ? null : holding.kb(), kbs),
                    open.update(standing.wayBack(), subject),
                    Diagnostic.messages(own),
                    own.stream()
                            .map(one -> one.about(one.machines().getFirst()))
                            .toList());
            explanations.add(explanation(Asked.of(machine, asked), standing, at, found));
        }
        return explanations;
    }

    private static void require(String name, Evidence evidence) {
        boolean has = evidence.byMachine().keySet().stream().anyMatch(known -> HostName.mayBeOne(name, known));
        if (!has) {
            throw new UnknownMachine(name, concerning(name, evidence.fleet().diagnostics()));
        }
    }

    /// The diagnostics that concern a machine, each with that machine first: a message shows only the first few names.
    private static List<Diagnostic> concerning(String machine, List<Diagnostic> diagnostics) {
        Comparator<String> itselfFirst = Comparator.comparing(name -> !HostName.mayBeOne(name, machine));
        return diagnostics.stream()
                .filter(diagnostic -> diagnostic.concerns(machine))
                .map(diagnostic -> diagnostic.about(
                        diagnostic.machines().stream().sorted(itselfFirst).toList()))
                .toList();
    }

    /// Explains a machine of a live fleet.
    ///
    /// @param verdict on its facts, as licensing-service decided
    public static Explanation explain(LiveMachine machine, Verdict verdict, Catalogue catalogue, Instant at) {
        LiveAssessor assessor = new LiveAssessor(catalogue, at, MissedBaseline::of);
        return explain(
                machine, assessor.assess(machine.product(), verdict, machine.kb(), machine.track()), catalogue, at);
    }

    /// Explains a machine of a live fleet that [LiveAssessor] has assessed.
    public static Explanation explain(LiveMachine machine, EligibilityGroup group, Catalogue catalogue, Instant at) {
        Set<String> kbs = machine.kb() == null ? Set.of() : Set.of(machine.kb());
        Facts facts = Facts.fromJson(machine.facts());
        OpenIssues open = new OpenIssues(catalogue);
        OpenIssues.Machine subject = new OpenIssues.Machine(
                machine.product(), facts.build(), facts.roles(), facts.updateSource(), group.status());
        List<Diagnostic> diagnostics = machine.online()
                ? List.of()
                : List.of(Diagnostic.of(DiagnosticCode.MACHINE_OFFLINE).about(machine.name()));
        Found found = new Found(
                facts(machine),
                history(machine.product(), kbs, machine.kb(), catalogue),
                open.of(subject, machine.kb(), kbs),
                open.update(group.wayBack(), subject),
                Diagnostic.messages(diagnostics),
                diagnostics);
        return explanation(
                new Asked(Target.of(machine.name(), null), machine.cluster(), machine.product(), machine.kb()),
                group,
                at,
                found);
    }

    private static List<Fact> facts(LiveMachine machine) {
        List<Fact> facts = new ArrayList<>();
        machine.facts().forEach((name, value) -> {
            if (!name.equals("kb")) {
                facts.add(fact(name, String.valueOf(value), CheckText.FROM_LICENSING.of(machine.since())));
            }
        });
        facts.add(fact("kb", machine.kb() == null ? UNKNOWN : machine.kb(), CheckText.FROM_PATCHING.of()));
        return facts;
    }

    private static Fact fact(String name, String value, Message place) {
        return new Fact(name, value, List.of(Told.of(place, value, true)));
    }

    /// @param cluster null for a stand-alone machine
    record Asked(Target target, String cluster, String product, String kb) {
        private static Asked of(Machine machine, Fleet fleet) {
            return new Asked(
                    fleet.provenance().target(machine.name()),
                    machine.cluster(),
                    machine.facts().shownProduct(),
                    machine.facts().kb());
        }
    }

    /// What is told beside the gates.
    ///
    /// @param issues null where nobody knows what is installed
    /// @param wayBack the baseline that brings the machine back on track; null where none does
    record Found(
            List<Fact> facts,
            List<Installed> history,
            List<KnownIssue> issues,
            Update wayBack,
            List<String> remarks,
            List<Diagnostic> diagnostics) {}

    static Explanation explanation(Asked asked, EligibilityGroup standing, Instant at, Found found) {
        List<Explanation.Gate> gates = standing.gates().stream()
                .map(gate -> new Explanation.Gate(
                        gate.gate().name(),
                        gate.answer().name(),
                        null,
                        gate.found(),
                        gate.wanted(),
                        gate.remedy().name(),
                        gate.restart(),
                        Step.mainCommand(asked.target().fill(gate.steps())),
                        gate.foundMessage(),
                        gate.wantedMessage()))
                .toList();
        Message verdict = verdict(asked.target().machine(), asked.kb() == null, standing, gates);
        return new Explanation(
                asked.target().machine(),
                asked.cluster(),
                asked.product(),
                at.toString(),
                standing.status().name(),
                verdict.toString(),
                found.facts(),
                new Track(track(standing), asked.kb(), found.history()),
                gates,
                standing.first()
                        .map(gate -> next(gate, asked.target(), found.wayBack()))
                        .orElse(null),
                found.issues(),
                found.remarks(),
                found.diagnostics(),
                verdict);
    }

    private static Message verdict(
            String machine, boolean kbAssumed, EligibilityGroup standing, List<Explanation.Gate> gates) {
        if (standing.status() == Status.ELIGIBLE) {
            return (kbAssumed ? CheckText.ELIGIBLE_IF_ON_TRACK : CheckText.ELIGIBLE).of(machine);
        }
        Finding first = standing.first().orElseThrow();
        Explanation.Gate deciding = gates.get(standing.gates().indexOf(first));
        List<String> others = standing.gateNames().stream()
                .filter(name -> !name.equals(deciding.gate()))
                .toList();
        List<Message> sentences = new ArrayList<>();
        if (standing.status() == Status.UNKNOWN) {
            sentences.add(CheckText.GATE_UNKNOWN.of(machine, deciding.whatItMeans(), deciding.gate()));
        } else if (first.found() != null && first.wanted() != null) {
            sentences.add(CheckText.GATE_FAILS_WITH_VALUES.of(
                    machine, deciding.whatItMeans(), deciding.gate(), first.whatIsFound(), first.whatIsWanted()));
        } else {
            sentences.add(CheckText.GATE_FAILS.of(machine, deciding.whatItMeans(), deciding.gate()));
            Optional.ofNullable(first.whatIsFound()).ifPresent(sentences::add);
        }
        if (!others.isEmpty()) {
            sentences.add(CheckText.OTHER_GATES.of(String.join(", ", others)));
        }
        return Message.joined(" ", sentences);
    }

    static String track(EligibilityGroup standing) {
        if (!standing.tracked()) {
            return "none";
        }
        return standing.gates().stream()
                .filter(gate -> gate.gate() == Gate.BASELINE)
                .findFirst()
                .map(gate -> gate.answer() == Answer.FAIL ? "off" : UNKNOWN)
                .orElse("on");
    }

    private static Next next(Finding gate, Target target, Update wayBack) {
        List<Step> steps = target.fill(gate.steps());
        return new Next(
                gate.gate().name(),
                gate.remedy().name(),
                null,
                gate.restart(),
                cost(gate).toString(),
                Step.mainCommand(steps),
                gate.gate() == Gate.BASELINE ? wayBack : null,
                steps,
                cost(gate));
    }

    private static Message cost(Finding gate) {
        if (gate.remedy().onlyReads()) {
            return CheckText.NO_CHANGE.of();
        }
        if (gate.remedy() == Remedy.WAIT_FOR_BASELINE) {
            return CheckText.RESTART_WITH_EACH_UPDATE.of();
        }
        return gate.restart()
                ? CheckText.ONE_RESTART.of()
                : gate.fixable() ? CheckText.NO_RESTART.of() : CheckText.MANUAL_WORK.of();
    }

    private static List<Fact> facts(Facts holding, List<Telling> tellings) {
        Map<String, String> values = new LinkedHashMap<>();
        holding.json().forEach((fact, value) -> values.put(fact, text(value)));
        values.put("product", holding.shownProduct());
        tellings.forEach(telling -> values.putIfAbsent(telling.fact(), UNKNOWN));
        List<Fact> facts = new ArrayList<>();
        values.forEach((fact, value) -> {
            List<Told> told = tellings.stream()
                    .filter(telling -> telling.fact().equals(fact) && tells(telling, value))
                    .map(telling -> Told.of(telling.place(), telling.value(), counts(telling, value)))
                    .toList();
            boolean isEmptyList = value.isEmpty() && told.isEmpty();
            if (!isEmptyList) {
                facts.add(new Fact(fact, fact.equals(UPDATES) ? "all listed updates" : value, told));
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
        if (read.installed() == null && PatchLevel.of(read.kb()) != null && holding.kb() != null) {
            all.replaceAll(one -> one.fact().equals("kb") && tells(one, read.kb())
                    ? new Telling("kb", holding.kb(), CommonText.BRACKETED.of(one.place(), read.kb()))
                    : one);
        }
        if (read.installed() != null
                && holding.kb() != null
                && tellings.stream().noneMatch(one -> one.fact().equals("kb") && tells(one, holding.kb()))) {
            all.add(new Telling("kb", holding.kb(), CheckText.FROM_UPDATES_AND_BUILD.of()));
        }
        if (holding.build() != null
                && holding.osBuild() != null
                && tellings.stream().noneMatch(one -> one.fact().equals("osBuild"))) {
            all.add(new Telling("osBuild", holding.osBuild(), CheckText.FROM_BUILD.of()));
        }
        if (holding.domain() != null
                && tellings.stream().noneMatch(one -> one.fact().equals("domain"))) {
            all.add(new Telling("domain", holding.domain(), CheckText.FROM_DOMAIN_SOURCES.of()));
        }
        return all;
    }

    /// Lists of updates add up.
    private static boolean counts(Telling telling, String value) {
        return telling.fact().equals(UPDATES) || telling.value().equals(value);
    }

    private static String text(Object value) {
        return value instanceof List<?> items
                ? items.stream().map(String::valueOf).collect(Collectors.joining(", "))
                : String.valueOf(value);
    }

    static Set<String> kbs(Facts read, String deciding) {
        Set<String> kbs = new TreeSet<>();
        if (read.installed() != null) {
            read.installed().updates().forEach(update -> kbs.add(update.kb()));
        }
        if (deciding != null) {
            kbs.add(deciding);
        }
        return kbs;
    }

    static List<Installed> history(String product, Set<String> kbs, String deciding, Catalogue known) {
        return known.releasesAndPreviews(product).stream()
                .filter(release -> kbs.contains(release.kb()))
                .map(release -> new Installed(
                        release.kb(),
                        release.releaseDate() == null
                                ? null
                                : release.releaseDate().toString(),
                        release.kind().name(),
                        release.track().name(),
                        release.kb().equals(deciding)))
                .toList();
    }
}
