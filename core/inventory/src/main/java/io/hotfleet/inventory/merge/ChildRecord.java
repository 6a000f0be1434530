package io.hotfleet.inventory.merge;

import io.hotfleet.inventory.fact.FactSheet;

/// What a row below a machine tells of it.
///
/// @param resource name of the machine's resource, for where no file tells the machine itself
/// @param key as in [Resource]
record ChildRecord(String resource, long key, FactSheet facts, int line) {}
