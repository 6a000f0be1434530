/// The REST endpoint of the linter.
package io.hotfleet.simulator.lint;
