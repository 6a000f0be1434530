package io.hotfleet.report.section;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.WarningCodes;
import io.hotfleet.report.wording.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    private static final String ID = "warnings";

    /// The arguments that say what a warning is about, in order of preference.
    private static final List<String> SUBJECTS = List.of("cluster", "group", "role", "pattern", "kb", "product");

    private record Alike(Harm harm, String first, List<String> named, List<Diagnostic> others) {
        String line() {
            if (others.isEmpty()) {
                return first;
            }
            List<String> subjects = others.stream()
                    .flatMap(WarningDigest::subjects)
                    .filter(subject -> !named.contains(subject))
                    .distinct()
                    .toList();
            String count = Words.count(others.size());
            return first + " "
                    + (subjects.isEmpty()
                            ? tr("(and %s more like this)", count)
                            : tr("(and %s more like this: %s)", count, Words.names(subjects, SUBJECTS_MAX)));
        }
    }

    /// The argument in which warnings with one code must agree to share a line.
    private static String distinction(Diagnostic diagnostic) {
        return switch (diagnostic.code()) {
            case ROWS_LEFT_OUT, COLUMN_NOT_FOLLOWED -> "reason";
            case COLUMN_QUESTION -> "question";
            default -> "issue";
        };
    }

    /// @param english the warnings, of which some may have no diagnostic
    public static WarningDigest of(List<String> english, List<Diagnostic> diagnostics) {
        Map<String, Diagnostic> coded = WarningCodes.byEnglish(diagnostics);
        List<String> texts = Language.warnings(english, diagnostics);
        Map<Object, Alike> groups = new LinkedHashMap<>();
        for (int index = 0; index < english.size(); index++) {
            Diagnostic diagnostic = coded.get(english.get(index));
            // Two known issues have one code, but nothing else in common.
            Object kind = diagnostic == null
                    ? english.get(index)
                    : List.of(diagnostic.code(), diagnostic.arguments().getOrDefault(distinction(diagnostic), ""));
            Harm harm = diagnostic == null ? Harm.UNRATED : Harm.of(diagnostic);
            List<String> named = diagnostic == null
                    ? List.of()
                    : subjects(diagnostic).limit(SUBJECTS_MAX).toList();
            Alike earlier = groups.putIfAbsent(kind, new Alike(harm, texts.get(index), named, new ArrayList<>()));
            if (earlier != null && diagnostic != null) {
                earlier.others().add(diagnostic);
            }
        }
        List<String> lines = new ArrayList<>();
        int omitted = 0;
        for (Alike group : groups.values().stream()
                .sorted(Comparator.comparing(Alike::harm))
                .toList()) {
            // A count would take the place of a single warning.
            if (group.harm().isAlwaysShown() || lines.size() < LINES_MAX || groups.size() == lines.size() + 1) {
                lines.add(group.line());
            } else {
                omitted += 1 + group.others().size();
            }
        }
        boolean complete = lines.size() == english.size();
        if (omitted > 0) {
            lines.add(tr("Less important warnings in the details: %s.", Words.count(omitted)));
        }
        return new WarningDigest(lines, complete);
    }

    /// Without the warnings that stand before the verdict.
    public static WarningDigest afterAlerts(List<String> english, List<Diagnostic> diagnostics) {
        List<String> alerts = Diagnostic.messages(
                diagnostics.stream().filter(Diagnostic::comesFirst).toList());
        return of(english.stream().filter(warning -> !alerts.contains(warning)).toList(), diagnostics);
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
