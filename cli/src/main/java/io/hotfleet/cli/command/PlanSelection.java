package io.hotfleet.cli.command;

import io.hotfleet.domain.Spelling;
import io.hotfleet.domain.fleet.NamePatterns;
import io.hotfleet.domain.fleet.PlanExcerpt;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.stack.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/// The options with which `plan` shows only some machines.
@NullMarked
final class PlanSelection {
    @Option(
            names = "--machine",
            paramLabel = "NAME",
            split = ",",
            description = "show only these machines or clusters; a name may be a pattern such as web-*")
    private List<String> machines = new ArrayList<>();

    /// @throws Failure if a name matches nothing
    UpdatePlan from(UpdatePlan plan) {
        if (machines.isEmpty()) {
            return plan;
        }
        NamePatterns wanted = NamePatterns.of(machines);
        Set<String> known =
                plan.machines().stream().flatMap(PlanSelection::names).collect(Collectors.toSet());
        for (String name : machines) {
            if (known.stream().noneMatch(NamePatterns.of(List.of(name))::matches)) {
                throw Failure.badInput("--machine: no machine or cluster matches '%s'".formatted(name)
                        + Spelling.nearest(name, known)
                                .map("; did you mean '%s'?"::formatted)
                                .orElse(""));
            }
        }
        return PlanExcerpt.of(plan, entry -> names(entry).anyMatch(wanted::matches));
    }

    private static Stream<String> names(UpdatePlan.Entry entry) {
        return Stream.concat(Stream.of(entry.name()), Stream.ofNullable(entry.cluster()));
    }
}
