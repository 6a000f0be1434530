package io.hotfleet.inventory.merge;

/// A file that could not be read.
///
/// @param file its name
/// @param why as a person reads it
/// @param machine of which it was to tell, by its name; null where that may be any
public record Unread(String file, String why, String machine) {}
