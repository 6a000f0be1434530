/// Everything that an operator can do. REST resources and the in-memory fleet call the same classes.
///
/// The caller opens a `FleetTransaction` and passes it to a class such as `Holds` or `Approvals`. Changes of the policy
/// and the members are in the package `registry`. A unit sleeps until its next known event, so every action must tell
/// `Wakeups` what it has changed.
package io.hotfleet.planner.action;
