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
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
    private static final List<Function<Server, String>> BY_DESCRIPTION =
            List.of(Server::domain, Server::application, Server::purpose);
    private static final Comparator<Server> BY_NAME = Comparator.comparing(Server::name, String.CASE_INSENSITIVE_ORDER);

    /// A text is empty if the tables do not state it.
    ///
    /// @param position among the fleet's machines
    /// @param roles without their [RoleSides]
    /// @param hasSide whether a role says that it has a partner, whose role may be written quite differently
    record Server(
            int position,
            String name,
            String domain,
            String pool,
            String application,
            List<String> roles,
            boolean hasSide) {
        String purpose() {
            return hasSide || roles.isEmpty() ? "" : String.join("_", roles);
        }
    }

    record Candidate(GroupProposal proposal, DerivedName derived, List<Server> servers) {}

    private record Part(DerivedName derived, List<Server> servers) {
        String name() {
            return derived.name();
        }

        boolean isDescribed() {
            return servers.stream()
                    .anyMatch(server ->
                            !server.application().isEmpty() || !server.roles().isEmpty());
        }
    }

    private final GroupAnswers answers;
    private final List<Server> servers;
    private final DerivedNames names;
    /// The groups that need a name, with their members.
    private final Map<DerivedName, List<String>> derived = new HashMap<>();
    private Function<DerivedName, String> naming = DerivedName::name;

    GroupCandidates(List<Server> servers, GroupAnswers answers, DerivedNames names) {
        this.names = names;
        this.answers = answers;
        this.servers = servers;
    }

    /// Answers refer to the final names, so the groups are found again if some of them had the same name.
    List<Candidate> toList() {
        List<Candidate> found = find();
        naming = names.name(derived);
        return found.stream().allMatch(one -> naming.apply(one.derived())
                        .equals(one.derived().name()))
                ? found
                : find();
    }

    private List<Candidate> find() {
        List<Candidate> found = new ArrayList<>(byPool());
        found.addAll(byApplication(outside(found, any -> true)));
        found.addAll(byNames(outside(found, any -> true)));
        // The next step looks at the same servers again, so what it finds is no rival for a name.
        found.forEach(one -> derived.put(one.derived(), one.proposal().machines()));
        keepAcceptedNames(found);
        return found;
    }

    /// A group that was accepted for its names stays when a later table also states its application.
    private void keepAcceptedNames(List<Candidate> found) {
        if (answers.accepted().isEmpty()) {
            return;
        }
        Set<String> present = found.stream()
                .map(one -> NameIndex.lower(one.proposal().name()))
                .collect(Collectors.toSet());
        if (answers.accepted().stream().map(NameIndex::lower).allMatch(present::contains)) {
            return;
        }
        List<Candidate> earlier = byNames(outside(found, one -> one.proposal().wasAccepted())).stream()
                .filter(one -> one.proposal().wasAccepted()
                        && !present.contains(NameIndex.lower(one.proposal().name())))
                .toList();
        Set<String> members = members(earlier.stream());
        found.removeIf(one -> one.proposal().lacksAnswer()
                && members.containsAll(one.proposal().machines()));
        found.addAll(earlier);
    }

    private List<Candidate> byPool() {
        List<Candidate> found = new ArrayList<>();
        for (List<Server> members : alike(servers, Server::pool)) {
            String pool = members.getFirst().pool();
            for (Part part : parts(DerivedName.of(GroupNames.POOL, pool), members, BY_DOMAIN)) {
                found.add(proposal(part, Evidence.POOL, SetupText.GROUP_OF_POOL.of(pool)));
            }
        }
        return found;
    }

    /// Servers that share several roles get one group, under the role that has an answer, or else the first.
    private List<Candidate> byApplication(List<Server> candidates) {
        List<Candidate> found = new ArrayList<>();
        for (List<Server> members : alike(candidates, Server::application)) {
            String application = members.getFirst().application();
            Map<String, List<Server>> byRole = new TreeMap<>();
            members.forEach(
                    server -> server.roles().forEach(role -> byRole.computeIfAbsent(role, unused -> new ArrayList<>())
                            .add(server)));
            List<Candidate> ofRoles = new ArrayList<>();
            byRole.forEach((role, same) -> {
                DerivedName name =
                        DerivedName.of(GroupNames.APPLICATION, application).and(role);
                Message reason = SetupText.GROUP_OF_APPLICATION.of(application, role);
                parts(name, same, BY_DOMAIN).forEach(part -> ofRoles.add(proposal(part, Evidence.APPLICATION, reason)));
            });
            ofRoles.sort(Comparator.comparing(one -> one.proposal().lacksAnswer()));
            Set<List<String>> seen = new HashSet<>();
            ofRoles.stream()
                    .filter(one -> seen.add(one.proposal().machines())
                            || !one.proposal().lacksAnswer())
                    .forEach(found::add);
        }
        return found;
    }

    private List<Candidate> byNames(List<Server> candidates) {
        List<String> stems =
                NameSeries.stems(candidates.stream().map(Server::name).toList());
        List<Candidate> found = new ArrayList<>();
        Map<String, List<Server>> byStem = new LinkedHashMap<>();
        for (int i = 0; i < candidates.size(); i++) {
            byStem.computeIfAbsent(stems.get(i), unused -> new ArrayList<>()).add(candidates.get(i));
        }
        byStem.remove("");
        for (Map.Entry<String, List<Server>> series : byStem.entrySet()) {
            List<Server> members = series.getValue();
            members.sort(BY_NAME);
            DerivedName name = DerivedName.of(GroupNames.NAMES, series.getKey());
            for (Part part : parts(name, members, BY_DESCRIPTION)) {
                // That a few servers of a long series lack a description does not make them partners.
                int length = (part.servers().size() < members.size() && part.isDescribed() ? part.servers() : members)
                        .size();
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
        if (agree(members, distinctions)) {
            boolean fits = members.size() >= MachineGroup.MACHINES_MIN && members.size() <= MachineGroup.MACHINES_MAX;
            return fits ? parts : List.of();
        }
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

    /// The usual case, which needs no splitting.
    private static boolean agree(List<Server> members, List<Function<Server, String>> distinctions) {
        for (Function<Server, String> distinction : distinctions) {
            String first = distinction.apply(members.getFirst());
            for (Server server : members) {
                if (!distinction.apply(server).equals(first)) {
                    return false;
                }
            }
        }
        return true;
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

    /// The servers with the same text, unless that is empty. Those of each text are in order of name.
    private static List<List<Server>> alike(List<Server> servers, Function<Server, String> text) {
        Map<String, String> keys = new HashMap<>();
        Map<String, List<Server>> byText = new LinkedHashMap<>();
        for (Server server : servers) {
            String value = text.apply(server);
            if (!value.isEmpty()) {
                byText.computeIfAbsent(keys.computeIfAbsent(value, Names::key), unused -> new ArrayList<>())
                        .add(server);
            }
        }
        byText.values().forEach(same -> same.sort(BY_NAME));
        return List.copyOf(byText.values());
    }

    private List<Server> outside(List<Candidate> groups, Predicate<Candidate> which) {
        BitSet grouped = new BitSet();
        groups.stream().filter(which).forEach(group -> group.servers()
                .forEach(server -> grouped.set(server.position())));
        return grouped.isEmpty()
                ? servers
                : servers.stream()
                        .filter(server -> !grouped.get(server.position()))
                        .toList();
    }

    private static Set<String> members(Stream<Candidate> groups) {
        return groups.flatMap(group -> group.proposal().machines().stream()).collect(Collectors.toSet());
    }

    /// A column is read as pools only on request, which is the answer for all of them. [GroupProposals] preselects
    /// similar names if they cost no window.
    private Candidate proposal(Part part, Evidence evidence, Message reason) {
        List<String> machines = new ArrayList<>(part.servers().size());
        part.servers().forEach(server -> machines.add(server.name()));
        String name = naming.apply(part.derived());
        Answer answer = Answer.OPEN;
        if (answers.declines(name)) {
            answer = Answer.DECLINED;
        } else if (answers.accepts(name) || evidence == Evidence.POOL) {
            answer = Answer.ACCEPTED;
        }
        boolean preselected = evidence == Evidence.POOL || evidence == Evidence.APPLICATION;
        return new Candidate(
                new GroupProposal(name, List.copyOf(machines), evidence, reason, preselected, answer),
                part.derived(),
                part.servers());
    }
}
