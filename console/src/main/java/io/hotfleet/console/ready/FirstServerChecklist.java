package io.hotfleet.console.ready;

import io.hotfleet.api.AgentStatus;
import io.hotfleet.api.MachineRow;
import io.hotfleet.api.ReportedUpdate;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides which steps towards a first patched server are done. Nothing is ticked off by hand, so a step opens again
/// when its evidence is gone.
///
/// @param server null until one is chosen
/// @param reachable whether Hotfleet has a public address that is not a loopback address
/// @param imported whether the catalogue has the latest Patch Tuesday
/// @param packaged whether a package for the present address can still enrol a server
/// @param attempts the server's latest, newest first
public record FirstServerChecklist(
        @Nullable MachineRow server,
        boolean reachable,
        boolean imported,
        boolean packaged,
        List<ReportedUpdate> attempts) {

    /// The self-test's check of `AUOptions`. It only warns, because another installer may be wanted.
    private static final String AUTOMATIC_UPDATES = "Automatic updates";

    /// @param current whether it is the first step that is not done
    public record Line(FirstServerStep step, int number, boolean done, boolean current) {
        public boolean isStep(String name) {
            return step.name().equals(name);
        }
    }

    public List<Line> lines() {
        List<FirstServerStep> steps = List.of(FirstServerStep.values());
        FirstServerStep current = installed() != null
                ? null
                : steps.stream().filter(step -> !isDone(step)).findFirst().orElse(null);
        return steps.stream()
                .map(step -> new Line(step, steps.indexOf(step) + 1, isDone(step), step == current))
                .toList();
    }

    public long stepsDone() {
        return Stream.of(FirstServerStep.values()).filter(this::isDone).count();
    }

    boolean isDone(FirstServerStep step) {
        return switch (step) {
            case SERVER -> server != null;
            // An agent that has connected proves the address, also where the services have no common one.
            case ADDRESS -> reachable || enrolled();
            case UPDATES -> imported;
            // No other computer can use a package for a loopback address.
            case PACKAGE -> (packaged && reachable) || enrolled();
            case ENROLMENT -> enrolled();
            case SELF_TEST -> passedSelfTest() && !updatesItself();
            case FULL_MODE -> takesCommands();
            case FIRST_UPDATE -> installed() != null;
        };
    }

    public boolean enrolled() {
        return server != null && !server.has(MachineRow.Contact.NEVER);
    }

    public boolean takesCommands() {
        AgentStatus agent = agent();
        return agent != null && !agent.reportsOnly();
    }

    private boolean passedSelfTest() {
        AgentStatus.SelfTest test = selfTest();
        return test != null && test.failed() == 0;
    }

    /// Whether Windows Update installs updates and restarts the server on its own schedule.
    public boolean updatesItself() {
        AgentStatus.SelfTest test = selfTest();
        return test != null
                && test.warnings().stream().anyMatch(warning -> warning.check().equals(AUTOMATIC_UPDATES));
    }

    /// The latest update that the server has installed on Hotfleet's command. What other tools install proves nothing.
    public @Nullable ReportedUpdate installed() {
        return commanded()
                .filter(attempt -> List.of("INSTALLED", "RESTARTED").contains(attempt.outcome()))
                .findFirst()
                .orElse(null);
    }

    /// The latest attempt, if it has failed or was deferred.
    public @Nullable ReportedUpdate setback() {
        return commanded()
                .findFirst()
                .filter(attempt -> List.of("FAILED", "DEFERRED").contains(attempt.outcome()))
                .orElse(null);
    }

    private Stream<ReportedUpdate> commanded() {
        return attempts.stream()
                .filter(attempt -> attempt.reason() != null && attempt.kb() != null && attempt.removed() == null);
    }

    public @Nullable AgentStatus agent() {
        return server == null ? null : server.agent();
    }

    public AgentStatus.@Nullable SelfTest selfTest() {
        AgentStatus agent = agent();
        return agent == null ? null : agent.selfTest();
    }
}
