package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Installed;
import io.hotfleet.domain.eligibility.Installed.Update;
import io.hotfleet.inventory.fact.FactSheet;
import io.hotfleet.inventory.fact.Hint;
import io.hotfleet.inventory.fact.Passing;
import io.hotfleet.inventory.fact.SourceField;
import io.hotfleet.inventory.fact.SystemName;
import io.hotfleet.windows.WindowsBuild;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Merges what several files say about a machine into one set of facts.
///
/// In order of precedence: a value that an export proves or a person states, a [Hint], and the defaults of the fleet
/// files. If a person's file conflicts with another file, the later one wins. If two exports conflict, the fact is
/// unknown, so that the order of files and rows never decides. Installed updates add up, and the newest build counts.
/// What is still open is unknown, unless only fleet files name the machine; see [OmittedFacts] for its prerequisites.
final class FactMerge {
    /// What a version of Windows brings along: an older one than another source measured says nothing any more.
    private static final Set<Fact> OF_A_VERSION = EnumSet.of(Fact.PRODUCT, Fact.EDITION, Fact.OS_BUILD, Fact.BUILD);

    private static final Set<Fact> PREREQUISITES =
            Gate.DECIDED_BY_FACTS.stream().map(Gate::fact).collect(Collectors.toSet());

    private final Map<Facts, Facts> interned = new HashMap<>();
    private final Map<Single, Hints.Weighed> singles = new HashMap<>();
    private final DiagnosticGroups unproven = new DiagnosticGroups();
    private final Conflicts conflicts;
    private final Hearsay hearsay;
    private final Catalogue catalogue;
    private final boolean plain2022;

    /// @param plain2022 whether Server 2022 without an edition is known not to be Azure Edition
    FactMerge(Conflicts conflicts, Hearsay hearsay, Catalogue catalogue, boolean plain2022) {
        this.plain2022 = plain2022;
        this.catalogue = catalogue;
        this.conflicts = conflicts;
        this.hearsay = hearsay;
    }

    private record Single(FactSheet told, Defaults.Block defaults, boolean described, boolean inFleetFile) {}

    /// What a file tells of the machine.
    ///
    /// @param measured whether it was read from the machine, not written by a person
    record Statement(FactSheet facts, String file, boolean measured) {
        boolean isOlderThan(int base) {
            String build = (String) facts.get(Fact.BUILD);
            return measured && build != null && WindowsBuild.number(build) < base;
        }
    }

    /// What holds so far, and who said so.
    private record Held(Object value, Statement by) {}

    /// @param described whether only fleet files speak of the machine
    Facts facts(
            String machine,
            List<Statement> statements,
            Defaults.Block defaults,
            boolean described,
            boolean inFleetFile) {
        Hints.Weighed weighed;
        if (hearsay.isOf(machine)) {
            FactSheet known = together(machine, statements).over(defaults.facts());
            weighed = settle(
                    hearsay.doubted(machine, known),
                    new Defaults.Block(FactSheet.EMPTY, null, null, false),
                    described,
                    inFleetFile);
        } else {
            FactSheet told = statements.size() == 1 ? statements.getFirst().facts() : together(machine, statements);
            weighed = singles.computeIfAbsent(
                    new Single(told, defaults, described, inFleetFile),
                    s -> settle(s.told(), s.defaults(), s.described(), s.inFleetFile()));
        }
        weighed.doubts().forEach(doubt -> unproven.add(doubt, machine));
        return weighed.facts();
    }

    /// The facts that stayed unknown because only a hint speaks against them, for all machines so far.
    List<Diagnostic> unproven() {
        return unproven.toList();
    }

    private FactSheet together(String machine, List<Statement> statements) {
        int base = statements.stream()
                .filter(one -> one.measured() && one.facts().get(Fact.BUILD) != null)
                .mapToInt(one -> WindowsBuild.number((String) one.facts().get(Fact.BUILD)))
                .max()
                .orElse(0);
        Map<Fact, Held> held = new EnumMap<>(Fact.class);
        Map<Fact, Object> hints = new EnumMap<>(Fact.class);
        for (Statement statement : statements) {
            boolean older = statement.isOlderThan(base);
            if (older) {
                conflicts.add(Diagnostic.of(
                                DiagnosticCode.BUILD_OUTDATED,
                                statement.file(),
                                statement.facts().get(Fact.BUILD),
                                base)
                        .about(machine));
            }
            for (Fact fact : Fact.ALL) {
                Object value = statement.facts().evidence(fact);
                if (value instanceof Hint hint) {
                    hints.merge(fact, hint, FactMerge::agreed);
                } else if (value != null && !(older && OF_A_VERSION.contains(fact))) {
                    hold(machine, held, fact, new Held(value, statement));
                }
            }
        }
        Map<Fact, Object> told = new EnumMap<>(hints);
        held.forEach((fact, one) -> {
            if (!hints.containsKey(fact) || !one.value().equals(FactSheet.UNKNOWN) || contradicted(one)) {
                told.put(fact, one.value());
            }
        });
        if (Hint.SERVER_2016_OR_LATER.equals(hints.get(Fact.PRODUCT)) && !(told.get(Fact.PRODUCT) instanceof Hint)) {
            told.remove(Fact.PRODUCT_GUESSED);
        }
        return FactSheet.of(told);
    }

    /// Of two hints that agree, the one that comes first in the table, so that the order of files does not matter.
    private static Object agreed(Object one, Object other) {
        if (one.equals(Hint.SERVER_2016_OR_LATER) || other.equals(Hint.SERVER_2016_OR_LATER)) {
            return one.equals(Hint.SERVER_2016_OR_LATER) ? other : one;
        }
        if (one instanceof Hint first
                && other instanceof Hint second
                && first.value().equals(second.value())) {
            return first.field().compareTo(second.field()) <= 0 ? first : second;
        }
        return FactSheet.UNKNOWN;
    }

    private void hold(String machine, Map<Fact, Held> held, Fact fact, Held more) {
        Held before = held.get(fact);
        boolean unknown = FactSheet.UNKNOWN.equals(more.value());
        if (before == null
                || before.value().equals(FactSheet.UNKNOWN)
                        && !(contradicted(before) && more.by().measured())) {
            held.put(fact, more);
        } else if (fact == Fact.UPDATES) {
            held.put(fact, new Held(union(before.value(), more.value()), more.by()));
        } else if (!unknown && !before.value().equals(more.value())) {
            held.put(fact, settled(machine, fact, before, more));
        }
    }

    /// Whether it is unknown because what was measured differs; nothing measured can settle that any more.
    private static boolean contradicted(Held held) {
        return held.by().facts() == FactSheet.EMPTY;
    }

    private Held settled(String machine, Fact fact, Held before, Held more) {
        if (fact == Fact.BUILD) {
            if (((String) more.value()).startsWith(before.value() + ".")) {
                return more;
            }
            if (((String) before.value()).startsWith(more.value() + ".")) {
                return before;
            }
            boolean newer = order((String) more.value()) > order((String) before.value());
            if (!hearsay.disputes(machine, fact)) {
                report(DiagnosticCode.FACT_OVERRIDDEN, machine, fact, newer ? more : before, newer ? before : more);
            }
            return newer ? more : before;
        }
        if ((fact == Fact.PRODUCT && mayBe(more.by().facts(), before.value())) || isFamilyOf(more, before)) {
            return before;
        }
        if ((fact == Fact.PRODUCT && mayBe(before.by().facts(), more.value())) || isFamilyOf(before, more)) {
            return more;
        }
        boolean counts = fact != Fact.CORES && fact != Fact.ROLES;
        if (counts && before.by().measured() && more.by().measured()) {
            report(DiagnosticCode.FACT_CONFLICT, machine, fact, before, more);
            return new Held(
                    FactSheet.UNKNOWN, new Statement(FactSheet.EMPTY, more.by().file(), true));
        }
        report(DiagnosticCode.FACT_OVERRIDDEN, machine, fact, more, before);
        return more;
    }

    /// A tool that reports Enterprise does not contradict an LTSC edition.
    private static boolean isFamilyOf(Held family, Held edition) {
        return family.by().measured() && SystemName.isLtscOf(edition.value(), family.value());
    }

    private void report(DiagnosticCode code, String machine, Fact fact, Held first, Held second) {
        conflicts.add(Diagnostic.of(
                        code,
                        fact.json(),
                        first.value(),
                        first.by().file(),
                        second.value(),
                        second.by().file())
                .about(machine));
    }

    private static long order(String build) {
        int dot = build.indexOf('.');
        return WindowsBuild.number(build) * 1_000_000L + (dot < 0 ? -1 : Integer.parseInt(build.substring(dot + 1)));
    }

    @SuppressWarnings("unchecked") // Fact.UPDATES holds nothing but lists of updates
    private static List<Update> union(Object one, Object other) {
        TreeMap<String, Update> all = new TreeMap<>();
        for (Update update : (List<Update>) one) {
            all.put(update.kb(), update);
        }
        for (Update update : (List<Update>) other) {
            all.merge(update.kb(), update, Update::or);
        }
        return List.copyOf(all.values());
    }

    private Hints.Weighed settle(FactSheet told, Defaults.Block block, boolean described, boolean inFleetFile) {
        FactSheet defaults = block.facts();
        FactSheet known = (described ? told : withoutWeakEvidence(told, defaults)).over(defaults);
        ProductEvidence evidence = described
                ? ProductEvidence.settled(Passing.product(known))
                : ProductEvidence.of(known, inFleetFile, catalogue);
        if (Hint.SERVER_2016_OR_LATER.equals(told.evidence(Fact.PRODUCT))) {
            evidence = evidence.ofServer(known);
        }
        boolean unproved = told.get(Fact.PRODUCT) == null || told.evidence(Fact.PRODUCT) instanceof Hint;
        if (unproved
                && told.over(defaults).statesGuess()
                && Passing.known(known, Fact.BUILD).isEmpty()) {
            evidence = ProductEvidence.GUESSED;
        }
        String product = evidence.product();
        if (plain2022 && product.equals(WindowsBuild.SERVER_2022)) {
            evidence = ProductEvidence.settled(product);
        }
        if (!product.equals(known.get(Fact.PRODUCT))) {
            FactSheet settled = FactSheet.of(Map.of(Fact.PRODUCT, product));
            known = known.without(settled).over(settled);
        }
        Map<Fact, String> values = new EnumMap<>(Fact.class);
        Map<Fact, String> implied = evidence.candidates().isEmpty() ? block.implied(known) : Map.of();
        // A version of Windows without hotpatches has no prerequisites that anybody needs to find out.
        boolean passes =
                block.passesOmitted() || Product.predatesHotpatching(product) || Product.SERVER_2022.is(product);
        for (Fact fact : Fact.WRITTEN) {
            if (known.get(fact) != null) {
                values.put(fact, Fact.fromJson(known.get(fact)));
            } else if (implied.containsKey(fact)) {
                values.put(fact, implied.get(fact));
            } else if (fact == Fact.ROLES || (described && (passes || !PREREQUISITES.contains(fact)))) {
                values.put(fact, Passing.value(fact, known));
            }
        }
        // without a KB the newest release before the period counts, so an unknown one stays said
        Facts facts = new Facts(values)
                .withKb(values.get(Fact.KB))
                .withInstalled(installed(values.get(Fact.BUILD), known.get(Fact.UPDATES)));
        if (known.get(Fact.OS_BUILD) == null && facts.build() != null) {
            String state = WindowsBuild.state(product, facts.build(), facts.architecture());
            // A build without its revision does not contradict the answer that hotpatching is enabled.
            boolean answered = state == null && !facts.build().contains(".") && implied.containsKey(Fact.OS_BUILD);
            facts = answered ? facts : facts.with(Fact.OS_BUILD, state);
        }
        facts = facts.withCandidates(evidence.candidates());
        if (facts.isProductGuessed() && !facts.isProductOpen()) {
            // The defaults call the product a guess, but a file has confirmed it.
            facts = facts.with(Fact.PRODUCT_GUESSED, Facts.UNKNOWN);
        }
        if (facts.isProductOpen()
                && facts.build() == null
                && (facts.edition() != null || Product.isClient(product))
                && facts.is(Fact.OS_BUILD, WindowsBuild.RELEASED)) {
            // The services store no candidates, so an unknown fact must keep them from clearing the machine.
            facts = facts.with(Fact.OS_BUILD, Facts.UNKNOWN);
        }
        Hints.Weighed weighed = Hints.weigh(facts, known);
        return new Hints.Weighed(interned.computeIfAbsent(weighed.facts(), same -> same), weighed.doubts());
    }

    @SuppressWarnings("unchecked") // Fact.UPDATES holds nothing but lists of updates
    private static Installed installed(String build, Object updates) {
        return build == null && updates == null
                ? null
                : new Installed(updates == null ? List.of() : (List<Update>) updates, build);
    }

    /// Defaults outrank the manufacturer, which is the same on Hyper-V and Azure Local. They also confirm a label that
    /// only suggests Server 2022.
    private static FactSheet withoutWeakEvidence(FactSheet told, FactSheet defaults) {
        Map<Fact, Object> outranked = new EnumMap<>(Fact.class);
        if (told.evidence(Fact.PLATFORM) instanceof Hint hint && hint.field() == SourceField.INFO_PLATFORM) {
            outranked.put(Fact.PLATFORM, defaults.get(Fact.PLATFORM));
        }
        if (FactSheet.UNKNOWN.equals(told.get(Fact.PRODUCT))
                && WindowsBuild.SERVER_2022.equals(defaults.get(Fact.PRODUCT))) {
            outranked.put(Fact.PRODUCT, WindowsBuild.SERVER_2022);
        }
        if (told.evidence(Fact.PRODUCT) instanceof Hint hint
                && told.get(Fact.BUILD) instanceof String build
                && !WindowsBuild.fits((String) hint.value(), WindowsBuild.number(build))) {
            outranked.put(Fact.PRODUCT, hint.value());
        }
        if (Hint.SERVER_2016_OR_LATER.equals(told.evidence(Fact.PRODUCT))) {
            outranked.put(Fact.PRODUCT, Hint.SERVER_2016_OR_LATER.value());
        }
        if (mayBe(told, defaults.get(Fact.PRODUCT))) {
            outranked.put(Fact.PRODUCT, defaults.get(Fact.PRODUCT));
        }
        return told.without(FactSheet.of(outranked));
    }

    /// Many tools report Server 2022 without its edition, which does not contradict Azure Edition. Unlike a fleet file
    /// that chooses the product, they also say something about the build.
    private static boolean mayBe(FactSheet facts, Object product) {
        return WindowsBuild.AZURE_EDITION_2022.equals(product)
                && WindowsBuild.SERVER_2022.equals(facts.get(Fact.PRODUCT))
                && facts.get(Fact.EDITION) == null
                && (facts.get(Fact.BUILD) != null || FactSheet.UNKNOWN.equals(facts.get(Fact.OS_BUILD)));
    }
}
