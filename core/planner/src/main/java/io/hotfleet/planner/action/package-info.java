/// Everything that an operator can do. REST resources and the in-memory fleet call the same classes.
///
/// The caller opens a `FleetTransaction` and passes it to a class such as `Holds` or `Approvals`. Changes of the policy
/// and the members are in the package `registry`. A unit sleeps until its next known event, so every action must tell
/// `Wakeups` what it has changed.
///
/// To add an action, write its rule here, and then its endpoint and its command. If it acts on a rollout, make it a
/// `RolloutAction`, which the endpoint, the command and the preview share. Add a row to `ActionKind` and its texts to
/// `ActionText`. Offer it in `RolloutActions`, or with `Problem.offering`. Buttons, messages, `rollout status` and the
/// role check follow, and `ActionModelTest` tries it. For a rollout's confirmation page, add its name to the console's
/// `RolloutResource` and its consequence to the texts.
package io.hotfleet.planner.action;
