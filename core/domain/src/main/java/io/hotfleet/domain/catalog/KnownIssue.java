package io.hotfleet.domain.catalog;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.TrackText;
import io.hotfleet.windows.MachineRole;
import java.util.List;
import java.util.Set;

/// A fault that came with a release, as its vendor or several of its users tell it.
///
/// @param roles of the machines that it concerns; empty for all of the product
/// @param builds of Windows that it concerns, such as 26200; empty for all of the product
/// @param fixedBy KBs that cure it, as does any later cumulative update; empty while there is no fix
/// @param confirmed false if only users have reported it; true if it is omitted
public record KnownIssue(
        String product,
        String kb,
        String symptom,
        List<String> roles,
        List<Integer> builds,
        List<String> fixedBy,
        Boolean confirmed) {
    public KnownIssue {
        confirmed = !Boolean.FALSE.equals(confirmed);
    }

    public KnownIssue(
            String product, String kb, String symptom, List<String> roles, List<Integer> builds, List<String> fixedBy) {
        this(product, kb, symptom, roles, builds, fixedBy, true);
    }

    /// Whether the vendor has confirmed it for certain roles. Only then is waiting for its fix the smaller risk.
    @JsonIgnore
    public boolean isConfirmedForRoles() {
        return confirmed && !roles.isEmpty();
    }
    /// By roles alone: a machine's build is not told here.
    public boolean concerns(Set<String> machineRoles) {
        if (roles.isEmpty() || machineRoles.isEmpty()) {
            return roles.isEmpty();
        }
        for (String role : roles) {
            if (machineRoles.contains(role) || machineRoles.contains(MachineRole.named(role))) {
                return true;
            }
        }
        return false;
    }

    /// As a person says it, with the places where the cure is to be had if these are not all.
    public Message sentence(Catalogue catalogue) {
        Message what = roles.isEmpty()
                ? Message.english(symptom)
                : TrackText.ISSUE_OF_ROLES.of(Message.english(symptom), Message.joined(CommonText.OR.of(), roles));
        if (fixedBy.isEmpty()) {
            return TrackText.ISSUE_WITHOUT_FIX.of(kb, what);
        }
        List<Message> cures =
                fixedBy.stream().map(cure -> cure(cure, catalogue)).toList();
        return TrackText.ISSUE_WITH_FIX.of(kb, what, Message.joined(CommonText.OR.of(), cures));
    }

    private Message cure(String cure, Catalogue catalogue) {
        return catalogue
                .find(product, cure)
                .flatMap(Release::onlyFrom)
                .map(channels -> TrackText.ONLY_FROM.of(cure, channels))
                .orElse(Message.verbatim(cure));
    }
}
