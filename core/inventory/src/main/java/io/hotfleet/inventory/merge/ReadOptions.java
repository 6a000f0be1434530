package io.hotfleet.inventory.merge;

import io.hotfleet.domain.vendor.ImageList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// What reading needs besides the files.
///
/// @param images decide the fact `image` of Azure virtual machines
/// @param explained the machines whose sources are recorded, and whose diagnostics are kept beyond the usual limit
@NullMarked
public record ReadOptions(ImageList images, List<String> explained) {}
