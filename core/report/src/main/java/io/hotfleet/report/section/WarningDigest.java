package io.hotfleet.report.section;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.Message;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Sentence;
import io.hotfleet.report.wording.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The warnings of a first screen: the most harmful first, and those with the same code as one line with a count.
///
/// @param lines in the language that was being rendered
/// @param complete whether they are all the warnings, each in full
@NullMarked
public record WarningDigest(List<String> lines, boolean complete) {
    /// Warnings that are [Harm#isAlwaysShown] can exceed it.
    private static final int LINES_MAX = 3;

    private static final int SUBJECTS_MAX = 5;
    private static final int LEFT_OUT_MAX = 3;
    private static final String ID = "warnings";

    /// The arguments that say what a warning is about, in order of preference.
    private static final List<String> SUBJECTS = List.of("cluster", "group", "role", "pattern", "kb", "product");

    /// The warnings of one kind.
    ///
    /// @param further the warnings that the line does not state in full
    private record Alike(Harm harm, Sentence line, List<Sentence> further, int count) {
        static Alike of(Sentence uncoded) {
            return new Alike(Harm.UNRATED, uncoded, List.of(), 1);
        }

        static Alike of(List<Diagnostic> kind) {
            List<Sentence> all = Language.warningSentences(List.of(), kind);
            Harm harm = Harm.of(kind.getFirst());
            if (isLeftOut(kind.getFirst())
                    && kind.stream().map(WarningDigest::kind).distinct().count() > 1) {
                return new Alike(harm, leftOut(kind), all, all.size());
            }
            return new Alike(harm, line(kind, all), all.subList(1, all.size()), all.size());
        }

        private static Sentence line(List<Diagnostic> kind, List<Sentence> sentences) {
            List<String> named = subjects(kind.getFirst()).limit(SUBJECTS_MAX).toList();
            List<String> others = kind.stream()
                    .skip(1)
                    .flatMap(WarningDigest::subjects)
                    .filter(subject -> !named.contains(subject))
                    .distinct()
                    .toList();
            Sentence first = sentences.getFirst();
            String count = Words.count(sentences.size() - 1);
            String more = others.isEmpty()
                    ? tr("(and %s more like this)", count)
                    : tr("(and %s more like this: %s)", count, Words.names(others, SUBJECTS_MAX));
            return sentences.size() == 1
                    ? first
                    : new Sentence(first.before(), first.english(), first.after() + " " + more);
        }

        /// Such as `Left out: old-1, old-2 (Status: Retired); nt-1 (Windows Server 2008)`.
        private static Sentence leftOut(List<Diagnostic> warnings) {
            String shown =
                    warnings.stream().limit(SUBJECTS_MAX).map(Alike::omission).collect(Collectors.joining("; "));
            int hidden = warnings.size() - SUBJECTS_MAX;
            String more = hidden > 0 ? " " + tr("(and %s more like this)", Words.count(hidden)) : "";
            return Sentence.of(tr("Left out: %s", shown) + more);
        }

        private static String omission(Diagnostic warning) {
            Message reason = warning.messages().get("reason");
            String cause = reason == null
                    ? String.join(", ", warning.arguments().values())
                    : reason.arguments().stream().map(String::valueOf).collect(Collectors.joining(", "));
            String machines = Words.names(warning.machines(), LEFT_OUT_MAX);
            if (machines.isEmpty()) {
                return cause.isEmpty() ? tr("rows without a name") : cause;
            }
            return cause.isEmpty() ? machines : "%s (%s)".formatted(machines, cause);
        }
    }

    /// The rows that are left out share one line, whatever their reasons are.
    private static boolean isLeftOut(Diagnostic warning) {
        return warning.code() == DiagnosticCode.ROWS_LEFT_OUT || warning.code() == DiagnosticCode.PRODUCT_UNSUPPORTED;
    }

    private static List<?> kind(Diagnostic warning) {
        return List.of(warning.code(), warning.arguments().getOrDefault(distinction(warning), ""));
    }

    /// The argument in which warnings with one code must agree to share a line.
    private static String distinction(Diagnostic diagnostic) {
        return switch (diagnostic.code()) {
            case REMARKS_NOT_FOLLOWED -> "remarks";
            case ROWS_LEFT_OUT, EXEMPT_MACHINES_UPDATED, COLUMN_NOT_FOLLOWED -> "reason";
            case COLUMN_QUESTION -> "question";
            default -> "issue";
        };
    }

    /// @param english the warnings, of which some may have no diagnostic
    public static WarningDigest of(List<String> english, List<Diagnostic> diagnostics) {
        return of(kinds(english, diagnostics, any -> true));
    }

    private static WarningDigest of(List<Alike> kinds) {
        List<String> lines = new ArrayList<>();
        int omitted = 0;
        for (Alike kind : kinds) {
            // A count would take the place of a single warning.
            if (kind.harm().isAlwaysShown() || lines.size() < LINES_MAX || kinds.size() == lines.size() + 1) {
                lines.add(kind.line().text());
            } else {
                omitted += kind.count();
            }
        }
        if (omitted > 0) {
            lines.add(tr("Less important warnings in the details: %s.", Words.count(omitted)));
        }
        return new WarningDigest(
                lines,
                omitted == 0 && kinds.stream().allMatch(kind -> kind.further().isEmpty()));
    }

    private static List<Alike> kinds(
            List<String> english, List<Diagnostic> diagnostics, Predicate<Diagnostic> included) {
        Map<List<?>, List<Diagnostic>> coded = diagnostics.stream()
                .filter(included)
                .collect(Collectors.groupingBy(
                        one -> isLeftOut(one) ? List.of() : kind(one), LinkedHashMap::new, Collectors.toList()));
        Stream<Alike> uncoded = Language.uncoded(english, diagnostics).map(Alike::of);
        return Stream.concat(uncoded, coded.values().stream().map(Alike::of))
                .sorted(Comparator.comparing(Alike::harm))
                .toList();
    }

    /// Without the warnings that stand before the verdict.
    public static WarningDigest afterAlerts(List<String> english, List<Diagnostic> diagnostics) {
        return of(kinds(english, diagnostics, one -> !one.comesFirst()));
    }

    /// Each warning in full, the most harmful first.
    public static List<Diagnostic> ranked(List<Diagnostic> diagnostics) {
        return diagnostics.stream().sorted(Comparator.comparing(Harm::of)).toList();
    }

    /// One line for each kind, for a result that has no details.
    public static List<String> allKinds(List<Diagnostic> diagnostics) {
        return kinds(List.of(), diagnostics, any -> true).stream()
                .map(kind -> kind.line().text())
                .toList();
    }

    /// Only the kinds that are never folded away.
    public static List<String> harmful(List<Diagnostic> diagnostics) {
        return of(kinds(List.of(), diagnostics, one -> Harm.of(one).isAlwaysShown()))
                .lines();
    }

    /// The sections of a page, with one line for each kind of warning and the others folded below.
    ///
    /// @param alerted whether the verdict has the warnings that come first
    public static List<Section> onPage(
            List<Section> sections, List<String> english, List<Diagnostic> diagnostics, boolean alerted) {
        List<Alike> kinds = kinds(english, diagnostics, one -> !alerted || !one.comesFirst());
        List<Sentence> others =
                kinds.stream().flatMap(kind -> kind.further().stream()).toList();
        Section ranked = Section.of(
                        ID,
                        tr("Warnings"),
                        new Section.Bullets(kinds.stream().map(Alike::line).toList()))
                .with(
                        others.isEmpty()
                                ? List.of()
                                : List.of(new Section.Folded(
                                        tr("Further warnings of these kinds: %s", Words.count(others.size())),
                                        others)));
        return sections.stream()
                .filter(section -> !section.id().equals(ID) || !kinds.isEmpty() || diagnostics.isEmpty())
                .map(section -> section.id().equals(ID) && !kinds.isEmpty() ? ranked : section)
                .toList();
    }

    /// The sections that follow the first screen, with their list of warnings only if that adds something.
    public List<Section> inDetails(List<Section> sections) {
        return sections.stream()
                .filter(section -> !complete || !section.id().equals(ID))
                .map(section ->
                        section.id().equals(ID) ? new Section(ID, tr("All warnings"), section.blocks()) : section)
                .toList();
    }

    private static Stream<String> subjects(Diagnostic warning) {
        List<String> named = SUBJECTS.stream()
                .map(warning.arguments()::get)
                .filter(Objects::nonNull)
                .limit(1)
                .toList();
        if (!named.isEmpty()) {
            return named.stream();
        }
        Diagnostic.FileLocation location = warning.location();
        return warning.machines().isEmpty() && location != null
                ? Stream.of(location.toString())
                : warning.machines().stream();
    }

    public Section section() {
        return Section.of(
                ID, tr("Warnings"), lines.isEmpty() ? new Section.Paragraph(tr("None.")) : Section.Bullets.of(lines));
    }
}
