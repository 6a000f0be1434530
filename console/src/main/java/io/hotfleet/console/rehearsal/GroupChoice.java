package io.hotfleet.console.rehearsal;

import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.fleet.GroupAnswers;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A proposed group with its check box.
@NullMarked
public record GroupChoice(GroupProposal offered, boolean checked) {

    /// A box that the user has seen stays as it was left.
    ///
    /// @param preselects false when applying, because a box that the user has not seen gives no answer
    static List<GroupChoice> of(List<GroupProposal> proposals, GroupAnswers given, boolean preselects) {
        return proposals.stream()
                .filter(group -> preselects || given.mentions(group.name()))
                .map(group -> new GroupChoice(
                        group, given.mentions(group.name()) ? given.accepts(group.name()) : group.applies()))
                .toList();
    }

    public String groupName() {
        return offered.name();
    }

    /// As a request's `columns` lists it.
    String choice() {
        return (checked ? GroupAnswers.ACCEPT : GroupAnswers.DECLINE) + offered.name();
    }
}
