package io.hotfleet.report.monthly;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.report.monthly.MonthlyReport.MonthlyMachine;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMissing;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecord;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecordKind;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// What a server still lacks at the end of a report. A blocked update is named only if no other can take its place.
///
/// @param blocked the updates that were blocked or excluded at that time
@NullMarked
record MissingUpdates(MonthlyMissing missing, Set<String> blocked) {
    private static final Set<MonthlyRecordKind> BLOCKS =
            Set.of(MonthlyRecordKind.BLOCK, MonthlyRecordKind.GLOBAL_BLOCK, MonthlyRecordKind.EXCLUSION);

    static MissingUpdates of(MonthlyMachine machine, MonthlyReport report) {
        return new MissingUpdates(
                machine.missing(),
                machine.exceptions().stream()
                        .map(number -> report.exceptions().get(number - 1))
                        .filter(one -> BLOCKS.contains(one.kind()) && one.ended() == null)
                        .map(MonthlyRecord::subject)
                        .collect(Collectors.toSet()));
    }

    String inWords() {
        return Stream.of(
                        Stream.of(windows()),
                        missing.outOfBand().stream()
                                .map(kb -> blocked.contains(kb) ? named(kb) : tr("%s (out of band)", kb)),
                        missing.others().stream().map(this::named))
                .flatMap(Function.identity())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private String windows() {
        if (missing.since() != null && missing.windows().isEmpty()) {
            return tr("an update that the catalogue lacks");
        }
        List<String> allowed =
                missing.windows().stream().filter(kb -> !blocked.contains(kb)).toList();
        List<String> shown = allowed.isEmpty() ? missing.windows() : allowed;
        return shown.stream().map(this::named).collect(Collectors.joining(tr(" or ")));
    }

    private String named(String kb) {
        return blocked.contains(kb) ? tr("%s (blocked)", kb) : kb;
    }
}
