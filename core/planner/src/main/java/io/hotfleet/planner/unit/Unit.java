package io.hotfleet.planner.unit;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.machine.Member;
import java.util.List;

/// What is rolled out to as one: a cluster, or a stand-alone machine.
///
/// @param number its number within the fleet, from 1; orders nothing
/// @param window with the extra window of its ring; null = any time
/// @param members in the order in which they are updated: fewest clustered roles first, then by name
public record Unit(int number, String name, boolean cluster, MaintenanceWindow window, int ring, List<Member> members) {
    /// Rings count a unit under the product of its first member.
    public String product() {
        return members.getFirst().product();
    }

    /// Its own window or its ring's, without an extra one; null = any time.
    public MaintenanceWindow regularWindow() {
        return window == null ? null : window.withoutExtra();
    }

    public boolean hasMonthlyWindow() {
        return window != null && window.isMonthly();
    }

    public Member member(int machine) {
        for (Member member : members) {
            if (member.number() == machine) {
                return member;
            }
        }
        throw new IllegalArgumentException("machine " + machine + " does not belong to unit " + name);
    }

    public boolean hasProduct(String product) {
        for (int i = 0; i < members.size(); i++) {
            if (members.get(i).product().equals(product)) {
                return true;
            }
        }
        return false;
    }
}
