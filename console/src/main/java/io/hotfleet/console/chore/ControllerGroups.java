package io.hotfleet.console.chore;

import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.rest.ProblemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Chooses the groups of a new domain controller. Its site is unknown, so it joins every group that has a controller of
/// its domain. A controller whose domain is unknown may be one.
///
/// @param controllers the machines that have the role
/// @param groups those of controllers
/// @param facts the fact `domain` of the controllers that have one
@NullMarked
record ControllerGroups(List<String> controllers, List<MachineGroup> groups, Map<String, String> facts) {
    private static final String KIND = MachineGroup.Kind.DOMAIN_CONTROLLERS.word();

    /// The groups to save, with the new controller.
    ///
    /// @param stated its domain; null to take that of its name
    /// @throws ProblemException if the domain is unknown, and the fleet has several
    List<Edits.Group> joinedBy(String name, @Nullable String stated) {
        ControllerDomains domains = including(name, stated);
        Optional<String> own = domains.domainOf(name);
        List<String> known = domains.all().stream()
                .flatMap(domain -> Stream.ofNullable(domain.name()))
                .toList();
        if (own.isEmpty() && known.size() > 1) {
            throw ProblemException.invalid(
                    "/domain",
                    "must be a DNS name, because the fleet has several domains: " + String.join(", ", known));
        }
        Predicate<String> isPartner = other -> !other.equalsIgnoreCase(name)
                && (own.isEmpty() || domains.domainOf(other).or(() -> own).equals(own));
        List<Edits.Group> joined = groups.stream()
                .filter(group -> group.machines().stream().anyMatch(isPartner))
                .map(group -> new Edits.Group(group.name(), KIND, adding(group.machines(), name)))
                .toList();
        List<String> partners = controllers.stream().filter(isPartner).toList();
        if (!joined.isEmpty() || partners.isEmpty()) {
            return joined;
        }
        boolean hasSeveralDomains = known.size() > 1;
        boolean isNameTaken = groups.stream().anyMatch(group -> group.name().equalsIgnoreCase(KIND));
        // A group that is named after a domain would give it to the members whose domain is unknown.
        boolean isOfDomain =
                isNameTaken || (hasSeveralDomains && domains.unknown().isEmpty());
        String group = own.filter(_ -> isOfDomain)
                .map(domain -> GroupNames.of(KIND, domain))
                .orElse(KIND);
        return List.of(new Edits.Group(group, KIND, adding(partners, name)));
    }

    private ControllerDomains including(String name, @Nullable String stated) {
        Map<String, String> all = new HashMap<>(facts);
        if (stated != null) {
            all.put(name, stated);
        }
        return ControllerDomains.of(adding(controllers, name), groups, all::get);
    }

    private static List<String> adding(List<String> machines, String name) {
        return Stream.concat(machines.stream().filter(other -> !other.equalsIgnoreCase(name)), Stream.of(name))
                .toList();
    }
}
