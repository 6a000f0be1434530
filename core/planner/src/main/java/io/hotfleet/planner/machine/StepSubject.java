package io.hotfleet.planner.machine;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a step's script is told about a machine. It is kept from the first fetch, so that the script can undo its work
/// even after the machine has changed or left.
///
/// @param hardwareId its SMBIOS id; null if it is unknown
/// @param roles the declared and the reported ones
/// @param cluster declared or reported; null if it has none
/// @param guests the machines that go down with its restart
/// @param interrupts the servers that need one of those
/// @param applications of all these machines
@NullMarked
public record StepSubject(
        String machine,
        @Nullable String hardwareId,
        List<String> roles,
        @Nullable String cluster,
        @Nullable String application,
        List<String> guests,
        List<String> interrupts,
        List<String> applications) {}
