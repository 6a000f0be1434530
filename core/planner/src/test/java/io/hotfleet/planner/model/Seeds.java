package io.hotfleet.planner.model;

/// How many seeds a model test runs that compares several fleets for each of them.
final class Seeds {
    private static final int FULL_SIZE = 1_000;

    private Seeds() {}

    static int count(int usual) {
        return Integer.getInteger("seeds", Boolean.getBoolean("hotfleet.all-seeds") ? FULL_SIZE : usual);
    }
}
