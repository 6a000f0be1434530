package io.hotfleet.simulator.client;

import io.hotfleet.planner.NodeReport.Outcome;

/// What a machine tells patch-service.
///
/// @param seq counts the machine's reports from 1
/// @param atMinute end of what is reported, or begin of a state of progress, minutes since 1970
/// @param command 0 where none asked for it
/// @param kb null where nothing was installed
/// @param state a workflow state of PROGRESS; why a package was refused, of FAILED; null otherwise
public record NodeReport(
        String machine,
        int seq,
        long atMinute,
        long command,
        String kb,
        Outcome outcome,
        String state,
        int drainSeconds,
        int installSeconds,
        int downSeconds,
        String vbs,
        int hooks,
        int patchKiB,
        int retainedKiB) {}
