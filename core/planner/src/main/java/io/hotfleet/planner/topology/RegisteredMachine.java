package io.hotfleet.planner.topology;

import io.hotfleet.windows.MachineRole;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A machine as it is stored.
///
/// @param roles those that were declared, joined by commas
/// @param reportedRoles the further ones that its facts have, in the same form
/// @param window as [MaintenanceWindow#text]; null if it has none or uses that of its cluster
/// @param source as [UpdateSource#text]; null if unknown
/// @param unknownSince see [Member#unknownSince]
/// @param domain its fact `domain`; null if unknown
@NullMarked
public record RegisteredMachine(
        int number,
        int unit,
        String name,
        String product,
        String roles,
        String reportedRoles,
        @Nullable String window,
        @Nullable String source,
        long unknownSince,
        MachineClaim claim,
        ReportedHardware hardware,
        @Nullable String domain) {
    public List<String> roleList() {
        return roles.isEmpty() ? List.of() : List.of(roles.split(","));
    }

    /// Whether only its facts have the role.
    public boolean reportsRole(String role) {
        return List.of(reportedRoles.split(",")).contains(role);
    }

    public RegisteredMachine with(String roles, @Nullable String window, @Nullable String source) {
        return new RegisteredMachine(
                number,
                unit,
                name,
                product,
                roles,
                reportedRoles,
                window,
                source,
                unknownSince,
                claim,
                hardware,
                domain);
    }

    public RegisteredMachine reporting(List<String> all) {
        String further = Registration.roles(all.stream()
                .flatMap(MachineRole::withImplied)
                .filter(role -> !roleList().contains(role))
                .sorted()
                .toList());
        return new RegisteredMachine(
                number, unit, name, product, roles, further, window, source, unknownSince, claim, hardware, domain);
    }

    public RegisteredMachine with(Registration.Start start) {
        return new RegisteredMachine(
                number,
                unit,
                name,
                product,
                roles,
                reportedRoles,
                window,
                source,
                start.unknownSince(),
                claim,
                hardware,
                domain);
    }

    public RegisteredMachine with(MachineClaim now) {
        return new RegisteredMachine(
                number, unit, name, product, roles, reportedRoles, window, source, unknownSince, now, hardware, domain);
    }

    public RegisteredMachine movedTo(int nowUnit, @Nullable String nowWindow) {
        return new RegisteredMachine(
                number,
                nowUnit,
                name,
                product,
                roles,
                reportedRoles,
                nowWindow,
                source,
                unknownSince,
                claim,
                hardware,
                domain);
    }

    public RegisteredMachine running(String nowProduct) {
        return new RegisteredMachine(
                number,
                unit,
                name,
                nowProduct,
                roles,
                reportedRoles,
                window,
                source,
                unknownSince,
                claim,
                hardware,
                domain);
    }

    public RegisteredMachine with(ReportedHardware now) {
        return new RegisteredMachine(
                number, unit, name, product, roles, reportedRoles, window, source, unknownSince, claim, now, domain);
    }

    public RegisteredMachine inDomain(String now) {
        return new RegisteredMachine(
                number, unit, name, product, roles, reportedRoles, window, source, unknownSince, claim, hardware, now);
    }
}
