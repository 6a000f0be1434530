package io.hotfleet.cli.command;

import io.hotfleet.domain.fleet.GroupAnswers;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/// The answers to the groups that tables propose.
@NullMarked
final class GroupOptions {
    @Option(
            names = "--accept-group",
            paramLabel = "NAME",
            split = ",",
            description = "add this group that the tables propose, so that its servers do not all restart together")
    private List<String> accepted = List.of();

    @Option(
            names = "--decline-group",
            paramLabel = "NAME",
            split = ",",
            description = "do not add this group; init and apply keep that answer for later tables")
    private List<String> declined = List.of();

    List<String> choices() {
        return Stream.concat(
                        ColumnOption.validated("--accept-group", GroupAnswers.ACCEPT, accepted).stream(),
                        ColumnOption.validated("--decline-group", GroupAnswers.DECLINE, declined).stream())
                .toList();
    }
}
