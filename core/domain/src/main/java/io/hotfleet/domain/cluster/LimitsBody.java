package io.hotfleet.domain.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// [GroupLimits] in JSON, where a count is a number and a share is a string.
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LimitsBody(
        @Schema(oneOf = {Integer.class, String.class}) @Nullable
        Object maxUnavailable,

        @Schema(oneOf = {Integer.class, String.class}) @Nullable
        Object minAvailable,

        @Nullable Boolean proposed) {

    public static LimitsBody of(GroupLimits limits) {
        return new LimitsBody(
                MemberCount.written(limits.maxUnavailable()),
                MemberCount.written(limits.minAvailable()),
                limits.proposed());
    }

    /// A count that cannot be read is omitted, so check a request first.
    public GroupLimits limits() {
        return new GroupLimits(
                MemberCount.parse(maxUnavailable).orElse(null),
                MemberCount.parse(minAvailable).orElse(null),
                proposed);
    }
}
