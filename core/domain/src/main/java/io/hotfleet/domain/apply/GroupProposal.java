package io.hotfleet.domain.apply;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.Spelling;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;

/// Servers of the tables that seem to back each other up.
///
/// @param name of the group, and of its answer in [GroupAnswers]
/// @param reason the evidence in words
/// @param preselected whether it applies unless it is declined
@NullMarked
public record GroupProposal(
        String name, List<String> machines, Evidence evidence, Message reason, boolean preselected, Answer answer) {

    @Schema(name = "GroupEvidence")
    public enum Evidence {
        POOL,
        APPLICATION,
        /// A few names that differ only in a number or letter.
        NAMES,
        /// Many such names, which are more often numbered servers than a farm.
        SERIES
    }

    @Schema(name = "GroupAnswer")
    public enum Answer {
        OPEN,
        ACCEPTED,
        DECLINED
    }

    public boolean lacksAnswer() {
        return answer == Answer.OPEN;
    }

    public boolean wasAccepted() {
        return answer == Answer.ACCEPTED;
    }

    /// Whether the fleet has this group, with or without an answer.
    public boolean applies() {
        return wasAccepted() || (lacksAnswer() && preselected);
    }

    /// The group that accepting it adds.
    public MachineGroup group() {
        GroupLimits initial = evidence == Evidence.POOL ? GroupLimits.POOL : GroupLimits.PROPOSAL;
        return new MachineGroup(name, MachineGroup.Kind.GENERAL, machines, GroupLimits.NONE, initial);
    }

    public GroupProposal preselecting() {
        return new GroupProposal(name, machines, evidence, reason, true, answer);
    }

    public GroupProposal costingAWindow() {
        return new GroupProposal(name, machines, evidence, SetupText.GROUP_COSTS_WINDOW.of(reason), false, answer);
    }

    /// Such as `WEB01, WEB02 (similar names)`.
    public Message words() {
        return CommonText.BRACKETED.of(ChangeWords.names(machines), reason);
    }

    /// A misspelled name would leave its servers unprotected.
    ///
    /// @param given the answers of one request
    /// @param groups those of the fleet that results
    /// @throws InvalidInput if an accepted group is not among them
    public static void requireAccepted(GroupAnswers given, List<MachineGroup> groups, List<GroupProposal> proposals) {
        Set<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        groups.forEach(group -> known.add(group.name()));
        for (String name : given.accepted()) {
            if (!known.contains(name)) {
                String nearest = Spelling.nearest(
                                name,
                                proposals.stream().map(GroupProposal::name).toList())
                        .map(other -> "; did you mean " + other + "?")
                        .orElse("");
                throw new InvalidInput(
                        "/acceptGroup", "\"%s\" is not a group that the tables propose%s".formatted(name, nearest));
            }
        }
    }

    /// One line for a terminal.
    public String line() {
        String state = lacksAnswer()
                ? (preselected ? "proposed" : "possible")
                : answer.name().toLowerCase(Locale.ROOT);
        return "%s group %s: %s".formatted(state, name, words());
    }
}
