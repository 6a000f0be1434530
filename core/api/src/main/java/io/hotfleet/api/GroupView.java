package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.LimitsBody;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// Machines that back each other up.
public record GroupView(
        String group,
        String kind,
        List<String> machines,

        @Schema(description = "The members that are down. They count towards the limits of the group.")
        List<String> down,

        @Schema(description = "Listed names that match no machine of the fleet, and so protect nothing.")
        List<String> unregistered,

        @Schema(description = "The members that have no agent yet, in a fleet with heartbeats.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<String> neverSeen,

        @Schema(
                oneOf = {Integer.class, String.class},
                description = "A number, or a share such as 25%; absent for 1.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable
        Object maxUnavailable,

        @Schema(
                oneOf = {Integer.class, String.class},
                description = "A number, or a share such as 50%; absent for none.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable
        Object minAvailable,

        @Schema(description = "True if the group is a guess that nobody has confirmed; otherwise absent.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable
        Boolean proposed) {
    public GroupView {
        neverSeen = neverSeen == null ? List.of() : neverSeen;
    }

    public GroupLimits limits() {
        return new LimitsBody(maxUnavailable, minAvailable, proposed).limits();
    }
}
