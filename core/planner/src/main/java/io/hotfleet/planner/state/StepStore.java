package io.hotfleet.planner.state;

import io.hotfleet.planner.machine.StepRun;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The steps of a live fleet. Scripts fetch and answer them beside the rounds, so whoever changes one locks it first.
@NullMarked
public interface StepStore extends StepReader {
    /// Whether a step that no script has fetched counts as done after its usual time. That is so only in a simulation,
    /// and only while no script asks for this step.
    boolean isSimulated(String step);

    boolean hasActive();

    /// The machines with a step that [StepRun#hasNews].
    List<Integer> answeredMachines();

    /// Like [#active], and keeps scripts out until the transaction ends.
    List<StepRun> lockActive(List<Integer> machines);

    /// Locks the owed steps of one name whose script was told this name of a machine.
    List<StepRun> lockOwed(String step, String machine);

    /// Locks the steps of one name that [StepRun#offersBefore], the oldest first. It skips those that are locked.
    List<StepRun> lockOffered(String step, long minute, int limit);

    /// The same for [StepRun#offersAfterwards].
    List<StepRun> lockDue(String step, long minute, int limit);

    /// Whether any step of this name is not closed.
    boolean hasOpen(String step);

    /// Applies [StepRun#withChange] to the steps of the machine's delivered command.
    void noteChange(int machine);

    /// Whether the fleet has been restored from a backup since the last call.
    boolean takeLoss();

    /// Stores steps that are new or locked.
    void save(Collection<StepRun> runs);
}
