package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.Dependencies.Link;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import io.hotfleet.windows.MachineRole;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Whether a domain controller may restart while one that no group ties to it is unavailable. [RelatedMachines] keeps
/// their restarts apart.
///
/// Nobody has asked for this group, so a forgotten controller must not stop the others for good. One that was never
/// seen, or has been down for a day, is therefore ignored while a third one is up.
///
/// @param needed the controllers that would have to serve meanwhile
/// @param others the machines among which a third one may be
@NullMarked
record InferredControllers(
        RestartRules rules, List<Link> needed, Supplier<List<Link>> others, Predicate<Link> isUpWithoutAgent) {
    private static final long IGNORED_AFTER_MINUTES = Duration.ofDays(1).toMinutes();

    static InferredControllers of(RestartRules rules, Member member) {
        Dependencies dependencies = rules.related().dependencies();
        return new InferredControllers(
                rules,
                dependencies.controllers(member.number()),
                () -> dependencies.links(member.number()),
                link -> false);
    }

    Optional<Obstacle> refusal(long minute) {
        List<Link> missing = missing().toList();
        boolean anotherIsUp = !missing.isEmpty()
                && others.get().stream()
                        .anyMatch(link -> isUp(link) && other(link).roles().contains(MachineRole.DOMAIN_CONTROLLER));
        return missing.stream()
                .filter(link -> !anotherIsUp || minute < ignoredFrom(link))
                .findFirst()
                .map(link -> rules.neverSeen().contains(link.machine())
                        ? RestartRules.neverSeen(other(link))
                        : new Obstacle(
                                WaitCode.NODE_DOWN,
                                WaitText.RELATED_MACHINE.of(other(link).name(), WaitText.IS_DOWN.of(), link.why())));
    }

    /// The first minute after this one from which a controller is ignored; or NEVER.
    long nextChange(long minute) {
        return missing()
                .mapToLong(this::ignoredFrom)
                .filter(from -> from > minute)
                .min()
                .orElse(Minutes.NEVER);
    }

    private Stream<Link> missing() {
        return needed.stream().filter(link -> !isUp(link));
    }

    private boolean isUp(Link link) {
        if (rules.neverSeen().contains(link.machine())) {
            return isUpWithoutAgent.test(link);
        }
        return node(link).online() && !rules.silent().contains(link.machine());
    }

    private long ignoredFrom(Link link) {
        if (rules.neverSeen().contains(link.machine())) {
            return 0;
        }
        return Stream.of(Mark.Kind.DOWN, Mark.Kind.SILENT)
                .flatMap(kind -> Stream.ofNullable(node(link).marks().first(kind)))
                .mapToLong(down -> down.at() + IGNORED_AFTER_MINUTES)
                .min()
                .orElse(Minutes.NEVER);
    }

    private Node node(Link link) {
        return rules.related().units().unit(link.unit()).node(link.machine());
    }

    private Member other(Link link) {
        return rules.related().units().unit(link.unit()).unit().member(link.machine());
    }
}
