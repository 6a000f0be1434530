/// The `bench` command. It measures commands as whole processes and the services behind them, and verifies each result.
package io.hotfleet.benchmarks.command;
