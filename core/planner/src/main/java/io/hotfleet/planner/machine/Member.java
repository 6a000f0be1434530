package io.hotfleet.planner.machine;

import io.hotfleet.domain.catalog.UpdateSource;
import io.hotfleet.domain.time.Minutes;
import java.util.Set;

/// A machine as its fleet's files describe it; no report changes it.
///
/// @param number its number within the fleet, from 1; orders nothing
/// @param position its bit in the cluster's votes; 0 for a stand-alone machine
/// @param roles of the machine itself, `wsus` and the like
/// @param clusteredRoles number of clustered roles that live on it
/// @param source where it looked for updates when it was entered; null where nobody knows
/// @param unknownSince the minute of its registration, if its installed update was unknown then; otherwise NEVER
/// @param application null if it belongs to none
public record Member(
        int number,
        String name,
        String product,
        Set<String> roles,
        int position,
        int clusteredRoles,
        UpdateSource source,
        long unknownSince,
        String application) {
    public Member(
            int number,
            String name,
            String product,
            Set<String> roles,
            int position,
            int clusteredRoles,
            UpdateSource source) {
        this(number, name, product, roles, position, clusteredRoles, source, Minutes.NEVER, null);
    }
}
