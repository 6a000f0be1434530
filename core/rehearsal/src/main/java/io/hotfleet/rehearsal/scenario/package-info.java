/// Scenarios. `CheckedScenario` turns the files into a `ScenarioScript`, which `InMemoryScenario` or node-simulator
/// runs. Either leaves an `EndedScenario`.
///
/// For the verdict, `ScenarioJudge` compares the `MachineLog` of each simulated node with the `ScenarioTerms`
/// that the files state. It shares the count of outages with rehearsals and live fleets, but no rule with the
/// scheduler.
@NullMarked
package io.hotfleet.rehearsal.scenario;

import org.jspecify.annotations.NullMarked;
