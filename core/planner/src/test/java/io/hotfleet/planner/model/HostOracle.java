package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.planner.model.VirtualEstate.Server;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.rollout.Rollout;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The manual's rules for hosts, checked against the true placement. It calls none of the engine's rules.
record HostOracle(VirtualEstate estate) {
    /// A failure is noticed only after the heartbeats have been missing for a while.
    private static final int UNNOTICED_MINUTES = World.HEARTBEAT_MINUTES;

    /// The machine goes down now, with Hotfleet's permission.
    void checkRestart(Server machine, Predicate<Server> isInstalling, long now) {
        List<Server> down = estate.downWith(machine);
        Predicate<Server> isKnownDown = server -> !server.up && server.failedAt + UNNOTICED_MINUTES < now;
        for (VirtualEstate.Redundancy service : estate.services) {
            boolean stops = service.servesWithout(server -> !server.up)
                    && !service.servesWithout(isKnownDown.or(down::contains));
            boolean isAccepted = estate.mayStop(service, machine) && estate.cannotSpare(service, machine);
            check(!stops || isAccepted, "no ordered restart stops a service", machine, service.name());
            boolean needsEveryNode = estate.withoutWitness.contains(service)
                    && service.members().stream().allMatch(node -> node.up);
            check(
                    !needsEveryNode || isAccepted || service.members().stream().noneMatch(down::contains),
                    "no node goes down while its witness has failed",
                    machine);
        }
        for (Server guest : down.subList(1, down.size())) {
            check(
                    !guest.up
                            || estate.paused.stream()
                                    .noneMatch(peer -> peer.cluster.equals(guest.cluster) && !down.contains(peer)),
                    "no guest node goes down while a peer is paused",
                    machine,
                    guest);
            check(!guest.up || !isInstalling.test(guest), "a host waits for its guests", machine, guest);
            check(!guest.up || !guest.isHeld, "a hold on a running guest holds its host", machine, guest);
        }
    }

    void checkNoAlarm(List<Problem> problems, List<Rollout> rollouts) {
        for (Problem problem : problems) {
            check(problem.kind() == ProblemKind.HOST_HELD, "a healthy month raises no alarm", problem);
        }
        for (Rollout rollout : rollouts) {
            check(
                    !rollout.state().halted() && !rollout.failedHealthCheck(),
                    "a host's restart is no evidence",
                    rollout);
        }
    }

    boolean isComplete() {
        return estate.servers.stream().allMatch(server -> server.isPatched || estate.mustNotRestart(server));
    }

    void checkEnd(List<Problem> problems) {
        check(
                isComplete(),
                "every machine is patched, except the hosts that must not restart",
                estate.servers.stream().filter(server -> !server.isPatched).toList(),
                problems);
        Set<String> listed = problems.stream()
                .filter(problem -> problem.kind() == ProblemKind.HOST_HELD)
                .flatMap(problem -> problem.machines().stream())
                .map(Problem.Affected::name)
                .collect(Collectors.toSet());
        for (Server host : estate.hosts) {
            check(
                    listed.contains(host.name) == estate.mustNotRestart(host),
                    "exactly the held hosts are a problem",
                    host);
        }
    }

    /// The machine begins to install now.
    ///
    /// @param isHarmed whether a server has lost power with the update, which nobody has accepted
    void checkSpread(Server machine, Predicate<Server> isHarmed) {
        List<Server> own = estate.downWith(machine);
        for (Server harmed : estate.servers.stream().filter(isHarmed).toList()) {
            List<Server> theirs = estate.downWith(harmed);
            boolean sharesService = estate.services.stream()
                    .anyMatch(service -> !Collections.disjoint(service.members(), own)
                            && !Collections.disjoint(service.members(), theirs));
            check(
                    !sharesService || own.contains(harmed) || theirs.contains(machine),
                    "harm to one side of a service holds the other",
                    machine,
                    harmed);
        }
    }
}
