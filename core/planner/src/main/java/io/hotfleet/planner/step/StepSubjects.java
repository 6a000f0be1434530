package io.hotfleet.planner.step;

import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.machine.StepSubject;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Describes machines to the scripts of their steps.
record StepSubjects(FleetTransaction in) {

    /// The steps as fetched. It omits those whose machine this transaction does not know.
    List<StepRun> describe(List<StepRun> runs) {
        Topology topology = in.model().topology();
        Map<String, RegisteredMachine> registered = in.members()
                .machines(runs.stream()
                        .flatMap(run ->
                                Stream.ofNullable(topology.machine(run.offer().machine())))
                        .map(Member::name)
                        .toList());
        List<StepRun> fetched = new ArrayList<>();
        for (StepRun run : runs) {
            Member member = topology.machine(run.offer().machine());
            RegisteredMachine machine = member == null ? null : registered.get(member.name());
            if (member != null && machine != null) {
                fetched.add(run.fetched(
                        subject(topology, member, machine, run.offer().restart())));
            }
        }
        return fetched;
    }

    private static StepSubject subject(Topology topology, Member member, RegisteredMachine machine, boolean restart) {
        Unit unit = topology.unitOf(member.number());
        String claimed = machine.claim().dismissed() ? null : machine.claim().cluster();
        List<String> guests = restart ? topology.guestsOf(member.number()) : List.of();
        List<String> interrupted = restart ? topology.interruptedBy(member.number()) : List.of();
        List<String> applications = Stream.of(List.of(member.name()), guests, interrupted)
                .flatMap(List::stream)
                .flatMap(name -> Stream.ofNullable(topology.applications().applicationOf(name)))
                .distinct()
                .sorted()
                .toList();
        return new StepSubject(
                member.name(),
                machine.hardware().id(),
                member.roles().stream().sorted().toList(),
                unit.cluster() ? unit.name() : claimed,
                topology.applications().applicationOf(member.name()),
                guests,
                interrupted,
                restart ? applications : List.of());
    }
}
