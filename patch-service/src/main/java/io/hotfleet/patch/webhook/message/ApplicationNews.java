package io.hotfleet.patch.webhook.message;

import io.hotfleet.domain.application.ApplicationStructure;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.progress.Exposures;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Narrows a fleet's topics to those that concern one application: its own servers, and those that interrupt it.
///
/// @param machines empty if the fleet no longer has the application
/// @param lacking the numbers of those machines that lack a Windows update
record ApplicationNews(String application, List<Member> machines, Set<Integer> lacking) {
    private static final int NAMES_MAX = 20;

    static ApplicationNews of(LiveTransaction in, ApplicationStructure structure) {
        Topology topology = in.known().topology();
        List<Member> machines = structure.concerningMachines().stream()
                .flatMap(name -> topology.find(name).stream())
                .toList();
        Set<Integer> lacking = Exposures.of(in.context())
                .byMachine(machines.stream().map(Member::number).toList())
                .keySet();
        return new ApplicationNews(structure.application(), machines, lacking);
    }

    static ApplicationNews ofMissing(String application) {
        return new ApplicationNews(application, List.of(), Set.of());
    }

    Set<String> names() {
        return machines.stream().map(Member::name).collect(Collectors.toSet());
    }

    /// The topics of the rollouts that have one of the machines. Silence would hide that an application was renamed, so
    /// that is a topic too.
    List<Topic> among(Stream<Topic> ofFleet) {
        if (machines.isEmpty()) {
            return List.of(Topic.of(
                    Topic.Kind.APPLICATION_MISSING,
                    null,
                    application,
                    words -> List.of(words.text("applicationMissing", application)),
                    Map.of()));
        }
        List<Topic> topics = new ArrayList<>();
        ofFleet.forEach(topic -> {
            Rollout.Key rollout = topic.rollout();
            List<Member> own = machines.stream()
                    .filter(machine -> rollout != null && machine.product().equals(rollout.product()))
                    .toList();
            if (!own.isEmpty()) {
                boolean isEnd = topic.event().equals(Topic.Kind.FINISHED.event);
                topics.add(topic.preceded(words -> sentences(own, isEnd, words)));
            }
        });
        return topics;
    }

    private List<String> sentences(List<Member> own, boolean isEnd, Words words) {
        String concerned = words.text("applicationConcerned", application, listed(own));
        if (!isEnd) {
            return List.of(concerned);
        }
        List<Member> behind = own.stream()
                .filter(machine -> lacking.contains(machine.number()))
                .toList();
        return List.of(
                concerned,
                behind.isEmpty() ? words.text("applicationCurrent") : words.text("applicationBehind", listed(behind)),
                words.text("wholeFleet"));
    }

    private static String listed(List<Member> some) {
        return some.stream()
                .limit(NAMES_MAX)
                .map(Member::name)
                .collect(Collectors.joining(", ", "", some.size() > NAMES_MAX ? ", …" : ""));
    }
}
