package io.hotfleet.refresh;

import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.vendor.ImageList;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.rest.FleetId;
import java.util.Map;

/// The fleets that a refresh reads and writes. Every method may block, and machines are keyed by name.
public interface FollowedFleets {
    /// The most machines that one call of [#add] or [#change] is given.
    int BATCH_MAX = 1_000;

    /// Whether this replica is the one that refreshes. It is checked before every refresh.
    boolean isResponsible();

    /// The Azure images that support hotpatching, including imported ones.
    ImageList images();

    /// The present facts of every machine. A fleet that does not exist is created as a live fleet.
    Map<String, Facts> open(FleetId fleet);

    void add(FleetId fleet, Map<String, Facts> machines);

    void change(FleetId fleet, Map<String, FactChanges> machines);
}
