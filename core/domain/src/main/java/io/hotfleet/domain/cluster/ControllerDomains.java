package io.hotfleet.domain.cluster;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The Active Directory domain of each controller of a fleet. Controllers back each other up only within their domain.
///
/// A controller's domain is its fact `domain`, or else the suffix of its name, or else the domain after which its group
/// is named. A domain that none of them shows is unknown, and never counts as a different one: until two domains are
/// known, the fleet is assumed to have only one. Immutable.
@NullMarked
public final class ControllerDomains {
    /// The name of the controllers of a fleet with one domain, and the prefix of those of each domain.
    public static final String NAME = MachineGroup.Kind.DOMAIN_CONTROLLERS.word();

    public static final ControllerDomains NONE = new ControllerDomains(Map.of());

    private static final String UNKNOWN = "";

    /// In lower case, by the name of the controller.
    private final Map<String, String> domains;

    private final List<Domain> all;
    private final Set<String> sole;
    private final boolean hasUnknown;

    /// The controllers that count as one domain.
    ///
    /// @param service their name in reports and in `allowOutages`
    /// @param name null if it is unknown
    public record Domain(String service, @Nullable String name, List<String> controllers) {
        /// The name of those of them that are not read-only.
        public String writableService() {
            return GroupNames.of("writable", service);
        }
    }

    private ControllerDomains(Map<String, String> domains) {
        this.domains = domains;
        this.hasUnknown = domains.containsValue(UNKNOWN);
        this.all = domains.isEmpty() ? List.of() : split(NAME, domains.keySet());
        this.sole = all.stream()
                .filter(domain -> domain.controllers().size() == 1 && (domain.name() != null || all.size() == 1))
                .map(domain -> domain.controllers().getFirst())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// @param withRole the names of the machines that have the role
    /// @param groups with the fleet's names of their machines. The members of a group of controllers need no role
    /// @param facts returns a machine's fact `domain`, or null
    public static ControllerDomains of(
            Collection<String> withRole, Collection<MachineGroup> groups, Function<String, @Nullable String> facts) {
        Map<String, String> domains = new LinkedHashMap<>();
        withRole.forEach(controller -> domains.put(controller, UNKNOWN));
        Map<String, String> ofGroups = new HashMap<>();
        for (MachineGroup group : groups) {
            if (group.kind() == MachineGroup.Kind.DOMAIN_CONTROLLERS) {
                group.machines().forEach(member -> domains.put(member, UNKNOWN));
            }
            if (isGroupOfDomain(group.name(), group.kind())) {
                String domain = lower(group.name().substring(NAME.length() + 1));
                group.machines()
                        .forEach(member ->
                                ofGroups.merge(member, domain, (one, other) -> one.equals(other) ? one : UNKNOWN));
            }
        }
        domains.replaceAll((controller, unknown) -> Optional.ofNullable(facts.apply(controller))
                .map(ControllerDomains::lower)
                .or(() -> suffix(controller))
                .orElseGet(() -> ofGroups.getOrDefault(controller, UNKNOWN)));
        Set<String> qualified =
                domains.values().stream().filter(domain -> domain.contains(".")).collect(Collectors.toSet());
        if (!qualified.isEmpty()) {
            domains.replaceAll((controller, domain) -> qualify(domain, controller, qualified));
        }
        return new ControllerDomains(domains);
    }

    /// Beside DNS names, a NetBIOS name such as `CORP` is no further domain, because it may stand for any of them.
    private static String qualify(String domain, String controller, Set<String> qualified) {
        if (domain.isEmpty() || qualified.contains(domain)) {
            return domain;
        }
        List<String> alike = qualified.stream()
                .filter(other -> HostName.label(other).equals(domain))
                .toList();
        return alike.size() == 1 ? alike.getFirst() : suffix(controller).orElse(UNKNOWN);
    }

    /// The domain in a fully qualified name, in lower case. An address has none, and `dc1.london` may name a site.
    public static Optional<String> suffix(String machine) {
        int first = machine.indexOf('.');
        int last = machine.lastIndexOf('.');
        boolean isQualified =
                first < last && last + 1 < machine.length() && Character.isLetter(machine.charAt(last + 1));
        return isQualified ? Optional.of(lower(machine.substring(first + 1))) : Optional.empty();
    }

    /// Whether the group is one such as `domain-controllers.corp.example`.
    public static boolean isGroupOfDomain(String name, MachineGroup.Kind kind) {
        return kind == MachineGroup.Kind.DOMAIN_CONTROLLERS && isNameOfDomain(name);
    }

    public static boolean isNameOfDomain(String service) {
        return service.regionMatches(true, 0, NAME + ".", 0, NAME.length() + 1);
    }

    /// In order of name. With several known domains, the controllers whose domain is unknown come first.
    public List<Domain> all() {
        return all;
    }

    /// The same for some controllers.
    ///
    /// @param owner the name that they keep unless they are known to be of several domains
    public List<Domain> split(String owner, Collection<String> controllers) {
        Map<String, List<String>> byDomain =
                controllers.stream().collect(Collectors.groupingBy(this::key, TreeMap::new, Collectors.toList()));
        List<String> known =
                byDomain.keySet().stream().filter(domain -> !domain.isEmpty()).toList();
        if (known.size() <= 1) {
            return List.of(new Domain(owner, known.isEmpty() ? null : known.getFirst(), List.copyOf(controllers)));
        }
        List<Domain> parts = new ArrayList<>();
        byDomain.forEach((domain, members) -> parts.add(
                domain.isEmpty()
                        ? new Domain(owner, null, members)
                        : new Domain(GroupNames.of(owner, domain), domain, members)));
        return parts;
    }

    public boolean isController(String machine) {
        return domains.containsKey(machine);
    }

    /// Empty if it is unknown, or if the machine is no controller.
    public Optional<String> domainOf(String machine) {
        return Optional.of(key(machine)).filter(domain -> !domain.isEmpty());
    }

    /// The controllers whose domain is unknown.
    public List<String> unknown() {
        return domains.keySet().stream().filter(one -> key(one).isEmpty()).toList();
    }

    /// Whether it is the only known controller of its domain, and thus a single point of failure.
    public boolean isSole(String machine) {
        return sole.contains(machine);
    }

    /// See [#isSole]. In order of domain.
    public List<String> sole() {
        return List.copyOf(sole);
    }

    /// Names the [#sole] controllers, if there are any.
    public Optional<Diagnostic> warning() {
        return sole.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Diagnostic.of(DiagnosticCode.ONLY_DOMAIN_CONTROLLER).about(sole()));
    }

    /// Whether it is the sole one, and no controller of an unknown domain may be its partner.
    public boolean isCertainlySole(String machine) {
        return isSole(machine) && (!hasUnknown || domains.size() == 1);
    }

    /// Whether a third controller serves the domain while two others are unavailable. If those are of different
    /// domains, any third one will do.
    public boolean standsIn(String third, String one, String other) {
        if (all.size() <= 1) {
            return true;
        }
        Optional<String> first = domainOf(one);
        Optional<String> second = domainOf(other);
        boolean differ = first.isPresent() && second.isPresent() && !Objects.equals(first, second);
        return differ || domainOf(third).equals(first.or(() -> second));
    }

    private String key(String machine) {
        return domains.getOrDefault(machine, UNKNOWN);
    }

    private static String lower(String domain) {
        return domain.toLowerCase(Locale.ROOT);
    }
}
