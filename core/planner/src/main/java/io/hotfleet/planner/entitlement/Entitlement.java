package io.hotfleet.planner.entitlement;

import io.hotfleet.domain.time.Minutes;
import java.util.List;

/// What one machine is entitled to, by all gates but the baseline.
///
/// @param from first minute for which it holds
/// @param until first minute for which it no longer does
/// @param gates those that do not pass, in order; empty where it may hotpatch
/// @param unknown none of these gates fails: their facts are unknown
/// @param extendedUpdates whether it is licensed for the updates after its end of servicing; null if that is unknown
public record Entitlement(
        long from, long until, boolean hotpatch, List<Gate> gates, boolean unknown, Boolean extendedUpdates) {
    private static final List<Gate> NONE = List.of(Gate.LICENCE);

    public Entitlement(long from, long until, boolean hotpatch, List<Gate> gates) {
        this(from, until, hotpatch, gates, false);
    }

    public Entitlement(long from, long until, boolean hotpatch, List<Gate> gates, boolean unknown) {
        this(from, until, hotpatch, gates, unknown, null);
    }

    public Entitlement startingAt(long minute) {
        return new Entitlement(minute, until, hotpatch, gates, unknown, extendedUpdates);
    }

    /// The same if it is always renewed in time.
    public Entitlement endless() {
        return new Entitlement(from, Minutes.NEVER, hotpatch, gates, unknown, extendedUpdates);
    }

    /// The gates that stand in the way at a minute; empty where none does.
    List<Gate> gatesAt(long minute) {
        return minute >= until || (!hotpatch && gates.isEmpty()) ? NONE : gates;
    }

    static List<Gate> gatesWithout() {
        return NONE;
    }
}
