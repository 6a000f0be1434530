package io.hotfleet.inventory;

import java.util.List;
import java.util.Map;

/// A fleet, and where its machines lie in Azure.
///
/// @param resourceIds by machine: none where Azure does not know it, several where it is open which one is right
public record AzureFleet(Fleet fleet, Map<String, List<String>> resourceIds) {}
