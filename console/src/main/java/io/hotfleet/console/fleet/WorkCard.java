package io.hotfleet.console.fleet;

import io.hotfleet.api.FleetOverview;
import io.hotfleet.domain.eligibility.Step;
import io.hotfleet.domain.message.Message;
import io.hotfleet.report.check.Explanation;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.wording.Language;
import io.quarkus.qute.TemplateExtension;
import io.quarkus.qute.TemplateExtension.TemplateAttribute;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One remedy of a work list.
///
/// @param variants one for each group of machines that needs other steps, such as those in Azure
@NullMarked
public record WorkCard(String remedy, boolean restart, int machines, List<Variant> variants) {
    /// @param names the first machines of the group; empty if they are not known
    public record Variant(int machines, List<String> names, List<Instruction> steps) {}

    /// @param text in English; it may be empty in a stored report
    /// @param place where to run the commands, in English
    /// @param commands one for each machine if they differ
    public record Instruction(
            String text,
            String place,
            List<String> commands,
            @Nullable Message message) {
        @TemplateExtension
        static String inWords(Instruction step, @TemplateAttribute("locale") Object locale) {
            return (locale.equals(Locale.GERMAN) ? Language.DE : Language.EN).stored(step.text(), step.message());
        }

        /// All commands, for copying them at once.
        public String script() {
            return String.join("\n", commands);
        }
    }

    public static List<WorkCard> of(List<Report.WorkItem> items) {
        Map<String, List<Report.WorkItem>> byRemedy = items.stream()
                .collect(Collectors.groupingBy(Report.WorkItem::remedy, LinkedHashMap::new, Collectors.toList()));
        return byRemedy.values().stream()
                .map(same -> new WorkCard(
                        same.getFirst().remedy(),
                        same.stream().anyMatch(Report.WorkItem::restart),
                        same.stream().mapToInt(Report.WorkItem::machines).sum(),
                        same.stream()
                                .map(item -> new Variant(
                                        item.machines(),
                                        item.names(),
                                        instructions(item.steps(), item.command(), item::commands)))
                                .toList()))
                .toList();
    }

    static WorkCard of(FleetOverview.RemedyCount work) {
        int machines = Math.toIntExact(work.machines());
        Variant only = new Variant(machines, List.of(), instructions(work.steps(), work.command(), WorkCard::command));
        return new WorkCard(work.remedy(), work.restart(), machines, List.of(only));
    }

    /// The steps that one machine needs first; none if it needs nothing.
    public static List<Instruction> nextSteps(Explanation explanation) {
        Explanation.Next next = explanation.next();
        return next == null ? List.of() : instructions(next.steps(), next.command(), WorkCard::command);
    }

    private static List<Instruction> instructions(
            List<Step> steps, @Nullable String onlyCommand, Function<Step, List<String>> commands) {
        if (steps.isEmpty()) {
            return onlyCommand == null ? List.of() : List.of(new Instruction("", "", List.of(onlyCommand), null));
        }
        return steps.stream()
                .map(step ->
                        new Instruction(step.text(), step.place().description(), commands.apply(step), step.message()))
                .toList();
    }

    private static List<String> command(Step step) {
        String command = step.command();
        return command == null ? List.of() : List.of(command);
    }
}
