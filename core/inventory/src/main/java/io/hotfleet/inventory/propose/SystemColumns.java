package io.hotfleet.inventory.propose;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.inventory.fact.SystemName;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.read.SystemCells;
import io.hotfleet.windows.WindowsBuild;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Asks about the unread columns whose cells look like operating systems or builds.
final class SystemColumns {
    private static final Pattern YEAR = Pattern.compile("(?i)20[12][0-9]([ -](r2|st|d[ac]|core|ess).*)?");

    private static final Pattern OF_OTHER_SYSTEM = HeadingWords.beginning(
            "target ziel soll cible plan upgrad migrat future next new neu desired requir expect min latest baseline prev old"
                    + " former orig image templ vorlage licen lizenz host hyperv config support group grupp collection ou$"
                    + " agent client driver sql app software comment note remark bemerk descr beschr");

    private SystemColumns() {}

    static boolean mayBeOfOtherSystem(String heading) {
        return OF_OTHER_SYSTEM.matcher(HeadingWords.of(heading)).find();
    }

    /// A build is never read unasked, because that of a target or an agent would show a server as patched.
    static Optional<ColumnQuestion> question(ColumnCells column, Layout layout) {
        if (layout.lacksProduct() && completesSystems(column, layout)) {
            String systems = Layout.PRODUCT.label() + "=" + layout.header().get(column.index() - 1);
            return Optional.of(new ColumnQuestion(
                    Topic.SYSTEM,
                    List.of(column.heading()),
                    column.examples(cell -> true),
                    List.of(systems, Layout.BUILD.label() + "=" + column.heading()),
                    List.of(column.declined()),
                    ColumnQuestion.Proposal.YES));
        }
        boolean products = layout.lacksProduct()
                && (column.any(SystemCells::namesWindows)
                        || isFullOfForeignSystems(column)
                        || column.most(cell -> YEAR.matcher(cell).matches() && SystemCells.namesVersion(cell)));
        boolean builds = layout.lacksBuild() && column.most(cell -> isBuild(cell, layout.lacksProduct()));
        if (!products && !builds) {
            return Optional.empty();
        }
        boolean likely = !mayBeOfOtherSystem(column.heading()) && !column.most(cell -> cell.matches("[0-9]{4}"));
        Column meaning = products ? Layout.PRODUCT : Layout.BUILD;
        return Optional.of(column.question(Topic.SYSTEM, column.examples(cell -> true), meaning.label(), likely));
    }

    /// Whether the column has the versions that the one before it lacks, such as 2019 after "Windows Server".
    private static boolean completesSystems(ColumnCells column, Layout layout) {
        int systems = column.index() - 1;
        boolean isFree = layout.index(Layout.PRODUCT) < 0
                ? layout.unread().anyMatch(index -> index == systems && !layout.isOverridden(index))
                : layout.index(Layout.PRODUCT) == systems;
        if (!isFree
                || layout.index(Layout.BUILD) >= 0
                || layout.isChosen(Layout.BUILD)
                || mayBeOfOtherSystem(column.heading())) {
            return false;
        }
        List<String> versions = layout.sample().lines().stream()
                .filter(line -> SystemName.of(line.cell(systems)) instanceof SystemName.Vague)
                .map(line -> line.cell(column.index()))
                .filter(cell -> !cell.isEmpty())
                .toList();
        long understood = versions.stream()
                .filter(cell -> SystemCells.namesVersion(cell) || isBuild(cell, true))
                .count();
        return understood * 2 > versions.size();
    }

    private static boolean isFullOfForeignSystems(ColumnCells column) {
        return column.any(cell -> SystemCells.windowsIn(cell).isPresent())
                && column.share(cell -> SystemCells.windowsIn(cell).isPresent() || SystemCells.namesSystem(cell)) * 3
                        > column.share(cell -> true) * 2;
    }

    private static boolean isBuild(String cell, boolean evenWithoutRevision) {
        boolean ofWindows = cell.startsWith("10.0.")
                || WindowsBuild.LIST.stream()
                        .anyMatch(known -> known.product() != null && cell.startsWith(String.valueOf(known.build())));
        return ofWindows && SystemCells.buildPrecision(cell) >= (evenWithoutRevision ? 1 : 2);
    }
}
