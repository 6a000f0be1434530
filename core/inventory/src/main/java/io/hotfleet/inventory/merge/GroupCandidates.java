package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.apply.GroupProposal.Answer;
import io.hotfleet.domain.apply.GroupProposal.Evidence;
import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Sorts servers into groups by the strongest evidence that each has: a pool, an application and a role, or its name.
///
/// An answer refers to a group by its name, so the name comes from the evidence and not from the members.
@NullMarked
final class GroupCandidates {
    private static final int SIMILAR_NAMES_MAX = 4;
    private static final List<Function<Server, String>> BY_DOMAIN = List.of(Server::domain);

    /// A text is empty if the tables do not state it.
    ///
    /// @param roles without their [RoleSides]
    /// @param hasSide whether a role says that it has a partner, whose role may be written quite differently
    record Server(String name, String domain, String pool, String application, List<String> roles, boolean hasSide) {
        String purpose() {
            return hasSide ? "" : String.join("_", roles);
        }
    }

    private record Part(DerivedName derived, List<Server> servers) {
        String name() {
            return derived.name();
        }
    }

    private final GroupAnswers answers;
    private final List<Server> servers;
    private final DerivedNames names;
    private final Map<DerivedName, List<String>> derived = new HashMap<>();
    private Function<DerivedName, String> naming = DerivedName::name;

    GroupCandidates(List<Server> servers, GroupAnswers answers, DerivedNames names) {
        this.names = names;
        this.answers = answers;
        this.servers = servers.stream()
                .sorted(Comparator.comparing(Server::name, String.CASE_INSENSITIVE_ORDER))
                .toList();
    }

    /// Answers refer to the final names, so the groups are found again if some of them had the same name.
    List<GroupProposal> toList() {
        List<GroupProposal> found = find();
        naming = names.name(derived);
        return derived.keySet().stream().allMatch(group -> naming.apply(group).equals(group.name())) ? found : find();
    }

    private List<GroupProposal> find() {
        List<GroupProposal> found = new ArrayList<>(byPool());
        found.addAll(byApplication(outside(found, any -> true)));
        found.addAll(byNames(outside(found, any -> true)));
        // The next step looks at the same servers again, so what it finds is no rival for a name.
        Set<DerivedName> rivals = Set.copyOf(derived.keySet());
        keepAcceptedNames(found);
        derived.keySet().retainAll(rivals);
        return found;
    }

    /// A group that was accepted for its names stays when a later table also states its application.
    private void keepAcceptedNames(List<GroupProposal> found) {
        Set<String> present =
                found.stream().map(one -> NameIndex.lower(one.name())).collect(Collectors.toSet());
        if (answers.accepted().stream().map(NameIndex::lower).allMatch(present::contains)) {
            return;
        }
        List<GroupProposal> earlier = byNames(outside(found, GroupProposal::wasAccepted)).stream()
                .filter(one -> one.wasAccepted() && !present.contains(NameIndex.lower(one.name())))
                .toList();
        Set<String> members = members(earlier.stream());
        found.removeIf(one -> one.lacksAnswer() && members.containsAll(one.machines()));
        found.addAll(earlier);
    }

    private List<GroupProposal> byPool() {
        List<GroupProposal> found = new ArrayList<>();
        for (List<Server> members : alike(servers, Server::pool)) {
            String pool = members.getFirst().pool();
            for (Part part : parts(DerivedName.of(GroupNames.POOL, pool), members, BY_DOMAIN)) {
                found.add(proposal(part, Evidence.POOL, SetupText.GROUP_OF_POOL.of(pool)));
            }
        }
        return found;
    }

    /// Servers that share several roles get one group, under the role that has an answer, or else the first.
    private List<GroupProposal> byApplication(List<Server> candidates) {
        List<GroupProposal> found = new ArrayList<>();
        for (List<Server> members : alike(candidates, Server::application)) {
            String application = members.getFirst().application();
            Map<String, List<Server>> byRole = new TreeMap<>();
            members.forEach(
                    server -> server.roles().forEach(role -> byRole.computeIfAbsent(role, unused -> new ArrayList<>())
                            .add(server)));
            List<GroupProposal> ofRoles = new ArrayList<>();
            byRole.forEach((role, same) -> {
                DerivedName name =
                        DerivedName.of(GroupNames.APPLICATION, application).and(role);
                Message reason = SetupText.GROUP_OF_APPLICATION.of(application, role);
                parts(name, same, BY_DOMAIN).forEach(part -> ofRoles.add(proposal(part, Evidence.APPLICATION, reason)));
            });
            ofRoles.sort(Comparator.comparing(GroupProposal::lacksAnswer));
            Set<List<String>> seen = new HashSet<>();
            ofRoles.stream()
                    .filter(one -> seen.add(one.machines()) || !one.lacksAnswer())
                    .forEach(found::add);
        }
        return found;
    }

    private List<GroupProposal> byNames(List<Server> candidates) {
        NameSeries series = new NameSeries(candidates.stream().map(Server::name).toList());
        List<GroupProposal> found = new ArrayList<>();
        for (List<Server> members : alike(candidates, server -> series.stem(server.name()))) {
            DerivedName name = DerivedName.of(
                    GroupNames.NAMES, series.stem(members.getFirst().name()));
            for (Part part : parts(name, members, List.of(Server::domain, Server::application, Server::purpose))) {
                // That a few servers of a long series lack a description does not make them partners.
                boolean described = part.servers().stream()
                        .anyMatch(server -> !server.application().isEmpty()
                                || !server.roles().isEmpty());
                int length = (described ? part.servers() : members).size();
                found.add(
                        length <= SIMILAR_NAMES_MAX
                                ? proposal(part, Evidence.NAMES, SetupText.GROUP_OF_NAMES.of())
                                : proposal(part, Evidence.SERIES, SetupText.GROUP_OF_SERIES.of(length)));
            }
        }
        return found;
    }

    /// Splits the servers wherever they contradict each other, and names each part that is large enough for a group.
    /// The first part keeps the plain name if it is alone, or if that name was answered before the others came.
    private List<Part> parts(DerivedName name, List<Server> members, List<Function<Server, String>> distinctions) {
        List<Part> parts = List.of(new Part(name, members));
        for (Function<Server, String> distinction : distinctions) {
            parts = parts.stream().flatMap(part -> split(part, distinction)).toList();
        }
        List<Part> usable = parts.stream()
                .filter(part -> part.servers().size() >= MachineGroup.MACHINES_MIN)
                .filter(part -> part.servers().size() <= MachineGroup.MACHINES_MAX)
                .sorted(Comparator.comparing(part -> part.servers().getFirst().name(), String.CASE_INSENSITIVE_ORDER))
                .collect(Collectors.toCollection(ArrayList::new));
        boolean plainNameIsFree = usable.stream().noneMatch(part -> part.name().equals(name.name()));
        boolean firstTakesIt = usable.size() == 1 || (usable.size() > 1 && answers.mentions(name.name()));
        if (plainNameIsFree
                && firstTakesIt
                && !answers.mentions(usable.getFirst().name())) {
            usable.set(0, new Part(name, usable.getFirst().servers()));
        }
        return usable;
    }

    /// An empty cell contradicts nothing, but it cannot choose between two values either.
    private static Stream<Part> split(Part whole, Function<Server, String> distinction) {
        List<List<Server>> stated = alike(whole.servers(), distinction);
        if (stated.size() <= 1) {
            return Stream.of(whole);
        }
        List<Server> unstated = whole.servers().stream()
                .filter(server -> distinction.apply(server).isEmpty())
                .toList();
        return Stream.concat(
                stated.stream().map(same -> new Part(whole.derived().and(distinction.apply(same.getFirst())), same)),
                Stream.of(new Part(whole.derived(), unstated)));
    }

    /// The servers with the same text, unless that is empty.
    private static List<List<Server>> alike(List<Server> servers, Function<Server, String> text) {
        Map<String, List<Server>> byText = new TreeMap<>();
        for (Server server : servers) {
            String value = text.apply(server);
            if (!value.isEmpty()) {
                byText.computeIfAbsent(Names.key(value), unused -> new ArrayList<>())
                        .add(server);
            }
        }
        return List.copyOf(byText.values());
    }

    private List<Server> outside(List<GroupProposal> groups, Predicate<GroupProposal> which) {
        Set<String> members = members(groups.stream().filter(which));
        return servers.stream()
                .filter(server -> !members.contains(server.name()))
                .toList();
    }

    private static Set<String> members(Stream<GroupProposal> groups) {
        return groups.flatMap(group -> group.machines().stream()).collect(Collectors.toSet());
    }

    /// A column is read as pools only on request, which is the answer for all of them. [GroupProposals] preselects
    /// similar names if they cost no window.
    private GroupProposal proposal(Part part, Evidence evidence, Message reason) {
        List<String> machines = part.servers().stream().map(Server::name).toList();
        derived.put(part.derived(), machines);
        String name = naming.apply(part.derived());
        Answer answer = Answer.OPEN;
        if (answers.declines(name)) {
            answer = Answer.DECLINED;
        } else if (answers.accepts(name) || evidence == Evidence.POOL) {
            answer = Answer.ACCEPTED;
        }
        return new GroupProposal(
                name,
                machines,
                evidence,
                reason,
                evidence == Evidence.POOL || evidence == Evidence.APPLICATION,
                answer);
    }
}
