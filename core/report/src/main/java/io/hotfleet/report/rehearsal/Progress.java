package io.hotfleet.report.rehearsal;

import java.util.List;

/// How far a running rehearsal is.
///
/// @param strategy of the run that is farthest behind
/// @param month that this run has reached
/// @param reports acknowledged so far, of all runs
/// @param rounds exchanges so far, of all runs
public record Progress(int percent, String strategy, String month, long reports, long rounds, List<OfRun> runs) {

    public record OfRun(String strategy, String month, int percent, long reports, long rounds) {}
}
