package io.hotfleet.cli.live;

import io.hotfleet.api.RolloutView;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.rollout.RolloutState;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `hotfleet rollout accept`, `skip` and `offer`.
abstract class MachineDecision extends RolloutCommand.Steer {
    @Command(
            name = "accept",
            description = "Accept unhealthy or unreachable machines, so that they no longer block a rollout.")
    static final class Accept extends MachineDecision {
        @Option(
                names = "--machine",
                paramLabel = "MACHINE",
                split = ",",
                description = "the machines (default: all unhealthy ones, and pilots that are down or missing)")
        private List<String> machines = new ArrayList<>();

        @Override
        RolloutAction action() {
            return of(ActionKind.ACCEPT, machines);
        }

        @Override
        boolean concerns(RolloutView rollout) {
            return rollout.unhealthy() > rollout.accepted();
        }
    }

    @Command(name = "skip", description = "Keep a rollout's update from some machines.")
    static final class Skip extends MachineDecision {
        @Option(names = "--machine", paramLabel = "MACHINE", split = ",", required = true, description = "the machines")
        private List<String> machines = new ArrayList<>();

        @Override
        RolloutAction action() {
            return of(ActionKind.SKIP, machines);
        }
    }

    @Command(
            name = "offer",
            description = "Offer an update again to machines that were skipped, failed or had it removed.")
    static final class Offer extends MachineDecision {
        @Option(names = "--machine", paramLabel = "MACHINE", split = ",", required = true, description = "the machines")
        private List<String> machines = new ArrayList<>();

        @Override
        RolloutAction action() {
            return of(ActionKind.OFFER, machines);
        }

        @Override
        boolean concerns(RolloutView rollout) {
            return rollout.failed() + rollout.skipped() + rollout.superseded() > 0;
        }
    }

    private static RolloutAction of(ActionKind kind, List<String> machines) {
        return new RolloutAction.ForMachines(
                kind, machines.stream().map(String::strip).toList());
    }

    /// Whether a finished rollout may be meant although a later one exists.
    boolean concerns(RolloutView rollout) {
        return false;
    }

    @Override
    final List<RolloutView> candidates(List<RolloutView> all) {
        List<RolloutView> found = RolloutChoice.filter(
                all, rollout -> !rollout.ended() || (rollout.in(RolloutState.Name.FINISHED) && concerns(rollout)));
        return found.isEmpty() ? RolloutChoice.current(all) : found;
    }

    @Override
    final void report(RolloutView changed, String subject) {
        Terminal.line("Rollout %s: %s".formatted(subject, RolloutText.progress(changed)));
        if (changed.in(RolloutState.Name.STOPPED, RolloutState.Name.PAUSED)) {
            Terminal.line("It is %s; 'hotfleet rollout resume %s %s' continues it."
                    .formatted(Terminal.word(changed.state()), changed.fleet(), changed.id()));
        } else if (changed.in(RolloutState.Name.ABORTED) || changed.wasUndone()) {
            Terminal.line("It is %s, and installs nothing.".formatted(Terminal.word(changed.state())));
        }
    }
}
