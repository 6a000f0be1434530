package io.hotfleet.domain.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.windows.HostName;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The answers to the groups that tables propose, by the groups' names. Their members stay in the tables, so a row that
/// is removed or renamed only leaves its group.
///
/// @param declined also those that an operator has removed. A name in both lists is declined
@NullMarked
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record GroupAnswers(List<String> accepted, List<String> declined) {
    public static final GroupAnswers NONE = new GroupAnswers(List.of(), List.of());
    public static final Pattern NAME = Pattern.compile(HostName.SPELLING);
    public static final String NAME_ACCEPTED = "the name of a proposed group, such as names.web";

    /// A request sends its answers among the mappings of its columns, such as `acceptGroup=names.web`.
    public static final String ACCEPT = "acceptGroup=";

    public static final String DECLINE = "declineGroup=";

    public GroupAnswers {
        Set<String> open = sorted(accepted);
        Set<String> refused = sorted(declined);
        refused.forEach(open::remove);
        accepted = List.copyOf(open);
        declined = List.copyOf(refused);
    }

    public static GroupAnswers of(@Nullable TableChoices tables) {
        return tables == null || tables.proposals() == null ? NONE : tables.proposals();
    }

    public static GroupAnswers among(List<TableEdit> edits) {
        Map<Boolean, List<String>> byAnswer = TableEdit.among(edits, TableEdit.OfProposal.class).stream()
                .collect(Collectors.partitioningBy(
                        TableEdit.OfProposal::accepted,
                        Collectors.mapping(TableEdit.OfProposal::group, Collectors.toList())));
        return new GroupAnswers(byAnswer.getOrDefault(true, List.of()), byAnswer.getOrDefault(false, List.of()));
    }

    public static GroupAnswers declining(List<String> groups) {
        return new GroupAnswers(List.of(), groups);
    }

    public boolean accepts(String group) {
        return Collections.binarySearch(accepted, group, String.CASE_INSENSITIVE_ORDER) >= 0;
    }

    public boolean declines(String group) {
        return Collections.binarySearch(declined, group, String.CASE_INSENSITIVE_ORDER) >= 0;
    }

    public boolean mentions(String group) {
        return accepts(group) || declines(group);
    }

    /// A later answer replaces an earlier one about the same group.
    public GroupAnswers and(GroupAnswers later) {
        Stream<String> stillDeclined = declined.stream().filter(group -> !later.accepts(group));
        return new GroupAnswers(
                Stream.concat(accepted.stream(), later.accepted.stream()).toList(),
                Stream.concat(stillDeclined, later.declined.stream()).toList());
    }

    /// As a request's `columns` lists them.
    public List<String> choices() {
        return Stream.concat(
                        accepted.stream().map(group -> ACCEPT + group),
                        declined.stream().map(group -> DECLINE + group))
                .toList();
    }

    public List<String> names() {
        return Stream.concat(accepted.stream(), declined.stream()).toList();
    }

    /// A request may omit a list, or have null in it, which becomes a name that validation refuses.
    private static Set<String> sorted(@Nullable Collection<String> names) {
        Set<String> all = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        if (names != null) {
            names.forEach(name -> all.add(name == null ? "" : name));
        }
        return all;
    }
}
