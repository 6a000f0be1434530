package io.hotfleet.domain.catalog;

import io.hotfleet.windows.MachineRole;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// A fault that came with a release, as its vendor or several of its users tell it.
///
/// @param roles of the machines that it concerns; empty for all of the product
/// @param builds of Windows that it concerns, such as 26200; empty for all of the product
/// @param fixedBy KBs that cure it, as does any later cumulative update; empty while there is no fix
public record KnownIssue(
        String product, String kb, String symptom, List<String> roles, List<Integer> builds, List<String> fixedBy) {
    /// By roles alone: a machine's build is not told here.
    public boolean concerns(Set<String> machineRoles) {
        return roles.isEmpty()
                || roles.stream()
                        .anyMatch(
                                role -> machineRoles.contains(role) || machineRoles.contains(MachineRole.named(role)));
    }

    /// As a person says it, with the places where the cure is to be had if these are not all.
    public String sentence(Catalogue catalogue) {
        String whom = roles.isEmpty() ? "" : " on machines with the role " + String.join(" or ", roles);
        if (fixedBy.isEmpty()) {
            return "%s: %s%s; no fix is known.".formatted(kb, symptom, whom);
        }
        String cures = fixedBy.stream().map(cure -> cure(cure, catalogue)).collect(Collectors.joining(" or "));
        return "%s: %s%s; %s fixes it.".formatted(kb, symptom, whom, cures);
    }

    private String cure(String cure, Catalogue catalogue) {
        return cure
                + catalogue
                        .find(product, cure)
                        .flatMap(Release::onlyFrom)
                        .map(" (from %s alone)"::formatted)
                        .orElse("");
    }
}
