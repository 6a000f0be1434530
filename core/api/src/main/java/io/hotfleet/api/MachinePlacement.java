package io.hotfleet.api;

import java.util.List;

/// The host of a machine, and its own guests.
public record MachinePlacement(List<PlacedMachine> hosts, List<PlacedMachine> guests, int otherVms) {

    /// The other end of a placement.
    public record PlacedMachine(String name, boolean registered, boolean stays, boolean declared, boolean reported) {

        public PlacedMachine and(PlacedMachine same) {
            return new PlacedMachine(
                    name, registered, stays || same.stays, declared || same.declared, reported || same.reported);
        }
    }
}
