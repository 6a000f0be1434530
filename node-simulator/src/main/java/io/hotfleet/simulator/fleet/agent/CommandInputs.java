package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.domain.simulation.UpdateCycle;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.node.protocol.UpdateCommand;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.planner.simulation.AgentAnswer;
import io.hotfleet.planner.simulation.UpdateWork;
import io.hotfleet.simulator.client.LiveFeed.Halted;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.ScenarioProgress;
import io.hotfleet.simulator.fleet.SimulatedFleet.Place;
import io.hotfleet.simulator.fleet.node.InputForm;
import io.hotfleet.simulator.fleet.node.InputLog;
import io.hotfleet.simulator.fleet.node.InputLog.Logged;
import io.hotfleet.simulator.fleet.node.NodeCache;
import io.hotfleet.simulator.packages.FleetPackages;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Adds commands, and the agent's refusals to continue them, to the logs of nodes. Each has a key, so it is added once.
@NullMarked
@ApplicationScoped
class CommandInputs {
    private final NodeCache nodes;
    private final InputLog log;
    private final FleetPackages packages;
    private final CommandChecks checks;
    private final ScenarioProgress scenario;

    CommandInputs(
            NodeCache nodes, InputLog log, FleetPackages packages, CommandChecks checks, ScenarioProgress scenario) {
        this.nodes = nodes;
        this.log = log;
        this.packages = packages;
        this.checks = checks;
        this.scenario = scenario;
    }

    /// In a step of a scenario, all simulators act on the same refusals.
    Halted agreed(Present present, Halted read) {
        return present.fleet().script().isPresent()
                ? read.withRefused(scenario.firstRefusals(present, read.refused()))
                : read;
    }

    Optional<Logged> taken(Present present, UpdateCommand command) {
        return log.find(node(present, command), key(command));
    }

    /// Has the node begin the command at the present, unless it has already. Returns why it does not, or has stopped.
    ///
    /// @param isPaced whether the work takes the simulated agent's time, as it does in an attached fleet
    Optional<AgentAnswer> take(Present present, Place place, UpdateCommand command, Halted halted, boolean isPaced) {
        if (command.reconnects()) {
            log.append(
                    node(present, command), present.nowSeconds(), input(present, place, command), key(command), false);
            return Optional.empty();
        }
        if (taken(present, command).isPresent()) {
            return whyStopped(present, place, command);
        }
        boolean isBusy = isPaced && nodes.exactly(present, place, node -> ReportDraft.isUnderWay(node.state()));
        Optional<AgentAnswer> refusal =
                isBusy ? Optional.of(AgentAnswer.BUSY) : checks.atStart(present, place, command, halted);
        if (refusal.isPresent()) {
            // A node can be busy because another simulator has just given it this command.
            log.catchUp(node(present, command));
            return refusal.filter(_ -> taken(present, command).isEmpty());
        }
        InputForm input = input(present, place, command);
        if (isPaced) {
            UpdateWork work = new UpdateWork(
                    command.kb(),
                    command.hotpatches(),
                    command.restart(),
                    command.drainRoles(),
                    !command.others().isEmpty(),
                    true);
            UpdateCycle cycle = present.fleet().durations().of(place.node(), work);
            input = input.taking(halted.installed().contains(command.id()) ? cycle.withoutInstallation() : cycle);
        }
        if (input.type() == InputForm.Type.OFFER) {
            scenario.installing(present, place.node(), new Logged(0, present.nowSeconds(), input).drainedSeconds());
        }
        boolean crashes = command.action() == UpdateCommand.Action.INSTALL
                && present.fleet().faults().stream()
                        .anyMatch(fault -> fault.crashesAfter(Objects.requireNonNull(command.kb())));
        log.append(node(present, command), present.nowSeconds(), input, key(command), crashes);
        return Optional.empty();
    }

    /// The agent's check before a restart. A scenario makes it in the last second. Any other fleet makes it in each
    /// exchange, because its clock can pass that second.
    void checkAgain(Present present, Place place, UpdateCommand command, Halted halted) {
        boolean isScenario = present.fleet().script().isPresent();
        if (halted.withdrawn().contains(command.id()) && withdraw(present, place, command)) {
            return;
        }
        if (!isScenario
                && !halted.commands().contains(command.id())
                && !halted.refused().containsKey(command.id())
                && !halted.peersDown().containsKey(command.id())) {
            return;
        }
        Present then = isScenario ? new Present(present.fleet(), present.nowSeconds() - 1) : present;
        boolean isDue = nodes.exactly(
                then,
                place,
                node -> node.canStop()
                        && (isScenario
                                ? node.restartDueSeconds() == present.nowSeconds()
                                : !node.faults().containsKey(Fault.PARTITION)));
        if (isDue && taken(present, command).isPresent()) {
            checks.beforeRestart(then, place, command, halted)
                    .ifPresent(why -> log.append(
                            node(present, command),
                            then.nowSeconds(),
                            InputForm.refusal(why),
                            key(command) + " halted",
                            true));
        }
    }

    /// The agent's check before its installer, which a scenario makes in the minute in which the drain ends. Returns
    /// whether the node has stopped.
    private boolean withdraw(Present present, Place place, UpdateCommand command) {
        boolean isScenario = present.fleet().script().isPresent();
        Present then = isScenario ? new Present(present.fleet(), present.nowSeconds() - 1) : present;
        boolean isDue = taken(present, command)
                .filter(work -> isScenario
                        ? work.input().type() == InputForm.Type.OFFER
                                && Minutes.notBefore(work.drainedSeconds()) == Minutes.notBefore(present.nowSeconds())
                        : present.nowSeconds() <= work.drainedSeconds())
                .isPresent();
        boolean stops = isDue
                && nodes.exactly(
                        then,
                        place,
                        node -> node.canStop() && (isScenario || !node.faults().containsKey(Fault.PARTITION)));
        if (stops) {
            log.append(
                    node(present, command),
                    then.nowSeconds(),
                    InputForm.refusal(AgentAnswer.WITHDRAWN),
                    key(command) + " halted",
                    true);
        }
        return stops;
    }

    private Optional<AgentAnswer> whyStopped(Present present, Place place, UpdateCommand command) {
        if (nodes.now(present, place, Node::wasInterrupted)) {
            return Optional.of(AgentAnswer.INTERRUPTED);
        }
        return !nodes.now(present, place, Node::wasStopped)
                ? Optional.empty()
                : log.find(node(present, command), key(command) + " halted")
                        .map(logged -> logged.input().answer());
    }

    /// A package is verified when its command is taken; what was found is in the log, so that the past never changes.
    private InputForm input(Present present, Place place, UpdateCommand command) {
        return switch (command.action()) {
            case INSTALL -> offer(present, place, command);
            case FIX -> InputForm.of(InputForm.Type.RESTART);
            case RECONNECT -> InputForm.of(InputForm.Type.RECONNECT);
            case UNINSTALL ->
                command.removesCumulative() ? InputForm.removal(command.kb()) : InputForm.of(InputForm.Type.WITHDRAWAL);
        };
    }

    private InputForm offer(Present present, Place place, UpdateCommand command) {
        if (command.onlyOthers()) {
            return InputForm.of(InputForm.Type.RESTART)
                    .with(Stream.concat(Stream.of(command.kb()), command.others().stream())
                            .toList());
        }
        if (!command.hotpatches()) {
            return InputForm.offer(command.kb()).with(command.others());
        }
        String digest = command.packageDigest();
        return InputForm.offer(
                        command.kb(),
                        digest,
                        packages.verify(present.fleet().number(), place.product(), command.kb(), digest))
                .with(command.others());
    }

    private static InputLog.Key node(Present present, UpdateCommand command) {
        return new InputLog.Key(present.fleet().number(), command.machine());
    }

    private static String key(UpdateCommand command) {
        return "patch-service command " + command.id() + " at " + command.at();
    }
}
