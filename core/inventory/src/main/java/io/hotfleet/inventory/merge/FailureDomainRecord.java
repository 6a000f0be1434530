package io.hotfleet.inventory.merge;

import io.hotfleet.inventory.document.Location;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One file's entry of `failsTogether`, whose names have yet to be found in the fleet.
@NullMarked
public record FailureDomainRecord(
        String name,
        List<GroupRecord.Member> machines,
        List<GroupRecord.Member> witnesses,
        GroupRecord.@Nullable Member host,
        Location place) {}
