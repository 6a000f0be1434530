/// Waves in which no two members of a cluster or an availability group are patched together. They are exported as
/// schedules of Azure Update Manager.
package io.hotfleet.cli.wave;
